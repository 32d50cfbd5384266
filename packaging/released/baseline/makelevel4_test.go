package baseline_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// addLevel4 stores what c2a23a44 is the first release to store. It returns the answers that show it.
func addLevel4(t *testing.T, b *boxtest.Box) []boxtest.Answer {
	return slices.Concat(addLevel4Steps(b), addQuarterlyReport(b), addAbsence(t, b), addWarning(t, b), addDeskWork(b))
}

func recordHas(user string, r api.Record, words ...string) boxtest.Answer {
	return boxtest.Answer{User: user, Path: "/records/" + r.ID, Words: words}
}

// addLevel4Steps takes a step of level 4 on each kind of matter that has one.
func addLevel4Steps(b *boxtest.Box) []boxtest.Answer {
	duty, mediator, petitions, inspector := b.SignIn("duty01"), b.SignIn("med01"), b.SignIn("pet01"), b.SignIn("sta01")
	village, station := boxtest.TownCode+"290", map[string]any{"to": boxtest.TownCode + "-S01"}

	event := duty.Create("event", "register", map[string]any{"title": "示例撤回交办", "type": "01", "village": village})
	duty.Step(event, "dispatch", nil, station, "")
	duty.Step(event, "sign", nil, nil, "电话签收")
	duty.Step(event, "take_back", nil, nil, "派错了")

	dispute := mediator.Create("mediation", "register", map[string]any{"title": "示例欠薪", "type": "0201", "source": "application",
		"committee":      boxtest.TownCode + "-C01",
		"parties/0/name": "己示例", "parties/0/role": "applicant", "parties/0/amount": 123400,
		"parties/1/name": "示例公司", "parties/1/role": "respondent", "parties/1/legal_rep": "庚示例"})
	mediator.Step(dispute, "cancel", nil, nil, "登记错了")

	petition := petitions.Create("petition", "receive",
		map[string]any{"title": "示例撤回的来信", "channel": "letter", "class": "suggestion", "content": "反映示例情况"})
	petitions.Step(petition, "withdraw", nil, map[string]any{"consent": "written"}, "本人来信撤回")

	hazard := inspector.Create("hazard", "found", map[string]any{"title": "示例通道堵塞", "type": "fire", "grade": "general", "village": village})
	inspector.Step(hazard, "order_own",
		map[string]any{"measures": "清理通道", "rectify_by": time.Now().AddDate(0, 2, 0).Format(time.DateOnly)}, nil, "")

	aid := duty.Create("legal_aid", "apply", map[string]any{"title": "示例援助", "type": "wages", "content": "示例案情",
		"reporter_name": "辛示例", "reporter_phone": "00000000003"})
	duty.Step(aid, "withdraw", nil, map[string]any{"reason": "mistake"}, "")

	return []boxtest.Answer{
		recordHas("duty01", event, `"state":"accepted"`, `"step":"sign"`, "派错了"),
		recordHas("med01", dispute, `"state":"cancelled"`, "123400", "/legal_rep"),
		recordHas("pet01", petition, `"state":"withdrawn"`, "本人来信撤回"),
		recordHas("sta01", hazard, `"state":"rectifying"`, "清理通道"),
		recordHas("duty01", aid, `"state":"withdrawn"`),
	}
}

// addDigestDecision opens the county's archive of cases, and has a township's mediator correct and withhold a digest.
func addDigestDecision(t *testing.T, county, town *boxtest.Box) boxtest.Answer {
	county.SignIn("system_admin").Do(http.MethodPost, "/archive", map[string]any{"open": true}, nil)
	addMediator(t, town)
	mediator := town.SignIn("med01")
	r := registerDispute(mediator)
	boxtest.Wait(t, "the case has no digest", func() bool {
		mediator.Do(http.MethodGet, "/records/"+r.ID, nil, &r)
		return r.HeldDigest != nil
	})
	mediator.Do(http.MethodPost, "/records/"+r.ID+"/digest", map[string]any{"seen": r.HeldDigest.Seen, "share": false,
		"correction": map[string]any{"title": "更正后的摘要"}}, nil)
	return recordHas("med01", r, `"title":"更正后的摘要"`, `"state":"withheld"`)
}

func addQuarterlyReport(b *boxtest.Box) []boxtest.Answer {
	const path = "/reports/2026-Q4"
	leader := b.SignIn("lead01")
	var report struct{ Record, Version, Hash string }
	leader.Do(http.MethodPost, path, nil, &report)
	var draft api.Record
	leader.Do(http.MethodGet, "/records/"+report.Record, nil, &draft)
	leader.Step(draft, "write", map[string]any{"measures": "逐村走访。"}, nil, "")
	leader.Do(http.MethodGet, path, nil, &report)
	leader.Do(http.MethodPost, path+"/sign", map[string]any{"version": report.Version}, &report)
	return []boxtest.Answer{{User: "lead01", Path: path, Words: []string{`"state":"signed"`, `"hash":"` + report.Hash + `"`}}}
}

// addAbsence names a stand-in for days in the future, so that no work moves while the tests run.
func addAbsence(t *testing.T, b *boxtest.Box) []boxtest.Answer {
	boxtest.Hire(t, b, "sta02", "示例接手人", "station_officer", boxtest.TownCode+"-S01")
	idOf := func(name string) string {
		var session api.Session
		b.SignIn(name).Do(http.MethodGet, "/session", nil, &session)
		return session.User.ID
	}
	away, lastDay := idOf("sta01"), time.Now().AddDate(0, 3, 7).Format(time.DateOnly)
	b.SignIn("lead01").Do(http.MethodPost, "/succession", map[string]any{"from": away, "to": idOf("sta02"),
		"first_day": time.Now().AddDate(0, 3, 0).Format(time.DateOnly), "last_day": lastDay}, nil)
	return []boxtest.Answer{{User: "lead01", Path: "/succession?from=" + away, Words: []string{`"last_day":"` + lastDay + `"`}}}
}

// addWarning leaves an official warning in force that has risen once.
func addWarning(t *testing.T, b *boxtest.Box) []boxtest.Answer {
	warn := weatherOffice(t, b)
	warn("1", "Alert", "", "暴雨蓝色预警", "注意防范")
	warn("2", "Update", "1", "暴雨黄色预警", "远离河道")
	return []boxtest.Answer{{User: "duty01", Path: "/workbench", Words: []string{`"colour":"yellow"`, "远离河道"}}}
}

// addDeskWork stores what is one person's own and no record: a draft, a row that is put off, and the marks of news that was read.
func addDeskWork(b *boxtest.Box) []boxtest.Answer {
	duty := b.SignIn("duty01")
	duty.Do(http.MethodPut, "/drafts/sample", map[string]any{"form": "event", "data": map[string]any{"title": "示例草稿"}}, nil)
	later := b.SignIn("grid01").Create("event", "report", map[string]any{"title": "示例暂缓", "type": "01", "village": boxtest.TownCode + "290"})
	duty.Do(http.MethodGet, "/records/"+later.ID+"/conversation", nil, nil)
	type row struct {
		Key   string `json:"key"`
		Stamp string `json:"stamp"`
	}
	var inbox struct{ Groups []struct{ Rows []row } }
	duty.Do(http.MethodGet, "/inbox", nil, &inbox)
	var rows []row
	for _, group := range inbox.Groups {
		rows = append(rows, slices.DeleteFunc(group.Rows, func(r row) bool { return r.Key != later.ID })...)
	}
	duty.Do(http.MethodPut, "/inbox/put-off", map[string]any{"rows": rows, "until": time.Now().AddDate(0, 0, 20).Format(time.DateOnly)}, nil)
	return []boxtest.Answer{
		{User: "duty01", Path: "/drafts", Words: []string{"示例草稿"}},
		{User: "duty01", Path: "/inbox", Words: []string{`"id":"put_off"`}},
	}
}
