package wire

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

func TestLinksThatPeopleKeptStillOpen(t *testing.T) {
	t.Parallel()
	link, token := Link{"123456789012", seal.Key{4}}, "123456789012B"+strings.Repeat("A", 42)
	if got := link.URL("https://example.org/"); got != "https://example.org/receipt#"+token {
		t.Error(got)
	}
	for text, opens := range map[string]bool{token: true, token + "%E3%80%82": true, token[:54]: false, token[:54] + "\n": false, "": false} {
		if got, ok := ParseLink(text); ok != opens || ok && got != link {
			t.Errorf("%q gives %v, %v", text, got, ok)
		}
	}
}

func TestMobileNumbersAsPeopleWriteThem(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"139 0585 0201", "139-0585-0201", "139.0585.0201", "+86 139 0585 0201", "（+86）13905850201",
		"0086 13905850201", "013905850201", "１３９　０５８５　０２０１", "手机：13905850201", "\u202d139 0585 0201\u202c"} {
		if got := Mobile(typed); got != "13905850201" {
			t.Errorf("%q gives %q", typed, got)
		}
	}
	for _, typed := range []string{"", "0575-87041234", "1390585020", "139058502011", "13905850201 13905850202"} {
		if IsMobile(typed) {
			t.Errorf("%q counts as a mobile number", typed)
		}
	}
}
