package simulation

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/window"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// portal is the public portal, and the gateway for text messages. Both listen on the loopback interface.
// Boxes reach the portal by its USB files, because that way is synchronous and the long poll is not.
type portal struct {
	id, dir, stick, pages, boxes, gateway string

	mu    sync.Mutex
	texts []string // what the gateway has received since the last move
}

// openPortal starts the portal when a history first needs it.
func (w *world) openPortal() {
	if w.portal != nil {
		return
	}
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		w.check(err)
		return l
	}
	o := window.Options{Dir: w.t.TempDir(), Log: slog.New(w.logs.handler()), People: listen(), Boxes: listen()}
	p := &portal{dir: o.Dir, stick: w.t.TempDir(), pages: "http://" + o.People.Addr().String(), boxes: o.Boxes.Addr().String()}
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		if err != nil {
			w.t.Error(err)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		p.texts = append(p.texts, string(text))
	}))
	w.t.Cleanup(gateway.Close)
	p.gateway = gateway.URL
	for _, b := range w.boxes {
		w.pair(p, b)
	}
	ended := make(chan error, 1)
	go func() { ended <- window.ServeWithClock(w.t.Context(), o, w.now) }()
	w.t.Cleanup(func() { w.check(<-ended) })
	w.portal = p
	w.carry()
}

// pair connects a box with the portal and with the gateway for texts.
func (w *world) pair(p *portal, b *box) {
	invitation, err := window.Invite(p.dir, b.code, p.boxes, p.pages)
	w.check(err)
	p.id = fmt.Sprintf("%.8x", sha256.Sum256(invitation.Key))
	w.check(b.Features.Citizens.ConnectWindowByStick(w.t.Context(), b.Technician(), invitation.String()))
	b.person(domain.RoleSystemAdmin).must("PUT", "/gateway", object{"sms": object{"address": p.gateway}, "voice": object{}}, nil)
}

// carry takes the answers of the boxes to the portal, and brings back what citizens have sent.
func (w *world) carry() {
	file := func(b *box, ending string) string {
		return filepath.Join(w.portal.stick, wire.StickPrefix+b.code+ending)
	}
	for _, b := range w.boxes {
		answers, err := b.Features.Citizens.ToWindowStick()
		w.check(errors.Join(err, os.WriteFile(file(b, wire.AnswersEnding), answers, 0o600)))
	}
	exchanged, err := window.Exchange(w.t.Context(), w.portal.dir, w.portal.boxes, w.portal.stick)
	w.check(err)
	w.check(errors.Join(slices.Collect(maps.Values(exchanged.Refused))...))
	for _, b := range w.boxes {
		if exchanged.Out[b.code] > 0 {
			messages, err := os.ReadFile(file(b, wire.MessagesEnding))
			w.check(err)
			if _, err = b.Features.Citizens.FromWindowStick(w.t.Context(), bytes.NewReader(messages)); err != nil {
				w.fail("1 a message from the portal is not entered", "at %s: %v", b.name, err)
			}
		}
	}
}

// visit opens a page of the portal, or posts a form to it.
func (w *world) visit(path string, fields map[string]string) (html string, ok bool) {
	var body bytes.Buffer
	method, parts := "GET", multipart.NewWriter(&body)
	for key, value := range fields {
		method = "POST"
		w.check(parts.WriteField(key, value))
	}
	w.check(parts.Close())
	request, err := http.NewRequest(method, w.portal.pages+path, &body)
	w.check(err)
	request.Header.Set("Content-Type", parts.FormDataContentType())
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	w.check(err)
	text, err := io.ReadAll(answer.Body)
	w.check(errors.Join(err, answer.Body.Close()))
	return string(text), answer.StatusCode == http.StatusOK
}

var hiddenInput = regexp.MustCompile(`name="(form|number|words)" value="([^"]+)"`)

// submit posts a form together with the hidden inputs of its page.
func (w *world) submit(path, html string, fields map[string]string) (string, bool) {
	for _, input := range hiddenInput.FindAllStringSubmatch(html, -1) {
		fields[input[1]] = input[2]
	}
	w.pass(3 * time.Second) // The portal takes a quicker form for a robot's.
	return w.visit(path, fields)
}

// reporter returns the words of somebody from outside, who also names themselves inside the text.
func (f *form) reporter() (name, phone, text string) {
	name, phone = f.mark("reporter_name", domain.MaskName), f.mark("reporter_phone", domain.MaskPhone)
	text = f.text("content") + "，我是" + name + "，电话" + phone
	if f.rarely("mention") != "" {
		text = "村支书也知道。" + text
	}
	return name, phone, f.mayCry(text)
}

// report has a citizen send the portal's form.
func (f *form) report() bool {
	w, b := f.w, f.w.box(f.choose("town", "A", "A", "A", "B"))
	w.openPortal()
	name, phone, text := f.reporter()
	var wishes []string
	for _, wish := range wire.Wishes {
		wishes = append(wishes, wish.Code)
	}
	wish := f.choose("wish", wishes...)
	html, _ := w.visit("/"+b.code+"/send?wish="+wish, nil)
	html, ok := w.submit("/"+b.code+"/send", html, map[string]string{"wish": wish, "name": name, "phone": phone, "text": text,
		"village": b.code + units[0].Code, "type": "other", "other": "邻居", "notify": "1", "confidential": f.rarely("confidential")})
	if !ok {
		w.fail("4 the portal refuses the form for "+wish, "%s", tags.ReplaceAllString(html, ""))
		return false
	}
	receipt := map[string]string{}
	for _, input := range hiddenInput.FindAllStringSubmatch(html, -1) {
		receipt[input[1]] = input[2]
	}
	w.carry()
	f.m = w.track(f.matter, wire.RecordID(w.portal.id, receipt["number"]).String())
	f.m.receipt = receipt
	return true
}

// follow has a citizen open their receipt, and use one of the forms that it offers.
func (f *form) follow() bool {
	if f.m.receipt == nil {
		return false
	}
	f.w.carry()
	html, _ := f.w.visit("/receipt", f.m.receipt)
	offered := filter([]string{"more", "rate", "withdraw"}, func(act string) bool { return strings.Contains(html, `value="`+act+`"`) })
	act := f.choose("act", offered...)
	if act == "" {
		return false
	}
	_, ok := f.w.submit("/receipt", html, map[string]string{"act": act, "text": f.mayCry(f.text("note")),
		"rating": f.choose("rating", "satisfied", "dissatisfied")})
	f.w.carry()
	return ok
}

// ticket has the 12345 hotline send a ticket to township A, and now and then to the county as well.
func (f *form) ticket() bool {
	if f.rarely("twice") != "" {
		f.w.track(f.matter+twinEnding, f.sendTicket(f.w.box("C"), object{"content": "路灯不亮", "village": f.w.box("A").code + units[0].Code}))
	}
	name, phone, text := f.reporter()
	ticket := object{"content": text, "name": name, "phone": phone, "village": units[0].Name}
	if f.rarely("due") != "" {
		ticket["due"] = f.w.now().Add(72 * time.Hour).Format(time.RFC3339)
	}
	f.m = f.w.track(f.matter, f.sendTicket(f.w.box("A"), ticket))
	return true
}

// sendTicket connects the hotline to a box if need be, and returns the id of the ticket's matter.
func (f *form) sendTicket(b *box, ticket object) string {
	if b.hotline == nil {
		b.hotline = b.issueKey("hotline", object{"name": "热线", "may": []string{"tickets"}, "sends": "answers", "source": "hotline"})
	}
	ticket["number"] = f.matter
	var batch struct{ Rows []struct{ ID string } }
	b.hotline.must("POST", "/door/tickets", object{"tickets": []object{ticket}}, &batch)
	return batch.Rows[0].ID
}

// issueKey connects a system to a box, with a leader's approval.
func (b *box) issueKey(name string, settings object) *person {
	var system struct{ ID, Key string }
	type entry struct{ ID, Version string }
	var systems struct{ Items []entry }
	settings["pace"], settings["until"] = 12000, b.w.now().AddDate(2, 0, 0).Format(time.DateOnly)
	b.person(domain.RoleSystemAdmin).must("POST", "/systems", settings, &system)
	b.person("leader").must("GET", "/systems", nil, &systems)
	seen := first(systems.Items, func(e entry) bool { return e.ID == system.ID }).Version
	b.person("leader").must("PUT", "/systems/"+system.ID+"/approval", object{"agreed": true, "seen": seen}, nil)
	return &person{name: name, box: b, header: http.Header{"Authorization": {"Bearer " + system.Key}}}
}
