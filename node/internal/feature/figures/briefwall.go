package figures

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
)

// Command rooms are toured and filmed. So the wall shows the words of a brief only after the desk has released them, only those that
// the desk had before it then, and only for the length of a meeting. The box keeps no copy of them, but a keyed hash of each.

const releasedFor = 4 * time.Hour

var releases = localdb.Cache("brief_on_wall")

var errOtherBrief = errs.Wrong("seen", "brief_changed", "简报刚有变动，请看过再上墙", "The brief has just changed. Read it again, then confirm.")

// BriefOnWall says how far the words of a brief are released for the command room's wall.
type BriefOnWall struct {
	Seen    string `json:"seen"`            // identifies the words, for their release
	Until   int64  `json:"until,omitempty"` // Unix ms; 0 if nothing is released
	Waiting int    `json:"waiting"`         // how many texts are not released
}

// BriefRelease names the words that the caller has read.
type BriefRelease struct {
	Seen string `json:"seen" required:"true"`
}

type release struct {
	By     domain.Subject
	Until  int64
	Hashes []string
}

// texts yields all that people typed into a brief, with the record to which it belongs.
func (b *Brief) texts(yield func(string, *string) bool) {
	for _, list := range []meeting.BriefList{b.Overdue, b.Difficult, b.Supervised} {
		for i := range list.Items {
			if m := &list.Items[i]; !yield(m.ID, &m.Title) || !yield(m.ID, &m.Demand) || !yield(m.ID, &m.Answer) {
				return
			}
		}
	}
	yield(b.Period.ID, &b.Remarks)
}

func (b *Figures) hashOf(id, text string) string {
	return route.Fingerprint(b.app.Node.Pseudonym(id + "\x00" + text))
}

func (b *Figures) hashes(brief *Brief) (all []string) {
	for id, text := range brief.texts {
		if *text != "" {
			all = append(all, b.hashOf(id, *text))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (b *Figures) released() (r release, err error) {
	value, found, err := b.app.KV.Get(releases, []byte(kindBrief))
	if found && err == nil {
		err = json.Unmarshal(value, &r)
	}
	if now, _ := b.app.Node.Now(); now >= r.Until {
		return release{}, err
	}
	return r, err
}

func (b *Figures) onWall(brief *Brief) (*BriefOnWall, error) {
	r, err := b.released()
	hashes := b.hashes(brief)
	out := &BriefOnWall{Seen: route.Fingerprint(hashes), Until: r.Until}
	for _, hash := range hashes {
		if !slices.Contains(r.Hashes, hash) {
			out.Waiting++
		}
	}
	return out, err
}

func (b *Figures) release(c *route.Call, in BriefRelease) (out BriefOnWall, err error) {
	brief, err := b.briefOf(c, "", spanWeek)
	switch {
	case err != nil:
		return out, err
	case brief.Wall == nil || !brief.Own:
		return out, errs.ErrForbidden
	case brief.Wall.Seen != in.Seen:
		return out, errOtherBrief
	}
	now, _ := b.app.Node.Now()
	out = BriefOnWall{Seen: in.Seen, Until: now + releasedFor.Milliseconds()}
	value, err := json.Marshal(release{c.Caller.Subject, out.Until, b.hashes(&brief)})
	if err == nil {
		err = b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "brief_on_wall", Result: "ok", Address: c.Address()})
	}
	if err != nil {
		return out, err
	}
	return out, b.app.KV.Put(releases, []byte(kindBrief), value, time.Time{})
}

func (b *Figures) withdraw(c *route.Call, _ route.None) (none route.None, err error) {
	if !b.app.Node.Policy().Runs(c.Caller, b.app.Node.Organisation()) {
		return none, errs.ErrForbidden
	}
	return none, b.app.KV.Delete(releases, []byte(kindBrief))
}

// forWall counts the brief as the box itself, which reads no words, or else as whoever released them. It takes out all other words.
func (b *Figures) forWall(ctx context.Context, lang string, room bool) (meeting.WallBrief, error) {
	r, err := b.released()
	if err != nil {
		return meeting.WallBrief{}, err
	}
	reader := b.app.Commands.OwnCaller()
	if reader.Lang = lang; room && r.Until > 0 {
		reader.Subject = r.By
	}
	var brief Brief
	err = b.readAs(ctx, reader, "", func(r *reading) (err error) {
		brief, err = r.brief(r.lastPeriod(weekOf(r.today)))
		return err
	})
	if err != nil {
		return meeting.WallBrief{}, err
	}
	for id, text := range brief.texts {
		var shown released.Text[released.Wall]
		if room && slices.Contains(r.Hashes, b.hashOf(id, *text)) {
			shown = released.Confirmed[released.Wall](*text)
		}
		*text = shown.String()
	}
	out := meeting.WallBrief{Period: brief.Period.Title, Before: brief.Period.Before, Summary: brief.Summary, Remarks: brief.Remarks,
		Totals: unlinked(brief.Totals), Rates: unlinked(brief.Rates), Channels: unlinked(brief.Channels), Topics: unlinked(brief.Topics),
		Places: []meeting.WallBriefFigure{}, Recurring: []meeting.WallBriefFigure{},
		Overdue: brief.Overdue, Difficult: brief.Difficult, Supervised: brief.Supervised}
	for _, place := range brief.Places {
		if !place.Unknown && place.Figures[0].N > 0 {
			out.Places = append(out.Places, meeting.WallBriefFigure{Title: place.Name, Text: place.Figures[0].Text, N: place.Figures[0].N})
		}
	}
	slices.SortStableFunc(out.Places, func(a, b meeting.WallBriefFigure) int { return cmp.Compare(b.N, a.N) })
	for _, v := range brief.Recurring {
		out.Recurring = append(out.Recurring, meeting.WallBriefFigure{Title: v.Title, Text: v.Text, N: v.N})
	}
	return out, nil
}

func unlinked(figures []BriefFigure) []meeting.WallBriefFigure {
	out := make([]meeting.WallBriefFigure, len(figures))
	for i, f := range figures {
		if out[i] = (meeting.WallBriefFigure{Code: f.Now.Code, Title: f.Now.Title, Text: f.Now.Text, N: f.Now.N}); f.Before != nil {
			out[i].Before = f.Before.Text
		}
	}
	return out
}
