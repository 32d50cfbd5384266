package evacuation

import (
	"slices"
	"testing"
)

func TestHouseholdsAsPeopleTypeThem(t *testing.T) {
	t.Parallel()
	want := []household{{"12号 楼某某", "13800000000", 3}}
	for _, line := range []string{
		"12号 楼某某，3，13800000000", "12号 楼某某\t3\t13800000000\r\n", "\n１２号 楼某某、３人、13800000000", "12号 楼某某 3口 13800000000",
	} {
		if got, bad := parseHouseholds(line); bad != 0 || !slices.Equal(got, want) {
			t.Errorf("%q gives %v, bad line %d", line, got, bad)
		}
	}
	for _, line := range []string{"楼某某", "楼某某，13800000000", "新街 12"} {
		if got, bad := parseHouseholds("1号，2\n" + line); bad != 2 {
			t.Errorf("%q has no count, and gives %v", line, got)
		}
	}
}
