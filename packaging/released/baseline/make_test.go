package baseline_test

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// Boxes of a sample call their county and their portal at addresses of this machine that nothing else has.
const address, portalAddress = "127.99.66.33:21946", "127.99.66.33:32047"

// TestMakeSamples has the baseline's program make its samples: go test ./packaging/released/baseline -run TestMakeSamples -make
func TestMakeSamples(t *testing.T) {
	if !*makeThem {
		t.Skip("only with -make")
	}
	for _, sample := range boxtest.Samples() {
		if sample.Release.Commit == released.Baseline {
			t.Run(sample.Name, func(t *testing.T) {
				to := t.TempDir()
				makeLone(t, to, sample.Level)
				makeCounty(t, to, sample.Level)
				if sample.Level >= 5 {
					makeSole(t, to)
				}
				pack(t, to, sample.Name)
			})
		}
	}
}

// foundAt has the release that brought a level set a box up, and the baseline run it from then on.
func foundAt(t *testing.T, level uint16, organisation string) (*boxtest.Box, api.Sheet) {
	b, sheet := boxtest.Found(t, boxtest.Program(t, released.Releases()[level-1].Commit), organisation)
	b.Restart(boxtest.Baseline(t))
	return b, sheet
}

// makeLone has something of everything that a township writes, and is saved
// as an archive too.
func makeLone(t *testing.T, to string, level uint16) {
	b, sheet := foundAt(t, level, boxtest.TownCode)
	b.Tool("import", "stations", boxtest.WriteFile(t, "stations.csv", "代码,名称,上级\n330681109-S01,示例中队,枫桥镇\n"))
	addMediator(t, b)
	boxtest.Hire(t, b, "lead01", "示例领导", "leader", boxtest.TownCode)
	boxtest.Hire(t, b, "pet01", "示例信访员", "petition_officer", boxtest.TownCode)
	boxtest.Hire(t, b, "sta01", "示例队员", "station_officer", boxtest.TownCode+"-S01")
	b.Tool("import", "rosters", "--user", "duty01", boxtest.WriteFile(t, "rosters.csv", "日期,班次,带班领导,值班人员\n2027-01-01,白班,lead01,duty01\n"))
	cases := "案号,案件名称,纠纷类别,调解委员会,申请人,被申请人,调解员\n枫人调〔2019〕001号,示例采光纠纷,0201,枫桥镇调委会,甲某,乙某,med01\n"
	events := "编号,事件名称,事件大类,发生村（社区）,发生时间\n旧1,示例老井,民生服务,枫源村,2024-02-20 10:00\n"
	b.Tool("import", "cases", "--user", "duty01", boxtest.WriteFile(t, "cases.csv", cases))
	b.Tool("import", "cases", "--user", "duty01", "--kind", "event", boxtest.WriteFile(t, "events.csv", events))

	duty, grid := b.SignIn("duty01"), b.SignIn("grid01")
	done := duty.Create("event", "register",
		map[string]any{"title": "示例路灯不亮", "type": "01", "village": boxtest.TownCode + "290", "content": "第一段。\n第二段。",
			"people/0/name": "甲示例", "people/0/phone": "00000000001"},
	)
	duty.Do(http.MethodPut, "/records/"+done.ID+"/files?name=photo.txt", []byte("一张示例照片"), nil)
	duty.Step(done, "note", nil, nil, "示例备注")
	duty.Step(done, "resolve", map[string]any{"result": "已修好"}, nil, "")
	duty.Step(done, "verify", nil, nil, "")
	sent := grid.Create("event", "report", map[string]any{"title": "示例占道", "type": "01", "village": boxtest.TownCode + "290"})
	duty.Step(sent, "accept", map[string]any{"urgency": "urgent"}, nil, "")
	duty.Step(sent, "dispatch", nil, map[string]any{"to": boxtest.TownCode + "-S01"}, "请今天办")
	b.SignIn("sta01").Step(sent, "sign", nil, nil, "")
	grid.Create("event", "report", map[string]any{"title": "示例积水", "type": "01", "village": boxtest.TownCode + "291"})
	registerDispute(b.SignIn("med01"))
	b.SignIn("pet01").Create("petition", "receive",
		map[string]any{"title": "示例来信", "channel": "letter", "class": "suggestion", "content": "反映示例情况"},
	)

	portal := boxtest.StartPortal(t, boxtest.Baseline(t), filepath.Join(to, "portal"), portalAddress)
	defer portal.Close()
	answers := append(addLevel4(t, b), addLevel5(t, filepath.Join(to, "lone"), b, portal, level)...)
	answers = append(answers, addSettings(b, level)...)
	kept := addFeatures(t, b)
	finish(t, to, "lone", b, answers...)
	b.Start()
	b.Tool("backup", "create", "--to", to)
	b.Stop()
	kept.Receipt = leaveReport(t, portal)
	writeJSON(t, filepath.Join(to, "credentials.json"), kept)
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

func addMediator(t *testing.T, b *boxtest.Box) {
	b.Tool("import", "committees", boxtest.WriteFile(t, "committees.csv", "代码,名称,上级,简称\n330681109-C01,枫桥镇调委会,枫桥镇,枫\n"))
	boxtest.Hire(t, b, "med01", "示例调解员", "mediator", boxtest.TownCode+"-C01")
}

func registerDispute(mediator *boxtest.Person) api.Record {
	return mediator.Create("mediation", "register", map[string]any{"title": "示例相邻纠纷", "type": "0201", "source": "application",
		"committee":      boxtest.TownCode + "-C01",
		"parties/0/name": "丙示例", "parties/0/role": "applicant", "parties/1/name": "丁示例", "parties/1/role": "respondent"})
}

// makeCounty has a county's box and a township whose last work waits, since
// the county's box was off; and then a box that replaced the township's.
func makeCounty(t *testing.T, to string, level uint16) {
	county, _ := foundAt(t, level, boxtest.CountyCode)
	code := boxtest.CodeOf(county.Tool("county", "create", "--listen", address, "--address", address))
	town, _ := foundAt(t, level, boxtest.TownCode)
	first := town.SignIn("duty01").Create("event", "register", map[string]any{"title": "入网前的示例", "type": "01"})
	town.Tool("join", boxtest.TokenOf(county.Tool("county", "token", "--for", boxtest.TownCode)))
	boxtest.Agree(t, county, town)
	boxtest.Hire(t, town, "lead01", "示例领导", "leader", boxtest.TownCode)
	portal := boxtest.StartPortal(t, boxtest.Baseline(t), filepath.Join(to, "town-portal"), portalAddress)
	answers := append(addLevel5(t, filepath.Join(to, "town"), town, portal, level), addDigestDecision(t, county, town))
	portal.Close()
	addLateWork(t, county, town)
	finish(t, to, "county", county)
	duty, handOver := town.SignIn("duty01"), map[string]any{"to": boxtest.CountyCode, "reason": "beyond"}
	late := duty.Create("event", "register", map[string]any{"title": "断线时的示例", "type": "01"})
	duty.Step(late, "offer", nil, handOver, "")
	duty.Step(first, "note", nil, nil, "断线时的备注")
	town.Tool("relay", "export", "--to", filepath.Join(to, "town.relay"))
	finish(t, to, "town", town, answers...)

	county.Start()
	town.Start()
	boxtest.Agree(t, county, town)
	town.Stop()
	token := replacementToken(t, county)
	replaced := boxtest.New(t, boxtest.Baseline(t), filepath.Join(t.TempDir(), "replaced"))
	replaced.Tool("init")
	replaced.Start()
	if _, err := replaced.Try(code, "join", "--replace", token); err != nil {
		t.Fatal(err)
	}
	boxtest.Agree(t, county, replaced)
	replaced.SignIn("duty01").Create("event", "register", map[string]any{"title": "换机后的示例", "type": "01"})
	boxtest.Agree(t, county, replaced)
	finish(t, to, "replaced", replaced, answers...)
}

// addLateWork has the county take a matter over while its township, which cannot know that, works on it.
// It leaves verdicts other than applied.
func addLateWork(t *testing.T, county, town *boxtest.Box) {
	duty, officer := town.SignIn("duty01"), county.SignIn("duty01")
	given := duty.Create("event", "register", map[string]any{"title": "已移交的示例", "type": "01"})
	duty.Step(given, "offer", nil, map[string]any{"to": boxtest.CountyCode, "reason": "beyond"}, "")
	boxtest.Agree(t, county, town)
	town.Stop()
	officer.Do(http.MethodGet, "/records/"+given.ID, nil, &given)
	officer.Step(given, "take_over", nil, map[string]any{"offer": given.Timeline[len(given.Timeline)-1].Op}, "")
	boxtest.Agree(t, county)
	county.Stop()
	town.Start()
	duty = town.SignIn("duty01")
	duty.Step(given, "amend", map[string]any{"title": "迟到的更正"}, map[string]any{"reason": "request"}, "写错了")
	duty.Step(given, "note", nil, nil, "迟到的备注")
	county.Start()
	boxtest.Agree(t, county, town)
	if !county.SignIn("duty01").Sees("/decisions", `"verdict":"late"`) {
		t.Error("the township's step is not late")
	}
}

// finish stops a box and keeps it as it lies on the disk, with what its
// people see and export, and with answers that it gives.
func finish(t *testing.T, to, name string, b *boxtest.Box, answers ...boxtest.Answer) {
	t.Helper()
	for _, answer := range answers {
		answer.Check(t, b.URL)
	}
	writeJSON(t, filepath.Join(to, name+"-answers.json"), answers)
	writeJSON(t, filepath.Join(to, name+".json"), boxtest.Shown(t, b.URL))
	b.Tool("export", "--to", filepath.Join(to, name+"-lists"))
	b.Tool("key", "move", "inside") // A sample has to open on any machine.
	b.Stop()
	removeTransient(t, b.Dir)
	if err := os.CopyFS(filepath.Join(to, name), os.DirFS(b.Dir)); err != nil {
		t.Fatal(err)
	}
}

func writeJSON(t *testing.T, path string, v any) {
	t.Helper()
	text, err := json.MarshalIndent(v, "", " ")
	if err = errors.Join(err, os.WriteFile(path, text, 0o600)); err != nil {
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
func pack(t *testing.T, from, name string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(from, "made"), []byte(time.Now().Format(time.RFC3339)), 0o600); err != nil {
		t.Fatal(err)
	}
	samples := boxtest.Archive(name)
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
