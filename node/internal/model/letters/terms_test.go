package letters

import (
	"slices"
	"testing"
)

func TestOtherSums(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		terms string
		total int64
		other []int64
		named bool
	}{
		{"补偿骆永祥800元。", 800_00, nil, true},
		{"补偿八百元。", 8000_00, []int64{800_00}, false},
		{"赔偿１．２万元。", 12000_00, nil, true},
		{"赔偿1.2万。", 1200_00, []int64{12000_00}, false},
		{"支付人民币壹仟贰佰捌拾元伍角（¥1,280.50）。", 1280_50, nil, true},
		{"支付人民币伍万元整（¥50,000.00）。", 100000_00, []int64{50000_00}, false},
		{"当场付两千元，2026年4月1日前付3,000元。", 5000_00, []int64{2000_00, 3000_00}, false},
		{"原欠15000元，放弃3000元，实付12000元，其中3000元当场付。", 15000_00, []int64{3000_00, 12000_00}, true},
		{"2026年4月1日前把围墙降到1.8米，退还3号楼302室的钥匙。", 800_00, nil, false},
	} {
		if got, named := OtherSums(c.terms, c.total); !slices.Equal(got, c.other) || named != c.named {
			t.Errorf("%s with %d fen: %v and %v, want %v and %v", c.terms, c.total, got, named, c.other, c.named)
		}
	}
}
