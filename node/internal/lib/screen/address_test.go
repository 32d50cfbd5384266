package screen

import "testing"

func TestWithin(t *testing.T) {
	for _, c := range []struct {
		bound, address string
		want           bool
	}{
		{"", "10.0.0.9", true},
		{"10.0.0.9", "10.0.0.9", true},
		{"10.0.0.9", "10.0.0.8", false},
		{"10.0.0.9/24", "10.0.0.8", true},
		{"10.0.0.0/24", "10.0.1.8", false},
		{"::ffff:10.0.0.9", "10.0.0.9", true},
		{"2001:db8::9", "2001:db8::/64", true},
		{"2001:db8::9", "2001:db8:1::/64", false},
		{"10.0.0.9", "", false},
		{"anything", "10.0.0.9", false},
	} {
		if got := Within(c.bound, c.address); got != c.want {
			t.Errorf("Within(%q, %q) = %v", c.bound, c.address, got)
		}
	}
}
