package callout

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// rank orders the queues, and says how much of a provider's limit a call-out may spend.
type rank int

const (
	rankCry             rank = iota // the first round for a cry for help, which nobody has verified either
	rankNewAlarm                    // the first round for a real emergency
	rankPeople                      // what people began, also through a response or an evacuation
	rankReminder                    // a later round, or an alarm that only reminds
	rankUnverified                  // an alarm that an anonymous sender can cause
	rankUnverifiedAgain             // a later round for such an alarm, or for a cry
	rankDrill
	rankCard    // a red card, whose text waits for its share
	rankRoutine // an ordinary task or a confirmation
)

// Routine texts are counted apart from the ways, so they spend nothing of what an alarm may send.
const (
	shareTasks         = "tasks"
	shareConfirmations = "confirmations"
	shareNotUnderstood = "not understood"
)

var bucketSpent = localdb.Cache("callout_spent")

const day = 24 * time.Hour

// allowances say how many messages one number may have had for a rank to send another. Aliyun lets one number have five calls
// an hour and 20 a day. The same shares hold for every provider. What is not listed has no limit but the provider's.
var allowances = map[string]map[rank][]pace{
	muster.Voice: {rankNewAlarm: {{18, day}}, rankCry: {{12, day}, {3, time.Hour}}, rankUnverified: {{12, day}, {3, time.Hour}},
		rankReminder: {{10, day}, {3, time.Hour}}, rankUnverifiedAgain: {{6, day}, {3, time.Hour}}},
	muster.SMS: {rankNewAlarm: {{45, day}}, rankCry: {{35, day}}, rankUnverified: {{35, day}}, rankReminder: {{30, day}},
		rankUnverifiedAgain: {{20, day}}, rankCard: {{15, day}, {2, time.Hour}}},
	shareTasks:         {rankRoutine: {{15, day}}},
	shareConfirmations: {rankRoutine: {{20, day}}},
	shareNotUnderstood: {rankRoutine: {{3, day}}},
}

func (b *Callouts) spentKey(way, phone string) []byte {
	return b.app.Node.Pseudonym(way + dialled(phone))
}

// spent returns the times of the messages that a number had lately.
func (b *Callouts) spent(way, phone string, within time.Duration) (times []int64, err error) {
	_, err = b.getLocal(bucketSpent, b.spentKey(way, phone), &times)
	since := b.integrations.Now().Add(-within).UnixMilli()
	return slices.DeleteFunc(times, func(at int64) bool { return at <= since }), err
}

func (b *Callouts) spend(way, phone string) error {
	if allowances[way] == nil {
		return nil
	}
	b.spending.Lock()
	defer b.spending.Unlock()
	times, err := b.spent(way, phone, day)
	if err != nil {
		return err
	}
	return b.putLocal(bucketSpent, b.spentKey(way, phone), append(times, b.integrations.Now().UnixMilli()), day)
}

// reserved reports whether the rest of a number's limit is kept for higher ranks.
func (b *Callouts) reserved(r rank, way, phone string) (bool, error) {
	for _, limit := range allowances[way][r] {
		if times, err := b.spent(way, phone, limit.within); err != nil || len(times) >= limit.most {
			return err == nil, err
		}
	}
	return false, nil
}
