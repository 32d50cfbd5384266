package boxtest

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/fengqiao/fengqiao/node/api"
)

// Person is somebody's session at a box, which may be of any release.
type Person struct {
	t    testing.TB
	url  string
	http http.Client
	csrf string
}

// Visit is a session before anybody signed in.
func Visit(t testing.TB, url string) *Person {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &Person{t: t, url: url, http: http.Client{Jar: jar}}
}

// SignIn is a session under a name.
func SignIn(t testing.TB, url, name, Password string) *Person {
	t.Helper()
	p := Visit(t, url)
	var session struct{ CSRF string }
	p.Do(http.MethodPost, "/session", map[string]string{"username": name, "password": Password}, &session)
	p.csrf = session.CSRF
	return p
}

// Do asks the box for something, which must work. In is JSON, or a file as it
// is; out may be nil, or a *[]byte that takes the answer as it is.
func (p *Person) Do(method, path string, in, out any) {
	p.t.Helper()
	if err := p.Try(method, path, in, out); err != nil {
		p.t.Fatal(err)
	}
}

// Try is Do for what may be refused.
func (p *Person) Try(method, path string, in, out any) error {
	kind, body, err := "application/json", []byte(nil), error(nil)
	if file, ok := in.([]byte); ok {
		kind, body = http.DetectContentType(file), file
	} else if in != nil {
		body, err = json.Marshal(in)
	}
	if err != nil {
		return err
	}
	r, err := http.NewRequest(method, p.url+"/api/v1"+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r.Header.Set("Accept-Language", "zh")
	r.Header.Set("Idempotency-Key", rand.Text())
	r.Header.Set("X-CSRF-Token", p.csrf)
	if len(body) > 0 {
		r.Header.Set("Content-Type", kind)
	}
	res, err := p.http.Do(r)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(res.Body)
	if err = errors.Join(err, res.Body.Close()); err != nil {
		return err
	}
	if res.StatusCode >= 300 {
		return fmt.Errorf("%s %s: %s: %s", method, path, res.Status, text)
	}
	if out == nil {
		return nil
	}
	if file, ok := out.(*[]byte); ok {
		*file = text
		return nil
	}
	return json.Unmarshal(text, out)
}

// Sees reports whether a GET request succeeds, and its answer has some words.
func (p *Person) Sees(path, words string) bool {
	var answer []byte
	return p.Try(http.MethodGet, path, nil, &answer) == nil && strings.Contains(string(answer), words)
}

// Create makes a record.
func (p *Person) Create(kind, step string, fields map[string]any) (r api.Record) {
	p.t.Helper()
	p.Do(http.MethodPost, "/records", api.CreateInput{Kind: kind, Step: step, Fields: fields}, &r)
	return r
}

// Step takes one on a record as it stands.
func (p *Person) Step(r api.Record, step string, fields, inputs map[string]any, note string) {
	p.t.Helper()
	p.Do(http.MethodGet, "/records/"+r.ID, nil, &r)
	p.Do(http.MethodPost, "/records/"+r.ID+"/steps/"+step, api.StepInput{Seen: r.Version, Fields: fields, Inputs: inputs, Note: note}, nil)
}

// Fetch sends a request without a session, and returns the body of a successful answer.
func Fetch(t *testing.T, method, url, body string, headers map[string]string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for name, value := range headers {
		request.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode >= 300 {
		t.Fatalf("%s %s: %s %v: %s", method, url, response.Status, err, text)
	}
	return string(text)
}

// NeedsSecondFactor checks that a person signs in with a code and not without.
func NeedsSecondFactor(t *testing.T, url, name, secret string, now time.Time) {
	t.Helper()
	in := api.Credentials{Username: name, Password: Password}
	if Visit(t, url).Try(http.MethodPost, "/session", in, nil) == nil {
		t.Errorf("%s signs in without the second factor", name)
	}
	in.Code = CodeAt(t, secret, now.Add(30*time.Second)) // The enrolment may have spent the present code.
	Visit(t, url).Do(http.MethodPost, "/session", in, nil)
}

// CodeAt returns the code of a second factor.
func CodeAt(t *testing.T, secret string, at time.Time) string {
	t.Helper()
	code, err := totp.GenerateCode(secret, at)
	if err != nil {
		t.Fatal(err)
	}
	return code
}
