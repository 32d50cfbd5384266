package wall_test

import (
	"encoding/json"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// FuzzLayouts: what a wall shows is a document that people edit.
func FuzzLayouts(f *testing.F) {
	b := apptest.New(f)
	seed, err := json.Marshal(b.Features.Wall.Layouts())
	if err != nil {
		f.Fatal(err)
	}
	f.Add(seed)
	f.Fuzz(func(t *testing.T, data []byte) {
		var in api.WallLayouts
		if json.Unmarshal(data, &in) != nil {
			return
		}
		fixture.WantSentence(t, b.Features.Wall.CheckLayouts(in))
	})
}
