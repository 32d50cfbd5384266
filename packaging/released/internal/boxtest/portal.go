package boxtest

import (
	"bytes"
	"errors"
	"mime/multipart"
	"net/http"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
)

// Portal is a public portal that runs in a process of its own.
type Portal struct {
	*Box
	Boxes string // the address at which commands reach it
	Close func()
}

// StartPortal serves a directory until Close or the end of the test. Boxes reach it at the given address.
func StartPortal(t *testing.T, program, dir, boxes string) Portal {
	t.Helper()
	pages := FreeAddress(t)
	p := Portal{Box: New(t, program, dir), Boxes: boxes}
	p.URL = "http://" + pages
	cmd := exec.Command(program, "window", "--data", dir, "--listen", pages, "--boxes", p.Boxes)
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	p.Close = func() {
		if cmd.ProcessState != nil {
			return
		}
		if err := errors.Join(cmd.Process.Signal(syscall.SIGTERM), cmd.Wait()); err != nil {
			t.Errorf("the portal ended with %v", err)
		}
	}
	t.Cleanup(p.Close)
	Wait(t, "the portal does not answer", func() bool {
		response, err := http.Get(p.URL + "/receipt")
		return err == nil && response.Body.Close() == nil
	})
	return p
}

// Pair connects a township's box to the portal, or tells it the portal's new address.
func (p Portal) Pair(t *testing.T, url string) {
	t.Helper()
	invitation, _, _ := strings.Cut(p.Tool("window", "invite", TownCode, "--boxes", p.Boxes, "--public", "http://portal.invalid"), "\n")
	SignIn(t, url, "system_admin", Password).Do(http.MethodPut, "/window", map[string]any{"invitation": invitation}, nil)
}

var taskLink = regexp.MustCompile(`/task#([\w.-]+)`)

// TaskLink returns the token of the link in the message for a unit, or "" if it has none.
func TaskLink(duty *Person, id string) string {
	var r api.Record
	duty.Do(http.MethodGet, "/records/"+id, nil, &r)
	if match := taskLink.FindStringSubmatch(r.UnitTask.Message); match != nil {
		return match[1]
	}
	return ""
}

// AnswerTask opens the link of the samples' task, and presses a button.
func (p Portal) AnswerTask(t *testing.T, link, reply, text string) {
	t.Helper()
	page := p.Submit(t, "/task", map[string]string{"link": link})
	if !strings.Contains(page, TaskTitle) {
		t.Fatalf("the link opens this page: %s", page)
	}
	p.Submit(t, "/task", map[string]string{"link": link, "round": HiddenFields(page)["round"], "name": "示例联系人", "reply": reply, "text": text})
}

// Submit posts a form.
func (p Portal) Submit(t *testing.T, path string, fields map[string]string) (page string) {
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
	return Fetch(t, http.MethodPost, p.URL+path, body.String(), map[string]string{"Content-Type": form.FormDataContentType()})
}

var hiddenField = regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]+)"`)

// HiddenFields returns those of a page, by name.
func HiddenFields(page string) map[string]string {
	fields := map[string]string{}
	for _, match := range hiddenField.FindAllStringSubmatch(page, -1) {
		fields[match[1]] = match[2]
	}
	return fields
}
