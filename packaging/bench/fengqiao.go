package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// fengqiao is a box under measurement and a duty officer, signed in at as
// many desks as there are clients. Writes take the desks in turn, so that a
// single client too stays within what one session may write.
type fengqiao struct {
	*process
	http     *http.Client
	desks    []desk
	turn     atomic.Uint64
	village  string // the first of villages
	villages []string
	matters  []string // ids of open matters, after findMatters
}

// desk is one session, or the key of another system.
type desk struct{ cookie, csrf, key string }

// township makes the demo township in dir where there is none yet.
func township(ctx context.Context, dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "seeded")); err == nil {
		return nil
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if _, err := demo.Seed(ctx, filepath.Join(dir, "box"), func(string) {}); err != nil {
		return fmt.Errorf("township: %w", err)
	}
	return os.WriteFile(filepath.Join(dir, "seeded"), nil, 0o600)
}

// townshipOf has a binary make its own demo township anew, since a release does
// not read what a later one made.
func townshipOf(ctx context.Context, o options, dir string) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	address := fmt.Sprintf("127.0.0.1:%d", o.port)
	p, err := start(ctx, filepath.Join(dir, "demo.log"), "http://"+address, "/api/v1/box",
		o.binary, "demo", "--data", dir, "--listen", address, "--every", "0")
	if err != nil {
		return err
	}
	return p.stop()
}

// startFengqiao serves the box in dir.
func startFengqiao(ctx context.Context, o options, dir string) (*process, error) {
	address := fmt.Sprintf("127.0.0.1:%d", o.port)
	data := filepath.Join(dir, "box")
	p, err := start(ctx, filepath.Join(dir, "serve.log"), "http://"+address, "/api/v1/box",
		o.binary, "serve", "--data", data, "--listen", address, "--log", "warn")
	if err == nil {
		p.data = data
	}
	return p, err
}

// signIn signs the demo's duty officer in, once for each client.
func signIn(p *process, clients int) (*fengqiao, error) {
	f := &fengqiao{process: p, http: client(clients)}
	jar, err := cookiejar.New(nil)
	if err != nil {
		return nil, err
	}
	f.http.Jar = jar // the box knows the browser after the first time
	for range clients {
		d, err := f.openDesk("duty")
		if err != nil {
			return nil, err
		}
		f.desks = append(f.desks, d)
	}
	f.http.Jar = nil
	return f, f.findVillage()
}

func (f *fengqiao) openDesk(username string) (d desk, err error) {
	body, err := f.send(desk{}, "/session", map[string]string{"username": username, "password": demo.Password}, http.StatusOK)
	if err != nil {
		return d, err
	}
	home, err := url.Parse(f.url)
	if err != nil {
		return d, err
	}
	var session struct{ CSRF string }
	err = json.Unmarshal(body, &session)
	d = desk{cookie: f.http.Jar.Cookies(home)[0].Value, csrf: session.CSRF}
	// The next sign-in would end this session if it showed the cookie.
	f.http.Jar.SetCookies(home, []*http.Cookie{{Name: "fq_session", Path: "/", MaxAge: -1}})
	return d, err
}

func (f *fengqiao) findVillage() error {
	body, err := f.get("/organisations")
	if err != nil {
		return err
	}
	var tree struct {
		Items []struct{ Code, Level string }
	}
	if err := json.Unmarshal(body, &tree); err != nil {
		return err
	}
	for _, o := range tree.Items {
		if o.Level == "village" {
			f.villages = append(f.villages, o.Code)
		}
	}
	if len(f.villages) == 0 {
		return fs.ErrNotExist
	}
	f.village = f.villages[0]
	return nil
}

func (f *fengqiao) get(path string) ([]byte, error) {
	r, err := http.NewRequest(http.MethodGet, f.url+"/api/v1"+path, nil)
	if err != nil {
		return nil, err
	}
	f.desks[0].show(r)
	return call(f.http, r, http.StatusOK)
}

func (d desk) show(r *http.Request) {
	if d.key != "" {
		r.Header.Set("Authorization", "Bearer "+d.key)
	}
	if d.cookie != "" {
		r.AddCookie(&http.Cookie{Name: "fq_session", Value: d.cookie})
		r.Header.Set("X-CSRF-Token", d.csrf)
	}
}

func (f *fengqiao) send(d desk, path string, in any, want int) ([]byte, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	r, err := post(f.url+"/api/v1"+path, body)
	if err != nil {
		return nil, err
	}
	d.show(r)
	r.Header.Set("Idempotency-Key", rand.Text())
	return call(f.http, r, want)
}

// create registers an event as the duty desk does.
func (f *fengqiao) create(c, n int) error {
	m := matter(c, n)
	m["village"], m["people/0/name"], m["people/0/phone"] = f.village, m["person"], m["phone"]
	delete(m, "person")
	delete(m, "phone")
	d := f.desks[f.turn.Add(1)%uint64(len(f.desks))]
	_, err := f.send(d, "/records", map[string]any{"kind": "event", "step": "register", "fields": m}, http.StatusCreated)
	return err
}

// matter is the same report for every system compared.
func matter(c, n int) map[string]any {
	return map[string]any{
		"title": fmt.Sprintf("村口路灯不亮 %d-%d", c, n), "type": "01", "line": "livelihood", "urgency": "normal", "source": "grid",
		"scale": "01", "occurred_at": int64(1_780_000_000_000), "people_count": 3, "place": "枫源村文化礼堂东侧 20 米",
		"content": "主干道两盏路灯已三天不亮，夜间出行不便，请安排检修。本条为测量用的虚构数据。", "person": "赵某某", "phone": "13800001234",
	}
}
