package control

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Client speaks through the door of a running box.
type Client struct {
	http *http.Client
	// Progress hears how far a call is, and at its end the zero Progress; nil
	// hears nothing.
	Progress func(Progress)
	// Lang is the language of the texts in answers, "zh" or "en". With "" they are as programs know them: in both, or in Chinese.
	Lang string
}

// Dial finds the running box in dir; ErrClosed when there is none.
func Dial(dir string) (*Client, error) {
	probe, err := dial(dir)
	if err != nil {
		return nil, err
	}
	if err := probe.Close(); err != nil {
		return nil, err
	}
	return &Client{http: &http.Client{Transport: &http.Transport{DisableKeepAlives: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) { return dial(dir) }}}}, nil
}

// request sends a tool's input at the head of the body: it may hold secrets,
// and an address is quoted by errors and logs.
func (c *Client) request(ctx context.Context, tool string, in any, body io.Reader) (*http.Response, error) {
	args, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	if body == nil {
		body = bytes.NewReader(args)
	} else {
		body = io.MultiReader(bytes.NewReader(args), body)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://box/"+tool, body)
	if err != nil {
		return nil, quiet(err)
	}
	req.Header.Set(inputLength, strconv.Itoa(len(args)))
	req.Header.Set("Accept-Language", c.Lang)
	res, err := c.http.Do(req)
	if err == nil && res.StatusCode == http.StatusNotFound {
		err = errors.Join(errs.Say("正在运行的版本没有 %s 这项功能，请先重启服务", "the running release has no %s, restart it first", tool), res.Body.Close())
	}
	return res, quiet(err)
}

// quiet leaves the request out of an error, since its address says nothing to a person.
func quiet(err error) error {
	var sent *url.Error
	if !errors.As(err, &sent) {
		return err
	}
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return sent.Err
	}
	return brokeOff(sent.Err)
}

func brokeOff(err error) error {
	return fmt.Errorf("%w: %w", errs.Say("本机中断了应答，不知道是否已经办成：请先查看它的日志和现状",
		"the box broke off and it is not known whether this was done, see its log and how it stands"), err)
}

// Call has a tool work and reads its answer into out.
func (c *Client) Call(ctx context.Context, tool string, in any, body io.Reader, out any) error {
	res, err := c.request(ctx, tool, in, body)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if c.Progress != nil {
		defer func() { c.Progress(Progress{}) }()
	}
	for dec := json.NewDecoder(res.Body); ; {
		var m message
		if err := dec.Decode(&m); err != nil {
			return brokeOff(err)
		}
		switch {
		case m.Problem != nil:
			return m.Problem
		case m.Progress != nil:
			if c.Progress != nil {
				c.Progress(*m.Progress)
			}
		default:
			return json.Unmarshal(m.Result, out)
		}
	}
}

// Fetch has a tool write its output to w. What was written counts only when
// there is no error.
func (c *Client) Fetch(ctx context.Context, tool string, in any, w io.Writer) error {
	res, err := c.request(ctx, tool, in, nil)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if _, err := io.Copy(w, res.Body); err != nil {
		return err
	}
	switch end := res.Trailer.Get(trailer); end {
	case whole:
		return nil
	case "":
		return io.ErrUnexpectedEOF
	default:
		var p Problem
		if err := json.Unmarshal([]byte(end), &p); err != nil {
			return err
		}
		return &p
	}
}
