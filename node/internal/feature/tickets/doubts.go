package tickets

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Kinds of doubts. The administrator can answer all but the last two.
const (
	doubtColumn = "column"
	doubtSheet  = "sheet"
	doubtWord   = "word"
	doubtTime   = "time"
	doubtValue  = "value" // damaged, as a rule by Excel
	doubtRules  = "rules" // the rules in force cannot end or reopen a matter for its source
)

var bucketDoubts = localdb.Kept("door_doubts")

const (
	mostOfAField = 10  // words or times of one field that are named
	mostDoubts   = 100 // of a batch or a system
)

// TicketDoubt is something that was not understood, named once however many rows have it.
type TicketDoubt struct {
	Kind    string      `json:"kind" enum:"column,sheet,word,time,value,rules"`
	Field   string      `json:"field,omitempty"`
	Name    string      `json:"name,omitempty"`    // of the column or sheet
	Word    string      `json:"word,omitempty"`    // of a time: its shape, with # for digits
	Example string      `json:"example,omitempty"` // of a time
	Rows    int         `json:"rows"`
	Says    domain.Text `json:"says"`
}

type doubts []TicketDoubt

func (d TicketDoubt) is(other TicketDoubt) bool {
	return d.Kind == other.Kind && d.Field == other.Field && d.Word == other.Word && (d.Word != "" || d.Name == other.Name)
}

func (t *ticket) doubt(d TicketDoubt) { t.doubts = append(t.doubts, d) }

// isGrave reports a doubt by which a ticket may be missed or late. An unknown column or village is none.
func (d TicketDoubt) isGrave() bool { return d.Kind != doubtColumn && d.Field != keyVillage }

// add counts one more row with a doubt.
func (all *doubts) add(d TicketDoubt) {
	if at := slices.IndexFunc(*all, d.is); at >= 0 {
		(*all)[at].Rows++
		return
	}
	d.Rows, d.Says = 1, d.says()
	all.put(d)
}

// put adds a doubt if it is new and there is room. Columns leave room for what matters more.
func (all *doubts) put(d TicketDoubt) bool {
	alike, most := 0, mostOfAField
	for _, other := range *all {
		if other.Kind == d.Kind && other.Field == d.Field {
			alike++
		}
	}
	if d.Kind == doubtColumn {
		most = mostDoubts / 2
	}
	if alike >= most || len(*all) >= mostDoubts || slices.ContainsFunc(*all, d.is) {
		return false
	}
	*all = append(*all, d)
	return true
}

func (d TicketDoubt) says() domain.Text {
	switch {
	case d.Kind == doubtColumn:
		return health.Say("不认识“%s”这一列，内容已记入备注", "The column “%s” is not known. Its values are in the notes.", d.Name)
	case d.Kind == doubtSheet:
		return health.Say("工作表“%s”是隐藏的，或里面找不到工单编号或内容，没有导入",
			"The sheet “%s” is hidden or has no number or content, and was not imported.", d.Name)
	case d.Kind == doubtValue:
		return health.Say("“%s”有的值不能用（可能被 Excel 改坏了），原文已记入备注",
			"Some values of “%s” cannot be used; Excel may have damaged them. They are in the notes.", d.Name)
	case d.Kind == doubtRules:
		return text("有的工单已办结或被退回，但按现行规则不能自动改状态，已记入备注，请人工处理",
			"Some tickets are finished or were sent back, but the rules in force cannot change their state. Their notes say so.")
	case d.Field == keyDue:
		return health.Say("看不懂“%s”里的“%s”，没有设期限", "“%[2]s” in “%[1]s” is not understood, so no deadline is set.", d.Name, d.Example)
	case d.Field == keyAt:
		return health.Say("看不懂“%s”里的“%s”，没有按它计时", "“%[2]s” in “%[1]s” is not understood, so no clock counts from it.", d.Name, d.Example)
	case d.Field == keyUrgency:
		return health.Say("看不懂“%s”里的“%s”，暂按一般办理", "“%[2]s” in “%[1]s” is not understood, and counts as normal.", d.Name, d.Word)
	case d.Field == keyState:
		return health.Say("看不懂“%s”里的“%s”，没有改变办理状态", "“%[2]s” in “%[1]s” is not understood, and changes no state.", d.Name, d.Word)
	}
	return health.Say("找不到“%s”里的“%s”，没有填村社", "“%[2]s” in “%[1]s” is not found, so no village is set.", d.Name, d.Word)
}

// question returns the field and word under which the settings answer a doubt of a sheet, word or time.
func (d TicketDoubt) question() (key, word string) {
	if d.Kind == doubtSheet {
		return doubtSheet, d.Name
	}
	return d.Field, d.Word
}

// answered reports whether the settings say what a doubt means, or have given its column to another field.
func (r *reader) answered(d TicketDoubt) bool {
	for _, own := range r.system.In() {
		if d.Kind != doubtSheet && own.Heading == d.Name && own.Key != d.Field {
			return true
		}
	}
	return d.Kind != doubtColumn && r.meaning(d.question()) != ""
}

// openDoubts returns what earlier batches did not understand and nobody has answered.
func (b *Tickets) openDoubts(s *integration.System) (doubts, error) {
	open := doubts{}
	_, err := b.integrations.Kept(bucketDoubts, s.ID[:], &open)
	return slices.DeleteFunc(open, b.readerFor(s).answered), err
}

// keepDoubts adds the doubts of a batch to the open ones of its system. A sheet that was read now is no longer one.
func (b *Tickets) keepDoubts(s *integration.System, found doubts, read []layout) error {
	b.doubting.Lock()
	defer b.doubting.Unlock()
	open, err := b.openDoubts(s)
	if err != nil {
		return err
	}
	before := len(open)
	open = slices.DeleteFunc(open, func(d TicketDoubt) bool {
		return d.Kind == doubtSheet && slices.ContainsFunc(read, func(l layout) bool { return l.sheet == d.Name })
	})
	changed := len(open) != before
	for _, d := range found {
		changed = d.Kind != doubtValue && d.Kind != doubtRules && open.put(d) || changed
	}
	if !changed {
		return nil
	}
	return b.integrations.Keep(bucketDoubts, s.ID[:], open, time.Now().Add(batchesKept))
}

// doubtTrouble tells the box's health of grave doubts.
func (b *Tickets) doubtTrouble(s *integration.System) (why domain.Text, err error) {
	if !s.Can(integration.Tickets) {
		return why, nil
	}
	open, err := b.openDoubts(s)
	if slices.ContainsFunc(open, TicketDoubt.isGrave) {
		why = text("工单里有看不懂的内容，请系统管理员按“对应字段”说明",
			"Something in its tickets is not understood. The administrator can explain it under Map columns.")
	}
	return why, err
}
