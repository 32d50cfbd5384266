package node_test

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/archive"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/scans"
)

// waitingDigests returns the justice officer's inbox row about digests, which is empty if there is none.
func (p *sharedPool) waitingDigests() view.InboxRow {
	var out inbox.Inbox
	p.must(p.owner.Box.Call(p.Context(), p.justice, "getInbox", nil, nil, &out))
	for _, group := range out.Groups {
		for _, row := range group.Rows {
			if row.Source == "digests" {
				return row
			}
		}
	}
	return view.InboxRow{}
}

//test:long
func TestImportedLedgerReachesTheArchive(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, envelope.Level)
	p.settle()
	box, same := p.owner.Box, townA+",骆建国,陈水根,调解成功,2019.3.12,"
	job, err := box.BeginImport(p.justice, "mediation", "2019.csv", []byte("调委会,申请人,被申请人,调解结果,结案日期,纠纷类别,简要案情,协议内容\n"+
		same+"邻里纠纷,卫生间渗水泡坏天花板,陈水根重做防水\n"+same+"婚姻家庭纠纷,不付赡养费,按月支付\n"+same+"婚姻家庭纠纷,彩礼未退,退还一半\n"))
	p.must(err)
	job, err = box.MapImport(p.justice, job.ID, nil)
	p.must(err)
	var dossiers scans.Dossiers
	p.must(box.Call(t.Context(), p.justice, "listWaitingDossiers", nil, nil, &dossiers))
	if !strings.Contains(p.json(job.Notes), "不经审阅") || !strings.Contains(dossiers.Sharing, "不经审阅") {
		t.Errorf("the sharing is not announced: %q, %q", job.Notes, dossiers.Sharing)
	}
	_, err = box.CommitImport(t.Context(), p.justice, job.ID)
	p.must(err)
	p.until("the terms are not found", func() bool {
		return len(p.digests("重做防水")) == 1 && len(p.search(p.owner, p.justice, "mediation", "重做防水")) == 1
	})
	draft := map[string]any{"title": "渗水纠纷", "facts": "楼上卫生间渗水，泡坏天花板。"}
	own, err := box.Similar(t.Context(), p.justice, "mediation", draft, "")
	p.must(err)
	other, err := p.other.Box.Similar(t.Context(), p.mediator, "mediation", draft, "")
	p.must(err)
	if len(own.Cases) != 1 || own.Cases[0].Terms != "陈水根重做防水" || len(other.Cases) != 1 || other.Cases[0].Terms != "乙重做防水" {
		t.Errorf("similar are %+v and %+v", own.Cases, other.Cases)
	}
	p.namesNobody("a similar case", other.Cases)

	p.until("two digests do not wait", func() bool { return p.waitingDigests().Title == "2 份案件摘要待审阅" })
	id, err := envelope.ParseRecordID(strings.TrimPrefix(p.waitingDigests().Page, "r/"))
	p.must(err)
	page, err := box.View(p.justice, id)
	if p.must(err); strings.Contains(page.HeldDigest.Facts, "结案日期") {
		t.Errorf("the digest has the closing date: %+v", page.HeldDigest)
	}
	p.must(box.Call(t.Context(), p.justice, "releaseDigest", map[string]string{"id": id.String()},
		archive.DigestRelease{Seen: page.HeldDigest.Seen}, nil))
	if row := p.waitingDigests(); row.Title != "1 份案件摘要待审阅" {
		t.Errorf("after a release the inbox has %+v", row)
	}
	_, err = box.UndoImport(t.Context(), p.justice, job.ID)
	p.must(err)
	p.until("the digests of an undone import remain", func() bool { return p.waitingDigests().Key == "" && len(p.digests("重做防水")) == 0 })
}
