package callout

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"mime"
	"net"
	"net/http"
	"net/smtp"
	"net/textproto"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/integration"
)

const patience = 10 * time.Second // with a gateway, for one message

// Message is one to one telephone.
type Message struct {
	ID   string // the same when it is sent again
	Way  string
	To   string
	Text string
}

// Carrier takes messages out of the house. Its errors name no telephone.
type Carrier interface {
	Send(context.Context, Message) error
}

// poster posts to an address: a message as JSON, or filled into what that gateway wants.
type poster struct {
	address, body string
	Gateway
}

func (p poster) Send(ctx context.Context, m Message) error {
	media, body := filled(p.body, m)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, p.address, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", media)
	request.Header.Set("Idempotency-Key", m.ID)
	if p.User != "" {
		request.SetBasicAuth(p.User, p.Secret)
	} else if p.Secret != "" {
		request.Header.Set("Authorization", "Bearer "+p.Secret)
	}
	// The transport itself: no proxy, and no redirect that would carry the secret elsewhere.
	answer, err := (&http.Transport{TLSClientConfig: p.trust(""), DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	said, err := io.ReadAll(io.LimitReader(answer.Body, 1<<16))
	switch {
	case answer.StatusCode/100 != 2:
		return fmt.Errorf("HTTP %d", answer.StatusCode)
	case err != nil:
		return err
	}
	refusal := integration.RefusalIn(said)
	switch {
	case p.Success != "" && bytes.Contains(said, []byte(p.Success)), p.Success == "" && refusal == nil:
		return nil
	case refusal != nil:
		return fmt.Errorf("HTTP %d, %s", answer.StatusCode, p.reason(refusal.Code+" "+refusal.Message))
	}
	return fmt.Errorf("HTTP %d without %q", answer.StatusCode, p.Success)
}

var longNumber = regexp.MustCompile(`\d{7,}`)

// reason returns a gateway's own words without telephone numbers and the secret.
func (p poster) reason(said string) string {
	if p.Secret != "" {
		said = strings.ReplaceAll(said, p.Secret, "***")
	}
	return integration.Plain(longNumber.ReplaceAllString(said, "***"), 200)
}

// filled escapes the values as the template's first character asks: JSON, XML or a form.
func filled(template string, m Message) (media, body string) {
	template = cmp.Or(strings.TrimSpace(template), `{"id":"{id}","way":"{way}","to":"{to}","text":"{text}"}`)
	media, escape := "application/x-www-form-urlencoded", url.QueryEscape
	switch template[0] {
	case '<':
		media, escape = "text/xml", html.EscapeString
	case '{', '[':
		media, escape = "application/json", func(s string) string {
			quoted, _ := json.Marshal(s) // a string always is
			return string(quoted[1 : len(quoted)-1])
		}
	}
	return media, strings.NewReplacer("{id}", escape(m.ID), "{way}", escape(m.Way), "{to}", escape(m.To),
		"{text}", escape(m.Text)).Replace(template)
}

// mailer writes to a gateway that makes a message or a call of a mail.
type mailer struct {
	server  *url.URL
	mailbox string // with {to}
	Gateway
}

func (s mailer) Send(ctx context.Context, m Message) error {
	client, err := s.dial(ctx)
	if err != nil {
		return err
	}
	defer client.Close()
	to := strings.ReplaceAll(s.mailbox, "{to}", m.To)
	if err = client.Mail(s.From); err == nil {
		err = client.Rcpt(to)
	}
	if err == nil {
		err = s.write(client, to, m)
	}
	var refused *textproto.Error
	if errors.As(err, &refused) {
		return fmt.Errorf("SMTP %d", refused.Code) // its words repeat the mailbox
	}
	if err == nil {
		_ = client.Quit() // the message is taken
	}
	return err
}

func digit(r rune) rune {
	if r < '0' || r > '9' {
		return -1
	}
	return r
}

func (s mailer) dial(ctx context.Context) (*smtp.Client, error) {
	host, sealed := s.server.Hostname(), s.server.Scheme == "smtps"
	port := cmp.Or(s.server.Port(), map[bool]string{false: "25", true: "465"}[sealed])
	line, err := new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, err
	}
	plain := line
	context.AfterFunc(ctx, func() { _ = plain.Close() }) // ends whatever waits on it
	if sealed {
		line = tls.Client(line, s.trust(host))
	}
	client, err := smtp.NewClient(line, host)
	if err != nil {
		return nil, err
	}
	if offered, _ := client.Extension("STARTTLS"); offered && !sealed {
		err = client.StartTLS(s.trust(host))
	}
	if err == nil && s.User != "" {
		err = client.Auth(smtp.PlainAuth("", s.User, s.Secret, host)) // which refuses an open line
	}
	return client, err
}

func (s mailer) write(client *smtp.Client, to string, m Message) error {
	w, err := client.Data()
	if err != nil {
		return err
	}
	mail := fmt.Sprintf("From: %s\r\nTo: %s\r\nSubject: %s\r\nDate: %s\r\nMessage-ID: <%s@fengqiao.invalid>\r\nMIME-Version: 1.0\r\n"+
		"Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n",
		s.From, to, mime.BEncoding.Encode("utf-8", "紧急召集"), time.Now().Format(time.RFC1123Z), m.ID)
	for part := range slices.Chunk([]byte(m.Text), 57) { // 76 letters a line
		mail += base64.StdEncoding.EncodeToString(part) + "\r\n"
	}
	_, err = io.WriteString(w, mail)
	return errors.Join(err, w.Close())
}
