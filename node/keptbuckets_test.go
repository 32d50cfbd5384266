package node_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// importQuestions uploads a table with an unknown type of dispute, and returns what the box still asks after the answers.
func (b *countyBox) importQuestions(t *testing.T, answers map[string]map[string]string) []api.ImportQuestion {
	t.Helper()
	var job api.Import
	succeed(t, b.Box.Call(t.Context(), b.duty, "beginImport", map[string]string{"kind": "mediation", "name": "old.csv"},
		[]byte("编号,案件名称,纠纷类别,调解委员会\n〔2019〕1号,旧案,鸡毛蒜皮,某村\n"), &job))
	var checked api.Import
	b.invoke(t, b.duty, "mapImport", job.ID, api.MappingInput{Answers: answers}, &checked)
	return slices.DeleteFunc(checked.Questions, func(q api.ImportQuestion) bool { return q.Value != "鸡毛蒜皮" })
}

// restoreOverBlank takes the staged way of the first-run page, over a box that has a local.db of its own.
func restoreOverBlank(t *testing.T) restoreFunc {
	return func(ctx context.Context, path, secret, dir string, progress func(done, total int64)) (backup.Report, error) {
		blank := &countyBox{dir: dir}
		succeed(t, node.Init(dir))
		blank.start(t)
		blank.stop(t)
		return node.Restore(ctx, path, secret, dir, progress)
	}
}

func TestRestoreBringsBackPeoplesWorkButNoApproval(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	leader := old.person(t, "zhenzhang", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	old.report(t, "路灯不亮")
	old.invoke(t, old.duty, "saveView", "v", object{"name": "我的热线", "query": object{}}, nil)
	succeed(t, old.Box.Features.Account.SaveDraft(old.duty, "draft1", "event", "写到一半"))
	asked := old.importQuestions(t, nil)[0]
	old.importQuestions(t, map[string]map[string]string{asked.Field: {asked.Value: asked.Choices[0].Value}})
	var waits inbox.Inbox
	old.invoke(t, old.duty, "getInbox", "", nil, &waits)
	row := waits.Groups[0].Rows[0]
	old.invoke(t, old.duty, "putOffInboxRows", "", inbox.InboxPutOff{Rows: []inbox.InboxSeen{{Key: row.Key, Stamp: row.Stamp}},
		Until: time.Now().AddDate(0, 0, 5).Format(time.DateOnly)}, nil)
	var export struct{ ID string }
	old.invoke(t, old.duty, "askForFullExport", "", object{"list": object{"title": "清单"}, "reason": "回访"}, &export)
	old.invoke(t, leader, "decideFullExport", export.ID, object{"agree": true}, nil)
	caches := []string{"sessions", "devices", "pins", "vouched", "job_cursors", "portal_entered", "door_outbox", "box", "undeclared"}
	for _, bucket := range caches {
		succeed(t, old.Box.Ledger.Local.Put(bucket, []byte("planted"), []byte("{}"), time.Time{}))
	}
	archive, key := archiveOf(t, old)
	old.invoke(t, old.duty, "getFullExportFile", export.ID, nil, nil) // The backup takes nothing from the running box.
	if left, err := os.ReadDir(filepath.Join(old.dir, "spool")); len(left) > 0 || err != nil {
		t.Errorf("the backup leaves %v, %v", left, err)
	}
	old.stop(t)

	for way, restore := range map[string]restoreFunc{"empty": node.Restore, "trial": node.RestoreTrial, "blank": restoreOverBlank(t)} {
		b := comeBack(t, restore, old, archive, key)
		b.stop(t)
		succeed(t, ledger.DropStore(b.dir)) // A rebuild loses nothing either.
		b.start(t)
		for operation, want := range map[string]string{"listSavedViews": "我的热线", "getInbox": `"id":"put_off"`,
			"getFullExport": `"state":"waiting"`} {
			var got json.RawMessage
			if b.invoke(t, b.duty, operation, export.ID, nil, &got); !strings.Contains(string(got), want) {
				t.Errorf("%s: %s lacks %s: %s", way, operation, want, got)
			}
		}
		if drafts, err := b.Box.Features.Account.Drafts(b.duty); err != nil || len(drafts.Items) != 1 {
			t.Errorf("%s: the drafts are %+v, %v", way, drafts, err)
		}
		if again := b.importQuestions(t, nil); len(again) > 0 {
			t.Errorf("%s: the import asks again for %s", way, again[0].Value)
		}
		err := b.Box.Call(t.Context(), b.duty, "getFullExportFile", map[string]string{"id": export.ID}, nil, nil)
		if !fixture.RefusedAs(err, "id: not_agreed") {
			t.Errorf("%s: the approval came back: %v", way, err)
		}
		b.invoke(t, leader, "decideFullExport", export.ID, object{"agree": true}, nil)
		b.invoke(t, b.duty, "getFullExportFile", export.ID, nil, nil)
		for _, bucket := range caches {
			if _, found, err := b.Box.Ledger.Local.Get(bucket, []byte("planted")); found || err != nil {
				t.Errorf("%s: a row of %s came back: %v", way, bucket, err)
			}
		}
	}
}
