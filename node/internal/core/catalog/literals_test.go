package catalog

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestLiteralsOfAnExpression(t *testing.T) {
	for expression, want := range map[string]string{
		"家暴|家庭暴力":           "家庭暴力 家暴",
		"挨了?打|[把被].{0,3}老娘": "挨 老娘",
		"打(人|架)":            "打人 打架",
		"打|[^，]":            "",
		"(打)?":              "",
		"(?i)abc":           "",
	} {
		got, err := prefilterOf(regexp.MustCompile(expression))
		all := slices.Sorted(slices.Values(slices.Concat(slices.Collect(maps.Values(got))...)))
		if err != nil || strings.Join(all, " ") != want || got.mayMatch("路灯不亮") != (want == "") {
			t.Errorf("%s needs %q, %v", expression, all, err)
		}
	}
}
