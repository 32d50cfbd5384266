// Package danger tells whether a text says that somebody's life is in danger now. It is a pure function of the text:
// phrases.txt finds signs in it, and a small linear model weighs them. ../../core/intake/DESIGN.md has measurements.
package danger

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
)

// Declared stands before a text whose sender answered that somebody is in danger. The answer travels as words,
// which stay in the stored text.
const Declared = "【有人遇险】"

// In reports whether one of the texts of a report says that somebody is in danger.
func In(texts ...string) bool {
	return slices.ContainsFunc(texts, forReports().says)
}

// InNote is In for what staff write about their work, which often tells of harm that is over or was prevented.
func InNote(text string) bool { return forNotes().says(text) }

// Words returns the phrases by which a text tells of present danger. It leaves out the long ones, which may have a name in them.
func Words(text string) (words []string) {
	const longest = 4 // characters
	text = withoutHarmless(normalise(text))
	for _, s := range read(text) {
		if word := text[s.at:s.end]; s.class <= hazard && s.mood == "" && utf8.RuneCountInString(word) <= longest {
			words = append(words, word)
		}
	}
	return words
}

func (m model) says(text string) bool {
	return strings.Contains(text, Declared) || m.rings(passagesOf(text))
}

// normalise folds a text. It keeps a space only beside Latin words, since dictation and haste put spaces anywhere.
func normalise(text string) string {
	var out strings.Builder
	last, spaced := ' ', false
	for _, r := range text {
		switch r = fold.Rune(r); {
		case r == '\'' || r == '’' || unicode.Is(unicode.Cf, r):
		case r != '\n' && unicode.IsSpace(r):
			spaced = true
		default:
			if spaced && isLatin(last) && isLatin(r) {
				out.WriteByte(' ')
			}
			out.WriteRune(r)
			last, spaced = r, false
		}
	}
	return phrases().spelling.Replace(out.String())
}

func isLatin(r rune) bool { return r >= 'a' && r <= 'z' || r >= '0' && r <= '9' }

// sign is a phrase that was found in a text.
type sign struct {
	class class
	at    int // in bytes
	end   int
	mood  string // empty if the text states it of the present
}

var (
	// denied matches the end of a text that denies what follows.
	denied = regexp.MustCompile(`(没有?|[无未]|不是|不会|不存在|并非)(发生|发现|造成|出现|看到|见|闻到|任何|什么|人员?|有|被){0,3}$|` +
		`\b(no|not|nobody|no one|never|isnt|wasnt)( is| was| has| been| got| in| any| an?| immediate)* $`)
	// topic matches the beginning of a text that makes a mere subject of the phrase before it, as in "fire drill".
	topic = regexp.MustCompile(`^(事故|事件|等|的|安全|逃生|应急|自救|灾害)*(隐患|风险|演练|演习|宣传|知识|培训|讲座|教育|警示|预案|保险|` +
		`赔偿|补助|补偿|认定|证明|后遗症|病史|多发|治理|防治|监测|案件|过[^来去了多程]|的话)|^ (drill|risk|hazard|safety|insurance|training|prevention)`)
)

const (
	lookAround  = 48 // bytes beside a phrase in which a denial or a topic is sought
	supposedFor = 60 // bytes that a word such as "if" governs at most

)

// read returns the signs of a text, in their order.
func read(text string) (signs []sign) {
	var (
		ends          [classes]int // of the last phrase of each class
		supposedUntil int
		past          bool
	)
	for at, r := range text {
		if strings.ContainsRune("。!?;.,\n", r) {
			supposedUntil, past = 0, past && r != '\n'
		}
		for c, end := range phrases().at(text, at) {
			if at < ends[c] || c == hazard && at < ends[grave] {
				continue
			}
			ends[c] = end
			s := sign{class: c, at: at, end: end}
			switch {
			case c == supposed:
				supposedUntil = end + supposedFor
			case c == earlier:
				past = true
			case c == present:
				past, supposedUntil = false, 0
			case c == cry || c > exposed && c != over:
			case denied.MatchString(text[max(0, at-lookAround):at]):
				s.mood = "denied"
			case c == over:
				for i := len(signs) - 1; i >= 0 && signs[i].at > at-nearBytes; i-- {
					if signs[i].class == grave || signs[i].class == hazard {
						signs[i].mood = "past"
					}
				}
			case at < supposedUntil || topic.MatchString(text[end:min(len(text), end+lookAround)]):
				s.mood = "supposed"
			case past:
				s.mood = "past"
			}
			signs = append(signs, s)
		}
	}
	return signs
}

// withoutHarmless blanks out the idioms and names that only look like danger.
func withoutHarmless(text string) string {
	var out strings.Builder
	for at := 0; at < len(text); {
		r, size := utf8.DecodeRuneInString(text[at:])
		for _, end := range phrases().harmless.at(text, at) {
			r, size = '、', max(size, end-at)
		}
		out.WriteRune(r)
		at += size
	}
	return out.String()
}
