package boxtest

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
)

// Everything in the samples is invented, and everybody has one password.
const (
	CountyCode, TownCode = "330681", "330681109"
	OtherTownCode        = "330681110" // has no box in a sample
	Password             = "correct-horse-9"
)

const divisions = `code,name,level,parent,lng,lat,abbr
330681,诸暨市,county,330600,120.2361,29.7135,
330681109,枫桥镇,township,330681,120.44,29.79,枫
330681109290,枫源村,village,330681109,120.45,29.80,
330681109291,示例村,village,330681109,120.46,29.81,
330681110,赵家镇,township,330681,120.47,29.74,赵
330681110290,示例山村,village,330681110,120.48,29.75,
`

// Found sets a box up with any program. It has the account duty01, and in a township also grid01.
// With olderCounty, which 1f844c2 does not know, the box starts at rules level 1.
func Found(t *testing.T, program, organisation string, olderCounty bool) (*Box, api.Sheet) {
	b := New(t, program, filepath.Join(t.TempDir(), organisation))
	b.Tool("init")
	b.Start()
	b.Tool("import", "divisions", WriteFile(t, "divisions.csv", divisions))
	code := regexp.MustCompile(`setup code: (\S+)`).FindStringSubmatch(b.Tool("setup-code"))[1]
	in := api.SetupInput{Code: code, Organisation: organisation, TimeChecked: true, TimeSource: "own",
		OlderCounty: olderCounty}
	for _, role := range []string{"system_admin", "security_admin", "audit_admin"} {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "示例管理员", Password: Password})
	}
	var sheet api.Sheet
	Visit(t, b.URL).Do(http.MethodPost, "/setup", in, &sheet)
	if organisation == CountyCode {
		Hire(t, b, "duty01", "县示例员", "county_officer", CountyCode)
		return b, sheet
	}
	Hire(t, b, "duty01", "示例值班员", "duty_officer", organisation)
	Hire(t, b, "grid01", "示例网格员", "grid_member", organisation+"290")
	return b, sheet
}

// Hire makes an account with one role and the usual password.
func Hire(t *testing.T, b *Box, name, called, role, organisation string) {
	var a api.Account
	in := api.AccountInput{Username: name, Name: called, Grants: []api.GrantInput{{Role: role, Organisation: organisation}}}
	b.SignIn("security_admin").Do(http.MethodPost, "/accounts", in, &a)
	SignIn(t, b.URL, name, a.Initial).
		Do(http.MethodPost, "/session/password", api.PasswordChange{Old: a.Initial, New: Password}, nil)
}

// WriteFile returns the path of a new temporary file.
func WriteFile(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
