package main

import "testing"

func TestScoreCountsErrorsAndEveryOccurrence(t *testing.T) {
	var s score
	s.add(page{Lines: []string{"王伟借给李娜", "１２００元，王伟"}, Names: []string{"王伟", "李娜"}, Numbers: []string{"1200"}, Turn: 90},
		result{Text: "王伟借李娜\n1200元 王传章", Prose: "王伟借李 娜 1200元 王传章"})
	if want := (score{errors: share{3, 13}, names: share{1, 3}, numbers: share{1, 1}, upright: share{0, 1}}); s != want {
		t.Errorf("%+v, want %+v", s, want)
	}
}
