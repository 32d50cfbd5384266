package outbox

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const (
	firstPause   = 5 * time.Second
	longestPause = 30 * time.Minute
	answerWithin = 20 * time.Second
	folderOut    = "out"
	postedAtOnce = 50
)

// errProgram stands for a panic on the page of a system, since its value might quote a matter.
var errProgram = errors.New("internal error")

// line is how the way to one system stands.
type line struct {
	sync.Mutex // held while something is on its way
	failures   int
	since      time.Time // of the first of them
	next       time.Time
}

func (b *Outbox) lineTo(s *integration.System) *line {
	l, _ := b.lines.LoadOrStore(s.ID.String()+s.Address+s.Folder, new(line))
	return l.(*line)
}

// deliver sends what waits, beside the others: a slow system holds up itself alone.
func (b *Outbox) deliver(ctx context.Context, s *integration.System) {
	l := b.lineTo(s)
	if s.Address == "" && s.Folder == "" || !l.TryLock() {
		return
	}
	b.app.Node.Go("outbox.deliver", func() {
		defer l.Unlock()
		if b.integrations.Now().Before(l.next) {
			return
		}
		send := b.post
		if s.Address == "" {
			send = b.write
		}
		err := b.app.Node.Guard("outbox.deliver", func() error { return send(ctx, s, l.failures) })
		if errors.As(err, new(*jobs.Panic)) {
			err = errProgram
		}
		if ctx.Err() == nil {
			b.integrations.Trouble(s, "outbox", l.note(b.integrations.Now(), err))
		}
	})
}

// note pauses after a failure, each time twice as long, and says so.
func (l *line) note(now time.Time, err error) domain.Text {
	if err == nil {
		l.failures = 0
		return domain.Text{}
	}
	if l.failures++; l.failures == 1 {
		l.since = now
	}
	l.next = now.Add(min(firstPause<<min(l.failures-1, 16), longestPause))
	return health.Say("从 %s 起送不出去（%v），%s 再试", "Nothing goes out since %s (%v); next try at %s.",
		l.since.Format("01-02 15:04"), err, l.next.Format("15:04"))
}

// post begins with another item after each failure, so that one which the system cannot
// digest does not keep all behind it.
func (b *Outbox) post(ctx context.Context, s *integration.System, failures int) error {
	items, err := b.next(s, postedAtOnce)
	if err != nil {
		return err
	}
	for i := range items {
		if now, err := b.integrations.System(s.ID); err != nil || now != s { // it may be revoked
			return err
		}
		it := items[(i+failures)%len(items)]
		var why string
		err := b.app.Node.Guard("outbox.deliver", func() (err error) {
			why, err = b.postOne(ctx, s, it)
			return err
		})
		if errors.As(err, new(*jobs.Panic)) { // It is listed for a person to send again, and holds up no other.
			why, err = "本机程序出错，不知道是否送出，请技术员查看日志", nil
		}
		result := err
		if why != "" {
			result = &route.TurnedAway{Code: "refused"}
		}
		if b.integrations.Used(s, "", integration.Outbox, result); err != nil {
			return err
		}
		if err := b.done(ctx, s, b.result(it.matter, it.digest, it.number, why)); err != nil {
			return err
		}
	}
	return nil
}

// postOne gives why the system refuses this item; an error is the system's, not the item's.
func (b *Outbox) postOne(ctx context.Context, s *integration.System, it *item) (why string, err error) {
	body, err := json.Marshal(it.row(s))
	if err != nil {
		return "", err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.Address, bytes.NewReader(body))
	if err != nil {
		return "", err
	}
	request.Header.Set("Content-Type", "application/json; charset=utf-8")
	if err := sign(request.Header, s.Signing, it.id(s), time.Now(), body); err != nil {
		return "", err
	}
	answer, err := b.client.Do(request)
	if failed := new(url.Error); errors.As(err, &failed) {
		return "", failed.Err // the address may hold a token
	}
	defer answer.Body.Close()
	said, err := io.ReadAll(io.LimitReader(answer.Body, 1<<16))
	switch status := answer.StatusCode; {
	case status == http.StatusConflict: // it has it
		return "", nil
	case status/100 == 2:
		refusal := integration.RefusalIn(said)
		if refusal == nil {
			return "", err
		}
		if refusal.AboutSender() { // it is sent again, like one that got this status
			return "", fmt.Errorf("HTTP %d, %s", status, refusal.Code)
		}
		return strings.TrimSpace(refusal.Code + " " + refusal.Message), nil
	case status == http.StatusBadRequest, status == http.StatusUnprocessableEntity, status == http.StatusRequestEntityTooLarge:
		return cmp.Or(reasonOf(said), answer.Status), err
	}
	return "", fmt.Errorf("HTTP %d", answer.StatusCode)
}

// reasonOf takes the sentence out of JSON, as platforms answer.
func reasonOf(said []byte) string {
	var usual struct{ Detail, Message, Msg, Error string }
	if json.Unmarshal(said, &usual) != nil {
		usual.Error = ""
	}
	return strings.TrimSpace(cmp.Or(usual.Detail, usual.Message, usual.Msg, usual.Error, strings.ToValidUTF8(string(said), "")))
}

// sign follows Standard Webhooks.
func sign(h http.Header, secret, id string, now time.Time, body []byte) error {
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	at := strconv.FormatInt(now.Unix(), 10)
	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "%s.%s.%s", id, at, body)
	h.Set("Webhook-Id", id)
	h.Set("Webhook-Timestamp", at)
	h.Set("Webhook-Signature", "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	return err
}

// write puts one file into the folder, whole or not at all. After a crash it has the same name.
func (b *Outbox) write(ctx context.Context, s *integration.System, _ int) error {
	items, err := b.next(s, mostInFile)
	if err != nil || len(items) == 0 {
		return err
	}
	var file bytes.Buffer
	header, rows := tableOf(s, items)
	if err := sheet.WriteCSV(&file, header, rows); err != nil {
		return err
	}
	dir, sum := filepath.Join(s.Folder, folderOut), sha256.Sum256(file.Bytes())
	if err := os.Mkdir(dir, 0o770); err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	path := filepath.Join(dir, fmt.Sprintf("%s-%x.csv", b.integrations.Now().Format("20060102"), sum[:6]))
	if err := disk.WriteFile(path, file.Bytes()); err != nil {
		return err
	}
	if err := os.Chmod(path, 0o660); err != nil && !errors.Is(err, os.ErrPermission) { // a stick knows no rights
		return err
	}
	b.integrations.Used(s, "", integration.Outbox, nil)
	results := make([]row, len(items))
	for i, it := range items {
		results[i] = b.result(it.matter, it.digest, it.number, "")
	}
	return b.done(ctx, s, results...)
}
