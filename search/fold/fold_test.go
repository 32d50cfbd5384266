package fold

import (
	"strings"
	"testing"
	"unicode"
)

func TestFormsOfOneCharacterAreEqual(t *testing.T) {
	for text, want := range map[string]string{
		"⽅⽂⽣": "方文生", "⻢⻓⻘": "马长青", "⾺⾧⼾": "马长户", "\uf9e1\uf90a\U0002f800": "李金丽", "ＡＢ１２　￥（）": "ab12 ¥()", "①²": "①²",
	} {
		if got := String(text); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
	for r := '\u2e81'; r <= '\u2fdf'; r++ { // U+2E80 is a sign of repetition.
		if unicode.Is(unicode.Radical, r) && !unicode.Is(unicode.Unified_Ideograph, Rune(r)) {
			t.Errorf("the radical %c (%U) is folded to %U", r, r, Rune(r))
		}
	}
}

func TestCodesLoseTheirSeparators(t *testing.T) {
	for text, want := range map[string]string{
		"浙D·7K392、浙Ｄ－７Ｋ３９２，浙D 7K392 2024": "d7k392 d7k392 d7k392", "DH-2026-1228/0001": "dh202612280001",
		"卡号6222 0210 0112 3456 789": "6222021001123456789", "12345.67元，3-5号，2024 3452，well-known，12000\t34000": "",
	} {
		if got := strings.Join(Codes(text), " "); got != want {
			t.Errorf("%s has the codes %q, want %q", text, got, want)
		}
	}
}
