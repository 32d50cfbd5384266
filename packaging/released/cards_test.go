package released_test

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestSameCardsAfterAnUpgrade switches two copies of a sample on after two weeks, one with its release and one with today's code.
func TestSameCardsAfterAnUpgrade(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		dir := unpack(t, samplesOf(release.Commit))
		later := timeOf(t, dir).made.AddDate(0, 0, 14)
		old := released.New(t, release.Program(t), filepath.Join(unpack(t, samplesOf(release.Commit)), "lone"))
		old.SetClock(later)
		old.Start()

		n := open(t, filepath.Join(dir, "lone"), then{later, time.Now()}, nil)
		defer closed(t, n)
		if err := harness.RunDue(t.Context(), n.Box); err != nil {
			t.Fatal(err)
		}
		server := httptest.NewServer(n.Handler())
		defer server.Close()
		matters := stored(t, filepath.Join(dir, "lone"))
		now := cardsOf(released.SignIn(t, server.URL, "duty01", password), matters)
		t.Logf("today's cards: %+v", now)
		for id, matter := range matters {
			if (matter.Title == "示例占道" || matter.Title == "示例积水") && len(now[id]) == 0 {
				t.Fatalf("%s is overdue and has no card", matter.Title)
			}
		}
		duty := released.SignIn(t, old.URL, "duty01", password)
		wait(t, "the release gives other cards", func() bool { return reflect.DeepEqual(cardsOf(duty, matters), now) })
	})
}

// cardsOf returns the cards of matters by ID.
func cardsOf(duty *released.Person, matters map[string]seen) map[string][]api.Card {
	cards := map[string][]api.Card{}
	for id := range matters {
		var r api.Record
		duty.Do(http.MethodGet, "/records/"+id, nil, &r)
		cards[id] = r.Cards
	}
	return cards
}
