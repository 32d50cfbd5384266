package main

import (
	"encoding/json"
	"errors"
	"net/http"
)

// desks is how many sessions share the requests of a measurement, so that none meets its rate limit.
const desks = 8

// page is a request, or several, that a person waits for. n counts the loads.
type page struct {
	name string
	load func(f *fengqiao, n int) error
}

func getting(name, path string) page {
	return page{name, func(f *fengqiao, _ int) error {
		_, err := f.get(path)
		return err
	}}
}

func posting(name, path, body string) page {
	return page{name, func(f *fengqiao, _ int) error {
		_, err := f.ask(path, body)
		return err
	}}
}

var (
	inbox     = getting("inbox", "/inbox")
	firstRows = posting("list of open matters, first rows", "/lists/matters", `{"filter":{"open":"true"},"quick":true}`)
	wholeList = posting("list of open matters, all ids and facets", "/lists/matters", `{"filter":{"open":"true"}}`)
	// openMatter opens another matter each time.
	openMatter = page{"matter", func(f *fengqiao, n int) error {
		_, err := f.get("/records/" + f.matters[n%len(f.matters)] + "/conversation")
		return err
	}}
	duplicates = page{"a matter's possible duplicates", func(f *fengqiao, n int) error {
		_, err := f.get("/records/" + f.matters[n%len(f.matters)] + "/duplicates")
		return err
	}}
)

// ask sends a query whose conditions travel in the body.
func (f *fengqiao) ask(path, body string) ([]byte, error) {
	return f.send(f.desks[f.turn.Add(1)%uint64(len(f.desks))], path, json.RawMessage(body), http.StatusOK)
}

// touch writes a note on an open matter. Pages reload after a change, so no measurement may profit from a box at rest.
func (f *fengqiao) touch(n int) error {
	_, err := f.ask("/records/"+f.matters[n%len(f.matters)]+"/steps/note", `{"note":"测量用虚构备注"}`)
	return err
}

// findMatters notes the ids of the open matters.
func (f *fengqiao) findMatters() error {
	body, err := f.ask("/lists/matters", `{"filter":{"open":"true","kind":"event"}}`)
	if err != nil {
		return err
	}
	var list struct{ IDs []string }
	if err := json.Unmarshal(body, &list); err != nil {
		return err
	}
	if f.matters = list.IDs; len(f.matters) == 0 {
		return errors.New("the box lists no open matter")
	}
	return nil
}
