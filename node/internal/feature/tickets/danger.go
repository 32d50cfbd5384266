package tickets

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Intake rings for words of danger. This file rings for the tickets that may hide a danger in another way.

// historyAfter is the age from which a ticket that arrives for the first time tells of the past.
const historyAfter = 7 * 24 * time.Hour

func (b *Tickets) isHistory(t *ticket) bool {
	return t.state == meansFinished || t.state != meansReturned && t.at != 0 && b.integrations.Now().Sub(time.UnixMilli(t.at)) > historyAfter
}

// unknownUrgency returns a ticket's word of urgency if the batch names it as not understood.
// A batch names only a few, so a wrongly mapped column cannot ring for every row.
func (r *reader) unknownUrgency(t *ticket) string {
	doubt := TicketDoubt{Kind: doubtWord, Field: keyUrgency, Word: shortWord(t.text[keyUrgency])}
	if t.level != "" || !slices.ContainsFunc(r.doubts, doubt.is) {
		return ""
	}
	return doubt.Word
}

// ringUnknownUrgency rings once for each word of a system. r is nil for a row that waits for the desk.
func (b *Tickets) ringUnknownUrgency(ctx context.Context, s *integration.System, t *ticket, r *domain.Record, outcome string) error {
	if t.unknownUrgency == "" || t.state == meansFinished || outcome != "added" && (b.isHistory(t) || r != nil && b.integrations.Done(r)) {
		return nil
	}
	return b.app.Intake.Ring(ctx, intake.Cry{Key: s.ID.String() + "/urgency/" + t.unknownUrgency, Tenant: s.Tenant, About: r,
		Why: "看不懂工单的紧急程度“" + t.unknownUrgency + "”"})
}

// story returns the texts that may hold a cry or an accusation. Those are all, where no column is known to be the content.
func (t *ticket) story() []string {
	if t.text[keyContent] == "" {
		return []string{t.text["title"], t.remarks(false), t.remarks(true), t.text[keyNumber]}
	}
	if strings.Contains(t.text[keyContent], t.text["title"]) { // Such a title lacks its context.
		return []string{t.text[keyContent]}
	}
	return []string{t.text["title"], t.text[keyContent]}
}

func (b *Tickets) cries(t *ticket) bool { return !b.isHistory(t) && danger.In(t.story()...) }

// ringRefused rings for a cry in a row that cannot be taken, since nobody may be watching the sender's side.
func (b *Tickets) ringRefused(ctx context.Context, s *integration.System, t *ticket) error {
	if !b.cries(t) {
		return nil
	}
	key := integration.ID(append([]string{"refused cry", s.ID.String()}, t.story()...)...)
	return b.app.Intake.Ring(ctx, intake.Cry{Key: key.String(), Tenant: s.Tenant,
		Why: fmt.Sprintf("%s的第 %d 行工单没有收下，请到“外部系统”页核对，或电话向对方问清", s.Name, t.row)})
}
