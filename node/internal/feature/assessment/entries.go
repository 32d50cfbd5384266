package assessment

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// AssessmentInput is one thing that somebody says about a rule and a unit.
type AssessmentInput struct {
	What    string `json:"what" required:"true" enum:"pledge,points,objection,upheld,rejected"`
	Unit    string `json:"unit" required:"true"`
	Rule    int    `json:"rule" required:"true"`
	Amount  int64  `json:"amount" required:"true"` // the target of a pledge; the points given by hand, or given back
	Words   string `json:"words" required:"true" maxLength:"500"`
	Answers string `json:"answers,omitempty" maxLength:"40"` // the objection that is decided
}

const (
	whatPledge    = "pledge"
	whatPoints    = "points"
	whatObjection = "objection"
	whatUpheld    = "upheld"
	whatRejected  = "rejected"
)

// AssessmentEntry is what was said, by whom and when.
type AssessmentEntry struct {
	ID    string          `json:"id"`
	Said  AssessmentInput `json:"said"`
	By    string          `json:"by"`
	At    int64           `json:"at"`
	Waits bool            `json:"waits"` // an objection, for its decision

	author envelope.RecordID
}

func entriesOf(scheme envelope.RecordID) []byte { return records.KeyOf("assessment", scheme.String()) }

func listEntry(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if r := d.R; d.Def.ID == kindEntry {
		d.Key(entriesOf(schemeID(r.Text("assessor"), int(r.Int("year")), r.Text("assessed"))), r.CreatedAt)
	}
}

func (in *AssessmentInput) ofUnit() bool { return in.What == whatPledge || in.What == whatObjection }

func (a *assessment) readEntries() error {
	a.entries = []AssessmentEntry{}
	if err := a.app.Records.Refresh(); err != nil {
		return err
	}
	decided := map[string]bool{}
	err := a.app.Records.Each(entriesOf(a.record.ID), 0, records.NoDue, func(r *domain.Record) error {
		e := AssessmentEntry{ID: r.ID.String(), At: r.CreatedAt, author: r.CreatedBy}
		if known, err := a.unseal(r, "entry", &e.Said); err != nil || !known || !a.counts(r, &e.Said) {
			return err
		}
		name, _ := a.app.Directory.PersonalName(r.CreatedBy)
		e.By, decided[e.Said.Answers] = cmp.Or(name, a.view.Policy.Name(r.Reporter)), true
		a.entries = append(a.entries, e)
		return nil
	})
	for i, e := range a.entries {
		a.entries[i].Waits = e.Said.What == whatObjection && !decided[e.ID]
	}
	return err
}

// counts holds an entry to the box that wrote it: no township gives itself points.
func (a *assessment) counts(r *domain.Record, said *AssessmentInput) bool {
	writer := a.record.Custodian
	if said.ofUnit() {
		writer = a.view.Policy.TenantOf(said.Unit)
	}
	return r.Custodian == writer && slices.Contains(a.units, said.Unit) && a.scheme.rule(said.Rule) != nil
}

func (a *assessment) undecided() (n int) {
	for _, e := range a.entries {
		if e.Waits {
			n++
		}
	}
	return n
}

func (a *assessment) enter(in AssessmentInput) (out route.None, err error) {
	id := matter.NewRecordID()
	if in.What == whatUpheld || in.What == whatRejected {
		sum := sha256.Sum256(records.KeyOf("fengqiao/objection/1", in.Answers)) // of two who decide at once, one does
		id = envelope.RecordID(sum[:16])
	} else {
		in.Answers = ""
	}
	text, err := json.Marshal(in)
	if err := cmp.Or(err, a.admit(&in)); err != nil {
		return out, err
	}
	step := "enter"
	if a.scheme.Level == domain.LevelTownship {
		step = "send"
	}
	fields := map[string]any{"title": a.scheme.Title, "assessor": a.record.Custodian, "year": int64(a.scheme.Year),
		"assessed": a.scheme.Level, "entry": string(text)}
	_, err = a.app.Commands.CreateWith(a.call.Context, a.view.Caller.One(), id, kindEntry, step, matter.Input{Fields: fields},
		matter.Vouched())
	return out, err
}

func (a *assessment) admit(in *AssessmentInput) error {
	rule := a.scheme.rule(in.Rule)
	switch {
	case rule == nil || !slices.Contains(a.units, in.Unit):
		return errs.ErrNotFound
	case in.ofUnit() && !a.speaksFor(in.Unit), !in.ofUnit() && !judges(a.view, a.record.Custodian):
		return errs.ErrForbidden
	case a.record.State == stateFrozen && in.What != whatObjection && in.What != whatRejected:
		return errs.Wrong("what", "frozen", "结果已冻结，改分须先解冻", "The result is frozen. Open it again to change points.")
	case in.What == whatPledge:
		return a.admitPledge(rule, in)
	case strings.TrimSpace(in.Words) == "":
		return errs.Wrong("words", "required", "请写明理由", "Give the reason.")
	case in.What == whatObjection:
		return nil
	case in.What == whatPoints && rule.How == howHand:
		return cmp.Or(refusal("amount", checkPoints(max(in.Amount, -in.Amount))), refusal("words", unfairWords(in.Words)))
	}
	return a.admitDecision(in)
}

func refusal(path string, why domain.Text) error {
	if why.ZH == "" {
		return nil
	}
	return errs.Wrong(path, "refused", why.ZH, why.EN)
}

func (a *assessment) admitPledge(rule *SchemeRule, in *AssessmentInput) error {
	all, err := a.app.Views.Metrics().Catalogue()
	if err != nil {
		return err
	}
	f := all.Figure(rule.Figure)
	if f == nil || !f.IsRate() {
		return errs.ErrState
	}
	least := *cmp.Or(a.workOf(in.Unit, 0).pledge(rule.Key), &rule.Target)
	if in.Amount < 0 || in.Amount > whole || good(f, in.Amount) < good(f, least) {
		return refusal("amount", health.Say("承诺不能比 %s 宽松，且须在 0%% 至 100%% 之间", "A pledge is no easier than %s, and between 0 and 100 %%.",
			report.Percent(report.Figure(least))))
	}
	return nil
}

func (a *assessment) admitDecision(in *AssessmentInput) error {
	at := slices.IndexFunc(a.entries, func(e AssessmentEntry) bool {
		return e.ID == in.Answers && e.Waits && e.Said.Unit == in.Unit && e.Said.Rule == in.Rule
	})
	switch {
	case at < 0:
		return errs.ErrState
	case a.entries[at].author == a.view.Caller.User:
		return errs.Wrong("what", "second_person", "本人提出的申诉须由另一人决定", "Another person decides on your own objection.")
	case in.What == whatUpheld:
		return refusal("amount", checkPoints(in.Amount))
	}
	return nil
}
