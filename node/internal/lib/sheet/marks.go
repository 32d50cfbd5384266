package sheet

import (
	"regexp"
	"slices"
	"strings"
)

var truths = map[string]bool{
	"是": true, "有": true, "对": true, "真": true, "已": true, "y": true, "yes": true, "true": true, "t": true, "1": true,
	"√": true, "✓": true, "✔": true, "☑": true, "✅": true, "●": true, "◉": true, "■": true, "🗸": true, "🗹": true,
	"否": false, "无": false, "没有": false, "不是": false, "错": false, "假": false, "未": false, "n": false, "no": false, "false": false,
	"f": false, "0": false, "x": false, "×": false, "✗": false, "✘": false, "✕": false, "✖": false, "╳": false, "❌": false, "❎": false,
	"☐": false, "□": false,
}

// A ring is yes beside crosses and no beside ticks or dots. A crossed box is yes beside empty boxes and no beside ticked ones.
var twoFaced = []string{"○", "◯", "〇", "⭕", "☒"}

// plainMark removes the selectors that make a mark an emoji.
func plainMark(s string) string { return strings.ToLower(strings.TrimRight(s, "\ufe0e\ufe0f")) }

func (c *Converter) boolean(f *Field, s string) (any, *CellError) {
	s = plainMark(ticked(s))
	if slices.Contains(twoFaced, s) {
		if others := c.truthsOf(f); len(others) == 1 {
			return others[false], nil
		}
		return nil, wrong("not_bool", f.Title.ZH+"的“"+s+"”看不出是“是”还是“否”，请改写", f.Title.EN+": "+s+" may mean yes or no. Write which.")
	}
	v, ok := truths[s]
	if first, rest := cutFirst(s); !ok && rest != "" && strings.Contains(f.header+f.Title.ZH, rest) {
		v, ok = truths[first] // 已化解 under 是否化解
	}
	if !ok {
		return nil, wrong("not_bool", f.Title.ZH+"应写“是”或“否”", f.Title.EN+" must be yes or no.")
	}
	return v, nil
}

// truthsOf returns which of yes and no the column of a field says in marks that leave no doubt.
func (c *Converter) truthsOf(f *Field) map[bool]bool {
	if c.truths[f.Key] == nil && c.table.src != nil {
		seen, column := map[bool]bool{}, slices.Index(c.mapping, f.Key)
		for r, err := range c.table.Rows() {
			if err != nil {
				return nil // Whoever reads the rows meets the same error.
			}
			if v, ok := truths[plainMark(trim(fold(r.Cells[column].Text)))]; ok {
				seen[v] = true
			}
		}
		c.truths[f.Key] = seen
	}
	return c.truths[f.Key]
}

var tickBox = regexp.MustCompile(`([☑☒■●✅√✓✔]|[☐□○])\x{fe0f}?\s*([^☑☒■●✅√✓✔☐□○]+)`)

// ticked returns the chosen words of a cell that holds a form's boxes, such as ☑是 ☐否, and any other text as it is.
func ticked(s string) string {
	if at := tickBox.FindStringIndex(s); at == nil || at[0] > 0 {
		return s
	}
	var chosen []string
	for _, m := range tickBox.FindAllStringSubmatch(s, -1) {
		if word := strings.Trim(m[2], " \t/\ufe0f"+listMarks); word != "" && !strings.Contains("☐□○", m[1]) {
			chosen = append(chosen, word)
		}
	}
	if len(chosen) == 0 {
		return s
	}
	return strings.Join(chosen, listMark)
}
