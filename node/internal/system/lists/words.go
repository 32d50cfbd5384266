package lists

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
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

// questions are about the words that no field knows, those of most rows first.
func (b *Lists) questions(c policy.Caller, p *policy.Policy, j *ImportJob, rows map[strangeWord]int) []api.ImportQuestion {
	words := slices.SortedFunc(maps.Keys(rows), func(x, y strangeWord) int {
		return cmp.Or(cmp.Compare(rows[y], rows[x]), cmp.Compare(x.field, y.field), cmp.Compare(x.word, y.word))
	})
	out := []api.ImportQuestion{}
	for _, w := range words {
		q := api.ImportQuestion{Field: w.field, Value: w.word, Example: j.examples[w], Rows: rows[w], Answer: j.answered[w]}
		if at := slices.Index(j.mapping, w.field); at >= 0 {
			q.Header = j.table.Header[at]
		} else if f := j.list.field(w.field); f != nil {
			q.Header = f.Title.In(c.Lang)
		} else { // A feed asks about sheets too.
			q.Header = domain.Text{ZH: "工作表", EN: "Sheet"}.In(c.Lang)
		}
		if q.Choices = b.choices(c, p, j, w); len(q.Choices) > 0 {
			out = append(out, q)
		}
		if len(out) == maxQuestions {
			break
		}
	}
	return out
}

// noteAnswers notes the earlier answers that a row uses, so that a wrong one can be changed.
func (t *trial) noteAnswers(l *line) {
	j := t.job
	for i, key := range j.mapping {
		if len(j.answers[key]) == 0 {
			continue
		}
		if word := strings.TrimSpace(width.Fold.String(l.row.Cells[i].Text)); word != "" && j.answers[key][word] != "" {
			j.answered[strangeWord{key, word}] = j.answers[key][word]
		}
	}
	for key := range t.same {
		j.answered[strangeWord{key, wholeTable}] = j.answers[key][wholeTable]
	}
}

func (b *Lists) answeredQuestions(c policy.Caller, p *policy.Policy, j *ImportJob) []api.ImportQuestion {
	words := map[strangeWord]int{}
	for w := range j.answered {
		words[w] = 0
	}
	return b.questions(c, p, j, words)
}

// offerValues lists what a person may type into the cells of each column that takes only some values.
func (b *Lists) offerValues(c policy.Caller, p *policy.Policy, j *ImportJob) {
	for i, key := range j.mapping {
		f := j.list.field(key)
		if f == nil || len(f.Codes) == 0 && f.Type != sheet.TypeOrg && !slices.Contains(j.list.people, key) && j.feed == nil {
			continue
		}
		for _, choice := range b.choices(c, p, j, strangeWord{key, ""}) {
			if choice.Value != KeptName {
				j.view.Columns[i].Offers = append(j.view.Columns[i].Offers, choice.Title)
			}
		}
	}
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
		if f.Key == domain.FieldTitle && j.takesTitleFromContent() || !j.list.needs(f, j.mapping) {
			f.Required = false
		}
	}
	return fields, same
}

// takesTitleFromContent reports a ledger of matters that says what happened, and names nothing.
func (j *ImportJob) takesTitleFromContent() bool {
	return len(j.list.Stages) > 0 && slices.Contains(j.mapping, "content") && !slices.Contains(j.mapping, domain.FieldTitle)
}

// missing asks for required values that no column has, where one can be chosen.
func (b *Lists) missing(c policy.Caller, p *policy.Policy, j *ImportJob) []api.ImportQuestion {
	var out []api.ImportQuestion
	for _, f := range j.list.Fields {
		if !j.list.needs(&f, j.mapping) || slices.Contains(j.mapping, f.Key) || j.answers[f.Key][wholeTable] != "" ||
			f.Type != sheet.TypeCode && f.Type != sheet.TypeOrg && (j.list.id != ListRosters || f.Key != "leader") {
			continue
		}
		out = append(
			out,
			api.ImportQuestion{
				Field:   f.Key,
				Header:  f.Title.In(c.Lang),
				Rows:    j.table.RowCount,
				Choices: b.choices(c, p, j, strangeWord{f.Key, j.view.File}),
			},
		)
	}
	return out
}

func choice(value, zh, en, lang string) api.ImportChoice {
	title := domain.Text{ZH: zh, EN: en}
	return api.ImportChoice{Value: value, Title: title.In(lang), ZH: title.In("zh")}
}

// choices are what a word may mean, the most alike first.
func (b *Lists) choices(c policy.Caller, p *policy.Policy, j *ImportJob, q strangeWord) []api.ImportChoice {
	if j.feed != nil {
		return j.feed.Choices(q.field, q.word)
	}
	var out []api.ImportChoice
	l := j.list
	f := l.field(q.field)
	switch {
	case f == nil:
	case len(f.Codes) > 0:
		for _, code := range f.Codes {
			if !code.Hidden {
				out = append(out, choice(code.Code, code.ZH, code.EN, c.Lang))
			}
		}
		if slices.ContainsFunc(f.Words, func(w sheet.Word) bool { return w.Text == stillMediating }) {
			out = append(out, choice(stillMediating, stillMediating, "Still mediating", c.Lang))
		}
	case f.Type == sheet.TypeOrg || f.Type == sheet.TypeOrgs:
		for _, code := range p.Within(b.Ledger.Organisation()) {
			out = append(out, api.ImportChoice{Value: code, Title: p.Name(code)})
		}
	default:
		for _, acc := range p.Accounts {
			if doesCasework(acc) {
				out = append(out, api.ImportChoice{Value: acc.Username, Title: b.Lookup.StaffName(acc.ID)})
			}
		}
		slices.SortFunc(out, func(x, y api.ImportChoice) int { return cmp.Compare(x.Title, y.Title) })
	}
	slices.SortStableFunc(out, func(x, y api.ImportChoice) int {
		return cmp.Compare(alike(y.Title, q.word), alike(x.Title, q.word))
	})
	if q.field == "assigned" && l.field(FieldFormer) != nil {
		out = slices.Insert(
			out,
			0,
			choice(KeptName, "只保留姓名（没有账号）", "Keep the name alone (no account)", c.Lang),
		)
	}
	return out
}

// doesCasework reports whether a table can mean an account by its person's name. An administrator's login handles nothing.
func doesCasework(acc *policy.Account) bool {
	return acc.InService() && acc.Username != records.BreakGlassUser && domain.DoesCasework(acc.Grants)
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

// columnWords stands in place of a field for the mappings that people have changed, by the hash of their header.
// A heading alone would not do, since it may mean something else in another table.
const columnWords = "#columns"

// recallWords gives a job what was said of the words and columns of its list before.
func (b *Lists) recallWords(j *ImportJob) error {
	j.said = app.Said{Columns: map[string]string{}, Answers: map[string]map[string]string{}}
	j.examples = map[strangeWord]string{}
	if j.feed != nil {
		j.list.Fields, j.named = j.feed.Columns()
		return nil
	}
	var err error
	j.answers, err = b.keptWords(j.list.id)
	return err
}

func (b *Lists) keptWords(list string) (map[string]map[string]string, error) {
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

// learnWords keeps answers for this table and the next. An empty one is taken back. A feed keeps its own, when it is committed.
func (b *Lists) learnWords(j *ImportJob, answers map[string]map[string]string) error {
	delete(answers, columnWords)
	addWords(j.said.Answers, answers)
	if len(answers) == 0 || j.feed != nil {
		return nil
	}
	addWords(j.answers, answers)
	for _, words := range j.answers {
		maps.DeleteFunc(words, func(_, meaning string) bool { return meaning == "" })
	}
	return b.keepWords(j, false)
}

// addWords begins a field's words anew if they become too many.
func addWords(to, more map[string]map[string]string) {
	for field, words := range more {
		if to[field] == nil || len(to[field])+len(words) > maxAnswers {
			to[field] = map[string]string{}
		}
		maps.Copy(to[field], words)
	}
}

// keepWords adds a job's answers to what is kept for its list.
func (b *Lists) keepWords(j *ImportJob, withMapping bool) error {
	columns := map[string]string{}
	if withMapping && len(j.said.Columns) > 0 {
		columns[hashOf(nil, strings.Join(j.table.Header, "\n"))] = strings.Join(j.mapping, " ")
	}
	if len(j.said.Answers)+len(columns) == 0 {
		return nil
	}
	kept, err := b.keptWords(j.list.id)
	if err != nil {
		return err
	}
	addWords(kept, j.said.Answers)
	addWords(kept, map[string]map[string]string{columnWords: columns})
	for _, words := range kept {
		maps.DeleteFunc(words, func(word, meaning string) bool { // The next table may be another committee's.
			return word == wholeTable || word == recentRows || meaning == ""
		})
	}
	body, err := json.Marshal(kept)
	if err != nil {
		return err
	}
	key := []byte(j.list.id)
	return diskspace.AsFull(
		b.Ledger.KV.Put(bucketWords, key, seal.Seal(seal.Derive(b.Ledger.ID.BoxKey(), bucketWords.Name()), body, key), time.Now().Add(wordsLife)),
	)
}
