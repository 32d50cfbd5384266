package httpapi_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestWallCameras(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"cameras", doorway.cameras}})
}

func (d doorway) displayToken(name string, room bool) string {
	var display api.Display
	d.clients[system].want(201, "POST", "/displays", values{"name": name, "room": room}, &display)
	_, token, _ := strings.Cut(display.URL, "token=")
	return token
}

// cameras checks who sees which camera, and that the audit knows.
func (d doorway) cameras() {
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 40, 30)), nil); err != nil {
		d.Fatal(err)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "still.jpg", time.Time{}, bytes.NewReader(photo.Bytes()))
	}))
	defer server.Close()
	north := func(metres int) values { return values{"lng": 120_400_000, "lat": 29_800_000 + 9*metres} }
	entry := func(name string, metres int, snapshot string) values {
		return values{"title": name, "type": "water", "village": village, "unit": "水利站", "phone": "13800001234", "point": north(metres),
			"snapshot": snapshot}
	}
	address := strings.Replace(server.URL, "//", "//viewer:open-sesame@", 1)
	d.clients[duty].want(422, "POST", "/records", values{"kind": "camera", "fields": entry("流", 0, "rtsp"+address[4:])}, nil)
	far, second := d.create(duty, "camera", entry("远处", 3100, address)), d.create(duty, "camera", entry("下游", 900, address))
	first, blind := d.create(duty, "camera", entry("桥头", 100, address)), d.create(duty, "camera", entry("无地址", 10, ""))
	d.create(duty, "camera", entry("第三", 2000, address))
	event := func(title, urgency string) string {
		return d.create(duty, "event", values{"title": title, "type": "01", "urgency": urgency, "village": village, "point": north(0)})
	}
	flood, knife, puddle := event("桥头山洪", "emergency"), event("西门有人持刀", "emergency"), event("车库进水", "normal")
	d.clients[duty].want(200, "POST", "/records/"+flood+"/steps/on_wall", values{}, nil)
	room, hall := d.displayToken("值班室", true), d.displayToken("大厅", false)
	sees := func(token, camera, matter string) bool {
		status, body := d.seenBy(token, "/wall/cameras/"+camera+"?record="+matter)
		if status != 404 && !bytes.Equal(body, photo.Bytes()) {
			d.Fatalf("%d %s", status, body)
		}
		return status == 200
	}
	var list []byte
	fixture.Until(d.T, "the two nearest cameras are not listed", func() bool {
		_, list = d.seenBy(room, "/wall/cameras?record="+flood)
		items := read[struct{ Items []struct{ ID string } }](d.T, list).Items
		return len(items) == 2 && items[0].ID == first && items[1].ID == second
	})
	if _, record := d.clients[duty].do("GET", "/records/"+first, nil); bytes.Contains(append(list, record...), []byte("open-sesame")) {
		d.Error("the camera's password is shown")
	}
	for what, seen := range map[string]bool{"outside the command room": sees(hall, first, flood), "far away": sees(room, far, flood),
		"without an address": sees(room, blind, flood), "before the desk's word": sees(room, first, knife),
		"without an emergency": sees(room, first, puddle), "of a record that is no camera": sees(room, flood, flood)} {
		if seen {
			d.Errorf("a picture is shown %s", what)
		}
	}
	logged := func() int {
		var log struct{ Items []struct{ Object string } }
		d.clients[auditor].want(200, "GET", "/audit?action=open_picture&object="+first, nil, &log)
		return len(log.Items)
	}
	for range 3 {
		if !sees(room, first, flood) || logged() != 1 {
			d.Fatalf("a wall that keeps looking is logged %d times", logged())
		}
	}
	if d.later(10 * time.Minute); !sees(room, first, flood) || logged() != 2 {
		d.Errorf("after ten minutes it is logged %d times", logged())
	}
	d.clients[duty].want(200, "POST", "/records/"+knife+"/steps/on_wall", values{}, nil)
	if !sees(room, first, knife) || logged() != 3 {
		d.Errorf("after the desk's word it is logged %d times", logged())
	}
	if status, body := d.clients[duty].do("GET", "/cameras/"+first+"/still", nil); !bytes.Equal(body, photo.Bytes()) || logged() != 4 {
		d.Errorf("the trial gives %d and is logged %d times", status, logged())
	}
	d.clients[duty].want(422, "GET", "/cameras/"+blind+"/still", nil, nil)
	d.step(duty, first, "amend", service.Input{Fields: values{"place": "东侧"}})
	d.step(duty, second, "close", service.Input{})
	if !sees(room, first, flood) || sees(room, second, flood) {
		d.Error("a changed camera is not shown, or a closed one is")
	}
	d.step(duty, knife, "amend", service.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "typo"}})
	if d.resolve(flood, "水已退"); sees(room, first, flood) || sees(room, first, knife) {
		d.Error("a picture is shown after the emergency, or for a restricted one")
	}
}
