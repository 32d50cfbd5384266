package boxtest

import (
	"bytes"
	"errors"
	"mime/multipart"
	"net/http"
	"os/exec"
	"regexp"
	"syscall"
	"testing"
)

// Portal is a public portal that runs in a process of its own.
type Portal struct {
	*Box
	Boxes string // the address at which commands reach it
	Close func()
}

// StartPortal serves a directory until Close or the end of the test.
func StartPortal(t *testing.T, program, dir string) Portal {
	t.Helper()
	pages := FreeAddress(t)
	p := Portal{Box: New(t, program, dir), Boxes: FreeAddress(t)}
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
