package httpapi_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestPrograms has one box for what a program does over HTTP with a key.
func TestPrograms(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{
		{"guide", func(d doorway) { d.apiGuide("en") }}, {"指南", func(d doorway) { d.apiGuide("zh-CN") }}, {"readme", doorway.readme},
		{"search", doorway.searchByKey}, {"rights", doorway.keyOpensNoOtherRoute}, {"headers", doorway.idempotencyKeys},
	})
}

func (d doorway) program() *machine {
	d.Helper()
	m := d.connect(values{"may": []string{"read_matters", "write_matters"}, "kinds": []string{"event"}, "pace": 12000})
	d.approve(m)
	return m
}

// apiGuide runs the manual's examples, and compares what they print with what the page shows.
func (d doorway) apiGuide(lang string) {
	env := []string{"KEY=" + d.program().Key, "CURSOR="}
	for i, example := range d.examplesIn("ui/manual/"+lang+"/api.md", "```sh\n(.+?)```\n\n```json\n(.+?)```", 5) {
		out := d.shell(example[1], env...)
		if !shows(read[any](d.T, example[2]), read[any](d.T, out)) {
			d.Fatalf("%sprints %s, but the page shows %s", example[1], out, example[2])
		}
		if i == 0 {
			env = append(env, "ID="+read[struct{ ID string }](d.T, out).ID)
		}
	}
}

func (d doorway) readme() {
	key := "KEY=" + d.program().Key
	for _, file := range []string{"README.md", "README.zh-CN.md"} {
		if out := d.shell(d.examplesIn(file, "```sh\n(.+?)```", 1)[0][1], key); !shows(values{"id": "…"}, read[any](d.T, out)) {
			d.Errorf("the request in %s prints %s", file, out)
		}
	}
}

func (d doorway) examplesIn(file, pattern string, want int) [][][]byte {
	d.Helper()
	page, err := os.ReadFile("../../../../" + file)
	examples := regexp.MustCompile("(?s)"+pattern).FindAllSubmatch(page, -1)
	if len(examples) != want {
		d.Fatalf("%s has %d examples, want %d: %v", file, len(examples), want, err)
	}
	return examples
}

func (d doorway) shell(commands []byte, env ...string) []byte {
	d.Helper()
	bash := exec.Command("bash", "-eu", "-c", string(commands))
	bash.Env = slices.Concat(os.Environ(), env, []string{"no_proxy=*", "BOX=" + d.server.URL + "/api/v1"})
	out, err := bash.CombinedOutput()
	if err != nil {
		d.Fatalf("%s: %v\n%s", commands, err, out)
	}
	return out
}

// shows reports whether a shortened response is a part of the real one. An ellipsis stands for any text.
func shows(short, whole any) bool {
	switch short := short.(type) {
	case values:
		object, _ := whole.(values)
		for key, member := range short {
			if !shows(member, object[key]) {
				return false
			}
		}
		return true
	case []any:
		list, _ := whole.([]any)
		return len(list) > 0 && shows(short[0], list[0])
	}
	text, _ := whole.(string)
	return short == whole || short == "…" && text != ""
}

// searchByKey checks that a search tells no more than the matters that it returns.
func (d doorway) searchByKey() {
	m := d.program()
	enter := func(step string, fields values) (r api.Record) {
		fields["type"] = "01"
		d.clients[duty].want(201, "POST", "/records", values{"kind": "event", "step": step, "fields": fields}, &r)
		return r
	}
	accepted := enter("register", values{"title": "窨井盖松动", "content": "楼丹凤反映窨井盖响", "place": "梧桐弄",
		"people/0/name": "楼丹凤", "people/0/phone": "13900005678"})
	d.step(duty, accepted.ID, "reword", service.Input{Wording: "窨井盖松动"})
	enter("register", values{"title": "窨井盖丢失"})
	enter("register", values{"title": "窨井盖旁的孩子", "restricted": "minor"})
	for q, want := range map[string]string{"窨井盖": accepted.ID, accepted.Number: accepted.ID, "丢失": "", "孩子": "", "楼丹凤": "",
		"13900005678": "", "窨井盖 楼丹凤": "", "梧桐弄": ""} {
		found := read[struct {
			Items []struct{ ID string }
			More  bool
		}](d.T, m.call(200, "POST", "/matters/search", values{"q": q}))
		got := ""
		for _, item := range found.Items {
			got += item.ID
		}
		if got != want || found.More {
			d.Errorf("%q finds %q, want %q; more: %t", q, got, want, found.More)
		}
	}
}

// keyOpensNoOtherRoute sends the widest key for matters to every operation that is not public.
func (d doorway) keyOpensNoOtherRoute() {
	m := d.program()
	text, err := os.ReadFile("openapi.json")
	var doc struct {
		Paths map[string]map[string]struct {
			Permission string `json:"x-permission"`
		}
	}
	if err != nil || json.Unmarshal(text, &doc) != nil || len(doc.Paths) < 200 {
		d.Fatalf("%d paths: %v", len(doc.Paths), err)
	}
	for path, operations := range doc.Paths {
		for method, op := range operations {
			if op.Permission == "none" || strings.HasPrefix(path, "/matters") || strings.HasPrefix(path, "/open311") { // That has public parts.
				continue
			}
			status, answer := m.with(strings.ToUpper(method), regexp.MustCompile(`\{\w+\}`).ReplaceAllString(path, m.ID), values{},
				map[string]string{"Authorization": "Bearer " + m.Key})
			if want := map[bool]string{true: "key_not_for", false: "session_expired"}[op.Permission == "key"]; code(answer) != want {
				d.Errorf("%s %s gives %d %.200s, want %s", method, path, status, answer, want)
			}
		}
	}
	if answer := m.call(401, "GET", "/records", nil); !strings.Contains(string(answer), "/api/v1/matters") {
		d.Errorf("a key on /records is not told where to go: %s", answer)
	}
}

func (d doorway) idempotencyKeys() {
	m := d.program()
	lamp := values{"kind": "event", "fields": values{"title": "路灯不亮", "type": "01"}}
	if answer := m.call(400, "POST", "/matters", lamp); code(answer) != "idempotency_key_required" {
		d.Errorf("creating without the header gives %s", answer)
	}
	lamp["confidental"] = true
	if _, answer := m.with("POST", "/matters", lamp, map[string]string{"Authorization": "Bearer " + m.Key}); !strings.Contains(
		string(answer), `"pointer":"/confidental"`) {
		d.Errorf("a misspelt member gives %s", answer)
	}
	credentials := values{"username": duty, "password": password}
	if status, answer := m.with("POST", "/session", credentials, map[string]string{"Idempotency-Key": ""}); status != 200 {
		d.Errorf("signing in without the header gives %d %s", status, answer)
	}
}
