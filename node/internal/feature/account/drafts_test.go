package account_test

import (
	"context"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestADraftDoesNotOutliveItsMatter: a matter is sent under the id of its
// draft, and the draft may reach the box behind it.
func TestADraftDoesNotOutliveItsMatter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	c := b.People["duty"]
	for _, id := range []string{"sent", "typed"} {
		if err := b.Features.Account.SaveDraft(c, id, "intake", id); err != nil {
			t.Fatal(err)
		}
	}
	c.Key = "sent"
	if _, err := b.Create(context.Background(), c, "event", "",
		matter.Input{Fields: map[string]any{"title": "井盖", "type": "01", "village": fixture.Village}}); err != nil {
		t.Fatal(err)
	}
	late := b.Features.Account.SaveDraft(c, "sent", "intake", "又到一次")
	drafts, err := b.Features.Account.Drafts(c)
	if late != nil || err != nil || len(drafts.Items) != 1 || drafts.Items[0].ID != "typed" {
		t.Errorf("%+v, %v, %v", drafts, late, err)
	}
}
