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

// OlderCounty has a box start at the lowest rules level that its program offers: 1 up to 60224317, and the baseline's since.
func OlderCounty(in *api.SetupInput) { in.OlderCounty = true }

// Found sets a box up with any program. It has the account duty01, and in a township also grid01.
func Found(t *testing.T, program, organisation string, choices ...func(*api.SetupInput)) (*Box, api.Sheet) {
	b, sheet := SetUp(t, program, organisation, choices...)
	if organisation == CountyCode {
		Hire(t, b, "duty01", "县示例员", "county_officer", CountyCode)
		return b, sheet
	}
	Hire(t, b, "duty01", "示例值班员", "duty_officer", organisation)
	Hire(t, b, "grid01", "示例网格员", "grid_member", organisation+"290")
	return b, sheet
}

// SetUp starts a new box and fills in its wizard, with some choices changed.
func SetUp(t *testing.T, program, organisation string, choices ...func(*api.SetupInput)) (*Box, api.Sheet) {
	b := New(t, program, filepath.Join(t.TempDir(), organisation))
	b.Tool("init")
	b.Start()
	b.Tool("import", "divisions", WriteFile(t, "divisions.csv", divisions))
	code := regexp.MustCompile(`setup code: (\S+)`).FindStringSubmatch(b.Tool("setup-code"))[1]
	in := api.SetupInput{Code: code, Organisation: organisation, TimeChecked: true, TimeSource: "own"}
	for _, role := range []string{"system_admin", "security_admin", "audit_admin"} {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "示例管理员", Password: Password})
	}
	for _, choose := range choices {
		choose(&in)
	}
	var sheet api.Sheet
	Visit(t, b.URL).Do(http.MethodPost, "/setup", in, &sheet)
	return b, sheet
}

// Hire makes an account with one role and the usual password.
func Hire(t *testing.T, b *Box, name, called, role, organisation string) {
	t.Helper()
	b.SignIn("security_admin").Hire(name, called, role, organisation)
}

// Hire is the same for an administrator who is signed in.
func (p *Person) Hire(name, called, role, organisation string) {
	var a api.Account
	in := api.AccountInput{Username: name, Name: called, Grants: []api.GrantInput{{Role: role, Organisation: organisation}}}
	p.Do(http.MethodPost, "/accounts", in, &a)
	SignIn(p.t, p.url, name, a.Initial).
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
