package upkeep

import (
	"encoding/json"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// keyLastCheck is where local.db keeps the result of the newest check for damage.
const keyLastCheck = "last_check"

// replacedNotice is how long Health says that a damaged local.db was replaced by an empty one.
const replacedNotice = 7 * 24 * time.Hour

// CheckResult is how a check for damage ended.
type CheckResult struct {
	At      int64 `json:"at"` // Unix ms; 0 before the first check
	Damaged bool  `json:"damaged"`
}

// LastCheck returns the result of the newest check, made in the background or at the terminal.
func (b *Upkeep) LastCheck() (last CheckResult, err error) {
	raw, found, err := b.Ledger.KV.Get(records.BucketBox, []byte(keyLastCheck))
	if !found || err != nil {
		return last, err
	}
	return last, json.Unmarshal(raw, &last)
}

// NoteCheck keeps the result of a check that has just ended.
func (b *Upkeep) NoteCheck(damaged bool) error {
	now, _ := b.Ledger.Clock.Now()
	raw, err := json.Marshal(CheckResult{At: now, Damaged: damaged})
	if err != nil {
		return err
	}
	return b.Ledger.KV.Put(records.BucketBox, []byte(keyLastCheck), raw, time.Time{})
}

// Damaged also counts a result that cannot be read.
func (b *Upkeep) Damaged() bool {
	last, err := b.LastCheck()
	return err != nil || last.Damaged
}

// integrityLine names no file or record, because /readyz shows it to anybody.
func (b *Upkeep) integrityLine() []health.Check {
	last, err := b.LastCheck()
	at := time.UnixMilli(last.At).In(records.Local).Format("2006-01-02 15:04")
	replaced, listErr := b.Ledger.Local.ReplacedAt()
	line := health.Check{Name: "integrity"}
	switch {
	case err != nil || listErr != nil:
		line.Text = health.Say("上次核查的结果读不出来：请在本机终端执行 fengqiao check",
			"The result of the last check cannot be read. Run fengqiao check at the terminal.")
	case last.Damaged:
		line.Text = health.Say("%s 发现数据损坏：请保留现有备份，在本机终端执行 fengqiao check，按它的提示处理",
			"Damage was found on %s. Keep the backups that you have, run fengqiao check at the terminal, and do what it says.", at)
	case time.Since(replaced) < replacedNotice:
		line.Text = health.Say("%s 发现本机的草稿、保存的视图等内容已损坏，已清空；事项不受影响。请告知各位同事，并检查数据盘",
			"On %s this box's drafts, saved views and other local work were found damaged, and were cleared. Records are not affected. "+
				"Tell your colleagues, and check the data disk.", replaced.In(records.Local).Format("2006-01-02 15:04"))
	case last.At == 0:
		return nil
	default:
		line.OK, line.Text = true, health.Say("%s 核查，没有发现损坏", "no damage was found on %s", at)
	}
	return []health.Check{line}
}
