package programs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/search/fold"
)

// MatterSearch asks for the matters that have some words.
type MatterSearch struct {
	Q       string `json:"q" required:"true" maxLength:"100" description:"Up to eight words or numbers, all of which must occur."`
	Kind    string `json:"kind,omitempty" maxLength:"64"`
	State   string `json:"state,omitempty" maxLength:"64"`
	Village string `json:"village,omitempty" maxLength:"32" description:"The code of a village."`
	Year    string `json:"year,omitempty" pattern:"^[0-9]{4}$"`
	Limit   int    `json:"limit,omitempty" minimum:"1" maximum:"200" description:"50 if it is left out."`
}

// MattersFound are the best matches.
type MattersFound struct {
	Items []Matter `json:"items"`
	More  bool     `json:"more" description:"There may be further matches: narrow the search. Also set while the index is being built."`
}

// mostCandidates bounds the hits of the index that one search reads.
const mostCandidates = 1000

// find asks the index, which knows all texts, and then keeps only the matters whose released texts have the words.
// Otherwise a search for a name or a telephone would tell which matters are that person's.
func (b *Programs) find(c integration.Call, in MatterSearch) (out MattersFound, err error) {
	rd, words := b.readerFor(c), strings.Fields(in.Q)
	if err := rd.checkSearch(in); err != nil {
		return out, err
	}
	search, err := b.app.Search.Words(rd.viewer.Caller, in.Q)
	if err != nil {
		return out, err
	}
	within := api.SearchInput{Kind: in.Kind, State: in.State, Village: in.Village, Year: in.Year, Limit: mostCandidates}
	hits, more, err := search.Find(c.Context, within)
	if err != nil {
		return out, err
	}
	out.Items = []Matter{}
	for hit, err := range hits {
		if err != nil {
			return out, err
		}
		m, err := rd.read(hit.Record.ID)
		if err != nil {
			return out, err
		}
		if m == nil || !m.has(words) {
			continue
		}
		if len(out.Items) == cmp.Or(in.Limit, usualPage) {
			more = true
			break
		}
		out.Items = append(out.Items, *m)
	}
	out.More = more || search.Incomplete()
	return out, rd.handOut(out.Items...)
}

// checkSearch refuses a filter that could never match, so that a mistake does not look like an empty result.
func (rd reader) checkSearch(in MatterSearch) error {
	hasState := func(kind string) bool {
		def, _, known := rd.viewer.Policy.Kind(kind)
		return known && slices.ContainsFunc(def.States, func(s domain.State) bool { return s.ID == in.State })
	}
	switch {
	case strings.TrimSpace(in.Q) == "":
		return errs.Wrong("q", "required", "请填写要找的词", "Give the words to look for.")
	case in.Kind != "" && !slices.Contains(rd.System.Kinds, in.Kind):
		return errs.Wrong("kind", "unknown_code", "这把密钥不能查询这种事项", "This key was not given this kind of matter.")
	case in.State != "" && !slices.ContainsFunc(rd.System.Kinds, hasState):
		return errs.Wrong("state", "unknown_code", "没有这个状态", "There is no such state.")
	case in.Village != "" && rd.viewer.Policy.ByCode[in.Village] == nil:
		return errs.Wrong("village", "unknown_code", "请填写村（社区）的代码", "Give the code of a village.")
	}
	return nil
}

func (m *Matter) has(words []string) bool {
	text := fold.Compact(strings.Join([]string{m.Number, m.ExternalNumber, m.Title, m.Content, m.Result}, "\n"))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, fold.Compact(word)) })
}
