package telephone

import (
	"testing"

	"github.com/emiago/sipgo/sip"
)

func TestCallerOfAnInvite(t *testing.T) {
	const mobile, fixed = "13800001234", "057587000000"
	for _, c := range []struct{ from, more, want string }{
		{"<sip:13800001234@x>", "", mobile},
		{"sip:13800001234@10.1.0.2", "", mobile},
		{"<sips:013800001234@x>", "", mobile},
		{"<tel:+8613800001234>", "", mobile},
		{"<tel:+86-575-8700-0000>", "", fixed},
		{"<tel:87000000;phone-context=+86-575>", "", fixed},
		{"<tel:13800001234;phone-context=+86575>", "", mobile},
		{"<tel:87000000;phone-context=ims.example>", "", "87000000"},
		{"<sip:%2B8613800001234@x>", "", mobile},
		{"<sip:13800001234;noa=2@x;user=phone>", "", mobile},
		{`"Wang, 3rd floor" <sip:8001@x>`, "", "8001"},
		{`"13800001234" <sip:8000@gateway>`, "", mobile},
		{`"13900009999" <sip:13800001234@x>`, "", mobile},
		{"<sip:trunk01@x>", "", ""},
		{"<sip:10.1.0.2>", "", ""},
		{`"Anonymous" <sip:anonymous@anonymous.invalid>`, "", ""},
		{"<sip:trunk01@x>", "P-Asserted-Identity: <sip:13800001234@x>\r\n", mobile},
		{"<sip:057587000000@x>", "p-asserted-identity: tel:+8613800001234\r\nPrivacy: none\r\n", mobile},
		{"<sip:trunk01@x>", "P-Asserted-Identity: \"Li, Si\" <sip:lisi@x>, <tel:+8613800001234>\r\n", mobile},
		{"<sip:13800001234@x>", "P-Asserted-Identity: <sip:trunk01@x>\r\n", mobile},
		{"<sip:trunk01@x>", "Remote-Party-ID: <sip:13800001234@x>;party=calling;privacy=off\r\n", mobile},
		{"<sip:13800001234@x>", "Remote-Party-ID: <sip:057587000000@x>;party=called\r\n", mobile},
		{"<sip:anonymous@x>", "Remote-Party-ID: <sip:13800001234@x>;privacy=full\r\n", ""},
		{"<sip:anonymous@x>", "P-Asserted-Identity: <sip:13800001234@x>\r\nPrivacy: id\r\n", ""},
	} {
		message, err := sip.ParseMessage([]byte("INVITE sip:1@x SIP/2.0\r\nVia: SIP/2.0/UDP x;branch=z9hG4bK1\r\nFrom: " + c.from +
			";tag=1\r\nTo: <sip:1@x>\r\nCall-ID: 1\r\nCSeq: 1 INVITE\r\n" + c.more + "Content-Length: 0\r\n\r\n"))
		if err != nil {
			t.Fatalf("%s: %v", c.from, err)
		}
		if got := callerOf(message.(*sip.Request)); got != c.want {
			t.Errorf("%s %q: %q, want %q", c.from, c.more, got, c.want)
		}
	}
}

func TestCallerOfAGateway(t *testing.T) {
	for from, want := range map[string]string{
		"8613800001234": "13800001234", "008613800001234": "13800001234", "+86013800001234": "13800001234",
		"tel:+8613800001234": "13800001234", "sip:13800001234@10.1.0.2:5060": "13800001234", "王五 138 0000 1234": "13800001234",
		"+86 10 1234 5678": "01012345678", "8657587000000": "057587000000", "(0575) 8700-0000": "057587000000",
		"86001234": "86001234", "+8612345": "12345", "+864001234567": "4001234567", "110": "110", "+85221234567": "+85221234567",
		"anonymous": "", "line2": "", "sip:gw20260101@x": "", "": "",
	} {
		if got := phoneOf(from); got != want {
			t.Errorf("%q: %q, want %q", from, got, want)
		}
	}
}
