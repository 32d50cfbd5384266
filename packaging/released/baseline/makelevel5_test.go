package baseline_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// addLevel5 stores what 60224317 is the first release to store, as far as the level allows. It returns the answers that show it,
// and writes what people keep beside the sample's box.
func addLevel5(t *testing.T, sample string, b *boxtest.Box, portal boxtest.Portal, level uint16) []boxtest.Answer {
	duty, leader, village := b.SignIn("duty01"), b.SignIn("lead01"), boxtest.TownCode+"290"
	kept := boxtest.Level5{ProgramKey: boxtest.IssueKey(t, b.URL, "示例程序"), Import: addImport(duty)}
	kept.ProgramMatter = boxtest.SendMatter(t, b.URL, kept.ProgramKey)
	boxtest.AsProgram(t, http.MethodGet, b.URL+"/api/v1/matters/"+kept.ProgramMatter, kept.ProgramKey, "") // The box notes who has read it.

	var contact api.Account
	b.SignIn("security_admin").Do(http.MethodPost, "/accounts", api.AccountInput{Contact: true, Name: "示例联系人", Phone: "13800000004",
		Grants: []api.GrantInput{{Role: "village_cadre", Organisation: village}}}, &contact)
	kept.Contact = contact.ID

	portal.Pair(t, b.URL)
	task := duty.Create("event", "register", map[string]any{"title": boxtest.TaskTitle, "type": "01", "village": village})
	duty.Step(task, "dispatch", nil, map[string]any{"to": village}, "")
	duty.Do(http.MethodPost, "/records/"+task.ID+"/task/copied", nil, nil)
	duty.Do(http.MethodPost, "/chasing/"+village+"/copied", map[string]any{"matters": []string{task.ID}}, nil)
	kept.Dispatched = task.ID

	leader.Do(http.MethodPost, "/brief/decisions", map[string]string{"text": "示例议定事项", "limit": "5wd"}, nil)
	answers := []boxtest.Answer{
		recordHas("duty01", api.Record{ID: kept.ProgramMatter}, boxtest.ProgramTitle, "示例程序"),
		recordHas("duty01", task, `"copied_at":`),
		{User: "duty01", Path: "/imports/" + kept.Import, Words: []string{`"state":"done"`}},
		{User: "lead01", Path: "/brief", Words: []string{"示例议定事项"}},
	}
	if level >= 5 {
		boxtest.Wait(t, "the task has no link", func() bool {
			kept.TaskLink = boxtest.TaskLink(duty, task.ID)
			return kept.TaskLink != ""
		})
		time.Sleep(3 * time.Second) // for the page to reach the portal, which blocks whoever tries a wrong link often
		portal.AnswerTask(t, kept.TaskLink, "progress", "已到现场")
		boxtest.Wait(t, "the answer does not arrive", func() bool { return duty.Sees("/records/"+task.ID, "已到现场") })
		leader.Do(http.MethodPut, boxtest.RemarksPath, map[string]string{"text": "示例点评"}, nil)
		answers = slices.Concat(answers, addLevel5Steps(t, b), []boxtest.Answer{
			recordHas("duty01", task, "已到现场"),
			{User: "lead01", Path: "/brief?period=2026-12", Words: []string{"示例点评"}},
		})
	}
	writeJSON(t, sample+"-level5.json", kept)
	return answers
}

// addImport imports a table in which somebody has corrected a cell.
func addImport(duty *boxtest.Person) string {
	var job api.Import
	table := "编号,事件名称,事件大类,发生时间\n旧2,示例旧桥,民生服务,2024-03-20 10:00\n旧3,示例旧路,民生服务,不详\n"
	duty.Do(http.MethodPost, "/imports?kind=event&name=events.csv", []byte(table), &job)
	columns := map[string]string{}
	for _, column := range job.Columns {
		columns[column.Header] = column.Field
	}
	duty.Do(http.MethodPut, "/imports/"+job.ID+"/mapping", map[string]any{"columns": columns}, nil)
	duty.Do(http.MethodPut, "/imports/"+job.ID+"/mapping", map[string]any{"columns": columns,
		"edits": []api.ImportEdit{{Index: 1, Do: "correct", Column: 4, Value: "2024-03-21 10:00"}}}, &job)
	duty.Do(http.MethodPost, fmt.Sprintf("/imports/%s/commit?trial=%d", job.ID, job.Trial), nil, nil)
	return job.ID
}

// addLevel5Steps writes what the fold accepts only from level 5.
func addLevel5Steps(t *testing.T, b *boxtest.Box) []boxtest.Answer {
	duty := b.SignIn("duty01")
	corrected := duty.Create("event", "register", map[string]any{"title": "示例更正", "type": "01"})
	duty.Step(corrected, "set_topic", map[string]any{"topic": "lights"}, nil, "")
	duty.Step(corrected, "note", nil, nil, "写错地方的备注")
	duty.Do(http.MethodGet, "/records/"+corrected.ID, nil, &corrected)
	note := corrected.Timeline[len(corrected.Timeline)-1].Op
	duty.Step(corrected, "withdraw_entry", nil, map[string]any{"entries": []string{note}}, "发错了")

	boxtest.Hire(t, b, "shift01", "示例顶班人", "justice_officer", boxtest.TownCode)
	roster := "日期,班次,带班领导,值班人员\n" + time.Now().In(boxtest.Begin.Location()).Format(time.DateOnly) + ",白班,lead01,shift01\n"
	b.Tool("import", "rosters", "--user", "duty01", boxtest.WriteFile(t, "rosters.csv", roster))
	reported := b.SignIn("grid01").Create("event", "report", map[string]any{"title": "示例顶班受理", "type": "01"})
	b.SignIn("shift01").Step(reported, "accept", nil, nil, "")

	return []boxtest.Answer{
		recordHas("duty01", corrected, `"lights"`, `"step":"withdraw_entry"`),
		recordHas("duty01", reported, `"state":"accepted"`, "示例顶班人"),
	}
}

// addSettings stores the settings that came with 60224317.
func addSettings(b *boxtest.Box, level uint16) []boxtest.Answer {
	admin, leader := b.SignIn("system_admin"), b.SignIn("lead01")
	admin.Do(http.MethodPut, "/wall/title", map[string]string{"name": "示例综治中心", "welcome": "欢迎示例来宾"}, nil)
	leader.Do(http.MethodPut, "/modules", map[string]any{"id": "rounds", "on": true}, nil)
	leader.Do(http.MethodPut, "/registers/duties", map[string]any{"topic": "wasps", "off": true}, nil)
	answers := []boxtest.Answer{
		{User: "system_admin", Path: "/wall/title", Words: []string{"示例综治中心", "欢迎示例来宾"}},
		{User: "lead01", Path: "/modules", Words: []string{`"on":true`}},
		{User: "lead01", Path: "/registers/duties", Words: []string{`"off":true`}},
	}
	if level < 5 {
		admin.Do(http.MethodPost, "/county/level/postpone", nil, nil)
		return answers
	}
	var deadlines struct {
		Kinds []struct {
			Version int
			Rows    []struct{ Key string }
		}
	}
	admin.Do(http.MethodGet, "/deadlines", nil, &deadlines)
	events := deadlines.Kinds[0]
	admin.Do(http.MethodPost, "/deadlines",
		map[string]any{"kind": "event", "version": events.Version, "limits": map[string]string{events.Rows[0].Key: "7h"}}, nil)
	return append(answers, boxtest.Answer{User: "system_admin", Path: "/deadlines", Words: []string{`"limit":"7h"`}})
}

// makeSole has a county's box that one person administers. It stands alone, since 60224317 cannot create a county on such a box.
func makeSole(t *testing.T, to string) {
	b, _ := boxtest.SetUp(t, boxtest.Baseline(t), boxtest.CountyCode, func(in *api.SetupInput) {
		in.Admins = []api.SetupAdmin{{Role: "sole_admin", Username: "admin", Name: "示例管理员", Password: boxtest.Password}}
	})
	admin := b.SignIn("admin")
	writeJSON(t, filepath.Join(to, "sole-second-factor.json"), enrol(t, admin))
	admin.Hire("duty01", "县示例员", "county_officer", boxtest.CountyCode)
	finish(t, to, "sole", b)
}
