package released

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"testing"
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
func SignIn(t testing.TB, url, name, password string) *Person {
	t.Helper()
	p := Visit(t, url)
	var session struct{ CSRF string }
	p.Do(http.MethodPost, "/session", map[string]string{"username": name, "password": password}, &session)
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
