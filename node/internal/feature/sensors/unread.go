package sensors

import (
	"cmp"
	"context"
	"errors"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file tells the desk what the box did not understand of an official warning.

const reasonUnreadWarning = "warning_unread"

// reportDoubts names the parts of a message that were not understood. The same doubt rings once for an event.
func (b *storms) reportDoubts(ctx context.Context, m *arrival, r *domain.Record) error {
	if len(m.doubts) == 0 {
		return nil
	}
	doubts := strings.Join(m.doubts, "；")
	alarm := matter.Alarm{Reason: reasonUnreadWarning, Text: doubts, Level: 3, Record: r.ID, Clock: doubts, For: m.tenant}
	return errors.Join(b.note(ctx, m.tenant, r, m.key, "“"+m.Title+"”里没有读懂："+doubts+"。"), b.app.Commands.RaiseAlarm(ctx, alarm))
}

// reportStrayCancel tells the desk of a cancellation that fits nothing, if its issuer has a warning in force that it may mean.
func (b *storms) reportStrayCancel(ctx context.Context, m *arrival) error {
	all, failed := b.all(m.tenant)
	m.doubts = []string{"对不上解除的是哪一条，现行预警没有改动"}
	for _, w := range all {
		if (w.key == m.hazard || !hazardWords.MatchString(m.hazard)) && slices.ContainsFunc(w.Bulletins, func(b warning.Bulletin) bool {
			return b.InForce(w.now) && b.Issuer == m.Issuer && (len(m.missed) > 0 || cmp.Or(m.Level, b.Level) == b.Level)
		}) {
			h, err := b.handlingOf(w.tenant, w.Events)
			if r := h.present(); r != nil {
				err = errors.Join(err, b.noteMessage(ctx, m, r, "收到解除消息："), b.reportDoubts(ctx, m, r))
			}
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

var (
	markup     = regexp.MustCompile(`(?s)<code>.*?</code>|<!\[CDATA\[|\]\]>|</?[A-Za-z?][^<>]*>`) // The code holds lists of recipients.
	escapes    = regexp.MustCompile(`(\\u[0-9a-fA-F]{4})+`)
	graveWords = regexp.MustCompile(`(?i)[红橙]色|\b(red|orange|extreme|severe)\b`)
)

// legible returns the words of a file in any format.
func legible(file []byte) string {
	text, err := charset.Text(file)
	if err != nil {
		text = strings.ToValidUTF8(string(file), "?")
	}
	text = escapes.ReplaceAllStringFunc(text, func(escaped string) string {
		plain, _ := strconv.Unquote(`"` + escaped + `"`) // What is no character stays as it came.
		return cmp.Or(plain, escaped)
	})
	return strings.Join(strings.Fields(html.UnescapeString(markup.ReplaceAllString(text, " "))), " ")
}

// mostUnreadable is how many unreadable messages of one system are kept in a day, and as many again that name a grave colour.
const mostUnreadable = 50

// reportUnreadable puts the words of a refused message before the desk. A system's messages of one day share an event and ring once
// an hour. Each one that names red or orange rings as an emergency.
func (b *storms) reportUnreadable(ctx context.Context, system *integration.System, file []byte) error {
	now, text := b.integrations.Now(), legible(file)
	r, err := b.enter(ctx, system.Tenant, rise{Escalation: intake.Escalation{Urgency: "urgent"}, event: intake.Report{
		ID: integration.ID("unreadable", system.ID.String(), now.Format(time.DateOnly)),
		Fields: map[string]any{domain.FieldTitle: "没有读懂的预警消息（" + system.Name + "）", fieldContent: "本机读不懂这些消息的格式，" +
			"现行预警没有改动。原文见下方的记录，请向发布单位核实，并告诉系统管理员。"}}})
	if err != nil {
		return err
	}
	alarm := matter.Alarm{Reason: reasonUnreadWarning, Level: 2, Record: r.ID, Round: now.Unix() / 3600, For: system.Tenant}
	room := len(r.Appended) < mostUnreadable
	if _, quiet := hazardsOf(text, "", ""); graveWords.MatchString(text) && (!quiet || system.WakesForAll) {
		if alarm.Level, alarm.Clock, room = 1, "grave", len(r.Appended) < 2*mostUnreadable; room {
			alarm.Clock, alarm.Round = digest(text), 0
		}
	}
	if room && !r.Erased {
		err = b.note(ctx, system.Tenant, r, "", "原文："+cmp.Or(text, "（空）"))
	}
	return errors.Join(err, b.app.Commands.RaiseAlarm(ctx, alarm))
}
