package httpapi_test

import (
	"archive/zip"
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"image"
	"image/png"
	"io"
	"net"
	"net/url"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

func (d doorway) calls() (phones []string) {
	var list struct{ Items []struct{ Phone string } }
	d.clients[duty].want(200, "GET", "/calls", nil, &list)
	for _, c := range list.Items {
		phones = append(phones, c.Phone)
	}
	return phones
}

func (d doorway) telephone() {
	m := d.connect(values{"may": []string{"calls"}})
	d.later(time.Hour)
	stream := d.clients[duty].send("GET", "/events", nil, nil)
	defer stream.Body.Close()
	for _, from := range []string{"+8613800001234", "013800001234", "+86 575 8700 0000", "01012345678", "anonymous"} {
		m.call(200, "POST", "/door/calls", values{"from": from})
	}
	if got := fmt.Sprint(d.calls()); got != "[ 01012345678 057587000000 13800001234]" {
		d.Errorf("who rang: %s", got)
	}
	for lines := bufio.NewScanner(stream.Body); !strings.Contains(lines.Text(), `"kind":"call"`); {
		if !lines.Scan() || strings.Contains(lines.Text(), "13800001234") {
			d.Fatalf("the stream ends, or tells the number: %s", lines.Text())
		}
	}
}

// sip: the box notes calls from the exchange that was named, and from nobody else, and holds none.
func (d doorway) sip() {
	listen, err := ports.Free()
	if err != nil {
		d.Fatal(err)
	}
	m := d.connect(values{"may": []string{"calls"}, "sip_listen": listen, "from": []string{"127.0.0.1"}})
	invite := func(from, caller string) (answer string) {
		fixture.Until(d.T, "the box does not answer", func() bool {
			line, err := (&net.Dialer{LocalAddr: &net.UDPAddr{IP: net.ParseIP(from)}}).Dial("udp", listen)
			if err != nil {
				d.Fatal(err)
			}
			defer line.Close()
			fmt.Fprintf(line,
				"INVITE sip:8001@%[1]s SIP/2.0\r\nVia: SIP/2.0/UDP %[2]s;branch=z9hG4bK%[4]d\r\nFrom: <sip:%[3]s@x>;tag=1\r\n"+
					"To: <sip:8001@%[1]s>\r\nCall-ID: %[4]d\r\nCSeq: 1 INVITE\r\nContent-Length: 0\r\n\r\n", listen, line.LocalAddr(),
				caller, time.Now().UnixNano())
			for lines := bufio.NewReader(line); err == nil && (answer == "" || strings.Contains(answer, " 100 ")); {
				if lines.Reset(line); line.SetDeadline(time.Now().Add(2*time.Second)) == nil {
					answer, err = lines.ReadString('\r')
				}
			}
			return err == nil
		})
		return strings.TrimSpace(answer)
	}
	got := invite("127.0.0.1", "13900005678") + invite("127.0.0.2", "13700000000")
	if got != "SIP/2.0 486 Busy HereSIP/2.0 403 Forbidden" || d.calls()[0] != "13900005678" {
		d.Errorf("%s %v", got, d.calls())
	}
	d.clients[system].want(200, "DELETE", "/systems/"+m.ID+"/key", nil, nil)
	fixture.Until(d.T, "the port stays open", func() bool {
		socket, err := net.ListenPacket("udp", listen)
		return err == nil && socket.Close() == nil
	})
}

func (d doorway) mediation() string {
	id := d.create(justice, "mediation", values{"title": "秘密的排水纠纷", "type": "0101", "source": "application", "committee": committee,
		"facts": "雨水倒灌", "violence_check": "none", "parties/0/name": "赵申请", "parties/0/role": "applicant", "parties/1/name": "钱对方",
		"parties/1/role": "respondent", "parties/0/consent": "given", "parties/1/consent": "given"})
	d.step(justice, id, "accept", service.Input{})
	return id
}

type georeport struct {
	Requests []struct {
		ID          string `xml:"service_request_id"`
		Status      string `xml:"status"`
		Description string `xml:"description"`
	} `xml:",any"`
}

func (d doorway) open311() {
	anybody := &client{T: d.T, server: d.server, http: d.server.Client()}
	ask := func(status int, method, path string, form url.Values) (out georeport) {
		d.Helper()
		got, body := anybody.with(method, "/open311/"+path, form.Encode(),
			map[string]string{"Content-Type": "application/x-www-form-urlencoded"})
		if err := xml.Unmarshal(body, &out); got != status || err != nil {
			d.Fatalf("%s: %d %v %s", path, got, err, body)
		}
		return out
	}
	ask(404, "GET", "services.xml", nil)
	m, other := d.connect(values{"may": []string{"open311"}}), d.connect(values{"name": "other", "may": []string{"open311"}})
	report := url.Values{"service_code": {"hazard"}, "description": {"桥栏杆断了 <&>"}, "lat": {"29.79"}, "long": {"120.44"}, "phone": {"?"}}
	ask(403, "POST", "requests.xml", report)
	report.Set("api_key", m.Key)
	id := ask(200, "POST", "requests.xml", report).Requests[0].ID
	more := url.Values{"api_key": {m.Key}, "service_request_id": {id}, "description": {"有人摔了"}, "update_id": {"7"}}
	ask(200, "POST", "servicerequestupdates.xml", more)
	ask(200, "POST", "servicerequestupdates.xml", more)
	if ask(200, "POST", "requests.xml", report).Requests[0].ID != id || len(notes(d.record(duty, id))) != 2 { // one keeps the "?"
		d.Error("what is sent again counts twice")
	}
	more.Set("api_key", other.Key)
	ask(404, "POST", "servicerequestupdates.xml", more)
	ask(404, "GET", "requests/"+id+".xml", nil)
	ask(404, "GET", "requests/"+id+".xml?api_key="+other.Key, nil)
	var notice struct{ Record string }
	d.clients[duty].want(200, "POST", "/records/"+id+"/public", values{"title": "桥栏杆在修", "text": "请绕行"}, &notice)
	ask(404, "GET", "requests/"+id+".xml", nil)
	d.step(leader, notice.Record, "publish", service.Input{})
	d.step(duty, id, "reply", service.Input{Note: "明天修"})
	d.step(duty, id, "note", service.Input{Note: "内部意见"})
	d.resolve(id, "已焊好")
	if got := ask(200, "GET", "requests.xml?status=closed", nil).Requests; len(got) != 1 || got[0].Description != "桥栏杆在修\n请绕行" {
		d.Errorf("the public reads %+v", got)
	}
	got := fmt.Sprint(ask(200, "GET", "servicerequestupdates.xml?api_key="+m.Key, nil).Requests)
	if want := fmt.Sprintf("[{%[1]s OPEN 明天修} {%[1]s OPEN 已受理} {%[1]s CLOSED 已焊好}]", id); got != want {
		d.Errorf("the reporter reads %s", got)
	}
}

// handoff: the archive has what its hashes say, and the receipt of that very archive ends the wait.
func (d doorway) handoff() {
	id, court := d.mediation(), d.connect(values{"may": []string{"receipts"}})
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 40, 30))); err != nil {
		d.Fatal(err)
	}
	for name, body := range map[string]string{"现场.png": picture.String(), "说明.txt": "另附的文字"} {
		d.clients[justice].want(200, "PUT", "/records/"+id+"/files?name="+url.QueryEscape(name), body, nil)
	}
	to := values{"to": "court", "office": "枫桥人民法庭", "why": "申请司法确认"}
	d.clients[cadre].refused(404, "not_found", "POST", "/handoffs?record="+id, to)
	var made struct{ ID, State string }
	d.clients[justice].want(201, "POST", "/handoffs?record="+id, to, &made)
	d.clients["mediator2"].refused(404, "not_found", "GET", "/handoffs/"+made.ID+"/package", nil)
	password := values{"password": "Feng-qiao#2026"}
	d.clients["mediator2"].refused(404, "not_found", "POST", "/handoffs/"+made.ID+"/package", password)
	d.clients[justice].want(422, "POST", "/handoffs/"+made.ID+"/package", values{"password": "short"}, nil)
	if status, file := d.clients[justice].do("POST", "/handoffs/"+made.ID+"/package", password); status != 200 ||
		!bytes.HasPrefix(file, []byte("PK")) || bytes.Contains(file, []byte("SHA256SUMS")) {
		d.Errorf("with a password: %d %.100q", status, file)
	}
	_, file := d.clients[justice].do("GET", "/handoffs/"+made.ID+"/package", nil)
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		d.Fatalf("%v: %.200s", err, file)
	}
	member := func(name string) []byte {
		f, err := archive.Open(name)
		if err != nil {
			d.Fatal(err)
		}
		body, _ := io.ReadAll(f)
		return body
	}
	for line := range strings.Lines(string(member("SHA256SUMS"))) {
		if sum, name, _ := strings.Cut(strings.TrimSpace(line), "  "); fmt.Sprintf("%x", sha256.Sum256(member(name))) != sum {
			d.Errorf("%s is not what its hash says", name)
		}
	}
	if len(archive.File) != 6 || !bytes.Contains(member("卷宗.pdf"), []byte("/Subtype /Image")) ||
		!bytes.HasPrefix(member("移送单.pdf"), []byte("%PDF")) {
		d.Errorf("%d files", len(archive.File))
	}
	if d.later(8 * 24 * time.Hour); d.rings("no_receipt", id) != 1 {
		d.Error("nobody is reminded")
	}
	receipt := values{"outcome": "received", "number": "（2026）收 12 号", "digest": strings.Repeat("0", 64)}
	court.call(422, "POST", "/door/handoffs/"+made.ID+"/receipt", receipt)
	receipt["digest"] = fmt.Sprintf("%x", sha256.Sum256(member("SHA256SUMS")))
	court.call(200, "POST", "/door/handoffs/"+made.ID+"/receipt", receipt)
	court.call(200, "POST", "/door/handoffs/"+made.ID+"/receipt", receipt)
	if said := notes(d.record(justice, id)); len(said) != 2 || !strings.Contains(strings.Join(said, ""), "收 12 号") ||
		d.rings("no_receipt", id) != 0 {
		d.Errorf("%q", said)
	}
}

// sharing checks that the key and the name of a set arrive over HTTP. The feature's own test checks the contents.
func (d doorway) sharing() {
	m := d.connect(values{"may": []string{"datasets"}, "sets": []string{"events"}})
	d.approve(m)
	event := d.record(duty, d.create(duty, "event", values{"title": "路灯不亮", "type": "01", "village": village}))
	if got := string(m.call(200, "GET", "/door/datasets/events", nil)); !strings.Contains(got, event.Number) {
		d.Errorf("the set lacks %s: %s", event.Number, got)
	}
	m.call(404, "GET", "/door/datasets/mediations", nil)
}
