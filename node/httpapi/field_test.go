package httpapi_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/feature/fieldwork"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestField has one box for those who work on foot, and the wall that shows them.
func TestField(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{
		{"rounds", doorway.rounds}, {"late", doorway.lateRound}, {"along", doorway.along}, {"pictures", doorway.pictures},
		{"pairing", doorway.pairing}, {"outlook", doorway.outlook}, {"layouts", doorway.layoutsBack},
		{"gateway", doorway.gateway}, {"callout", doorway.callout}, {"tasks", doorway.calledToTasks}, {"room", doorway.room},
		{"many", doorway.manyCalledOut},
	})
}

type ownTask struct {
	Plan, Unit, Stop, Name string
	Questions              []string
	DoneAt                 int64 `json:"done_at"`
}

func (t ownTask) name() values { return values{"plan": t.Plan, "unit": t.Unit, "stop": t.Stop} }

func (d doorway) tasksOf(who, plan string) []ownTask {
	d.Helper()
	var own struct {
		Items []struct {
			ID    string
			Tasks []ownTask
		}
	}
	d.clients[who].want(200, "GET", "/rounds/mine", nil, &own)
	for _, r := range own.Items {
		if r.ID == plan {
			return r.Tasks
		}
	}
	return nil
}

type roundUnit struct {
	Code string
	Left []string
	Done []struct {
		ID    string
		Near  *bool
		Zero  bool
		Found []struct {
			ID, Title string
			Open      bool
		}
	}
}

func (d doorway) board(who, plan, day string) map[string]roundUnit {
	d.Helper()
	var board struct {
		Items []struct {
			ID    string
			Units []roundUnit
		}
	}
	d.clients[who].want(200, "GET", "/rounds?day="+day, nil, &board)
	out := map[string]roundUnit{}
	for _, r := range board.Items {
		for _, u := range r.Units {
			if r.ID == plan {
				out[u.Code] = u
			}
		}
	}
	return out
}

// rounds: one visit serves a patrol, an inspection and a campaign, and its hazard goes through the three rings.
func (d doorway) rounds() {
	site := d.create(duty, "site", values{"title": "木器厂", "type": "enterprise", "risk": "fire", "village": village, "contact": "王厂长",
		"phone": "13905850001", "point": values{"lng": 120_400_000, "lat": 29_800_000}})
	patrol := d.create(duty, "work_plan", values{"title": "巡查", "type": "patrol", "rhythm": "daily", "units": []string{grid},
		"stops/0/name/id": site, "stops/1/name": "桥头"})
	check := d.create(officer, "work_plan", values{"title": "月查", "type": "inspection", "rhythm": "monthly", "sites": "fire"})
	campaign := d.create(duty, "work_plan", values{"title": "排查", "type": "campaign", "rhythm": "once"})
	d.clients[duty].want(422, "POST", "/records", values{"kind": "work_plan", "fields": values{"title": "倒着", "type": "patrol",
		"rhythm": "daily", "from": "2030-02-01", "until": "2030-01-01"}}, nil)
	stops, asked, sweep := d.tasksOf(member, patrol), d.tasksOf(member, check), d.tasksOf(member, campaign)
	if len(stops) != 2 || len(asked) != 1 || len(asked[0].Questions) != 5 || len(sweep) != 1 || len(d.tasksOf("cadre2", check)) != 0 {
		d.Fatalf("%+v %+v %+v", stops, asked, sweep)
	}

	visit := values{"tasks": []values{stops[0].name(), asked[0].name(), sweep[0].name()}, "found": "两家为排水争吵", "dispute": true,
		"faults": []values{{"question": asked[0].Questions[0]}, {"question": asked[0].Questions[2], "fixed": true}}, "confirm": true,
		"lng": 120_400_700, "lat": 29_800_300}
	d.clients["cadre2"].want(403, "POST", "/rounds/visits", visit, nil)
	key := map[string]string{"Idempotency-Key": "one-visit-twice"}
	_, first := d.clients[member].with("POST", "/rounds/visits", visit, key)
	if _, again := d.clients[member].with("POST", "/rounds/visits", visit, key); !bytes.Equal(first, again) {
		d.Errorf("%s, then %s", first, again)
	}
	hazard := d.record(duty, read[struct{ ID string }](d.T, first).ID)
	if hazard.Kind != "hazard" || hazard.Type != "fire" || hazard.Village != village || hazard.Fields["unit"].V != "木器厂" {
		d.Errorf("%+v", hazard.RecordRow)
	}
	if line := d.record(duty, site).Timeline; line[len(line)-1].Step != "confirm" {
		d.Error("the site's entry was not confirmed")
	}
	walked := d.board(duty, patrol, "")[grid]
	if len(walked.Done) != 1 || !*walked.Done[0].Near || len(walked.Done[0].Found) != 3 || !slices.Equal(walked.Left, []string{"桥头"}) {
		d.Fatalf("%+v", walked)
	}
	for path := range d.record(duty, walked.Done[0].ID).Fields {
		if strings.Contains(path, "point") {
			d.Errorf("a check-in keeps %s", path)
		}
	}
	if e := d.record(duty, walked.Done[0].Found[2].ID); e.Type != "02" || e.Fields["source"].V != "campaign" {
		d.Errorf("%+v", e.Fields)
	}

	if units := d.board(duty, campaign, ""); len(units[village].Left) != 0 || len(units[village2].Left) != 1 {
		d.Errorf("who has not reported: %+v", units)
	}
	d.clients["cadre2"].want(200, "POST", "/rounds/visits", values{"tasks": []values{d.tasksOf("cadre2", campaign)[0].name()}}, nil)
	if units := d.board("cadre2", campaign, ""); len(units) != 1 || !units[village2].Done[0].Zero {
		d.Errorf("a village's zero report, as it sees it: %+v", units)
	}

	d.step(duty, hazard.ID, "order", service.Input{Fields: values{"measures": "清理", "rectify_by": d.now().Format(time.DateOnly)}})
	d.step(member, hazard.ID, "rectify", service.Input{Fields: values{"result": "已清理"}})
	d.step(duty, hazard.ID, "pass", service.Input{})
	if found := d.board(duty, check, "")[village].Done[0].Found; found[0].Open || !found[1].Open {
		d.Errorf("checked again: %+v", found)
	}
	d.clients[member].want(422, "POST", "/records", values{"kind": "check_in",
		"fields": values{"title": "没去", "period": "2026-01-01", "at": 1_700_000_000_000}}, nil)
}

// lateRound: what a phone brings a day late counts for its own day, also where the plan was closed meanwhile.
func (d doorway) lateRound() {
	before := d.now().AddDate(0, 0, -1)
	yesterday := before.Format(time.DateOnly)
	plan := d.create(duty, "work_plan", values{"title": "夜巡", "type": "patrol", "rhythm": "daily", "from": yesterday})
	task := d.tasksOf(cadre, plan)[0]
	d.step(duty, plan, "close", service.Input{})
	d.clients[cadre].want(200, "POST", "/rounds/visits", values{"tasks": []values{task.name()}, "at": before.UnixMilli()}, nil)
	d.step(duty, plan, "reopen", service.Input{})
	if len(d.board(duty, plan, yesterday)[village].Done) != 1 || d.tasksOf(cadre, plan)[0].DoneAt != 0 {
		d.Error("it counts for another day")
	}
	training := d.create(duty, "work_plan", values{"title": "培训", "type": "training", "rhythm": "once"})
	d.clients[cadre].want(200, "POST", "/rounds/visits", values{"tasks": []values{d.tasksOf(cadre, training)[0].name()}}, nil)
	if d.tasksOf(cadre, training)[0].DoneAt == 0 || d.tasksOf(member, training)[0].DoneAt != 0 {
		d.Error("one attends a training for another")
	}
}

// along: a phone that keeps a matter has not read it.
func (d doorway) along() {
	id := d.create(duty, "event", values{"title": "井盖", "type": "01", "place": "老街 3 号门口"})
	d.step(duty, id, "accept", service.Input{})
	d.step(duty, id, "dispatch", service.Input{Inputs: values{"to": village}})
	var kept api.Record
	if d.clients[cadre].want(200, "GET", "/records/"+id+"/along", nil, &kept); kept.Fields["place"].V != "老街 3 号门口" ||
		d.record(duty, id).Dispatch.ReadAt != 0 {
		d.Errorf("%+v", d.record(duty, id).Dispatch)
	}
	if d.clients[leader].want(200, "GET", "/records/"+id+"/along", nil, &kept); !kept.Fields["place"].Masked {
		d.Error("who was not sent there gets the address")
	}
	if d.record(cadre, id); d.record(duty, id).Dispatch.ReadAt == 0 {
		d.Error("opening it is no reading")
	}
	for who, phone := range map[string]string{cadre: "13900000001", "cadre2": "13900000002", member: "13900000003"} {
		d.step(security, d.clients[who].user, "amend", service.Input{Fields: values{"phone": phone}})
	}
	if _, book := d.clients[member].do("GET", "/phonebook", nil); !bytes.Contains(book, []byte("13900000001")) ||
		bytes.Contains(book, []byte("13900000002")) {
		d.Errorf("%s", book)
	}
	var book fieldwork.Phonebook
	d.clients[member].want(200, "GET", "/phonebook", nil, &book)
	for _, line := range book.Items {
		if line.Organisation == "" || line.Initials == "" || (line.Level == "") == (line.Office == "") {
			d.Errorf("a line needs its organisation, its initials, and either a level or an office: %+v", line)
		}
	}
}

// upright says in a JPEG that it is to be turned a quarter.
const upright = "\xff\xe1\x00\x22Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08\x00\x01" +
	"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"

func (d doorway) pictures() {
	var wide, tiny bytes.Buffer
	if jpeg.Encode(&wide, image.NewGray(image.Rect(0, 0, 1600, 800)), nil) != nil ||
		png.Encode(&tiny, image.NewGray(image.Rect(0, 0, 30, 20))) != nil {
		d.Fatal("no pictures")
	}
	for name, c := range map[string]struct {
		file []byte
		want image.Point
	}{
		"wide.jpg":   {wide.Bytes(), image.Pt(400, 200)},
		"turned.jpg": {slices.Concat(wide.Bytes()[:2], []byte(upright), wide.Bytes()[2:]), image.Pt(200, 400)},
		"tiny.png":   {tiny.Bytes(), image.Pt(30, 20)},
		"cut.jpg":    {wide.Bytes()[:700], image.Point{}},
		"words.txt":  {[]byte("文字"), image.Point{}},
	} {
		id := d.create(member, "event", values{"title": "照片", "type": "01"})
		d.clients[member].want(200, "PUT", "/records/"+id+"/files?name="+name, string(c.file), nil)
		path := "/records/" + id + "/files/" + d.record(duty, id).Files[0].Hash + "/small"
		status, body := d.clients[duty].do("GET", path, nil)
		size, _ := jpeg.DecodeConfig(bytes.NewReader(body))
		if image.Pt(size.Width, size.Height) != c.want || c.want.X == 0 && status != 422 {
			d.Errorf("%s: %d, %d×%d", name, status, size.Width, size.Height)
		}
		d.clients["cadre2"].want(404, "GET", path, nil, nil)
	}
}
