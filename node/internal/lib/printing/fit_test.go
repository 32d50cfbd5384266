package printing

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
)

// In these forms only the terms have the character 款, so a test can tell on which sheets they stand.
func agreement(terms []string, parties, instalments int) Form {
	f := Form{Title: "人民调解协议书", Number: "枫调〔2026〕1号"}
	signers, due := []string{"人民调解员"}, Block{Kind: "grid", Head: []string{"应履行日期", "金额"}}
	for range parties {
		f.Blocks = append(f.Blocks, Block{Kind: "text", Text: "申请人：赵甲一，男，汉族，身份证号11010519491231002X，电话13812345678，住址枫源村幸福路十八号。"})
		signers = append(signers, "申请人 赵甲一（签名、盖章或按指印）")
	}
	f.Blocks = append(f.Blocks, Block{Kind: "value", Text: "纠纷主要事实", Lines: []string{strings.Repeat("两家因屋檐排水发生争执，", 10)}},
		Block{Kind: "value", Text: "协议内容", Lines: terms})
	if due.Rows = slices.Repeat([][]string{{"2026年3月1日", "款500元"}}, instalments); instalments > 0 {
		f.Blocks = append(f.Blocks, due)
	}
	f.Blocks = append(f.Blocks, Block{Kind: "text", Text: strings.Repeat("本协议自签名之日起生效。", 7)}, Block{Kind: "plain", Text: "此致"},
		Block{Kind: "plain", Text: "人民法院"}, Block{Kind: "sign", Lines: signers}, Block{Kind: "seal", Text: "调解委员会", Date: "2026年3月1日"},
		Block{Kind: "small", Text: "个人信息告知"})
	return f
}

func textOf(sheet []strip) string {
	var out strings.Builder
	for _, s := range sheet {
		for _, t := range s.texts {
			out.WriteString(t.Text)
		}
	}
	return out.String()
}

func TestTypeShrinksUntilAFormFitsOneSheet(t *testing.T) {
	t.Parallel()
	short := Form{Title: "告知书", Blocks: []Block{{Kind: "text", Text: "已受理。"}, {Kind: "seal", Text: "枫桥镇"}}}
	if got := fit(short, inBrowser); len(got.sheets) != 1 || got.text.size != 16 {
		t.Errorf("a short letter takes %d sheets at %v pt", len(got.sheets), got.text.size)
	}
	got := fit(agreement(slices.Repeat([]string{strings.Repeat("款", 60)}, 5), 2, 0), inBrowser)
	if len(got.sheets) != 1 || strings.Contains(textOf(got.sheets[0]), "以下无正文") {
		t.Errorf("an agreement of five clauses takes %d sheets", len(got.sheets))
	}
}

func TestBlankFormGivesItsSheetToHandwriting(t *testing.T) {
	t.Parallel()
	f := Form{Title: "调解记录", Blocks: []Block{{Kind: "value", Text: "记录", Lines: make([]string, 3)}, {Kind: "sign", Lines: []string{"记录人"}}}}
	if sheets := fit(f, inBrowser).sheets; len(sheets) != 1 || heightOf(sheets[0]) < inBrowser.height-28 {
		t.Errorf("%d sheets, of which the first is filled to %v pt", len(sheets), heightOf(sheets[0]))
	}
}

func TestNoSignatureStandsOnASheetWithoutTerms(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		var terms []string
		for _, n := range rapid.SliceOfN(rapid.OneOf(rapid.IntRange(1, 12), rapid.IntRange(1, 300)), 1, 12).Draw(t, "terms") {
			terms = append(terms, strings.Repeat(rapid.SampledFrom([]string{"款款款款款款。", "款款款，", "款款款款款"}).Draw(t, "words"), n))
		}
		instalments := rapid.SampledFrom([]int{0, 0, 2, 4, 5, 36}).Draw(t, "instalments")
		parties := rapid.OneOf(rapid.IntRange(2, 4), rapid.IntRange(2, 40)).Draw(t, "parties")
		sheets, all := fit(agreement(terms, parties, instalments), inBrowser).sheets, ""
		for i, sheet := range sheets {
			text := textOf(sheet)
			all += text
			has := func(words string) bool { return strings.Contains(text, words) }
			if (has("按指印") || has("印章") || has("个人信息告知")) && !has("款") && !has("签名（续）") || has("此致") != has("人民法院") {
				t.Fatalf("sheet %d of %d: %s", i+1, len(sheets), text)
			}
			if heightOf(sheet) > inBrowser.height {
				t.Fatalf("sheet %d overflows", i+1)
			}
		}
		if strings.Count(all, "款") != strings.Count(strings.Join(terms, ""), "款")+instalments || strings.Count(all, "按指印") != parties {
			t.Fatal("terms or signatures were lost or repeated")
		}
		if strings.Contains(all, "以下无正文") != (len(sheets) > 1) {
			t.Fatalf("%d sheets: %s", len(sheets), all)
		}
	})
}

func TestTwentyShortNamesSignBelowTheTerms(t *testing.T) {
	t.Parallel()
	f := agreement([]string{strings.Repeat("款", 150)}, 21, 0)
	f.Blocks[slices.IndexFunc(f.Blocks, isSigned)].Lines = append(slices.Repeat([]string{"申请人 钱乙二"}, 20), "被申请人 示例纺织有限公司", "人民调解员")
	sheets := fit(f, inBrowser).sheets
	if last := textOf(sheets[len(sheets)-1]); strings.Count(last, "钱乙二") != 20 || !strings.Contains(last, "款") {
		t.Errorf("the last sheet: %s", last)
	}
}

func TestWrapKeepsEveryCharacterWithinTheLine(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text, width := rapid.StringOf(rapid.RuneFrom([]rune("调解，。（）　 aW1𠮷"))).Draw(t, "text"), rapid.Float64Range(12, 200).Draw(t, "width")
		lines := inBrowser.wrap(text, 12, width)
		if strings.Join(lines, "") != text || slices.ContainsFunc(lines, func(l string) bool { return inBrowser.width(l, 12) > width+0.02 }) {
			t.Fatalf("%q", lines)
		}
	})
}

func TestRareCharactersAreExplained(t *testing.T) {
	t.Parallel()
	f := Form{Title: "协议书", Blocks: []Block{{Kind: "pairs", Pairs: [][]Pair{{{"姓名", "张𬱖😀"}}}}}}
	if page, err := (Printout{Sheets: []Form{f}}).Page(); err != nil || !strings.Contains(string(page), "𬱖（U&#43;2CC56）") {
		t.Errorf("the page does not name the rare character: %v", err)
	}
	doc := pdf.Document{Fonts: pdf.SystemFonts()}
	if err := doc.Missing(); err != nil {
		t.Fatal(err)
	}
	defer doc.Close()
	f.Set(&doc)
	if text := textOf([]strip{{texts: doc.Pages[0].Texts()}}); !strings.Contains(text, "张𬱖[U+1F600]") || !strings.Contains(text, markNote) {
		t.Error(text)
	}
}

func TestWideFiguresAreSplitWithoutLoss(t *testing.T) {
	t.Parallel()
	wide := Block{Kind: "figures", Head: []string{"", "甲", "乙", "丙"}, Rows: [][]string{{"村", "1", "2", "3"}}}
	parts := splitFigures([]Block{wide}, 10, 1)
	if len(parts) != 2 || !slices.Equal(parts[0].Rows[0], []string{"村", "1", "2"}) || !slices.Equal(parts[1].Rows[0], []string{"村", "3"}) {
		t.Errorf("%+v", parts)
	}
}

func TestAVeryLongFormIsSetInSmallTypeAndLosesNoRow(t *testing.T) {
	t.Parallel()
	got := fit(agreement([]string{"款"}, 2, 2000), inBrowser)
	if rows := strings.Count(textOf(slices.Concat(got.sheets...)), "款500元"); rows != 2000 || got.text.size != 12 {
		t.Errorf("%d rows are set at %v pt", rows, got.text.size)
	}
}
