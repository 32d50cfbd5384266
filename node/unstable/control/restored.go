package control

import "github.com/fengqiao/fengqiao/node/internal/system/upkeep"

// RestoreReview lists the access that a restore may have brought back.
type RestoreReview = upkeep.RestoreReview

// RestoreAnswer names what no longer holds.
type RestoreAnswer = upkeep.RestoreAnswer

func (t tools) reviewRestore(c *call) (any, error) {
	return t.o.Box.System.Upkeep.ReviewRestore(c.lang)
}

func (t tools) answerRestore(c *call) (any, error) {
	var in RestoreAnswer
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	return struct{}{}, t.o.Box.System.Upkeep.AnswerRestore(c.ctx, t.o.Box.Matters.Technician(), "", in)
}
