package assembly

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// TestWordsStandAboveTheMatter: whoever has a matter reads first why it came, who
// urges and why it came back, until they have answered; nobody else does.
func TestWordsStandAboveTheMatter(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	to := func(note string) matter.Input {
		return matter.Input{Inputs: map[string]any{"to": township + "-S01"}, Note: note}
	}
	again := matter.Input{Inputs: map[string]any{"reason": "incomplete"}, Note: "老人说灯还是不亮"}
	r := b.step("duty", b.report("duty", "路灯不亮"), "accept", matter.Input{})
	reads := func(who, want string) {
		t.Helper()
		seen, err := b.Views.Page(b.people[who], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, a := range seen.Addressed {
			got = append(got, a.Title+a.Reason+a.Note)
		}
		if all := strings.Join(got, " "); all != want {
			t.Errorf("%s reads %q, want %q", who, all, want)
		}
	}
	for _, s := range []struct {
		who, step string
		in        matter.Input
		want      string
	}{
		{"duty", "dispatch", to("带梯子"), "交办带梯子"},
		{"duty", "urge", matter.Input{}, "催办 交办带梯子"},
		{"station", "sign", matter.Input{}, "催办 交办带梯子"},
		{"station", "feedback", matter.Input{Note: "已在路上"}, ""},
		{"duty", "urge", matter.Input{Note: "老人还在等"}, "催办老人还在等"},
		{"station", "resolve", matter.Input{Fields: map[string]any{"result": "已修"}}, ""},
		{"duty", "verify", matter.Input{}, ""},
		{"duty", "close", matter.Input{}, ""},
		{"duty", "call_back", again, "回访未解决，重办办理不到位老人说灯还是不亮"},
	} {
		r = b.step(s.who, r, s.step, s.in)
		reads("station", s.want)
		if r.Holder == township+"-S01" {
			reads("duty", "")
		}
	}
	r = b.step("duty", r, "copy", matter.Input{Inputs: map[string]any{"targets": []any{village}}, Note: "电线杆在你村"})
	r = b.step("duty", r, "assist", matter.Input{Inputs: map[string]any{"targets": []any{village}}, Note: "请扶梯子"})
	reads("cadre", "请求协办请扶梯子 抄告电线杆在你村")
	reads("duty", "")
	r = b.step("station", r, "return", matter.Input{Inputs: map[string]any{"reason": firstCode(t, b, "return_reason")}, Note: "要供电所来"})
	if seen, err := b.Views.Page(b.people["duty"], r.ID); err != nil || len(seen.Addressed) != 1 || seen.Addressed[0].Note != "要供电所来" {
		t.Errorf("the desk reads %+v %v", seen.Addressed, err)
	}
}
