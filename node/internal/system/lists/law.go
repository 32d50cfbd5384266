package lists

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/lib/statute"
	characters "github.com/fengqiao/fengqiao/search/fold"
)

// The library also takes a law as it was published. The text becomes a table with a row for each article,
// and goes on like any other table.

const kindLibrary = "reference"

func refuseLaw(code, zh, en string) error {
	wrong := &errs.InputError{}
	wrong.Add("file", code, zh, en)
	return wrong
}

// lawIn reads a file that is a law. It returns nil for one that should be read as a table.
func lawIn(l *List, name string, data []byte) (*statute.Law, error) {
	ending := strings.ToLower(path.Ext(name))
	word := bytes.HasPrefix(data, []byte("PK")) && bytes.Contains(data, []byte("word/document"))
	if !word && slices.Contains([]string{".doc", ".docx", ".wps", ".pdf", ".ofd"}, ending) {
		return nil, refuseLaw("not_docx", "法律文本请用 Word 或 WPS 另存为 DOCX 或 TXT 后再导入", "Save the law as DOCX or TXT in Word or WPS, and import that.")
	}
	read := charset.Text
	if word {
		read = extract.WordBody
	} else if isTable(l, name, data) {
		return nil, nil
	}
	text, err := read(data)
	if err != nil && !word {
		return nil, nil // The reader of tables says what the file is.
	}
	if err != nil {
		return nil, refuseLaw("unreadable", "Word 文件已损坏或过长，请重新下载，或另存为 TXT",
			"The Word file is damaged or too long. Download it again, or save it as TXT.")
	}
	law, err := statute.Parse(text)
	var order *statute.OrderError
	switch {
	case errors.As(err, &order):
		return nil, refuseLaw("article_order", fmt.Sprintf("“%s”之后又出现“%s”。一个文件只放一部法律，请删去其余部分", order.After, order.Label),
			fmt.Sprintf("%s follows %s. Put one law into a file, and remove the rest.", order.Label, order.After))
	case len(law.Articles) == 0 && (word || ending == ".txt"):
		return nil, refuseLaw("no_articles", "没有找到以“第一条”这样开头的条文。Word 里自动编号的，请另存为 TXT 后再导入",
			"No line begins like 第一条. If Word numbers the articles automatically, save the file as TXT and import that.")
	case len(law.Articles) == 0:
		return nil, nil
	}
	law.Name = cmp.Or(law.Name, strings.TrimSuffix(name, path.Ext(name)))
	return &law, err
}

// isTable reports whether a file has headings for at least two of the list's fields.
func isTable(l *List, name string, data []byte) bool {
	table, err := sheet.ReadFor(l.Fields, bytes.NewReader(data), int64(len(data)), sheet.Options{Name: name})
	return err == nil && len(slices.DeleteFunc(sheet.Guess(table.Header, l.Fields), func(field string) bool { return field == "" })) > 1
}

// readLaw replaces the file of a job by the table of its articles, if it is a law. Articles that the library has are left out.
// One whose text has changed is entered beside the old one, with the year of its edition in the title.
func (b *Lists) readLaw(c policy.Caller, j *ImportJob) error {
	law, err := lawIn(j.list, j.view.File, j.data)
	if law == nil || err != nil {
		return err
	}
	known, err := b.libraryTexts(c, law.Name)
	if err != nil {
		return err
	}
	rows := [][]string{{"标题或条文号", "类别", "内容", "出处", "施行或发布日期"}}
	changed := 0
	for _, a := range law.Articles {
		title, text := law.Name+a.Short(), cmp.Or(strings.Join(a.Paragraphs, "\n"), "（无正文）")
		if old, there := known[title]; there && old != characters.Compact(text) {
			title += "（" + cmp.Or(law.Year, "新") + "版）"
			if _, there := known[title]; !there {
				changed++
			}
		}
		switch old, there := known[title]; {
		case !there:
			rows = append(rows, []string{title, "法律条文", text, strings.Join(append([]string{law.Name + a.Label}, a.Under...), " · "), law.Since})
		case old != characters.Compact(text):
			return refuseLaw("article_differs", "“"+title+"”已在调解资料中，但文字不同。请先核对并停用那一条",
				"The library has “"+title+"” with another text. Check that entry and close it first.")
		}
	}
	if len(rows) == 1 {
		return refuseLaw("law_known", fmt.Sprintf("《%s》的 %d 条都已在调解资料中，不用再导入", law.Name, len(law.Articles)),
			fmt.Sprintf("The library has all %d articles of %s. There is nothing to import.", len(law.Articles), law.Name))
	}
	var table bytes.Buffer
	if err := csv.NewWriter(&table).WriteAll(rows); err != nil {
		return err
	}
	j.data, j.law = table.Bytes(), lawNotes(law, len(law.Articles)+1-len(rows), changed)
	return nil
}

// libraryTexts returns the compact texts, by title, of the entries in use that the caller reads and whose title begins with a name.
func (b *Lists) libraryTexts(c policy.Caller, name string) (map[string]string, error) {
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	p, texts := b.Ledger.Policy.Load(), map[string]string{}
	var lists [][]byte
	tenants := slices.Concat(tenantsOf(p, c), p.MemberTenants())
	slices.Sort(tenants)
	for _, tenant := range slices.Compact(tenants) {
		lists = append(lists, records.KeyOf("c", tenant, kindLibrary))
	}
	for entries := app.New(b.Views).Records.MergeIndexes(false, lists...); ; {
		hit, more, err := entries.Next()
		if err != nil || !more {
			return texts, err
		}
		r, def, err := b.Lookup.Visible(p, c.Subject, hit.ID)
		if errors.Is(err, errs.ErrNotFound) || err == nil && !domain.IsShared(def, r) {
			continue
		}
		if err != nil {
			return nil, err
		}
		v, err := b.Lookup.PlainValues(r, domain.FieldTitle, "content")
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		title := records.Text(v[domain.FieldTitle])
		if !strings.HasPrefix(title, name) {
			title = statute.InFigures(title) // It may have been entered as 《…》第二条.
		}
		if strings.HasPrefix(title, name) {
			texts[title] = characters.Compact(records.Text(v["content"]))
		}
	}
}

// lawNotes say how a law was read.
func lawNotes(law *statute.Law, skipped, changed int) (notes []domain.Text) {
	say := func(when bool, zh, en string, values ...any) {
		if when {
			notes = append(notes, domain.Text{ZH: fmt.Sprintf(zh, values...), EN: fmt.Sprintf(en, values...)})
		}
	}
	say(true, "按法律文本读取：《%s》，共 %d 条，%s至%s。请核对名称和条数", "Read as the law %s: %d articles, %s to %s. Check the name and the count.",
		law.Name, len(law.Articles), law.Articles[0].Label, law.Articles[len(law.Articles)-1].Label)
	var gaps []string
	for _, gap := range law.Gaps {
		gaps = append(gaps, gap.String())
	}
	say(len(gaps) > 0, "没有找到%s。如果是条文号有误，它的文字会并入前一条，请改正文件后再导入",
		"Not found: %s. If only its number is broken, its text is joined to the article before. Correct the file before you import it.",
		strings.Join(gaps, "、"))
	say(law.Annexes, "最后一条之后的附件不导入", "The annexes after the last article are not imported.")
	say(skipped > 0, "%d 条已在调解资料中，不再导入", "%d articles are in the library already and are left out.", skipped)
	say(changed > 0, "%d 条与已有的条文文字不同，另存一条，标题注明版本。旧条文仍在用，核对后请停用",
		"%d articles differ from those in the library and are added with their edition in the title. The old ones stay until you close them.",
		changed)
	return notes
}
