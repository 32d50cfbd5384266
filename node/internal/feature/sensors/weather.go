package sensors

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// WarningOutcome says what came of an official warning.
type WarningOutcome struct {
	Outcome  string   `json:"outcome" enum:"new,graver,noted,known,test,elsewhere,expired,unknown"`
	ID       string   `json:"id,omitempty"` // of the event
	Number   string   `json:"number,omitempty"`
	Problems []string `json:"problems,omitempty"` // what was not understood
}

func outcomeOf(outcome string, r *domain.Record) WarningOutcome {
	if r == nil {
		return WarningOutcome{Outcome: outcome}
	}
	return WarningOutcome{Outcome: outcome, ID: r.ID.String(), Number: r.Number}
}

func messageKey(sender, identifier string) string { return digest("cap", sender, identifier) }

// arrival is an official message on its way into the state of its storm.
type arrival struct {
	notice
	alert               alert
	tenant, key, digest string
	referred            []knownWarning // the earlier messages that the box knows, the last first
	missed              []string       // the keys of the others
}

// id names the message as the cause of alarms, and the event that it may open.
func (m *arrival) id() envelope.RecordID { return integration.ID("cap", m.tenant, m.key) }

// takeAlert applies an official message to the state of its storm.
func (b *storms) takeAlert(c integration.Call, file []byte) (out WarningOutcome, err error) {
	a, err := parseAlert(file)
	b.mu.Lock()
	defer b.mu.Unlock()
	ctx := context.WithoutCancel(c.Context) // A sender that hangs up must not leave half of it done.
	switch {
	case a.isTest():
		return WarningOutcome{Outcome: "test"}, err
	case err != nil:
		return out, errors.Join(err, b.reportUnreadable(ctx, c.System, file))
	}
	m := &arrival{alert: a, tenant: c.System.Tenant, key: messageKey(a.Sender, a.Identifier)}
	now, quality := b.app.Node.Now()
	m.notice = a.noticeFor(placeOf(b.app.Node.Policy(), m.tenant), now)
	if m.expired && quality != envelope.TimeSet && quality != envelope.TimeSynced {
		m.expired, m.Ends, m.doubts = false, 0, append(m.doubts, "是否过期（本机时钟不准），按仍然有效处理")
	}
	m.Quiet = m.Quiet && !c.System.WakesForAll
	m.digest = digest(a.Type, a.Sent, a.SendTime, fmt.Sprint(a.Infos))
	unadopted := b.adoptWarnings(ctx, m.tenant) // The message may come before the migration has run.
	if repeat, err := b.resolve(m); err != nil {
		return out, err
	} else if repeat != nil {
		h, err := b.handlingOf(m.tenant, []string{repeat.Event})
		return outcomeOf("known", h.present()), err
	}
	if m.lifts || m.elsewhere || m.expired {
		out, err = b.withdraw(ctx, m)
	} else {
		out, err = b.update(ctx, m)
	}
	return out, errors.Join(err, unadopted)
}

// lookUp returns what is known of a message, or nil. One that was stored without a storm belongs to the storm of its event.
func (b *storms) lookUp(tenant, key string) (*knownWarning, error) {
	var known, event knownWarning
	if found, err := b.known.Get(tenant, key, &known); !found || err != nil {
		return nil, err
	}
	if known.Storm != "" {
		return &known, nil
	}
	_, err := b.known.Get(tenant, known.Event, &event)
	known.Storm, known.Chain = event.Storm, known.Event
	return &known, err
}

// resolve finds the messages that an arrival refers to. If it is a repeat, or was superseded before it came, it returns what is known.
func (b *storms) resolve(m *arrival) (repeat *knownWarning, err error) {
	references := m.alert.references()
	if repeat, err = b.lookUp(m.tenant, m.key); repeat != nil && repeat.Digest != "" && repeat.Digest != m.digest {
		references, m.key = append(references, reference{m.alert.Sender, m.alert.Identifier}), digest(m.key, m.digest)
		repeat, err = b.lookUp(m.tenant, m.key)
	}
	if repeat != nil || err != nil {
		return repeat, err
	}
	for _, earlier := range references {
		key := messageKey(earlier.sender, earlier.identifier)
		switch known, err := b.lookUp(m.tenant, key); {
		case err != nil:
			return nil, err
		case earlier.sender != m.alert.Sender && m.alert.Type != "cancel": // Each issuer has a state of its own.
		case known == nil:
			m.missed = append(m.missed, key)
		case m.Sent != 0 && m.Sent < known.Lifted:
			return known, nil
		case known.Storm != "":
			m.referred = append(m.referred, *known)
		default:
			m.missed = append(m.missed, key)
		}
	}
	return nil, nil
}

// remember stores a message, and those that it supersedes in case they still come.
func (b *storms) remember(ctx context.Context, m *arrival, out WarningOutcome, known knownWarning) error {
	known.Event = cmp.Or(out.ID, envelope.RecordID{}.String())
	var entries []facts.Entry
	for _, key := range slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(m.missed))), func(k string) bool { return k == m.key }) {
		entries = append(entries, facts.Entry{Key: key, Value: known})
	}
	known.Digest = m.digest
	return b.known.PutAll(ctx, m.tenant, append(entries, facts.Entry{Key: m.key, Value: known}))
}

// markLifted notes a cancellation on the messages that it names, when their bulletins ended long ago and are no longer kept.
// An update that it overtook then does not bring the warning back.
func (b *storms) markLifted(ctx context.Context, m *arrival) error {
	for _, earlier := range m.alert.references() {
		key := messageKey(earlier.sender, earlier.identifier)
		known, err := b.lookUp(m.tenant, key)
		if err == nil && known != nil && known.Storm != "" && known.Lifted < m.Sent {
			known.Lifted = m.Sent
			err = b.known.PutAll(ctx, m.tenant, []facts.Entry{{Key: key, Value: *known}})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// update takes a message that puts a warning in force.
func (b *storms) update(ctx context.Context, m *arrival) (out WarningOutcome, err error) {
	key, next, cause := m.hazard, m.Bulletin, m.id().String()
	if len(m.referred) > 0 {
		key, next.Chain = m.referred[0].Storm, m.referred[0].Chain
	} else if m.alert.Type == "alert" {
		next.Chain = cause
	}
	if !m.alert.isPublic() { // The state is not encrypted, and the public may read it.
		next.Title, next.Text = hazardWords.FindString(m.hazard)+colourWords[m.Level]+"预警", "发布单位限定了知悉范围，详情请问值班室。"
	}
	w, err := b.load(m.tenant, key)
	if err != nil {
		return out, err
	}
	change := w.Take(next, cause, w.now)
	next = w.Bulletins[w.Find(next)]
	var rose *rise
	if change.Rings {
		rose = &rise{quiet: next.Quiet, reason: reasonWeather, joins: !change.Leads,
			Escalation: intake.Escalation{Urgency: urgencyOfBulletin(next), Warning: levelCode(next.Level), Note: next.Title, Cause: cause},
			event: intake.Report{ID: m.id(), Fields: map[string]any{domain.FieldTitle: next.Title, fieldContent: next.Text,
				integration.FieldNumber: integration.Plain(m.alert.Identifier, 60)}}}
		if gravest, inForce := w.Current(w.now); inForce && rose.joins { // There may be no event left to join.
			fields := rose.event.Fields
			fields[domain.FieldTitle], fields[fieldContent], fields[fieldWarning] = gravest.Title, gravest.Text, levelCode(gravest.Level)
		}
	}
	r, opened, err := b.announce(ctx, w, rose)
	if err != nil {
		return out, err
	}
	if out = outcomeOf("noted", r); opened {
		out.Outcome = "new"
	} else if change.Rings {
		out.Outcome = "graver"
	}
	if change.Late && warning.Rank(m.Level) < warning.Rank(next.Level) {
		m.doubts = append(m.doubts, "这条比现行的预警重，发布时间却更早，没有采用")
	}
	out.Problems = m.doubts
	if err := b.noteUpdate(ctx, m, w, r, change); err != nil {
		return out, err
	}
	return out, b.remember(ctx, m, out, knownWarning{Storm: key, Chain: next.Chain})
}

// noteUpdate keeps the words of a message that is not shown, and tells the desk of changed words that did not ring.
func (b *storms) noteUpdate(ctx context.Context, m *arrival, w *storm, r *domain.Record, change warning.Change) (err error) {
	if r == nil {
		return nil
	}
	current, _ := w.Current(w.now)
	earlier, _ := w.stored.Current(w.now)
	switch {
	case change.Late:
		err = b.noteMessage(ctx, m, r, "迟到的消息，已有更新的：")
	case current.Title != m.Title || current.Text != m.Text:
		err = b.noteMessage(ctx, m, r, "收到预警：")
	case !change.Rings && !m.Quiet && !b.integrations.Done(r) && earlier.Chain == current.Chain && earlier.Text != current.Text:
		err = b.app.Commands.RaiseAlarm(ctx, matter.Alarm{Reason: reasonUpdated, Level: 3, Record: r.ID, Clock: m.id().String(), For: m.tenant})
	}
	return errors.Join(err, b.reportDoubts(ctx, m, r))
}

func (b *storms) noteMessage(ctx context.Context, m *arrival, r *domain.Record, heading string) error {
	return b.note(ctx, m.tenant, r, m.key, heading+m.Title+"\n"+strings.TrimPrefix(m.Text, m.Title))
}

// note adds a text to an event, once for each key.
func (b *storms) note(ctx context.Context, tenant string, r *domain.Record, key, text string) error {
	box := b.app.Commands.SystemCaller(tenant)
	box.Key = "cap/" + digest(r.ID.String(), key, text)
	_, err := b.app.Commands.Step(ctx, box, r.ID, integration.StepSignal, "", matter.Input{Note: shortened(text, matter.MaxNote)})
	return err
}

// withdraw takes a cancellation, or a message that does not hold here and now. It ends every bulletin that the message supersedes.
func (b *storms) withdraw(ctx context.Context, m *arrival) (out WarningOutcome, err error) {
	how, known := warning.Cancelled, knownWarning{Lifted: m.Sent}
	switch out.Outcome = "unknown"; {
	case m.elsewhere:
		out.Outcome = "elsewhere"
	case !m.lifts:
		out.Outcome, how = "expired", warning.Expired
	}
	if m.lifts && m.elsewhere || !m.lifts && len(m.referred) == 0 {
		return out, nil
	}
	if len(m.referred)+len(m.missed) == 0 { // It names no message, so it means what its issuer has in force for this hazard and area.
		m.referred = []knownWarning{{Storm: m.hazard}}
	}
	for _, earlier := range m.referred {
		w, err := b.load(m.tenant, earlier.Storm)
		if err != nil {
			return out, err
		}
		i := slices.IndexFunc(w.Bulletins, func(b warning.Bulletin) bool {
			return b.Chain == earlier.Chain ||
				earlier.Chain == "" && b.Issuer == m.Issuer && b.Scope == m.Scope && cmp.Or(m.Level, b.Level) == b.Level
		})
		if i < 0 {
			continue
		}
		known = knownWarning{Storm: w.key, Chain: w.Bulletins[i].Chain}
		heading := "解除预警："
		if !m.lifts {
			heading = "预警的更新不含本地或已过期："
		}
		// An issuer that raises the colour for other townships leaves the old one standing here.
		if raised := m.elsewhere && warning.Rank(m.Level) < warning.Rank(w.Bulletins[i].Level); raised ||
			!w.End(known.Chain, how, m.Sent, w.now) {
			heading = "收到消息，本地的预警不变："
		}
		r, _, err := b.announce(ctx, w, nil)
		if err == nil && r != nil && r.ID.String() != out.ID {
			out, err = outcomeOf("noted", r), b.noteMessage(ctx, m, r, heading)
		}
		if err != nil {
			return out, err
		}
	}
	if m.lifts && out.ID == "" {
		if err := errors.Join(b.markLifted(ctx, m), b.reportStrayCancel(ctx, m)); err != nil {
			return out, err
		}
	}
	return out, b.remember(ctx, m, out, known)
}
