package upkeep

import (
	"os"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// atRestLines say what protects a copied disk. That is the site's choice, so a line fails
// only when the box would not start again. They name no path, because anybody may read them.
func (b *Upkeep) atRestLines() []health.Check {
	key := health.Check{Name: "storage_key", OK: true, Text: b.keyText()}
	if b.Ledger.ID.CheckKey() != nil {
		key.OK = false
		key.Text = health.Say("现在读不到，本机重启后将无法启动。请插回存放密钥的 U 盘，或请技术员趁本机还在运行时执行 fengqiao key move",
			"It cannot be read now, so the box would not start again. Plug its drive back in, "+
				"or have a technician run \"fengqiao key move\" while the box still runs")
	}
	disk := diskspace.EncryptionBelow(b.Ledger.Opts.Dir)
	return []health.Check{{Name: "disk_encryption", OK: true, Notice: disk != diskspace.Encrypted, Text: encryptionTexts[disk]}, key}
}

var encryptionTexts = map[diskspace.Encryption]domain.Text{
	diskspace.Encrypted: {ZH: "已加密（dm-crypt）", EN: "encrypted with dm-crypt"},
	diskspace.Plain:     {ZH: "未加密（没有发现 dm-crypt）", EN: "not encrypted: no dm-crypt was found"},
	diskspace.Unknown:   {ZH: "无法判断是否加密", EN: "unknown: the box cannot tell"},
}

func (b *Upkeep) keyText() domain.Text {
	place := b.Ledger.ID.Place()
	switch place.Kind {
	case "":
		return domain.Text{ZH: "在数据目录里，复制了目录就能读出全部内容", EN: "in the data directory, so a copy of it reveals everything"}
	case identity.InTPM:
		return domain.Text{ZH: "在数据目录之外，由本机的 TPM 芯片保护", EN: "outside the data directory, bound to this machine's TPM"}
	case identity.InHost:
		return domain.Text{ZH: "在数据目录之外，但仍在系统盘上（systemd 凭据，没有用 TPM）",
			EN: "outside the data directory, but on the system's disk (a systemd credential without a TPM)"}
	}
	data, errData := os.Stat(b.Ledger.Opts.Dir)
	key, errKey := os.Stat(place.Path)
	if errData == nil && errKey == nil && device(data) == device(key) {
		return domain.Text{ZH: "在数据目录之外，但与数据在同一块盘上", EN: "outside the data directory, but on the same disk"}
	}
	return domain.Text{ZH: "在数据目录之外的另一个分区或 U 盘上", EN: "outside the data directory, on another partition or drive"}
}
