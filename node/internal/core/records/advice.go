package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// People talk on a matter: a question to an office or a person is a copy with
// words, and so is the answer, to whoever asked.
const (
	StepConsult = "consult"
	StepAdvise  = "advise"
)

// SentTo are those to whom a step copied a matter.
func SentTo(e *domain.Entry) []string {
	targets, _ := e.Inputs["targets"].([]string)
	return targets
}

// AnswerTo finds the answer to a question; nil while there is none.
func AnswerTo(r *domain.Record, question *domain.Entry) *domain.Entry {
	for i := range r.Appended {
		if e := &r.Appended[i]; e.Step == StepAdvise && e.Inputs["offer"] == domain.OpText(question.Op) {
			return e
		}
	}
	return nil
}

// Waits reports whether a copy waits for those to whom it went: nobody has read it, or
// they have not read the newest question or answer, or not answered what they were
// asked. Where nobody asked anything, one that was read is listed no more.
func Waits(r *domain.Record, c domain.Copy) bool {
	asks := func(e domain.Entry) bool { return e.Step == StepConsult }
	return len(c.ReadBy) == 0 || slices.ContainsFunc(r.Appended, asks) &&
		(Unread(r, c, envelope.RecordID{}) || slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
			return asks(e) && slices.Contains(SentTo(&e), c.Target) && AnswerTo(r, &e) == nil
		}))
}

// Unread reports whether a person has not read the newest that went to a target;
// without a person, whether nobody has.
func Unread(r *domain.Record, c domain.Copy, reader envelope.RecordID) bool {
	theirs := func(u envelope.RecordID) bool { return reader.IsZero() || u == reader }
	if !slices.ContainsFunc(c.ReadBy, theirs) {
		return true
	}
	var times int
	var sent, read int64
	for i := range r.Appended {
		switch e := &r.Appended[i]; {
		case e.Effect == domain.CopyTo && slices.Contains(SentTo(e), c.Target):
			times, sent = times+1, max(sent, e.At)
		case e.Effect == domain.Receipt && theirs(e.Actor.User) && slices.Contains(c.ReadBy, e.Actor.User):
			read = max(read, e.At)
		}
	}
	return times > 1 && sent > read
}
