package simulation

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

var (
	warningColours = []string{"red", "orange", "yellow", "blue"}
	colourInWords  = map[string]string{"red": "红色", "orange": "橙色", "yellow": "黄色", "blue": "蓝色"}
)

// weather is the model of what two bureaus and a gauge have told township A.
type weather struct {
	door     *person
	messages int
	issuers  map[string]*issuer
	approved map[string]bool // the subjects whose public notice stands, since they last came into force
}

// issuer is a bureau or the gauge, with the latest of its messages that has arrived.
type issuer struct {
	colour, advice string
	until          time.Time
	first          string // the message that the later ones refer to
	delayed        string // a message that the next one overtakes
}

func (i *issuer) inForce(now time.Time) bool { return i.colour != "" && now.Before(i.until) }

func graver(colour, than string) bool {
	return colour != "" && (than == "" || slices.Index(warningColours, colour) < slices.Index(warningColours, than))
}

// subjects names the issuers behind each warning, by a word of its title.
var subjects = map[string][]string{"暴雨": {"county", "province"}, "水位": {"gauge"}}

func (w *world) addWarnings(l *lottery) {
	l.add(3, "weather", "warn", "county")
	l.add(1.5, "weather", "warn", "province")
	l.add(3, "weather", "measure", "gauge")
	for _, bureau := range subjects["暴雨"] {
		if w.weather != nil && w.weather.issuers[bureau].first != "" {
			l.add(1, "weather", "cancel", bureau)
		}
	}
	l.add(1.5, "weather", "publish", "all")
}

func (w *world) openWeather() *weather {
	if w.weather == nil {
		b := w.box("A")
		var system, gauge struct{ ID, Key string }
		b.person(domain.RoleSystemAdmin).must("POST", "/systems", object{"name": "预警", "pace": 600, "may": []string{"alarms"},
			"until": w.now().AddDate(2, 0, 0).Format(time.DateOnly)}, &system)
		b.person("duty").must("POST", "/records", object{"kind": "sensor", "fields": object{"title": "桥头水位", "device": "W1",
			"type": "water", "village": b.code + units[0].Code, "blue": "1", "yellow": "2", "orange": "3", "red": "4"}}, &gauge)
		w.symbols[gauge.ID] = "entry" // It is no matter of the history, so nobody changes its thresholds.
		w.weather = &weather{issuers: map[string]*issuer{"county": {}, "province": {}, "gauge": {}}, approved: map[string]bool{},
			door: &person{name: "weather", box: b, header: http.Header{"Authorization": {"Bearer " + system.Key}}}}
	}
	return w.weather
}

// changeWeather sends a message or a reading, and checks that a rise rings.
func (f *form) changeWeather() bool {
	w, sky := f.w, f.w.openWeather()
	if f.verb == "publish" {
		return w.publishWarnings()
	}
	w.pass(11 * time.Minute) // A gauge that changes sooner may count as wavering.
	i, before := sky.issuers[f.matter], w.alarmsAtDesk()
	if !i.inForce(w.now()) {
		i.colour = ""
	}
	was, subject := i.colour, map[bool]string{true: "水位", false: "暴雨"}[f.verb == "measure"]
	worst, _ := w.gravest(subject)
	var out struct{ ID string }
	if f.verb == "measure" {
		metres, err := strconv.Atoi(f.choose("metres", "4", "3", "2", "1", "0"))
		w.check(err)
		sky.door.must("POST", "/door/alarms", object{"device": "W1", "value": metres}, &out)
		i.colour, i.until = []string{"", "blue", "yellow", "orange", "red"}[metres], w.now().Add(72*time.Hour)
	} else if !f.sendBulletin(i, &out) {
		return false
	}
	if out.ID != "" && w.symbols[out.ID] == "" {
		w.track(f.matter, out.ID)
	}
	rang := slices.ContainsFunc(w.alarmsAtDesk(), func(a api.Alarm) bool {
		return (a.Level == 1 || !graver(i.colour, "yellow")) && !slices.ContainsFunc(before, func(old api.Alarm) bool { return old.ID == a.ID })
	})
	if graver(i.colour, cmp.Or(was, worst)) && !rang {
		w.fail("9 a rise does not ring", "%s went from %q to %s", f.matter, was, i.colour)
	}
	return true
}

func (w *world) alarmsAtDesk() []api.Alarm {
	var list api.AlarmList
	w.person("a.duty").must("GET", "/alarms", nil, &list)
	return list.Items
}

// sendBulletin has a bureau issue, update or cancel its warning in the national format.
func (f *form) sendBulletin(i *issuer, out any) bool {
	w, sky := f.w, f.w.weather
	sky.messages++
	next, kind, refers := *i, "Update", i.first
	switch id := strconv.Itoa(sky.messages); {
	case f.verb == "cancel" && i.first == "":
		return false
	case f.verb == "cancel":
		kind, next.colour, next.first = "Cancel", "", ""
	default:
		if i.first == "" {
			kind, next.first = "Alert", id
		}
		life, err := time.ParseDuration(f.choose("for", "24h", "30m"))
		w.check(err)
		next.colour, next.advice, next.until = f.choose("colour", warningColours...), "第"+id+"号指南", w.now().Add(life).Truncate(time.Second)
	}
	const layout = "2006-01-02 15:04:05-07:00"
	message := fmt.Sprintf(`<alert><identifier>%d</identifier><sender>%s</sender><sendTime>%s</sendTime><status>Actual</status>
<msgType>%s</msgType><references>%s</references><info><expires>%s</expires><headline>暴雨%s预警</headline><instruction>%s</instruction>
<area><geocode>%s000000</geocode></area></info></alert>`, sky.messages, f.matter, w.now().Format(layout), kind, refers,
		next.until.Format(layout), colourInWords[next.colour], next.advice, sky.door.box.code[:6])
	if i.delayed == "" && f.rarely("delayed") != "" {
		i.first, i.delayed = next.first, message
		return true
	}
	door := *sky.door
	door.header = door.header.Clone()
	door.header.Set("Content-Type", "application/xml")
	door.must("POST", "/door/warnings", []byte(message), out)
	door.must("POST", "/door/warnings", []byte(cmp.Or(i.delayed, message)), nil)
	next.delayed = ""
	*i = next
	return true
}

// publishWarnings has the desk draft, and a leader approve, the public notices of what is in force.
func (w *world) publishWarnings() (some bool) {
	var bench api.Workbench
	w.person("a.duty").must("GET", "/workbench", nil, &bench)
	for _, shown := range bench.Warnings {
		var drafted api.Drafted
		if w.person("a.duty").call("POST", "/sensors/warnings?record="+shown.Event, nil, &drafted).ok() &&
			w.person("a.leader").call("POST", "/records/"+drafted.Record+"/steps/publish", object{}, nil).ok() {
			for subject := range subjects {
				w.weather.approved[subject] = w.weather.approved[subject] || strings.Contains(shown.Title, subject)
			}
			some = true
		}
	}
	return some
}

// gravest returns the colour that is in force for a subject, and the advice of those who issued it.
func (w *world) gravest(subject string) (colour string, advice []string) {
	for _, name := range subjects[subject] {
		switch i := w.weather.issuers[name]; {
		case !i.inForce(w.now()):
		case graver(i.colour, colour):
			colour, advice = i.colour, []string{i.advice}
		case i.colour == colour:
			advice = append(advice, i.advice)
		}
	}
	return colour, advice
}

// shownIsInForce is rule 9. It holds with a cut line too.
func (w *world) shownIsInForce() {
	if w.weather == nil {
		return
	}
	b := w.box("A")
	var phone api.Workbench
	b.person("grid").must("GET", "/workbench", nil, &phone)
	wall, err := b.Features.Wall.Wall("zh", "")
	w.check(err)
	news, err := b.Features.Citizens.PublishedNews(b.code)
	w.check(err)
	for subject := range subjects {
		colour, advice := w.gravest(subject)
		expect := func(where, shown, text string) {
			if shown != colour || text != "" && !slices.ContainsFunc(advice, func(a string) bool { return strings.Contains(text, a) }) {
				w.fail("9 "+where+" shows what is not in force", "%s is %q with %v, and it shows %q: %s", subject, colour, advice, shown, text)
			}
		}
		about := func(x api.Warning) bool { return strings.Contains(x.Title, subject) }
		onPhone := first(phone.Warnings, about)
		expect("the phone", onPhone.Colour, onPhone.Text)
		expect("the wall", first(wall.Warnings, about).Colour, "")
		w.weather.approved[subject] = w.weather.approved[subject] && colour != ""
		banner := first(news, func(n wire.News) bool { return n.Warning != "" && strings.Contains(n.Title, subject) })
		if banner.ID != "" || w.weather.approved[subject] {
			expect("the portal", banner.Warning, banner.Text)
		}
		if m := w.matter(w.symbols[onPhone.Event]); m != nil && (w.whole() || m.record().Custodian == b.code) && followsItsWarning(m) {
			if pg := first(w.staff(w.box(m.record().Custodian)), func(p *person) bool { return p.role == domain.RoleLeader }).open(m); pg.ID != "" {
				named := first(warningColours, func(c string) bool { return strings.HasSuffix(pg.Title, colourInWords[c]+"预警") })
				expect("the event", named, fmt.Sprint(pg.Fields["content"].V))
			}
		}
	}
}

// followsItsWarning reports whether an event runs, and nobody has given it words of their own.
func followsItsWarning(m *matter) bool {
	r := m.at(m.w.box("A"))
	return !status.IsOver(m.kind, r) && !restricted(m.kind, r) && !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return !e.Actor.User.IsZero() && (slices.Contains(e.Changed, "title") || slices.Contains(e.Changed, "content"))
	})
}
