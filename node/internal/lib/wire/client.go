package wire

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Client is a box that speaks to a window.
type Client struct {
	Address string // host:port
	Term    uint64 // of the seat
	Tenant  string // for whom a client with the window's own key asks
	http    http.Client
	skew    time.Duration
	start   string
	tasks   bool
}

// ErrReplaced: another box has the seat of the organisation.
var ErrReplaced = errors.New("wire: the portal knows a newer box of this organisation")

// ErrLate means that the window has read a later file of answers.
var ErrLate = errors.New("wire: the portal has read later answers")

// ErrUnknown: the window does not know the organisation, or not by this key.
var ErrUnknown = errors.New("wire: the portal does not know this organisation")

// Dial opens a connection to an address.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// NewClient speaks to the window that has the key.
func NewClient(address string, keys Keys, window ed25519.PublicKey, dial Dial) (*Client, error) {
	own, err := Certificate(keys.Sign)
	if err != nil {
		return nil, err
	}
	return &Client{Address: address, http: http.Client{Transport: &http.Transport{ // no proxy: the window is dialled itself
		DialContext:         dial,
		TLSClientConfig:     DialConfig(own, window),
		TLSHandshakeTimeout: 10 * time.Second,
		MaxIdleConnsPerHost: 2,
		IdleConnTimeout:     time.Minute,
	}}}, nil
}

// Close ends its connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Skew is how far the clock of the window was ahead of this one.
func (c *Client) Skew() time.Duration { return c.skew }

// Start names the start of the window that answered last.
func (c *Client) Start() string { return c.start }

// ShowsTasks reports whether the window that answered last has the page for a unit's task.
func (c *Client) ShowsTasks() bool { return c.tasks }

func (c *Client) ask(ctx context.Context, method, path string, body any) (*http.Response, error) {
	raw, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(ctx, method, "https://"+c.Address+path, bytes.NewReader(raw))
	if err != nil {
		return nil, err
	}
	return c.send(r)
}

// send returns the portal's answer to a request, or its refusal as an error.
func (c *Client) send(r *http.Request) (*http.Response, error) {
	r.Header.Set(HeaderTerm, strconv.FormatUint(c.Term, 10))
	r.Header.Set(HeaderTenant, c.Tenant)
	answer, err := c.http.Do(r)
	if err != nil {
		return nil, err
	}
	if ms, err := strconv.ParseInt(answer.Header.Get(HeaderClock), 10, 64); err == nil {
		c.skew = time.Until(time.UnixMilli(ms))
	}
	c.start, c.tasks = answer.Header.Get(HeaderStart), answer.Header.Get(HeaderTasks) != ""
	if answer.StatusCode < http.StatusMultipleChoices {
		return answer, nil
	}
	why, err := io.ReadAll(io.LimitReader(answer.Body, 500))
	err = errors.Join(err, answer.Body.Close())
	switch answer.StatusCode {
	case http.StatusForbidden:
		err = errors.Join(ErrUnknown, err)
	case http.StatusConflict:
		err = errors.Join(ErrReplaced, err)
	case http.StatusPreconditionFailed:
		err = errors.Join(ErrLate, err)
	}
	return nil, errors.Join(err, fmt.Errorf("wire: %s %s: %s %s", r.Method, r.URL.RequestURI(), answer.Status, strings.TrimSpace(string(why))))
}

// Most of what is asked is answered at once.
const soon = 30 * time.Second

func (c *Client) do(ctx context.Context, method, path string, body, into any) error {
	answer, err := c.ask(ctx, method, path, body)
	if err != nil {
		return err
	}
	if into != nil {
		err = json.NewDecoder(answer.Body).Decode(into)
	}
	return errors.Join(err, answer.Body.Close())
}

// Pair lets the organisation in, once for each invitation.
func (c *Client) Pair(ctx context.Context, secret []byte, keys Keys) error {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return c.do(ctx, http.MethodPost, PathPair, Pairing{secret, keys.Open.PublicKey().Bytes()}, nil)
}

// Messages gives the heads behind a number; it waits until there is one, or for a
// minute.
func (c *Client) Messages(ctx context.Context, after uint64) (heads []Signed, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	return heads, c.do(ctx, http.MethodGet, fmt.Sprintf("%s?after=%d", PathMessages, after), nil, &heads)
}

// Lying gives some of the heads behind a number that are there now.
func (c *Client) Lying(ctx context.Context, after uint64) (heads []Signed, err error) {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return heads, c.do(ctx, http.MethodGet, fmt.Sprintf("%s?after=%d&now=1", PathMessages, after), nil, &heads)
}

// Waiting names the organisations for which something lies at the window.
func (c *Client) Waiting(ctx context.Context) (codes []string, err error) {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return codes, c.do(ctx, http.MethodGet, PathWaiting, nil, &codes)
}

// Return brings what a box says on a stick.
func (c *Client) Return(ctx context.Context, file []byte) error {
	return c.do(ctx, http.MethodPost, PathReturn, file, nil)
}

// Body gives the sealed body of a message. The caller closes it.
func (c *Client) Body(ctx context.Context, seq uint64) (io.ReadCloser, error) {
	answer, err := c.ask(ctx, http.MethodGet, fmt.Sprintf("%s/%d", PathMessages, seq), nil)
	if err != nil {
		return nil, err
	}
	return answer.Body, nil
}

// Fetched lets the window delete everything up to a message. The hash of its head keeps a
// window that went back to an older disk from deleting other messages with the same numbers.
func (c *Client) Fetched(ctx context.Context, upTo uint64, head envelope.Hash) error {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return c.do(ctx, http.MethodPost, fmt.Sprintf("%s?to=%d&head=%x", PathFetched, upTo, head[:]), nil, nil)
}

// Released returns what the portal deleted because a box had it.
func (c *Client) Released(ctx context.Context) (released *Released, err error) {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	err = c.do(ctx, http.MethodGet, PathReleased, nil, &released)
	return released, err
}

// Forget has the window delete the receipts of erased matters. It returns those that keep one, because another tenant published it.
func (c *Client) Forget(ctx context.Context, matters []string) (kept []string, err error) {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	answer, err := c.ask(ctx, http.MethodPost, PathForget, matters)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusNoContent {
		err = json.NewDecoder(answer.Body).Decode(&kept)
	}
	return kept, errors.Join(err, answer.Body.Close())
}

// Show puts what the organisation shows.
func (c *Client) Show(ctx context.Context, s Site) error {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return c.do(ctx, http.MethodPut, PathSite, s, nil)
}

// Answer puts what those who have a receipt read.
func (c *Client) Answer(ctx context.Context, all []Sealed) error {
	ctx, cancel := context.WithTimeout(ctx, soon)
	defer cancel()
	return c.do(ctx, http.MethodPut, PathAnswers, all, nil)
}
