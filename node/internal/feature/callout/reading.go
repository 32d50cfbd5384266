package callout

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

var digits = regexp.MustCompile(`[0-9０-９]+`)

// cutCode returns the one known code that a reply names, and the reply without it. Two codes name nothing.
// Only an answer's digit may touch the code.
func cutCode(text string, codes []replyCode) (named replyCode, rest string) {
	found := false
	rest = digits.ReplaceAllStringFunc(text, func(run string) string {
		number, beside := norm.NFKC.String(run), " "
		if len(number) == codeDigits+1 && number[0] <= '3' {
			number, beside = number[1:], number[:1]+" "
		} else if len(number) == codeDigits+1 {
			number, beside = number[:codeDigits], " "+number[codeDigits:]
		}
		at := slices.IndexFunc(codes, func(c replyCode) bool { return strconv.Itoa(c.Code) == number })
		if at < 0 {
			return run
		}
		found = named.Code == 0 || found && named.Code == codes[at].Code
		named = codes[at]
		return beside
	})
	if !found {
		return replyCode{}, text
	}
	return named, rest
}

// acknowledged is a reply such as 收到. To a call-out it means coming, but takes back nothing that the person has said.
const acknowledged = "acknowledged"

var (
	acknowledgements = []string{"收到", "已收到", "收到了", "收悉", "好", "好的", "明白", "知道了", "ok"}
	courtesies       = []string{"我", "谢谢", "抱歉", "不好意思", "但", "但是"}
)

// phrases are all that a reply to a call-out may be made of. Courtesies have no meaning.
var phrases = map[string][]string{
	muster.Coming: {"1", "马上到", "马上来", "马上去", "马上就到", "马上过去", "马上过来", "马上出发", "这就去", "这就来", "已出发", "在路上"},
	muster.There:  {"2", "已到", "到了", "已到达", "已到场", "已到现场", "已到位", "已经到了"},
	muster.Cannot: {"3", "去不了", "来不了", "到不了", "不能去", "不能来", "无法到场"},
	acknowledged:  acknowledgements,
	"":            courtesies,
}

func isSeparator(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// cutPhrase returns what the longest phrase at the start of a text means, and what follows it.
func cutPhrase(text string, phrases map[string][]string) (means, rest string, found bool) {
	rest = text
	for meaning, list := range phrases {
		for _, phrase := range list {
			if after, has := strings.CutPrefix(text, phrase); has && len(after) < len(rest) {
				means, rest, found = meaning, after, true
			}
		}
	}
	return means, rest, found
}

// readReply returns what a reply to a call-out means. It guesses nothing: any other word, a question or two answers give "".
func readReply(text string) string {
	text = strings.ToLower(norm.NFKC.String(text))
	if strings.Contains(text, "?") {
		return ""
	}
	var answer, acknowledgement string
	for text = strings.Join(strings.FieldsFunc(text, isSeparator), ""); text != ""; {
		means, rest, found := cutPhrase(text, phrases)
		switch text = rest; {
		case !found:
			return ""
		case means == acknowledged:
			acknowledgement = means
		case means != "" && answer != "" && means != answer:
			return ""
		case means != "":
			answer = means
		}
	}
	return cmp.Or(answer, acknowledgement)
}
