package lists

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A table writes things in its own words. What a person says of one holds for
// every cell that has it, and for the same list of next month.

// strangeWord is a word of a column that its field does not know.
type strangeWord struct{ field, word string }

// answerable are the errors that end when somebody says what is meant.
var answerable = []string{"unknown_code", "ambiguous_code", "unknown_org", "ambiguous_org", "unknown_person", "ambiguous_person"}

// ask notes a word to be asked about; false where there is nothing to choose.
func (j *ImportJob) ask(field, code, word string) bool {
	if !slices.Contains(answerable, code) || word == "" {
		return false
	}
	j.asked[strangeWord{field, word}]++
	return true
}

const maxQuestions = 50

// questions are the words that no field knows, those of most rows first.
func (b *Lists) questions(c policy.Caller, p *policy.Policy, j *ImportJob) []api.ImportQuestion {
	words := slices.Collect(maps.Keys(j.asked))
	slices.SortFunc(words, func(x, y strangeWord) int {
		return cmp.Or(cmp.Compare(j.asked[y], j.asked[x]), cmp.Compare(x.field, y.field), cmp.Compare(x.word, y.word))
	})
	out := []api.ImportQuestion{}
	for _, q := range words {
		at := slices.Index(j.mapping, q.field)
		if at < 0 {
			continue
		}
		if choices := b.choices(c, p, j.list, q); len(choices) > 0 {
			asked := api.ImportQuestion{Field: q.field, Header: j.table.Header[at], Value: q.word, Rows: j.asked[q], Choices: choices}
			out = append(out, asked)
		}
		if len(out) == maxQuestions {
			break
		}
	}
	return out
}

// wholeTable stands in place of a word for what every row has in common: a
// committee does not write its own name into each line of its register.
const wholeTable = ""

// fixed gives the list's fields, without asking for a column of those that
// are the same for the whole table, and their values.
func (j *ImportJob) fixed() ([]sheet.Field, map[string]any) {
	fields, same := slices.Clone(j.list.Fields), map[string]any{}
	for i := range fields {
		f := &fields[i]
		if v := j.answers[f.Key][wholeTable]; v != "" && !slices.Contains(j.mapping, f.Key) {
			f.Required, same[f.Key] = false, v
		}
	}
	return fields, same
}

// missing asks for required values that no column has, where one can be chosen.
func (b *Lists) missing(c policy.Caller, p *policy.Policy, j *ImportJob) []api.ImportQuestion {
	var out []api.ImportQuestion
	for _, f := range j.list.Fields {
		if !f.Required || slices.Contains(j.mapping, f.Key) || j.answers[f.Key][wholeTable] != "" ||
			f.Type != sheet.TypeCode && f.Type != sheet.TypeOrg && (j.list.id != ListRosters || f.Key != "leader") {
			continue
		}
		out = append(
			out,
			api.ImportQuestion{
				Field:   f.Key,
				Header:  f.Title.In(c.Lang),
				Rows:    j.table.RowCount,
				Choices: b.choices(c, p, j.list, strangeWord{f.Key, j.view.File}),
			},
		)
	}
	return out
}

// choices are what a word may mean, the most alike first.
func (b *Lists) choices(c policy.Caller, p *policy.Policy, l *List, q strangeWord) []api.ImportChoice {
	var out []api.ImportChoice
	f := l.field(q.field)
	switch {
	case f == nil:
	case len(f.Codes) > 0:
		for _, code := range f.Codes {
			if !code.Hidden {
				out = append(out, api.ImportChoice{Value: code.Code, Title: domain.Text{ZH: code.ZH, EN: code.EN}.In(c.Lang)})
			}
		}
	case f.Type == sheet.TypeOrg || f.Type == sheet.TypeOrgs:
		for code, o := range p.ByCode {
			if domain.Within(p, code, b.Ledger.Organisation()) {
				out = append(out, api.ImportChoice{Value: code, Title: o.Name})
			}
		}
	default:
		for _, acc := range p.Accounts {
			if acc.Active() && acc.Username != records.BreakGlassUser {
				out = append(out, api.ImportChoice{Value: acc.Username, Title: b.Lookup.StaffName(acc.ID)})
			}
		}
	}
	slices.SortStableFunc(out, func(x, y api.ImportChoice) int {
		return cmp.Or(cmp.Compare(alike(y.Title, q.word), alike(x.Title, q.word)), cmp.Compare(x.Title, y.Title))
	})
	if q.field == "assigned" && l.field(FieldFormer) != nil {
		out = slices.Insert(
			out,
			0,
			api.ImportChoice{Value: KeptName, Title: domain.Text{ZH: "只保留姓名（没有账号）", EN: "Keep the name alone (no account)"}.In(c.Lang)},
		)
	}
	return out
}

// alike counts the characters that two names share, per character of the first.
func alike(name, word string) int {
	n := 0
	for _, r := range name {
		if strings.ContainsRune(word, r) {
			n++
		}
	}
	return 100 * n / max(len([]rune(name)), 1)
}

func (l *List) field(key string) *sheet.Field {
	i := slices.IndexFunc(l.Fields, func(f sheet.Field) bool { return f.Key == key })
	if i < 0 {
		return nil
	}
	return &l.Fields[i]
}

var bucketWords = localdb.Kept("import_words")

const (
	wordsLife  = 400 * 24 * time.Hour // a list that comes once a year
	maxAnswers = 500                  // of a field
)

// recallWords gives what was said of the words of a list before.
func (b *Lists) recallWords(list string) (map[string]map[string]string, error) {
	words := map[string]map[string]string{}
	sealed, found, err := b.Ledger.KV.Get(bucketWords, []byte(list))
	if err != nil || !found {
		return words, err
	}
	body, err := seal.Open(seal.Derive(b.Ledger.ID.BoxKey(), bucketWords.Name()), sealed, []byte(list))
	if err != nil {
		return words, err
	}
	return words, json.Unmarshal(body, &words)
}

// learnWords keeps answers for this table and the next. An empty one is
// taken back.
func (b *Lists) learnWords(j *ImportJob, answers map[string]map[string]string) error {
	if len(answers) == 0 {
		return nil
	}
	for field, words := range answers {
		if j.answers[field] == nil {
			j.answers[field] = map[string]string{}
		}
		maps.Copy(j.answers[field], words)
		maps.DeleteFunc(j.answers[field], func(_, meaning string) bool { return meaning == "" })
		if len(j.answers[field]) > maxAnswers {
			j.answers[field] = maps.Clone(words)
		}
	}
	lasting := map[string]map[string]string{}
	for field, words := range j.answers {
		lasting[field] = maps.Clone(words)
		delete(lasting[field], wholeTable) // the next table may be another committee's
	}
	delete(lasting[columnState], recentRows)
	body, err := json.Marshal(lasting)
	if err != nil {
		return err
	}
	key := []byte(j.list.id)
	return diskspace.AsFull(
		b.Ledger.KV.Put(bucketWords, key, seal.Seal(seal.Derive(b.Ledger.ID.BoxKey(), bucketWords.Name()), body, key), time.Now().Add(wordsLife)),
	)
}
