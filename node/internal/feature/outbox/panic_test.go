package outbox_test

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestDeliveryGoesOnAfterAPanic(t *testing.T) {
	var posts atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { posts.Add(1) }))
	defer server.Close()
	b := apptest.New(t)
	b.Staff.People = maps.Clone(b.Staff.People)
	b.Staff.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	apptest.Call[any](b, "admin", "createSystem", "", map[string]any{"name": "平台", "pace": 600, "until": "2026-09-01",
		"sends": "reported", "kinds": []string{"event"}, "address": server.URL})
	b.Advance(time.Second)
	system := apptest.Call[struct {
		Items []struct{ ID, Version string }
	}](b, "admin", "listSystems", "", nil).Items[0]
	apptest.Call[any](b, "leader", "approveSystem", "id="+system.ID, map[string]any{"agreed": true, "seen": system.Version})
	b.Time.PanicIn("(*Service).Used") // That is after the post, and before its outcome is stored.
	b.NewEvent("duty", "路灯不亮")
	fixture.Until(t, "it is not posted again", func() bool { b.Advance(time.Second); return posts.Load() >= 2 })
	if got := b.Ledger.Added.Jobs.Panicked(); !slices.Equal(got, []string{"outbox.deliver"}) {
		t.Errorf("%d posts, and the panic is reported as %v", posts.Load(), got)
	}
}
