package lists

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// loginOf returns the user name of a row of people. Staff lists have a telephone number with spaces in that column, or the
// person's name; a name that cannot be typed at the sign-in is replaced like a missing one.
func (in *intake) loginOf(v map[string]any, wrong *errs.InputError) string {
	given := strings.ToLower(strings.TrimSpace(width.Fold.String(records.Text(v["username"]))))
	name, phone := records.Text(v["name"]), records.Text(v["phone"])
	login := given
	switch mobile := domain.NormalNumber(domain.NormalPhone(given)); {
	case len(mobile) == 11 && mobile[0] == '1' && !strings.ContainsFunc(given, unicode.IsLetter):
		login = mobile
	case strings.Trim(given, "-—/") == "" || strings.ContainsFunc(given, func(r rune) bool { return unicode.Is(unicode.Han, r) }):
		login = in.proposeUsername(name, phone)
		if in.hasAccount(name, phone) {
			wrong.Add("name", "taken", "已有姓名和手机都相同的账号，请跳过这一行；确是另一个人的，请写上登录名",
				"An account has this name and telephone. Skip the row, or give a user name if it is somebody else.")
		}
	}
	if given != "" && login != given {
		in.renamed++
	}
	return login
}

// hasAccount reports whether somebody of a name and a telephone has an account: a proposed user name would give them a second.
func (in *intake) hasAccount(name, phone string) bool {
	return slices.ContainsFunc(in.called(name), func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		if err != nil {
			return false
		}
		r, err := in.box.Ledger.Record(id)
		if err != nil {
			return false // It comes with an earlier list of the same move.
		}
		v, err := in.box.Lookup.PlainValues(r, "phone")
		return err == nil && domain.NormalNumber(records.Text(v["phone"])) == domain.NormalNumber(phone)
	})
}
