package people

import (
	"encoding/json"
	"testing"
)

func TestUsernameInClaims(t *testing.T) {
	for _, c := range []struct{ claim, domain, given, want string }{
		{"", "", `{"preferred_username":" Duty01 "}`, "duty01"},
		{"", "zhuji.example", `{"preferred_username":"duty01"}`, "duty01"},
		{"", "zhuji.example", `{"preferred_username":"Duty01@Zhuji.example"}`, "duty01"},
		{"staff", "", `{"staff":1872345678901234561}`, "1872345678901234561"},
		{"phone_number", "", `{"phone_number":"+86 138-0000-1234","phone_number_verified":true}`, "13800001234"},
		{"phone_number", "", `{"phone_number":13800001234}`, "13800001234"},
		{"email", "zhuji.example", `{"email":"duty01@zhuji.example"}`, "duty01"},
		// These are refused.
		{"email", "zhuji.example", `{"email":"duty01@other.example"}`, ""},
		{"email", "zhuji.example", `{"email":"duty01@other@zhuji.example"}`, ""},
		{"email", "", `{"email":"duty01@zhuji.example"}`, ""},
		{"email", "", `{"email":"duty01@"}`, ""},
		{"email", "zhuji.example", `{"email":"duty01@zhuji.example","email_verified":false}`, ""},
		{"phone_number", "", `{"phone_number":"13800001234","phone_number_verified":"false"}`, ""},
		{"staff", "", `{"staff":["duty01"]}`, ""},
		{"staff", "", `{"staff":true}`, ""},
		{"staff", "", `{"staff":null}`, ""},
		{"staff", "", `{"preferred_username":"duty01"}`, ""},
	} {
		var given claims
		if err := json.Unmarshal([]byte(c.given), &given); err != nil {
			t.Fatal(err)
		}
		w := SignInWays{Claim: c.claim, Domain: c.domain}
		if got, err := w.usernameIn(given); got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%s: %q, %v; want %q", c.given, got, err, c.want)
		}
	}
}
