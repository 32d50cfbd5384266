package node_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/testkit/whole"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

func (w *town) event(content string) *domain.Record {
	return w.report("duty", "event", map[string]any{"title": "材料", "type": "01", "village": villageA, "content": content})
}

// finds reports whether a record is a full hit, and not only alike.
func (w *town) finds(who, text string, r *domain.Record) bool {
	out := w.search(who, service.SearchQuery{Text: text})
	return !out.Alike && slices.Contains(found(out), r.ID.String())
}

func TestEverySpellingFindsTheOthers(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	for _, spellings := range [][]string{
		{"浙D7K392", "浙D·7K392", "浙D-7K392", "浙D 7K392", "浙Ｄ７Ｋ３９２", "浙D•7K-392", "浙D · 7K392"},
		{"RX26A06010", "RX26-A0601-0", "rx26/a06010"}, {"6222821071123456", "6222 8210 7112 3456", "6222-8210-7112-3456"},
		{"马长青", "⻢⻓⻘", "⾺⾧⾭"}, {"033002400917", "0330 0240 0917"},
		{"6222 0210 0112 3456", "6222-0210-0112-3456"}, // Three of its groups look like a landline.
	} {
		for _, written := range spellings {
			r := w.event("记下的是" + written + "，请核对")
			for _, typed := range spellings {
				if !w.finds("duty", typed, r) {
					t.Errorf("%s does not find %s", typed, written)
				}
			}
		}
	}
	if out := w.search("duty", service.SearchQuery{Text: "浙D7K392", Sort: "time"}); len(out.Items[0].Snippets[0].Marks) != 1 {
		t.Errorf("the plate is marked as %+v", out.Items[0].Snippets)
	}
}

// Digits of any length are found, whether or not they look like a personal number.
func TestAnyDigitsAreFound(t *testing.T) {
	t.Parallel()
	w, random := newTown(t), scale.Rand(t)
	for length := 6; length <= 20; length++ {
		for _, number := range []string{"00", "01", "0330", "0571", "1", "4", "861"} {
			for len(number) < length {
				number += fmt.Sprint(random.IntN(10))
			}
			if r := w.event("单据" + number + "。"); !w.finds("duty", number, r) {
				t.Errorf("%s is not found", number)
			}
		}
	}
}

func TestJoinedPersonalNumbersAndReceiptsAreHashed(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	r, receipt := w.event("回电139/5751/2208"), wire.ReceiptOf([]byte("first")).Number
	box, second := whole.Of(w.node.Box), wire.ReceiptOf([]byte("second")).Number
	for _, number := range []string{receipt, second} {
		_, err := box.Step(t.Context(), box.Ledger.OwnCaller(), r.ID, "give_receipt", "",
			service.Input{Fields: map[string]any{"receipt": "window " + number + " key", "followed": true}})
		succeed(t, err)
	}
	for _, number := range []string{"13957512208", receipt, second, second[:4] + " " + second[4:8] + " " + second[8:]} {
		if !w.finds("duty", number, r) || w.finds("other cadre", number, r) {
			t.Errorf("%s does not find the matter for its team alone", number)
		}
	}
	r, err := box.Ledger.Record(r.ID)
	succeed(t, err)
	text, err := box.System.Search.SearchText(service.Caller{}, r)
	if indexed := fmt.Sprint(text); err != nil || strings.Contains(indexed, "13957512208") || strings.Contains(indexed, second) {
		t.Errorf("the index is given %s: %v", indexed, err)
	}
}

func TestNamesInAZIPAreFoundByThoseWhoMayOpenIt(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	r := w.report("cadre", "event", map[string]any{"title": "路灯", "type": "01", "village": villageA})
	var packed bytes.Buffer
	z := zip.NewWriter(&packed)
	for name, content := range map[string]string{"证据/傅某鸣收条.txt": "现金若干", "空白笔录.txt": "", "现场录音.amr": "#!AMR\n\x00"} {
		member, err := z.Create(name)
		succeed(t, err)
		_, err = member.Write([]byte(content))
		succeed(t, err)
	}
	succeed(t, z.Close())
	_, err := w.node.Box.Attach(t.Context(), w.people["duty"], r.ID, service.Upload{Name: "材料.zip", Body: &packed})
	succeed(t, err)
	until(t, "the archive is not read", func() bool { return w.finds("duty", "现金若干", r) })
	for who, c := range w.people {
		view, err := w.node.Box.View(c, r.ID)
		may := err == nil && slices.ContainsFunc(view.Files, func(f api.File) bool { return f.Readable })
		for _, name := range []string{"傅某鸣", "空白笔录", "现场录音"} {
			if w.finds(who, name, r) != may {
				t.Errorf("%s may open the archive: %v, and finds %s otherwise", who, may, name)
			}
		}
	}
}
