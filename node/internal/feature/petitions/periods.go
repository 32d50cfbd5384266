package petitions

import (
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// The petitioner's periods count from the days of letters and their service, so those who handle a petition cannot move them.

// guardDays lets only the petition office enter an earlier day for a letter or its service. Anybody else enters today.
func guardDays(d *matter.Draft, r *domain.Record, now int64, wrong *errs.InputError) {
	if d.Caller.User.IsZero() || policy.HasRole(d.Caller.Grants, domain.RolePetitionOfficer) || d.Open[domain.InImport] != nil {
		return
	}
	paths := []string{fieldAccepted, "replied_on", policy.FieldServed}
	if d.Step.ID == letters.StepServeLetter {
		paths = []string{"_day"}
	}
	today := time.UnixMilli(now).In(records.Local).Format(time.DateOnly)
	refuse := func(path string) {
		wrong.Add(strings.TrimPrefix(path, "_"), "too_early", "出具和送达的日期只能填今天；补记或更正日期，请找信访专员",
			"A letter and its service bear today's date. Ask the petition officer to record or correct an earlier one.")
	}
	at, told := d.Values.Open[domain.InStart].(int64)
	if told && letters.Issues(d.Def, d.Step.ID) && time.UnixMilli(at).In(records.Local).Format(time.DateOnly) < today {
		refuse(domain.InStart)
	}
	for _, path := range paths {
		day := records.Text(d.Values.Open[path])
		stays := day == r.Text(path) && (isCorrection(d) || path == fieldAccepted && isAccepted(r))
		if day != "" && !stays && (day < today || isCorrection(d)) {
			refuse(path)
		}
	}
}

// guardExtension refuses more time than the law gives, and an extension that no leader has granted.
func guardExtension(step string, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	id := records.Text(d.Values.Open[domain.InClock])
	switch clock, known := d.Def.Clock(id); {
	case records.NeedsNoPeriod(r, id):
		wrong.Add("clock", "remanded", "重新办理的期限不能延长", "The period after a remand cannot be extended.")
	case known && r.Extended(id) < clock.Extensions && policy.WithKeptExtensions(r).Extended(id) >= clock.Extensions:
		wrong.Add("clock", "extended", "这件信访已经延期过，不能再延", "This petition has had its extension.")
	case step == string(domain.Extend) && !policy.MayExtend(d.Caller, d.Def, id):
		wrong.Add("clock", "needs_leader", "延长法定办理期限须经领导批准", "Only a leader extends the statutory period.")
	}
}
