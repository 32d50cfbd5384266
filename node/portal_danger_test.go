package node_test

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

func (b *countyBox) hearsOnlyCry(t *testing.T, title string) {
	t.Helper()
	until(t, "the desk does not hear the cry once", func() bool {
		list, err := b.Box.Alarms(b.duty)
		succeed(t, err)
		heard := ""
		for _, a := range list.Items {
			if a.Reason == "danger" {
				heard += a.Matter
			}
		}
		return heard == title
	})
}

//test:long
func TestCryOvertakesWaitingPictures(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	at, fields := "http://"+w.people+"/"+townA+"/send", map[string]string{"text": "路灯坏了"}
	until(t, "the portal does not reach the office", func() bool {
		fields["form"] = ticketOf(t, at)
		return fields["form"] != "" && !strings.Contains(read(t, at), "联系不上")
	})
	box.stop(t)
	until(t, "the portal takes no form", func() bool { return sent(t, at, fields) })
	fields["text"] = "垃圾没人收"
	_, err := post(at, "10.0.0.1", fields, jpegOf(t, 5<<20))
	succeed(t, err)
	fields["text"], fields["danger"] = "老桥东头", "yes"
	_, err = post(at, "10.0.0.1", fields, jpegOf(t, 10_000))
	succeed(t, err)
	box.start(t)
	box.hearsOnlyCry(t, "【有人遇险】老桥东头")
	until(t, "the cry is not the first of three, with its picture", func() bool {
		ids := box.eventIDs(t)
		for _, id := range ids {
			if r := box.current(t, id); strings.HasSuffix(r.Number, "001号") {
				return len(ids) == 3 && len(r.Files) == 1
			}
		}
		return false
	})
}

// stallingLine returns an address that leads to another. Each connection stalls after 2 MiB of answers, until stalled ends.
func stallingLine(stalled context.Context, t *testing.T, to string) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	succeed(t, err)
	t.Cleanup(func() { succeed(t, l.Close()) })
	carry := func(near net.Conn) { // Either side ends a connection by closing it, so errors mean nothing here.
		defer near.Close()
		far, err := net.Dial("tcp", to)
		if err != nil {
			return
		}
		go func() {
			defer far.Close()
			_, _ = io.Copy(far, near)
		}()
		if _, err := io.CopyN(near, far, 2<<20); err == nil {
			<-stalled.Done()
			_, _ = io.Copy(near, far)
		}
	}
	go func() {
		for near, err := l.Accept(); err == nil; near, err = l.Accept() {
			go carry(near)
		}
	}()
	return l.Addr().String()
}

//test:long
func TestCryOvertakesAPictureOnItsWay(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	stalled, resume := context.WithCancel(t.Context())
	defer resume()
	w.boxes = stallingLine(stalled, t, w.boxes)
	w.connect(t, box)
	at, fields := "http://"+w.people+"/"+townA+"/send", map[string]string{"text": "路灯坏了"}
	until(t, "the portal has no form", func() bool { fields["form"] = ticketOf(t, at); return fields["form"] != "" })
	until(t, "the portal takes no form", func() bool { return sent(t, at, fields) })
	send := func(text string, size int) {
		fields["text"] = text
		_, err := post(at, "10.0.0.1", fields, jpegOf(t, size))
		succeed(t, err)
	}
	has := func(events, pictures int) bool {
		ids := box.eventIDs(t)
		for _, id := range ids {
			pictures -= len(box.current(t, id).Files)
		}
		return len(ids) == events && pictures == 0
	}
	send("垃圾没人收", 5<<20)
	until(t, "the words do not come before the picture", func() bool { return has(2, 0) })
	send("路塌了，有人被埋", 10_000)
	box.hearsOnlyCry(t, "路塌了，有人被埋")
	if !has(3, 0) {
		t.Fatal("the line did not stall")
	}
	resume()
	until(t, "the pictures do not follow", func() bool { return has(3, 2) })
	box.hearsOnlyCry(t, "路塌了，有人被埋")
}

func TestCryInAnOpinionBecomesAnEvent(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	leader := box.person(t, "leader01", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	r, err := box.Box.Create(t.Context(), box.duty, "notice", "", service.Input{Fields: map[string]any{
		"title": "修路方案", "class": "warning", "content": "请提意见"}})
	succeed(t, err)
	_, err = box.Box.Step(t.Context(), box.duty, r.ID, "ask_public", "", service.Input{Fields: map[string]any{"stage": "plan",
		"opinions_until": time.Now().AddDate(0, 0, 7).Format(time.DateOnly)}})
	succeed(t, err)
	_, err = box.Box.Step(t.Context(), leader, r.ID, "publish", "", service.Input{})
	succeed(t, err)
	at, fields := "http://"+w.people+"/"+townA+"/news/"+r.ID.String(), map[string]string{"act": "opinion", "text": "路塌了，有人被埋"}
	until(t, "the portal asks for no opinion", func() bool { fields["form"] = ticketOf(t, at); return fields["form"] != "" })
	until(t, "the portal takes no opinion", func() bool { return sent(t, at, fields) })
	box.hearsOnlyCry(t, fields["text"])
}
