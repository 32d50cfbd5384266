// Package meeting has the brief as the wall shows it in a meeting, and the rows that the wall shares with the brief's page and paper.
package meeting

import (
	"context"

	"github.com/fengqiao/fengqiao/node/internal/app"
)

// ForWall returns the brief of the last week for the box's own organisation. It has the words of matters and the remarks only for
// the command room, and only as the desk has released them.
var ForWall = app.Slot[func(ctx context.Context, lang string, room bool) (WallBrief, error)]{Name: "the brief for the wall"}

// WallBrief is a brief without its links.
type WallBrief struct {
	Period     string            `json:"period"`
	Before     string            `json:"before"` // how the period before is called
	Summary    []string          `json:"summary"`
	Totals     []WallBriefFigure `json:"totals"`
	Rates      []WallBriefFigure `json:"rates"`
	Channels   []WallBriefFigure `json:"channels"`
	Topics     []WallBriefFigure `json:"topics"`
	Places     []WallBriefFigure `json:"places"` // what was reported in each, the most first
	Recurring  []WallBriefFigure `json:"recurring"`
	Overdue    BriefList         `json:"overdue"`
	Difficult  BriefList         `json:"difficult"`
	Supervised BriefList         `json:"supervised"`
	Remarks    string            `json:"remarks"`
}

// WallBriefFigure is a count or a rate.
type WallBriefFigure struct {
	Code   string `json:"code"`
	Title  string `json:"title"`
	Text   string `json:"text"`
	N      int64  `json:"n"`
	Before string `json:"before,omitempty"` // its text in the period before
}

// BriefList names the first of some matters. It never names a restricted one.
type BriefList struct {
	Items []BriefMatter `json:"items"`
	Total int64         `json:"total"`          // with those that are not named
	Rows  string        `json:"rows,omitempty"` // the query that lists them all
}

// BriefMatter is a matter that the meeting should speak of.
type BriefMatter struct {
	ID     string `json:"id"`
	Number string `json:"number,omitempty"`
	Title  string `json:"title,omitempty"` // with its people masked
	Place  string `json:"place,omitempty"`
	Type   string `json:"type"`
	Topic  string `json:"topic,omitempty"` // a word of a fixed list
	Unit   string `json:"unit"`
	Leader string `json:"leader,omitempty"` // its 包案领导, or else the leader of its unit
	Demand string `json:"demand,omitempty"` // what its supervision asks for
	Answer string `json:"answer,omitempty"` // the last answer to that
	State  string `json:"state"`
	Tone   string `json:"tone,omitempty"` // bad if it is late, good if it is done
	// MaySupervise is true if the reader may issue a card on it. That of a petition takes a leader or its own office.
	MaySupervise bool `json:"may_supervise,omitempty"`
}
