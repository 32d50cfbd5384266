package people

import (
	"encoding/json"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// countyWays lets townships sign in by the county's provider and directory.
func (b *People) countyWays() countywide.Definition {
	value := func() ([]byte, error) {
		w, err := b.ownWays()
		if err != nil || w.Issuer == "" && w.Directory == "" {
			return nil, err
		}
		return json.Marshal(w)
	}
	return countywide.Definition{
		Name: "sign_in", Title: domain.Text{ZH: "登录方式", EN: "Ways to sign in"}, Path: "/sign-in", ID: "SignIn",
		Right: route.Right{Permission: "accounts", Who: []string{domain.RoleSecurityAdmin}},
		Value: value,
		HasOwn: func(string) (bool, error) { // Guests have their own passwords alone.
			own, err := value()
			return own != nil, err
		},
		Describe: func(value []byte) string {
			var w SignInWays
			if json.Unmarshal(value, &w) != nil {
				return ""
			}
			return strings.Join(strings.Fields(w.Issuer+" "+w.Directory), ", ")
		},
		Changed: func() error {
			b.directoryTrouble.Store(nil)
			return nil
		},
	}
}

// ways are those in force: the county's or the box's own.
func (b *People) ways() (w SignInWays, err error) {
	value := b.countySignIn.Value()
	if value == nil || b.Ledger.IsTrial() { // People sign in to a trial copy with the box's own passwords.
		return b.ownWays()
	}
	err = json.Unmarshal(value, &w)
	return w, err
}
