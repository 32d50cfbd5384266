package personal

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	chooseGrant = "grant"
	chooseKeep  = "keep"
	chooseOmit  = "omit"

	actionReview  = "data_review"
	longestReason = 200 // characters
	mostWords     = 50
	longestWord   = 40 // characters
)

// DataReview is what the box holds about a person.
type DataReview struct {
	Items []DataFinding `json:"items"`
	// More is set if only the surest 300 records are listed. The answer then says so.
	More bool `json:"more"`
	// Last is what was decided before.
	Last DataDecisions `json:"last"`
}

// DataFinding is one record that has the person.
type DataFinding struct {
	Record api.RecordRow `json:"record"`
	Match  string        `json:"match" enum:"number,name,mention"`
	// Linked is set if the record does not name the person, but holds the same complaint as one that does. It counts as a mention.
	Linked bool `json:"linked,omitempty"`
	// Kept says why the request cannot be granted for this record. The answer gives that reason.
	Kept     string        `json:"kept"`
	Passages []DataPassage `json:"passages"`
	// Corrected names what has been corrected since the request was made.
	Corrected string `json:"corrected"`
	// Seen is sent back with the decision.
	Seen string `json:"seen"`
}

// DataDecisions are a leader's decisions on all findings.
type DataDecisions struct {
	Items []DataDecision `json:"items"`
	// Words are blacked out in addition, in every passage.
	Words []string `json:"words,omitempty"`
}

// DataDecision grants the request for one record, keeps the record with a reason, or omits it as somebody else's.
type DataDecision struct {
	ID     string `json:"id"`
	Choice string `json:"choice" enum:"grant,keep,omit"`
	Reason string `json:"reason,omitempty"`
	// Struck are the indexes of the passages that the person is not given.
	Struck []int `json:"struck,omitempty"`
	// Restored are the indexes of the passages in which the guessed names are ordinary words.
	Restored []int  `json:"restored,omitempty"`
	Seen     string `json:"seen,omitempty"`
}

func (q *request) isReviewer() bool {
	step, _ := q.def.Step(stepReview)
	return policy.MayTake(q.view.Policy, q.view.Caller, q.def, step, q.record)
}

// search opens a request for its review, and finds the person.
func (s *service) search(c *route.Call, id envelope.RecordID) (q *request, found []*holding, more bool, err error) {
	if q, err = s.open(c.Caller, id); err != nil {
		return nil, nil, false, err
	}
	if !q.isReviewer() {
		return nil, nil, false, errs.ErrForbidden
	}
	if step, _ := q.def.Step(stepReview); !domain.StepFits(q.def, step, q.record) {
		return nil, nil, false, refusal("not_verified", "核验身份之后、办结之前才能查找",
			"Records are searched once the identity is checked, until the request is closed.")
	}
	found, more, err = q.find(c.Context)
	return q, found, more, err
}

func (s *service) showReview(c *route.Call, id envelope.RecordID, _ route.None) (DataReview, error) {
	q, found, more, err := s.search(c, id)
	if err != nil {
		return DataReview{}, err
	}
	last, _, err := s.decisions(q.record)
	if err != nil {
		return DataReview{}, err
	}
	out := DataReview{Items: []DataFinding{}, More: more, Last: DataDecisions{Items: []DataDecision{}, Words: last.Words}}
	screen, read := s.app.Views.For(c.Caller), []*domain.Record{q.record}
	for _, h := range found {
		item := q.finding(h)
		if item.Record, err = screen.Row(h.Found); err != nil {
			return DataReview{}, err
		}
		if len(item.Passages) > 0 {
			read = append(read, h.Record)
		}
		if before, ok := last.on(h.Record.ID); ok && !lapsedReason(before, item) {
			out.Last.Items = append(out.Last.Items, before)
		}
		out.Items = append(out.Items, item)
	}
	for _, r := range read {
		entry := audit.Entry{Action: actionReview, ObjectKind: r.Definition.ID, Object: r.ID.String(), Result: "ok", Address: c.Address()}
		if err := s.app.Audit.AuditCaller(c.Caller, entry); err != nil {
			return DataReview{}, err
		}
	}
	return out, nil
}

func (d DataDecisions) on(id envelope.RecordID) (DataDecision, bool) {
	at := slices.IndexFunc(d.Items, func(item DataDecision) bool { return item.ID == id.String() })
	if at < 0 {
		return DataDecision{}, false
	}
	return d.Items[at], true
}

func (q *request) finding(h *holding) DataFinding {
	out := DataFinding{Match: h.match, Linked: h.linked, Kept: q.kept(h).In(q.lang), Passages: []DataPassage{}}
	switch {
	case out.Kept != "":
	case q.asks() == typeSee:
		out.Passages = append(out.Passages, q.passages(h)...)
		out.Seen = fingerprint(out.Passages)
	case q.asks() == typeCorrect:
		out.Corrected = q.corrected(h.Def, h.Record, q.lang)
	}
	return out
}

// review stores the decisions, and then asks for the erasures in the reviewer's name. If that fails halfway,
// the request cannot be answered until it is reviewed again.
func (s *service) review(c *route.Call, id envelope.RecordID, in DataDecisions) (route.None, error) {
	q, found, more, err := s.search(c, id)
	if err != nil {
		return route.None{}, err
	}
	last, _, err := s.decisions(q.record)
	if err != nil {
		return route.None{}, err
	}
	now := decided{DataDecisions: DataDecisions{Items: []DataDecision{}}, More: more}
	if now.Words, err = cleanWords(in.Words); err != nil {
		return route.None{}, err
	}
	if now.Items, err = q.erasedSince(last); err != nil {
		return route.None{}, err
	}
	for _, h := range found {
		decision, err := q.check(h, in)
		if err != nil {
			return route.None{}, err
		}
		now.Items = append(now.Items, decision)
	}
	input, err := now.input()
	if err != nil {
		return route.None{}, err
	}
	caller := c.Caller
	caller.Key = "" // The key stands for the whole request, which takes several steps.
	if _, err = s.app.Commands.StepWith(c.Context, caller, id, stepReview, lookup.Version(q.record), input, matter.Vouched()); err != nil {
		return route.None{}, err
	}
	var failed error
	for _, h := range found {
		if q.asks() == typeErase {
			failed = errors.Join(failed, q.followDecision(c.Context, caller, h, last, now))
		}
	}
	return route.None{}, failed
}

func cleanWords(given []string) (words []string, err error) {
	for _, word := range given {
		if word = strings.TrimSpace(word); word != "" {
			words = append(words, word)
		}
	}
	if len(words) > mostWords || slices.ContainsFunc(words, func(word string) bool { return utf8.RuneCountInString(word) > longestWord }) {
		return nil, refusal("too_many", "另需涂黑的字词最多 50 个，每个最多 40 字", "At most 50 further words of 40 characters can be blacked out.")
	}
	return words, nil
}

// check returns the decision on a record as it is stored.
func (q *request) check(h *holding, in DataDecisions) (DataDecision, error) {
	d, given := in.on(h.Record.ID)
	found, name := q.finding(h), nameOf(h.Def, h.Record)
	out := DataDecision{ID: d.ID, Choice: d.Choice, Reason: strings.TrimSpace(d.Reason)}
	switch {
	case !given || d.Choice == chooseGrant && (d.Seen != found.Seen || found.Kept != ""):
		return out, refusal("changed", "记录在审核期间有变化，请重新查找", "A record changed during the review. Search again.")
	case d.Choice == chooseOmit:
		out.Reason = ""
	case d.Choice == chooseKeep && found.Kept != "":
		out.Reason = q.kept(h).ZH
	case d.Choice == chooseKeep && out.Reason != "" && utf8.RuneCountInString(out.Reason) <= longestReason:
	case d.Choice != chooseGrant:
		return out, refusal("reason", name+"：请写明理由，最多 200 字", name+": give the reason, in at most 200 characters.")
	case slices.ContainsFunc(slices.Concat(d.Struck, d.Restored), func(n int) bool { return n < 0 || n >= len(found.Passages) }):
		return out, refusal("struck", name+"：没有这一段", name+": there is no such passage.")
	case q.asks() == typeCorrect && found.Corrected == "":
		return out, refusal("not_corrected", name+"：还没有更正，请先在那件记录里更正", name+" has not been corrected. Correct it on its own page first.")
	case q.asks() == typeErase:
		out.Reason = ""
		return out, q.mayAsk(h)
	default:
		distinct := func(list []int) []int { return slices.Compact(slices.Sorted(slices.Values(list))) }
		out.Reason, out.Struck, out.Restored, out.Seen = "", distinct(d.Struck), distinct(d.Restored), d.Seen
	}
	return out, nil
}

// nameOf names a record without its text.
func nameOf(def *domain.Definition, r *domain.Record) string {
	if r.Number == "" {
		return fmt.Sprintf("%s（%s）", def.Title.ZH, day(dateOf(r)))
	}
	return def.Title.ZH + " " + r.Number
}
