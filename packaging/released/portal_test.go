package released_test

import (
	"bytes"
	"errors"
	"mime/multipart"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/released"
)

// The portal of the sample exchanges files with its box, so no box of a sample dials it.

const sampleReport = "示例来件：桥栏断了"

// portal is a public portal that runs in a process of its own.
type portal struct {
	*released.Box
	boxes string // the address at which commands reach it
	stop  func()
}

func startPortal(t *testing.T, program, dir string) portal {
	t.Helper()
	pages := freeAddress(t)
	p := portal{Box: released.New(t, program, dir), boxes: freeAddress(t)}
	p.URL = "http://" + pages
	cmd := exec.Command(program, "window", "--data", dir, "--listen", pages, "--boxes", p.boxes)
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	p.stop = func() {
		if cmd.ProcessState != nil {
			return
		}
		if err := errors.Join(cmd.Process.Signal(syscall.SIGTERM), cmd.Wait()); err != nil {
			t.Errorf("the portal ended with %v", err)
		}
	}
	t.Cleanup(p.stop)
	wait(t, "the portal does not answer", func() bool {
		response, err := http.Get(p.URL + "/receipt")
		return err == nil && response.Body.Close() == nil
	})
	return p
}

func (p portal) submit(t *testing.T, path string, fields map[string]string) (page string) {
	t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for name, value := range fields {
		if err := form.WriteField(name, value); err != nil {
			t.Fatal(err)
		}
	}
	if err := form.Close(); err != nil {
		t.Fatal(err)
	}
	return fetch(t, http.MethodPost, p.URL+path, body.String(), map[string]string{"Content-Type": form.FormDataContentType()})
}

var hiddenField = regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]+)"`)

func hiddenFields(page string) map[string]string {
	fields := map[string]string{}
	for _, match := range hiddenField.FindAllStringSubmatch(page, -1) {
		fields[match[1]] = match[2]
	}
	return fields
}

// addPortal pairs a new portal with the box, and leaves a citizen's report waiting there. It returns the citizen's receipt.
func addPortal(t *testing.T, dir string, admin *released.Person) map[string]string {
	p := startPortal(t, released.Program(t), dir)
	defer p.stop()
	invitation, _, _ := strings.Cut(p.Tool("window", "invite", townCode, "--boxes", address, "--public", "http://portal.invalid"), "\n")
	admin.Do(http.MethodPut, "/window", map[string]any{"invitation": invitation, "apart": true}, nil)
	var answers []byte
	admin.Do(http.MethodGet, "/window/stick", nil, &answers)
	drive := filepath.Dir(written(t, "fengqiao-window-"+townCode+".answers", string(answers)))
	p.Tool("window", "stick", drive, "--boxes", p.boxes)

	path := "/" + townCode + "/send"
	form := hiddenFields(fetch(t, http.MethodGet, p.URL+path, "", nil))["form"]
	time.Sleep(5 * time.Second) // The portal refuses a form that is filled in faster than a person could.
	receipt := hiddenFields(p.submit(t, path, map[string]string{"form": form, "text": sampleReport, "wish": "hazard"}))
	return map[string]string{"number": receipt["number"], "words": receipt["words"]}
}

// usePortal serves a stored portal directory with today's binary. The receipt still opens, and the waiting report reaches the desk.
func usePortal(t *testing.T, dir, boxURL string, receipt map[string]string) {
	p := startPortal(t, today(t), dir)
	if page := p.submit(t, "/receipt", receipt); !strings.Contains(page, sampleReport) {
		t.Errorf("the citizen's receipt opens this page: %s", page)
	}
	drive := t.TempDir()
	p.Tool("window", "stick", drive, "--boxes", p.boxes)
	files := fileNames(t, drive)
	messages, err := os.ReadFile(filepath.Join(drive, files[0]))
	if err != nil {
		t.Fatal(err)
	}
	released.SignIn(t, boxURL, "duty01", password).Do(http.MethodPut, "/window/stick", messages, nil)
	wait(t, "the report that waited in the portal does not reach the desk", func() bool {
		for _, matter := range shown(t, boxURL) {
			if content, _ := matter.Fields["content"].(string); strings.HasSuffix(content, sampleReport) {
				return true
			}
		}
		return false
	})
}
