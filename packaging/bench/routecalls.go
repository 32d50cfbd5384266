package main

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// operation is what the benchmark needs of a route in the OpenAPI document.
type operation struct {
	Parameters []struct {
		Name, In string
		Required bool
		Schema   struct {
			Type string
			Enum []string
		}
	}
	Responses map[string]struct{ Content map[string]any }
}

// request is one way to call a route. It is a POST if it has a body.
type request struct{ who, path, body string }

// postedReads are the bodies for routes that only read, but keep their conditions out of the address.
var postedReads = map[string][]string{
	"/lists/matters": {`{"filter":{"open":"true"}}`, `{"filter":{"open":"false"},"quick":true}`, `{"filter":{}}`,
		`{"filter":{"open":"true"},"sort":"due"}`, `{"filter":{"q":"路灯"}}`},
	"/lists/counts":              {`{"filters":[{"topic":"disputes","open":"true"},{"clock":"overdue","open":"true"}]}`},
	"/lists/export":              {`{"title":"清单","query":{"filter":{"open":"true"}}}`},
	"/search":                    {`{"q":"路灯"}`},
	"/matters/search":            {`{"q":"路灯"}`},
	"/similar":                   {draftEvent},
	"/registers/proposals/draft": {draftEvent},
	"/audit/search":              {`{"action":"export"}`},
	"/audit/export":              {`{}`, `{"writes":true}`},
}

const draftEvent = `{"kind":"event","fields":{"title":"村口路灯不亮","content":"村口两盏路灯已三天不亮。"}}`

// explorer finds the requests with which a box answers its read routes.
type explorer struct {
	*office
	routes  map[string]map[string]operation
	roles   []string
	records []string // ids: two of each kind
	noted   string   // the event that gets a note before each measurement
	samples map[string][]string
}

func explore(p *process, roles []string, seed jobSeed) (*explorer, error) {
	c, err := openOffice(p, roles...)
	if err != nil {
		return nil, err
	}
	var document struct {
		Paths map[string]map[string]operation
	}
	if _, err := c.request(c.staff["duty"], "/openapi.json", nil, &document); err != nil {
		return nil, err
	}
	now := time.Now().In(china)
	x := &explorer{office: c, routes: document.Paths, roles: append(slices.Clone(roles), "system"), samples: map[string][]string{
		"month":    {now.AddDate(0, 0, -now.Day()).Format("2006-01"), fmt.Sprint(seed.Year)},
		"at":       {fmt.Sprint(now.AddDate(0, 0, -400).UnixMilli())},
		"q":        {"路灯"},
		"kind":     {"event", "mediation"},
		"type":     {"0201"},
		"of":       {demo.Township},
		"town":     {"all"},
		"register": {"site", "force"},
		"table":    {"places"},
		"column":   {"received"},
		"set":      {"events"},
		"figure":   {"reported", "open"},
		"resource": {"requests.json"},
		"step":     {"dispatch"},
		"input":    {"to"},
	}}
	return x, errors.Join(x.connectSystem(), x.findRecords())
}

// connectSystem gives the role "system" a key with which another system may read, and has a leader agree.
func (x *explorer) connectSystem() error {
	var made struct{ ID, Key string }
	err := x.ask("sysadmin", "/systems", map[string]any{"name": "测量用系统", "may": []string{"calendars", "datasets", "read_matters"},
		"sets": x.samples["set"], "kinds": x.samples["kind"], "pace": 6000,
		"until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}, &made)
	var systems struct {
		Items []struct{ ID, Version string }
	}
	if err == nil {
		err = x.ask("leader", "/systems", nil, &systems)
	}
	for _, s := range systems.Items {
		if x.staff["system"] = (desk{key: made.Key}); s.ID == made.ID {
			return x.put("leader", "/systems/"+s.ID+"/approval", "application/json", strings.NewReader(`{"agreed":true,"seen":"`+s.Version+`"}`))
		}
	}
	return errors.Join(err, errors.New("the leader is not asked about the new system"))
}

// findRecords notes an open and the newest record of each kind, and registers an event.
func (x *explorer) findRecords() error {
	var catalogue struct{ Kinds []struct{ ID string } }
	if err := x.ask("duty", "/catalogue", nil, &catalogue); err != nil {
		return err
	}
	kinds := []string{"event", "mediation"}
	for _, kind := range catalogue.Kinds {
		kinds = append(kinds, kind.ID)
	}
	for _, kind := range kinds {
		for _, which := range []string{"open=true", "queue=incoming"} {
			x.records = append(x.records, x.harvest("/records?limit=1&town=all&"+which+"&kind="+kind, "id", "items")...)
		}
	}
	var created api.Registered
	err := x.ask("duty", "/records", json.RawMessage(`{"kind":"event","step":"register","fields":{"title":"测量用事项","type":"01"}}`), &created)
	x.noted, x.samples["record"], x.samples["entry"] = created.ID, x.records, x.records
	if x.samples["since"] = []string{created.Version}; err != nil {
		return err
	}
	return x.attachPicture()
}

// attachPicture gives the registered event a photo of 12 megapixels.
func (x *explorer) attachPicture() error {
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 4000, 3000)), nil); err != nil {
		return err
	}
	return x.put("duty", "/records/"+x.noted+"/files?name=photo.jpg", "application/octet-stream", &photo)
}

func (x *explorer) put(who, path, media string, body io.Reader) error {
	r, err := http.NewRequest(http.MethodPut, x.url+"/api/v1"+path, body)
	if err != nil {
		return err
	}
	x.staff[who].show(r)
	r.Header.Set("Idempotency-Key", rand.Text())
	r.Header.Set("Content-Type", media)
	_, err = call(x.http, r, http.StatusOK)
	return err
}

// read sends a request, and reports whether the box answered it with data. A refusal is no error, but a fault of the box is.
func (x *explorer) read(r request) (answer string, ok bool, err error) {
	var in any
	if r.body != "" {
		in = json.RawMessage(r.body)
	}
	res, err := x.request(x.staff[r.who], "/api/v1"+r.path, in, &answer)
	if res != nil && res.StatusCode != http.StatusInternalServerError {
		return answer, err == nil, nil
	}
	return "", false, err
}

// harvest returns the values that an answer has under a key, and the ids of the objects in its list of some name.
func (x *explorer) harvest(path, key, list string) (values []string) {
	var walk func(v any, within string)
	walk = func(v any, within string) {
		switch v := v.(type) {
		case []any:
			for _, item := range v {
				walk(item, within)
			}
		case map[string]any:
			for _, k := range slices.Sorted(maps.Keys(v)) {
				if text, ok := v[k].(string); ok && (k == key && key != "id" || k == "id" && within == list) {
					values = append(values, text)
				}
				walk(v[k], k)
			}
		}
	}
	for _, who := range x.roles {
		var answer any
		if x.ask(who, path, nil, &answer) == nil {
			if walk(answer, ""); len(values) > 0 {
				break
			}
		}
	}
	return values
}

// fillPath returns addresses for a path with parameters. Their values come from the samples, or from what the path before them answers.
func (x *explorer) fillPath(path string) (filled []string) {
	before, rest, found := strings.Cut(path, "/{")
	if !found {
		return []string{path}
	}
	name, rest, _ := strings.Cut(rest, "}")
	values, last := x.samples[name], strings.LastIndex(before, "/")
	switch {
	case values != nil:
	case name != "id":
		values = x.harvest(before[:last], name, before[last+1:])
	case before == "/records":
		values = append(slices.Clone(x.records), x.noted)
	default:
		values = slices.Concat(x.harvest(before, name, "items"), x.records)
	}
	for _, value := range values {
		filled = append(filled, x.fillPath(before+"/"+value+rest)...)
	}
	return filled
}

// addresses returns the first two addresses of a route that answer somebody, each also with every optional parameter in turn.
func (x *explorer) addresses(path string, op operation) (all []string, err error) {
	bases, options := x.fillPath(path), []string{""}
	for i := range bases {
		bases[i] += "?"
	}
	for _, p := range op.Parameters {
		values := slices.Concat(slices.DeleteFunc(p.Schema.Enum, func(v string) bool { return v == "" }), x.samples[p.Name])
		switch {
		case p.In != "query":
		case p.Required, p.Name == "figure":
			var with []string
			for _, base := range bases {
				for _, value := range values {
					with = append(with, base+"&"+p.Name+"="+url.QueryEscape(value))
				}
			}
			bases = with
		case p.Schema.Type == "boolean":
			options = append(options, "&"+p.Name+"=true")
		case p.Name == "from" && p.Schema.Type == "integer":
			from := time.Now().AddDate(0, 0, -400)
			options = append(options, fmt.Sprintf("&from=%d&to=%d", from.UnixMilli(), from.AddDate(0, 0, 1).UnixMilli()))
		default:
			for _, value := range values[:min(len(values), max(len(p.Schema.Enum), 2))] {
				options = append(options, "&"+p.Name+"="+url.QueryEscape(value))
			}
		}
	}
	for _, base := range bases {
		for _, who := range x.roles {
			_, ok, err := x.read(request{who: who, path: base})
			if err != nil {
				return nil, err
			}
			if ok || len(bases) == 1 {
				for _, option := range options {
					all = append(all, base+option)
				}
				break
			}
		}
		if len(all) == 2*len(options) {
			break
		}
	}
	return all, nil
}

// requests returns the ways to call each read route of a path, for every role. A stream has none, since it never ends.
func (x *explorer) requests(path string) (routes map[string][]request, err error) {
	routes = map[string][]request{}
	add := func(route, address, body string) {
		for _, who := range x.roles {
			routes[route] = append(routes[route], request{who, address, body})
		}
	}
	for _, body := range postedReads[path] {
		add("POST "+path, path, body)
	}
	op, reads := x.routes[path]["get"]
	if !reads {
		return routes, nil
	}
	if routes[path] = nil; op.Responses["200"].Content["text/event-stream"] != nil {
		return routes, nil
	}
	addresses, err := x.addresses(path, op)
	for _, address := range addresses {
		add(path, address, "")
	}
	return routes, err
}
