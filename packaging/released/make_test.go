package released_test

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/released"
)

var makeThem = flag.Bool("make", false, "make the samples of the release anew")

// Everything in the samples is invented, and everybody has one password.
// Boxes of the sample call the county at an address of this machine that
// nothing else has, and where tests do not listen.
const (
	address              = "127.99.66.33:17946"
	countyCode, townCode = "330681", "330681109"
	password             = "correct-horse-9"
)

const divisions = `code,name,level,parent,lng,lat,abbr
330681,诸暨市,county,330600,120.2361,29.7135,
330681109,枫桥镇,township,330681,120.44,29.79,枫
330681109290,枫源村,village,330681109,120.45,29.80,
330681109291,示例村,village,330681109,120.46,29.81,
`

// TestMakeSamples has the released program make the boxes that the other
// tests open: go test ./packaging/released -run TestMakeSamples -make
func TestMakeSamples(t *testing.T) {
	if !*makeThem {
		t.Skip("only with -make")
	}
	to := t.TempDir()
	makeLone(t, to)
	makeCounty(t, to)
	if err := os.WriteFile(filepath.Join(to, "made"), []byte(time.Now().Format(time.RFC3339)), 0o600); err != nil {
		t.Fatal(err)
	}
	pack(t, to)
}

// found makes a box and its people: a duty officer, and in a township also a
// grid member, a mediator, a petition officer and a leader.
func found(t *testing.T, dir, organisation string) (*released.Box, api.Sheet) {
	return foundBy(t, released.Program(t), dir, organisation, false)
}

// foundBy founds a box with any program. With olderCounty, which 1f844c2 does not know, the box starts at rules level 1.
func foundBy(t *testing.T, program, dir, organisation string, olderCounty bool) (*released.Box, api.Sheet) {
	b := released.New(t, program, dir)
	b.Tool("init")
	b.Start()
	b.Tool("import", "divisions", written(t, "divisions.csv", divisions))
	code := regexp.MustCompile(`setup code: (\S+)`).FindStringSubmatch(b.Tool("setup-code"))[1]
	in := api.SetupInput{Code: code, Organisation: organisation, TimeChecked: true, TimeSource: "own",
		OlderCounty: olderCounty}
	for _, role := range []string{"system_admin", "security_admin", "audit_admin"} {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "示例管理员", Password: password})
	}
	var sheet api.Sheet
	released.Visit(t, b.URL).Do(http.MethodPost, "/setup", in, &sheet)
	if organisation == countyCode {
		hire(t, b, "duty01", "县示例员", "county_officer", countyCode)
		return b, sheet
	}
	hire(t, b, "duty01", "示例值班员", "duty_officer", townCode)
	hire(t, b, "grid01", "示例网格员", "grid_member", townCode+"290")
	return b, sheet
}

func hire(t *testing.T, b *released.Box, name, called, role, organisation string) {
	var a api.Account
	in := api.AccountInput{Username: name, Name: called, Grants: []api.GrantInput{{Role: role, Organisation: organisation}}}
	released.SignIn(t, b.URL, "security_admin", password).Do(http.MethodPost, "/accounts", in, &a)
	released.SignIn(t, b.URL, name, a.Initial).
		Do(http.MethodPost, "/session/password", api.PasswordChange{Old: a.Initial, New: password}, nil)
}

func written(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// makeLone has something of everything that a township writes, and is saved
// as an archive too.
func makeLone(t *testing.T, to string) {
	b, sheet := found(t, filepath.Join(t.TempDir(), "lone"), townCode)
	b.Tool("import", "stations", written(t, "stations.csv", "代码,名称,上级\n330681109-S01,示例中队,枫桥镇\n"))
	b.Tool("import", "committees", written(t, "committees.csv", "代码,名称,上级,简称\n330681109-C01,枫桥镇调委会,枫桥镇,枫\n"))
	hire(t, b, "lead01", "示例领导", "leader", townCode)
	hire(t, b, "med01", "示例调解员", "mediator", townCode+"-C01")
	hire(t, b, "pet01", "示例信访员", "petition_officer", townCode)
	hire(t, b, "sta01", "示例队员", "station_officer", townCode+"-S01")
	b.Tool("import", "rosters", "--user", "duty01", written(t, "rosters.csv", "日期,班次,带班领导,值班人员\n2027-01-01,白班,lead01,duty01\n"))
	b.Tool(
		"import",
		"cases",
		"--user",
		"duty01",
		written(t, "cases.csv", "案号,案件名称,纠纷类别,调解委员会,申请人,被申请人,调解员\n枫人调〔2019〕001号,示例采光纠纷,0201,枫桥镇调委会,甲某,乙某,med01\n"),
	)
	b.Tool(
		"import",
		"cases",
		"--user",
		"duty01",
		"--kind",
		"event",
		written(t, "events.csv", "编号,事件名称,事件大类,发生村（社区）,发生时间\n旧1,示例老井,民生服务,枫源村,2024-02-20 10:00\n"),
	)

	duty, grid := released.SignIn(t, b.URL, "duty01", password), released.SignIn(t, b.URL, "grid01", password)
	done := create(
		duty,
		"event",
		"register",
		map[string]any{"title": "示例路灯不亮", "type": "01", "village": townCode + "290", "content": "第一段。\n第二段。",
			"people/0/name": "甲示例", "people/0/phone": "00000000001"},
	)
	duty.Do(http.MethodPut, "/records/"+done.ID+"/files?name=photo.txt", []byte("一张示例照片"), nil)
	step(duty, done, "note", nil, nil, "示例备注")
	step(duty, done, "resolve", map[string]any{"result": "已修好"}, nil, "")
	step(duty, done, "verify", nil, nil, "")
	sent := create(grid, "event", "report", map[string]any{"title": "示例占道", "type": "01", "village": townCode + "290"})
	step(duty, sent, "accept", map[string]any{"urgency": "urgent"}, nil, "")
	step(duty, sent, "dispatch", nil, map[string]any{"to": townCode + "-S01"}, "请今天办")
	step(released.SignIn(t, b.URL, "sta01", password), sent, "sign", nil, nil, "")
	create(grid, "event", "report", map[string]any{"title": "示例积水", "type": "01", "village": townCode + "291"})
	create(
		released.SignIn(t, b.URL, "med01", password),
		"mediation",
		"register",
		map[string]any{"title": "示例相邻纠纷", "type": "0201", "source": "application",
			"committee": townCode + "-C01", "parties/0/name": "丙示例", "parties/0/role": "applicant", "parties/1/name": "丁示例",
			"parties/1/role": "respondent"},
	)
	create(
		released.SignIn(t, b.URL, "pet01", password),
		"petition",
		"receive",
		map[string]any{"title": "示例来信", "channel": "letter", "class": "suggestion", "content": "反映示例情况"},
	)

	addFeatures(t, to, b)
	finish(t, to, "lone", b)
	b.Start()
	b.Tool("backup", "create", "--to", to)
	b.Stop()
	archives, err := filepath.Glob(filepath.Join(to, "*.fqb"))
	if err != nil || len(archives) != 1 {
		t.Fatal(archives, err)
	}
	key := strings.Join(sheet.Secret, " ")
	if err := errors.Join(os.Rename(archives[0], filepath.Join(to, "lone.fqb")),
		os.WriteFile(filepath.Join(to, "lone.key"), []byte(key), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func create(p *released.Person, kind, step string, fields map[string]any) (r api.Record) {
	p.Do(http.MethodPost, "/records", api.CreateInput{Kind: kind, Step: step, Fields: fields}, &r)
	return r
}

// step takes one on a record as it stands.
func step(p *released.Person, r api.Record, step string, fields, inputs map[string]any, note string) {
	p.Do(http.MethodGet, "/records/"+r.ID, nil, &r)
	p.Do(http.MethodPost, "/records/"+r.ID+"/steps/"+step, api.StepInput{Seen: r.Version, Fields: fields, Inputs: inputs, Note: note}, nil)
}

// makeCounty has a county's box and a township whose last work waits, since
// the county's box was off; and then a box that replaced the township's.
func makeCounty(t *testing.T, to string) {
	county, _ := found(t, filepath.Join(t.TempDir(), "county"), countyCode)
	town, _ := found(t, filepath.Join(t.TempDir(), "town"), townCode)
	first := create(released.SignIn(t, town.URL, "duty01", password), "event", "register", map[string]any{"title": "入网前的示例", "type": "01"})
	code := codeOf(county.Tool("county", "create", "--listen", address, "--address", address))
	town.Tool("join", tokenOf(county.Tool("county", "token", "--for", townCode)))
	agree(t, county, town)
	duty := released.SignIn(t, town.URL, "duty01", password)
	given := create(duty, "event", "register", map[string]any{"title": "已移交的示例", "type": "01"})
	handOver := map[string]any{"to": countyCode, "reason": "beyond"}
	step(duty, given, "offer", nil, handOver, "")
	officer := released.SignIn(t, county.URL, "duty01", password)
	wait(t, "the county has no offer", func() bool {
		return officer.Try(http.MethodGet, "/records/"+given.ID, nil, &given) == nil && given.OfferedTo != ""
	})
	offer := given.Timeline[len(given.Timeline)-1]
	step(officer, given, "take_over", nil, map[string]any{"offer": offer.Op}, "")
	agree(t, county, town)
	finish(t, to, "county", county)
	late := create(duty, "event", "register", map[string]any{"title": "断线时的示例", "type": "01"})
	step(duty, late, "offer", nil, handOver, "")
	step(duty, first, "note", nil, nil, "断线时的备注")
	town.Tool("relay", "export", "--to", filepath.Join(to, "town.relay"))
	finish(t, to, "town", town)

	county.Start()
	town.Start()
	agree(t, county, town)
	town.Stop()
	var token string
	wait(t, "the county does not let a new box in", func() bool {
		out, err := county.Try("", "county", "token", "--for", townCode, "--replace")
		token = tokenOf(out)
		return err == nil
	})
	replaced := released.New(t, released.Program(t), filepath.Join(t.TempDir(), "replaced"))
	replaced.Tool("init")
	replaced.Start()
	if _, err := replaced.Try(code, "join", "--replace", token); err != nil {
		t.Fatal(err)
	}
	agree(t, county, replaced)
	create(released.SignIn(t, replaced.URL, "duty01", password), "event", "register", map[string]any{"title": "换机后的示例", "type": "01"})
	agree(t, county, replaced)
	finish(t, to, "replaced", replaced)
}

// codeOf gives two of the three sheets that were printed.
func codeOf(printed string) string {
	_, after, _ := strings.Cut(printed, "recovery code of the county")
	sheets := regexp.MustCompile(`(?m)^    (\S.*)$`).FindAllStringSubmatch(after, 2)
	return sheets[0][1] + "\n" + sheets[1][1] + "\n"
}

// tokenOf finds the longest line without a space.
func tokenOf(printed string) string {
	lines := slices.DeleteFunc(strings.Split(printed, "\n"), func(l string) bool { return strings.Contains(l, " ") })
	return slices.MaxFunc(append(lines, ""), func(a, b string) int { return len(a) - len(b) })
}

// agree waits until two boxes of a county have the same.
func agree(t *testing.T, boxes ...*released.Box) {
	t.Helper()
	wait(t, "the boxes do not agree", func() bool {
		var first api.County
		for i, b := range boxes {
			s, err := standing(b)
			if err != nil || s.WaitsOut > 0 || s.WaitsIn > 0 || s.EarlierLeft > 0 || s.CutOffSince > 0 {
				return false
			}
			if i == 0 {
				first = s
			}
			if s.Applied != first.Applied || s.Base != first.Base {
				return false
			}
		}
		return true
	})
}

// standing is what "county status" shows, without a program for each look.
func standing(b *released.Box) (s api.County, err error) {
	door, err := control.Dial(b.Dir)
	if err == nil {
		err = door.Call(context.Background(), "county-status", struct{}{}, nil, &s)
	}
	return s, err
}

func wait(t *testing.T, what string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(3 * time.Minute); !done(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal(what)
		}
	}
}

// finish stops a box and keeps it as it lies on the disk, with what its
// people see and export.
func finish(t *testing.T, to, name string, b *released.Box) {
	t.Helper()
	seen, err := json.MarshalIndent(shown(t, b.URL), "", " ")
	if err == nil {
		err = os.WriteFile(filepath.Join(to, name+".json"), seen, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	b.Tool("export", "--to", filepath.Join(to, name+"-lists"))
	b.Stop()
	removeTransient(t, b.Dir)
	if err := os.CopyFS(filepath.Join(to, name), os.DirFS(b.Dir)); err != nil {
		t.Fatal(err)
	}
}

func removeTransient(t *testing.T, dir string) {
	t.Helper()
	for _, made := range []string{"control.sock", "ballast", "ui"} { // anew at every start
		if err := os.RemoveAll(filepath.Join(dir, made)); err != nil {
			t.Fatal(err)
		}
	}
}

// pack writes everything into one archive: much of what boxes have is equal.
func pack(t *testing.T, from string) {
	t.Helper()
	samples := samplesOf(released.Commit)
	f, err := os.Create(samples)
	if err != nil {
		t.Fatal(err)
	}
	z, err := zstd.NewWriter(f, zstd.WithEncoderLevel(zstd.SpeedBestCompression), zstd.WithWindowSize(128<<20))
	if err != nil {
		t.Fatal(err)
	}
	w := tar.NewWriter(z)
	if err := errors.Join(w.AddFS(os.DirFS(from)), w.Close(), z.Close(), f.Close()); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(samples)
	if err != nil || info.Size() > 1<<20 {
		t.Errorf("%s: %d bytes, %v", samples, info.Size(), err)
	}
}
