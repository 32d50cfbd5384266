package wire

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// ActTask is the act of whoever answers a unit's task through its link. Reply is one of the answers below.
const ActTask = "task"

// The answers to a task.
const (
	TaskReceived = "received"
	TaskProgress = "progress"
	TaskDone     = "done"
	TaskCannot   = "cannot"
)

// TaskActs has their names.
var TaskActs = map[string]domain.Text{
	TaskReceived: {ZH: "收到", EN: "Received"},
	TaskProgress: {ZH: "进展", EN: "Progress"},
	TaskDone:     {ZH: "已办好", EN: "Done"},
	TaskCannot:   {ZH: "办不了", EN: "Cannot do it"},
}

// The states of a task's page.
const (
	StateTask      = "task"
	StateTaskEnded = "task_ended"
)

// Task is what a task's link shows. It has no word of the answers, since anybody in a chat group reads it.
type Task struct {
	Round     int64  `json:"round"` // when the unit was last asked for work, Unix ms
	Unit      string `json:"unit"`
	Number    string `json:"number,omitempty"`
	Village   string `json:"village,omitempty"`
	What      string `json:"what,omitempty"`
	Place     string `json:"place,omitempty"`
	Remark    string `json:"remark,omitempty"`
	Redo      bool   `json:"redo,omitempty"`
	Emergency bool   `json:"emergency,omitempty"`
	Paused    bool   `json:"paused,omitempty"`

	Replies []TaskReply `json:"replies,omitempty"` // of this round, the oldest first
}

// TaskReply is one answer to a task.
type TaskReply struct {
	At    int64  `json:"at"`
	Reply string `json:"reply"`
}

// TaskURL is URL for the link of a task.
func (l Link) TaskURL(portal string) string {
	return strings.TrimSuffix(portal, "/") + "/task#" + l.Token()
}
