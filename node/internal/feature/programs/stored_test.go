package programs_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestStoredSampleOfAuthorsAndReaders pins the two facts as release 0.5 stores them.
func TestStoredSampleOfAuthorsAndReaders(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := issue(b, nil).approved()
	r := p.create("event", values{"title": "路灯不亮", "type": "01"})
	p.get(r)
	for _, want := range []struct{ set, key, value string }{
		{"program_authors", r.ID.String(), `"` + p.ID + `"`},
		{"program_readers", r.ID.String() + "/" + p.ID, "true"},
	} {
		if got := b.MustRecord(domain.FactID(b.Organisation(), want.set, want.key)).Fact().Value; string(got) != want.value {
			t.Errorf("%s holds %s, want %s", want.set, got, want.value)
		}
	}
}
