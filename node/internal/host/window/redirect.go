package window

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Every form is answered with a redirect, so that a reload sends nothing. The new address says which page to show. It is sealed
// under a key that only the browser keeps, in a cookie, so neither an access log nor a copy of the address opens a receipt.
// A browser without cookies would lose its receipt that way, and gets the page at once.

const (
	browserCookie = "browser"
	returnQuery   = "page"
	returnLife    = 12 * time.Hour // for which the address opens its receipt
	mostHeldBytes = 64 << 20       // of all pages that wait for their browsers
)

// browserKey returns the key that a browser sent. One that sent none is given one for its next request.
func browserKey(out http.ResponseWriter, r *http.Request) (key seal.Key, has bool) {
	if c, err := r.Cookie(browserCookie); err == nil {
		if raw, err := base64.RawURLEncoding.DecodeString(c.Value); err == nil && len(raw) == len(key) {
			return seal.Key(raw), true
		}
	}
	key = seal.NewKey()
	http.SetCookie(out, &http.Cookie{Name: browserCookie, Value: base64.RawURLEncoding.EncodeToString(key[:]), Path: "/",
		SameSite: http.SameSiteLaxMode, HttpOnly: true, Secure: r.TLS != nil})
	return key, false
}

// returning is what the address of a redirect says.
type returning struct {
	Page    string       `json:"p"` // among the waiting pages
	At      int64        `json:"t"` // Unix ms
	Receipt wire.Receipt `json:"r,omitzero"`
	Key     []byte       `json:"k,omitempty"` // of the receipt, if the page shows one
}

// returningOf reads the address of a request. It is zero unless this browser was sent there lately.
func (w *Window) returningOf(r *http.Request, browser seal.Key) (to returning) {
	sealed, err := base64.RawURLEncoding.DecodeString(r.URL.Query().Get(returnQuery))
	if err != nil || r.Method != http.MethodGet {
		return returning{}
	}
	plain, err := seal.Open(browser, sealed, []byte(returnQuery))
	if err != nil || json.Unmarshal(plain, &to) != nil || w.now().Sub(time.UnixMilli(to.At)) > returnLife {
		return returning{}
	}
	return to
}

// redirect keeps the page that answers a form, and returns its address. That is "" if there is no room for the page.
func (w *Window) redirect(p *page, r *http.Request, browser seal.Key, answer written) (string, error) {
	to, path, query := returning{Page: rand.Text(), At: p.Now}, r.URL.EscapedPath(), p.choices()
	query.Del("village") // An access log is not to say where a report comes from.
	h, hasReceipt := p.Data.(*held)
	if hasReceipt {
		if to.Receipt, to.Key = h.Receipt, h.key[:]; !h.isTask() {
			path, query = "/receipt", nil
		}
	}
	answer.body = seal.Seal(browser, answer.body, []byte(to.Page))
	// A receipt confirms once, and is read anew at each reload. A form that came back stays, with what was typed.
	if !w.waiting.keep(to.Page, waitingPage{answer, w.now(), hasReceipt && answer.status == http.StatusOK}) {
		return "", nil
	}
	plain, err := json.Marshal(to)
	address := path + "?" + returnQuery + "=" + base64.RawURLEncoding.EncodeToString(seal.Seal(browser, plain, []byte(returnQuery)))
	if len(query) > 0 {
		address += "&" + query.Encode()
	}
	return address, err
}

// reopen returns the receipt that an address names, and whether it still opens.
func (w *Window) reopen(to returning) (h held, opens bool, err error) {
	if len(to.Key) != len(h.key) {
		return h, false, nil
	}
	h.Receipt, h.key = to.Receipt, seal.Key(to.Key)
	opens, err = w.unseal(&h)
	return h, opens, err
}

// written is a page as it goes to the browser.
type written struct {
	status int
	body   []byte
	closed bool // see page.isClosed
}

// waitingPages are the answers to forms, each sealed under the key of its browser.
type waitingPages struct {
	mu    sync.Mutex
	pages map[string]waitingPage
	bytes int
}

type waitingPage struct {
	written
	since time.Time
	once  bool
}

func (k *waitingPages) tidy(now time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	maps.DeleteFunc(k.pages, func(_ string, p waitingPage) bool {
		old := now.Sub(p.since) > keptFor
		if old {
			k.bytes -= len(p.body)
		}
		return old
	})
}

func (k *waitingPages) keep(id string, p waitingPage) bool {
	k.tidy(p.since)
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.bytes+len(p.body) > mostHeldBytes {
		return false
	}
	if k.pages == nil {
		k.pages = map[string]waitingPage{}
	}
	k.pages[id], k.bytes = p, k.bytes+len(p.body)
	return true
}

func (k *waitingPages) take(id string, browser seal.Key, now time.Time) (written, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	p, found := k.pages[id]
	body, err := seal.Open(browser, p.body, []byte(id))
	if !found || err != nil || now.Sub(p.since) > keptFor {
		return written{}, false
	}
	if p.once {
		delete(k.pages, id)
		k.bytes -= len(p.body)
	}
	return written{p.status, body, p.closed}, true
}
