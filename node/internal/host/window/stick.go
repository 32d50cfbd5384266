package window

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A stick is written and read on the machine of the window, by whoever has its key. What
// lies on it stays with the window until a box has said that it has it.

func (w *Window) isOwn(r *http.Request) bool { return w.store.public().Equal(wire.PeerKey(r.TLS)) }

// own serves whoever has the window's own key.
func (w *Window) own(next func(http.ResponseWriter, *http.Request) error) http.HandlerFunc {
	return func(out http.ResponseWriter, r *http.Request) {
		err := errUnknown
		if w.isOwn(r) {
			err = next(out, r)
		}
		if err != nil {
			w.refuse(out, err)
		}
	}
}

func (w *Window) waits(out http.ResponseWriter, _ *http.Request) error {
	codes := []string{}
	err := w.store.eachHead(func(tenant string, _ uint64) {
		if !slices.Contains(codes, tenant) {
			codes = append(codes, tenant)
		}
	})
	if err == nil {
		reply(out, codes)
	}
	return err
}

// returned takes what a box wrote on a stick: it counts as if the box had come itself.
func (w *Window) returned(out http.ResponseWriter, r *http.Request) error {
	var file []byte
	if err := json.NewDecoder(r.Body).Decode(&file); err != nil {
		return err
	}
	in, key, err := wire.ReadReturn(file)
	if err != nil {
		return err
	}
	if err := w.admitted(&in, key); err != nil {
		return err
	}
	if err := w.follow(&in, key); err != nil {
		return err
	}
	out.WriteHeader(http.StatusNoContent)
	return nil
}

var errLate = errors.New("window: a later file of answers was read before")

// clockTolerance is how far ahead of the portal's clock a file may be dated before the date counts as wrong.
const clockTolerance = time.Hour

// noteFile records the date of a file of answers, or returns errLate if the file is older than one that was read.
// A date in the future gives way to a plausible one, or a clock that was wrong once would shut out every later file.
// That file must be written after the misdated one was read, unless the portal's clock was ahead too and cannot tell.
func (t *tenant) noteFile(in *wire.Return, now time.Time) error {
	latest := now.Add(clockTolerance).UnixMilli()
	switch {
	case in.Term > t.Term: // The dates of another box say nothing about this one's.
		t.Misdated = 0
	case t.Told > latest && in.At <= latest && (t.Seen < in.At || t.Seen > latest):
		t.Misdated = t.Told
	case in.At < t.Told, latest < in.At && in.At <= t.Misdated:
		return errLate
	}
	t.Term, t.Told = in.Term, in.At
	return nil
}

// follow applies a file of answers. The file is recorded last, so one that was interrupted counts when it comes again.
func (w *Window) follow(in *wire.Return, key ed25519.PublicKey) error {
	all, err := w.store.tenants()
	t := all[in.Tenant]
	switch {
	case err != nil:
		return err
	case !key.Equal(ed25519.PublicKey(t.Sign)):
		return errUnknown
	case in.Term < t.Term:
		return errOlderSeat
	case in.Term == t.Term && in.At == t.Told:
		return nil // It was read before.
	}
	if err := t.noteFile(in, w.now()); err != nil {
		return err
	}
	unanswered := w.store.answer(in.Tenant, in.Answers)
	_, err = w.store.forgetMatters(in.Tenant, in.Forget) // A box that uses a stick never takes a deletion as confirmed.
	if err = errors.Join(unanswered, err, w.store.fetched(in.Tenant, in.Fetched, in.Head)); err != nil {
		return err
	}
	return w.store.change(in.Tenant, func(stored *tenant) error {
		stored.Term, stored.Told, stored.Misdated = t.Term, t.Told, t.Misdated
		stored.Seen, stored.Site = w.now().UnixMilli(), in.Site
		return nil
	})
}

// admitted lets an organisation in that came with its first stick.
func (w *Window) admitted(in *wire.Return, key ed25519.PublicKey) error {
	all, err := w.store.tenants()
	if err != nil || in.Pairing == nil || key.Equal(ed25519.PublicKey(all[in.Tenant].Sign)) {
		return err
	}
	code, err := w.store.redeem(in.Pairing.Secret, w.now())
	if err != nil {
		return err
	}
	if code != in.Tenant {
		return errUninvited
	}
	return errors.Join(w.store.admit(code, key, in.Pairing.Open), os.Remove(invitationPath(w.store.dir, in.Pairing.Secret)))
}

// Exchanged is what went over a stick, by organisation.
type Exchanged struct {
	Out     map[string]int // messages that lie on it
	In      []string       // organisations that answered
	Refused map[string]error
}

// Exchange reads what boxes wrote on a stick, and writes what waits for them. The window
// of the directory runs and is reached at an address.
func Exchange(ctx context.Context, dir, boxes, stick string) (*Exchanged, error) {
	key, err := ownKey(dir)
	if err != nil {
		return nil, err
	}
	connect := func(ctx context.Context, _, address string) (net.Conn, error) {
		return dial.WithoutBox().Connect(ctx, dial.Portal, address)
	}
	c, err := wire.NewClient(boxes, wire.Keys{Sign: key}, key.Public().(ed25519.PublicKey), connect)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	if info, err := os.Stat(stick); err != nil || !info.IsDir() {
		return nil, said("没有找到目录 "+stick+"，请核对 U 盘挂载在哪里", "There is no directory "+stick+". See where the stick is mounted.")
	}
	if _, err := c.Waiting(ctx); err != nil {
		return nil, errors.Join(said("连不上本机的窗口 "+boxes+"，请确认它正在运行；端口不同时用 --boxes 写明",
			"The portal at "+boxes+" does not answer. See whether it runs, or name its port with --boxes."), err)
	}
	e := &Exchanged{Out: map[string]int{}, Refused: map[string]error{}}
	if err := e.read(ctx, c, stick); err != nil {
		return e, err
	}
	codes, err := c.Waiting(ctx) // what is left when boxes have said what they have
	for _, code := range codes {
		c.Tenant = code
		n, failed := writeBundle(ctx, c, filepath.Join(stick, wire.StickPrefix+code+wire.MessagesEnding))
		e.Out[code], err = n, errors.Join(err, failed)
	}
	return e, err
}

func (e *Exchanged) read(ctx context.Context, c *wire.Client, stick string) error {
	paths, err := filepath.Glob(filepath.Join(stick, wire.StickPrefix+"*"+wire.AnswersEnding))
	for _, path := range paths {
		file, failed := os.ReadFile(path)
		if failed != nil {
			return failed
		}
		if failed := c.Return(ctx, file); failed != nil {
			e.Refused[filepath.Base(path)] = errors.Join(whyNot(failed), failed)
			continue
		}
		e.In = append(e.In, filepath.Base(path))
	}
	return err
}

func said(zh, en string) error {
	var wrong errs.InputError
	wrong.Add("", "stick", zh, en)
	return &wrong
}

func whyNot(err error) error {
	switch {
	case errors.Is(err, wire.ErrUnknown):
		return said("窗口不认识这个单位，或接入码已用过、已过期，请重新取接入码",
			"The portal does not know this organisation, or its invitation was used or is over. Make another.")
	case errors.Is(err, wire.ErrReplaced):
		return said("另一台主机已接替这个单位，请用那台主机取出的答复", "Another box has this organisation's seat. Take the answers from that one.")
	case errors.Is(err, wire.ErrLate):
		return said("窗口已读入过更新的答复。如果这份是刚取出的，请先校准主机的时间，再重新取出",
			"The portal has read newer answers. If this file is the newest, correct the box's clock and take the answers again.")
	}
	return said("文件损坏或没有拷完，请重新取出答复", "The file is damaged or not complete. Take the answers again.")
}

// writeBundle puts all that waits for an organisation into a file, which stands whole or
// not at all.
func writeBundle(ctx context.Context, c *wire.Client, path string) (int, error) {
	released, err := c.Released(ctx)
	if err != nil {
		return 0, err
	}
	bundle := wire.Bundle{Tenant: c.Tenant, Released: released}
	var seqs []uint64
	for after := uint64(0); ; after = seqs[len(seqs)-1] {
		some, err := c.Lying(ctx, after)
		if err != nil {
			return 0, err
		}
		if len(some) == 0 {
			break
		}
		for _, signed := range some {
			var h wire.Head
			if err := json.Unmarshal(signed.Head, &h); err != nil {
				return 0, err
			}
			bundle.Heads, seqs = append(bundle.Heads, signed), append(seqs, h.Seq)
		}
	}
	f, err := os.Create(path + partEnding)
	if err != nil {
		return 0, err
	}
	err = bundle.Write(f)
	for _, seq := range seqs {
		if err == nil {
			err = copyBody(ctx, c, seq, f)
		}
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return 0, errors.Join(fmt.Errorf("window: %s: %w", path, err), os.Remove(path+partEnding))
	}
	return len(seqs), errors.Join(os.Rename(path+partEnding, path), disk.SyncDir(filepath.Dir(path)))
}

func copyBody(ctx context.Context, c *wire.Client, seq uint64, out io.Writer) error {
	body, err := c.Body(ctx, seq)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, body)
	return errors.Join(err, body.Close())
}
