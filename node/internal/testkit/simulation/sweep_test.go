package simulation

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
)

// reading is a route that shows something.
type reading struct {
	id, method, path string
	body             any
}

// routeSet names the routes that are read at the end of a history.
type routeSet []string

var (
	noRoutes       routeSet
	allRoutes      = routeSet{"*"}
	everydayRoutes = routeSet{"getConversation", "getFile", "reveal", "draftExample", "getInbox", "listDecisions", "listAlarms", "searchFor"}
)

func (s routeSet) has(id string) bool { return slices.Contains(s, "*") || slices.Contains(s, id) }

// unread are the routes that the sweep cannot call: streams never end, and the others need a real cluster.
var unread = []string{"streamEvents", "streamWall", "getCounty", "getStick", "getSupportBundle", "getCountySupportBundle", "getUpgrade"}

// readings returns every GET route of the registry, and the routes that read by POST. TestOpenAPI keeps the document current.
var readings = sync.OnceValues(func() (all []reading, err error) {
	var document struct {
		Paths map[string]map[string]struct {
			OperationID string
			Parameters  []struct {
				Name, In string
				Required bool
			}
		}
	}
	text, err := os.ReadFile("../../host/httpapi/openapi.json")
	if err = errors.Join(err, json.Unmarshal(text, &document)); err != nil {
		return nil, err
	}
	for _, path := range slices.Backward(slices.Sorted(maps.Keys(document.Paths))) {
		get, query := document.Paths[path]["get"], "?"
		for _, p := range get.Parameters {
			if p.In == "query" && (p.Required || oneOf(p.Name, "record", "q", "figure")) {
				query += p.Name + "={" + p.Name + "}&"
			}
		}
		if get.OperationID != "" && !slices.Contains(unread, get.OperationID) {
			all = append(all, reading{get.OperationID, "GET", strings.TrimPrefix(path, "/api/v1") + query[:len(query)-1], nil})
		}
	}
	list := object{"filter": object{"town": "all"}}
	return append(all,
		reading{"searchFor", "POST", "/search", object{"q": topic}},
		reading{"listMatters", "POST", "/lists/matters", list},
		reading{"exportList", "POST", "/lists/export", object{"title": "台账", "query": list}},
		reading{"findSimilar", "POST", "/similar", object{"kind": "event", "fields": object{"title": topic, "content": topic}}},
		reading{"previewHouseholds", "POST", "/evacuations/preview", object{"text": "1号，2"}},
		reading{"reveal", "POST", "/records/{id}/reveal", object{"path": "reporter_phone", "reason": "contact"}},
	), nil
})

var parameter = regexp.MustCompile(`\{(\w+)\}`)

// addresses fills the parameters of a path with all that the history knows. The matter is nil for a route that names none.
func (w *world) addresses(path string, m *matter) (all []string) {
	found := parameter.FindStringSubmatch(path)
	if found == nil {
		return []string{path}
	}
	values := map[string][]string{"month": {start.Format("2006-01")}, "q": {url.QueryEscape(topic)}, "figure": {"reported"}, "type": {"01"},
		"register": {"typical_case"}, "from": {"expert"}, "asks": {"to"}, "step": {"link"}, "input": {"record"}}
	if m != nil {
		values["id"], values["record"], values["entry"] = []string{m.id}, []string{m.id}, []string{m.id}
		values["since"] = []string{url.QueryEscape(m.firstVersion)}
		for _, file := range m.record().Files {
			values["hash"] = append(values["hash"], fmt.Sprintf("%x", file.Hash[:]))
		}
		values["hash"] = append(values["hash"], m.filesOnCards()...)
		values["paper"] = m.printable
	}
	for _, value := range values[found[1]] {
		all = append(all, w.addresses(strings.Replace(path, found[0], value, 1), m)...)
	}
	return all
}

// filesOnCards returns the hashes of the attachments that had no effect. The cards that ask for a decision link them.
func (m *matter) filesOnCards() (hashes []string) {
	r := m.record()
	b := m.w.box(r.Custodian)
	shadow, err := b.Ledger.PendingOn(r.ID)
	m.w.check(err)
	theirs, ours, err := b.Views.UnappliedOn(b.Ledger.Policy.Load(), r, shadow)
	m.w.check(err)
	for _, step := range append(theirs, ours...) {
		if hash, attaches := step.Open[domain.InFile].(string); attaches {
			hashes = append(hashes, hash)
		}
	}
	return hashes
}

// tags matches markup, and the footer that says who printed a paper.
var tags = regexp.MustCompile(`(?s)<style.*?</style>|<footer.*?</footer>|<[^>]*>`)

var rowEnd = strings.NewReplacer("</row>", "\n", "</c>", " ", "</w:p>", "\n")

// unpack returns the text of an answer, also of a workbook, a Word file or another archive.
func (w *world) unpack(body []byte) (text string) {
	if !bytes.HasPrefix(body, []byte("PK\x03\x04")) {
		return string(body)
	}
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	w.check(err)
	for _, file := range archive.File {
		part, err := file.Open()
		w.check(err)
		content, err := io.ReadAll(part)
		w.check(errors.Join(err, part.Close()))
		text += file.Name + tags.ReplaceAllString(rowEnd.Replace(w.unpack(content)), "")
	}
	return text
}

// finds reports whether a person's search returns a matter.
func (p *person) finds(m *matter) bool {
	m.w.check(p.box.index.CatchUp(m.w.t.Context(), indexing.Source(p.box.Inside())))
	return strings.Contains(p.must("POST", "/search", object{"q": topic}, nil).Body.String(), m.id)
}

// sighting says that a route showed a marker to a person.
type sighting struct {
	*marker
	by    *person
	route string
	on    *matter // that the request named, or nil
}

// sweep reads routes as every person, and passes on each marker that they show.
func (w *world) sweep(set routeSet, saw func(sighting)) {
	quick := slices.Equal(set, everydayRoutes) // It leaves out the people who are least likely to be shown anything.
	routes, err := readings()
	w.check(err)
	for _, b := range w.boxes {
		w.check(b.index.CatchUp(w.t.Context(), indexing.Source(b.Inside())))
	}
	for _, r := range filter(routes, func(r reading) bool { return set.has(r.id) }) {
		w.reading = routeSet{r.id}
		about := []*matter{nil}
		if len(w.addresses(r.path, nil)) == 0 {
			about = w.matters
		}
		for _, m := range about {
			for _, address := range w.addresses(r.path, m) {
				for _, p := range filter(w.people, func(p *person) bool {
					return !quick || !p.isAdmin() && (m == nil || r.id == "getConversation" || p.box.code == m.record().Custodian)
				}) {
					answer := p.call(r.method, address, r.body, nil)
					w.reached[r.id] = w.reached[r.id] || answer.ok()
					for _, k := range w.markersIn(w.unpack(answer.Body.Bytes())) {
						saw(sighting{k, p, r.id, m})
					}
				}
			}
		}
	}
}
