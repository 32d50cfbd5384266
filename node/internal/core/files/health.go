package files

import (
	"github.com/fengqiao/fengqiao/node/internal/core/health"
)

// attachmentsCheck says what is under way between boxes, and which disk holds
// it up.
func (b *Files) attachmentsCheck() (lines []health.Check) {
	n, cramped := b.Queue.Size(), b.Queue.Cramped()
	alone, _, full := b.Lone.Sum()
	if cramped > 0 {
		free, _ := b.Ledger.Storage.Space.Free()
		lines = append(
			lines,
			health.Check{Name: "attachments", OK: false, Text: health.Say(
				"本机磁盘只剩 %.1f GB，%d 件事项的附件没有存到本机，打开时从其他设备取来；腾出空间后自动补存",
				"%.1f GB are free on this box's disk: attachments of %d matters are not kept here and come from other boxes when opened; "+
					"they are kept once there is room",
				float64(free)/(1<<30),
				cramped,
			)},
		)
	} else if n > 0 {
		lines = append(lines, health.Check{Name: "attachments", OK: true,
			Text: health.Say("%d 件事项的附件正在与其他设备同步", "matters whose attachments are being copied between boxes: %d", n)})
	}
	if alone > 0 && len(full) > 0 {
		lines = append(lines, health.Check{Name: "attachments", OK: false, Text: health.Say("%d 份附件仅存本机：%s的设备磁盘空间不足，存不下第二份",
			"%d attachments are on this box alone: the disk of %s has no room for a second copy", alone, b.Ledger.Policy.Load().TenantsOf(full))})
	}
	return lines
}
