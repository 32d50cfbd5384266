package figures

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// AnalysisFinding is something to look into before it grows.
type AnalysisFinding struct {
	Key  string `json:"key"`
	Text string `json:"text"`
	Rows string `json:"rows"`
	Task string `json:"task,omitempty"` // the matter that was made of it

	id      envelope.RecordID // which that matter has, so that two people make one
	village string
}

func (a *analyst) find(by figure.By, v FigureValue, village, text string) {
	key := string(by) + "/" + v.Code
	sum := sha256.Sum256(records.KeyOf("fengqiao/finding/1", a.view.Policy.TenantOfCaller(a.view.Caller), a.of, a.q.Kind,
		a.month.String(), key))
	a.out.Findings = append(a.out.Findings,
		AnalysisFinding{Key: key, Text: text, Rows: v.Rows, id: envelope.RecordID(sum[:16]), village: village})
}

func (a *analyst) findRising(by figure.By) {
	if a.month.Months() > 1 && a.beganLate() {
		return
	}
	for _, v := range a.split(a.q, by, ledger.MaxPage, new(a.days(-1))) {
		if v.Code == "" || v.Code == topic.Other || *a.out.Totals[0].Before == 0 || !figure.Rises(v.N, *v.Before) {
			continue // In a first month everything rises.
		}
		village := ""
		if by == figure.ByVillage {
			village = v.Code
		}
		a.find(by, v, village, a.sayf("%s增至 %d 件，"+a.month.Previous().ZH+"同期 %d 件", "%s rose to %d from %d", v.Title, v.N, *v.Before))
	}
}

func (a *analyst) findTasks() error {
	for i, f := range a.out.Findings {
		if _, err := a.app.Records.Record(f.id); err == nil {
			a.out.Findings[i].Task = f.id.String()
		} else if !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}

// AnalysisTask names a finding.
type AnalysisTask struct {
	Of    string `json:"of"`
	Kind  string `json:"kind"`
	Month string `json:"month"`
	Key   string `json:"key"`
}

func (b *Figures) task(c *route.Call, in AnalysisTask) (AnalysisFinding, error) {
	chinese := *c
	chinese.Caller.Lang, c.Caller.Key = "zh", "" // matters are, whatever the screen speaks
	a, err := b.analyse(&chinese, in)
	at := slices.IndexFunc(a.Findings, func(f AnalysisFinding) bool { return f.Key == in.Key })
	if err != nil || at < 0 {
		return AnalysisFinding{}, cmp.Or(err, errs.ErrNotFound)
	}
	f := a.Findings[at]
	if f.Task != "" {
		return f, nil
	}
	fields := map[string]any{"title": fmt.Sprintf("%.60s", "排查："+f.Text), "type": "05", "source": "campaign",
		"content": a.Title + "发现：" + f.Text + "。请查明原因，提前化解。"}
	if f.village != "" {
		fields[domain.FieldVillage] = f.village
	}
	step := "register"
	if policy.HasRole(c.Caller.Grants, domain.RoleLeader) { // a leader gives it to the desk
		step = "report"
	}
	f.Task = f.id.String()
	_, err = b.app.Commands.CreateWith(c.Context, c.Caller, f.id, records.KindEvent, step, matter.Input{Fields: fields}, nil)
	return f, err
}
