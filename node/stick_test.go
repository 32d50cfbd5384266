package node_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestWindowByStick: where networks are apart, reports and answers go on a stick. It may
// be damaged, come twice or come late.
//
//test:long
func TestWindowByStick(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	box := newCountyBox(t, townA)
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	stick := t.TempDir()
	exchange := func() *node.WindowExchange {
		t.Helper()
		e, err := node.WindowStick(ctx, w.dir, w.boxes, stick)
		if err != nil || len(e.Refused) > 0 {
			t.Fatal(err, e)
		}
		return e
	}
	answer := func() {
		t.Helper()
		file, err := box.Box.Features.Citizens.ToWindowStick()
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(stick, "fengqiao-window-"+townA+".answers"), file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := node.WindowStick(ctx, w.dir, w.boxes, filepath.Join(stick, "none")); !fixture.RefusedAs(err, "stick") {
		t.Errorf("messages are written to a stick that is not there: %v", err)
	}
	text, err := node.InviteToWindow(w.dir, townA, w.boxes, "http://"+w.people)
	if err != nil {
		t.Fatal(err)
	}
	if err := box.Box.Features.Citizens.ConnectWindowByStick(ctx, box.Box.Technician(), text); err != nil {
		t.Fatal(err)
	}
	answer()
	exchange()
	first := w.report(t, townA, "路灯坏了")
	w.report(t, townA, "井盖丢了")
	if n := exchange().Out[townA]; n != 2 {
		t.Fatalf("%d messages lie on the stick", n)
	}
	messages, err := os.ReadFile(filepath.Join(stick, "fengqiao-window-"+townA+".messages"))
	if err != nil {
		t.Fatal(err)
	}

	changed := bytes.Clone(messages)
	changed[len(changed)-5] ^= 1
	for _, file := range [][]byte{changed, messages[:len(messages)-40], messages[:60], nil, []byte("图片")} {
		var told *service.InputError
		if _, err := box.Box.Features.Citizens.FromWindowStick(ctx, bytes.NewReader(file)); !errors.As(err, &told) {
			t.Errorf("a damaged file is taken as whole, or nobody is told what is wrong with it: %v", err)
		}
	}
	if got := box.events(t); !slices.Equal(got, []string{"路灯坏了"}) {
		t.Errorf("what stands before the damage: %v", got)
	}
	for range 2 {
		if _, err := box.Box.Features.Citizens.FromWindowStick(ctx, bytes.NewReader(messages)); err != nil {
			t.Fatal(err)
		}
	}
	if got := len(box.events(t)); got != 2 {
		t.Errorf("%d reports arrived", got)
	}

	late, err := box.Box.Features.Citizens.ToWindowStick()
	if err != nil {
		t.Fatal(err)
	}
	written := time.Now().UnixMilli() // Two files are told apart by the machine's time of writing.
	until(t, "time stands still", func() bool { return time.Now().UnixMilli() > written })
	box.acceptAll(t)
	box.backUpAndKeep(t)
	answer()
	exchange()
	reads := func(words string) bool {
		page, ok := answered(t, "http://"+w.people+"/receipt", first)
		return ok && strings.Contains(page, words)
	}
	if !reads(`aria-current="step">办理中`) || !w.empty() {
		t.Error("the window does not know how far it got")
	}
	if err := os.WriteFile(filepath.Join(stick, "fengqiao-window-"+townA+".answers"), late, 0o600); err != nil {
		t.Fatal(err)
	}
	e, err := node.WindowStick(ctx, w.dir, w.boxes, stick)
	succeed(t, err)
	var told *service.InputError
	if why := e.Refused["fengqiao-window-"+townA+".answers"]; len(e.In) > 0 || !errors.As(why, &told) ||
		!strings.Contains(fmt.Sprint(*told), "newer answers") {
		t.Errorf("nobody is told that an older file is left unread: %+v", e)
	}
	if !reads(`aria-current="step">办理中`) {
		t.Error("an older stick takes the place of a newer one")
	}
}

// acceptAll takes up all events.
func (b *countyBox) acceptAll(t *testing.T) {
	t.Helper()
	for _, id := range b.eventIDs(t) {
		r, err := b.Box.Ledger.Record(id)
		if err != nil {
			t.Fatal(err)
		}
		take(t, b, r, "accept", service.Input{})
	}
}
