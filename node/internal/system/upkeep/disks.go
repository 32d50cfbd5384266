package upkeep

import (
	"os"
	"syscall"

	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
)

// DiskCheck says how much is free, and what that means.
func (b *Upkeep) DiskCheck() health.Check {
	free, err := b.Ledger.Storage.Space.Free()
	out := health.Check{
		Name: "disk",
		OK:   err == nil && b.Ledger.Storage.Space.Take(0) == nil,
		Text: health.Say("可用 %.1f GB", "%.1f GB free", float64(free)/(1<<30)),
	}
	switch {
	case !out.OK:
		out.Add(health.Say("，不足以保存，腾出 %d MiB 后恢复", ", nothing new is taken until %d MiB are", b.Ledger.Storage.Space.Marks.Resume>>20))
	case free < diskspace.LowFree:
		out.Add(health.Say("，即将写满", ", soon full"))
	}
	return out
}

// MirrorCheck says where the journal is written besides the data directory.
func (b *Upkeep) MirrorCheck() []health.Check {
	if b.Ledger.Storage.Mirror == "" {
		return nil
	}
	out := health.Check{Name: "mirror", OK: true, Text: health.Say("日志同时写入 %s", "the journal is also written to %s", b.Ledger.Storage.Mirror)}
	first, errFirst := os.Stat(b.Ledger.Opts.Dir)
	second, errSecond := os.Stat(b.Ledger.Storage.Mirror)
	if errFirst != nil || errSecond != nil {
		out.OK = false
		out.Add(health.Say("，目录读不到", ", which cannot be read"))
	} else if device(first) == device(second) {
		out.OK = false
		out.Add(health.Say("，与数据目录在同一块盘上，不能防硬盘损坏", ", on the same disk as the data, which guards against nothing"))
	}
	return []health.Check{out}
}

func device(info os.FileInfo) uint64 {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return uint64(stat.Dev)
	}
	return 0
}
