// Package words puts the county's errors, boxes and times into the form in which people and the API get them.
package words

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Format fills the same values into a text in both languages.
func Format(zh, en string, values ...any) domain.Text {
	return domain.Text{ZH: fmt.Sprintf(zh, values...), EN: fmt.Sprintf(en, values...)}
}

// In says a text in a language, "" for both.
func In(t domain.Text, lang string) string {
	if lang == "" {
		return t.ZH + " / " + t.EN
	}
	return t.In(lang)
}

// Explain says an error of the county in words where there are some.
func Explain(err error) error {
	code := cluster.Code(err)
	text, ok := sentences[code]
	if gap := new(cluster.GapError); errors.As(err, &gap) {
		text, ok = Format(
			"本机有到第 %d 条为止的内容，文件从更晚处开始；请在县里用 --from %d 重新导出",
			"this box has all up to entry %d, and the file begins later; export it again with --from %d",
			gap.Has,
			gap.Has,
		), true
	}
	if old, is := errors.AsType[*cluster.OutdatedError](err); is {
		text, ok = UpgradeFirst(old.Organisation), true
	}
	if reason, refused := strings.CutPrefix(code, "refused_"); !ok && refused {
		text, ok = domain.Text{
			ZH: "县里没有接受，没有做任何改动（" + reason + "）",
			EN: "the county did not accept it, nothing was changed (" + reason + ")",
		}, true
	}
	if ok {
		return &policy.CountyError{Code: code, Text: text}
	}
	return err
}

// UpgradeFirst names a box whose release is older than the baseline.
func UpgradeFirst(organisation string) domain.Text {
	return Format("请先升级 %s 的机器：它的版本早于 0.5", "upgrade the box of %s first: its release is older than 0.5", organisation)
}

// Describe says an error in a language, or in both for "". It is empty for nil.
func Describe(err error, lang string) string {
	var known *policy.CountyError
	switch {
	case err == nil:
		return ""
	case errors.Is(err, errs.ErrFull):
		return In(diskFull, lang)
	case errors.As(Explain(err), &known):
		return In(known.Text, lang)
	}
	return err.Error()
}

// Refusal returns the error of a code that has a sentence.
func Refusal(code string) *policy.CountyError {
	return &policy.CountyError{Code: code, Text: sentences[code]}
}

// OtherOrganisation refuses a token and names both codes, since either may have been mistyped.
func OtherOrganisation(t cluster.Token, own string) error {
	return &policy.CountyError{Code: "token_organisation", Text: Format(
		"这个入网码是给别的单位的：它的代码是 %[1]s，本机是 %[2]s。请核对代码，为本单位另开一个（在县里执行 fengqiao county token --for %[2]s）",
		"the token is for another organisation: its code is %[1]s, and this box has %[2]s. "+
			"Check the codes, and make one for this box (at the county: fengqiao county token --for %[2]s)",
		t.Organisation, own,
	)}
}

// Origin is how people see a box's name.
func Origin(o envelope.Hash) string { return hex.EncodeToString(o[1:]) }

// Millis returns a time in Unix milliseconds, and 0 for the zero time.
func Millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

// ChinaTime is the zone in which times are written.
var ChinaTime = time.FixedZone("CST", 8*60*60)
