package sensors_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// storeWarning writes an official warning as 35a668dc did: an event with a note for each further message, and no state.
func storeWarning(b *apptest.Box, title, colour string, notes ...string) {
	b.T.Helper()
	ctx, box, id := b.T.Context(), b.Ledger.OwnCaller(), matter.NewRecordID()
	_, err := intake.Of(b.Matters).TakeIn(ctx, box, intake.Report{ID: id, Kind: records.KindEvent, Step: integration.StepTakeIn,
		Fields: members{"title": title, "content": title, "type": "07", "line": "hazard", "source": records.SourceSensor,
			"scale": "01", "urgency": "normal", "warning": colour}})
	fixture.Must(b.T, err)
	for _, note := range notes {
		_, err := b.Step(ctx, box, id, integration.StepSignal, "", matter.Input{Note: note})
		fixture.Must(b.T, err)
	}
	known := domain.Fact{Set: "weather_warnings", Key: id.String(), Version: 1,
		Value: json.RawMessage(`{"event":"` + id.String() + `","plan":"flood"}`)}
	fixture.Must(b.T, b.Ledger.Do(ctx, func(t *ledger.Turn) error {
		_, err := t.Stage(known.Operation(b.Organisation()), nil)
		return err
	}))
}

func inForce(b *apptest.Box) []api.Warning {
	b.T.Helper()
	bench, err := b.Workbench(b.T.Context(), b.People["duty"])
	fixture.Must(b.T, err)
	return bench.Warnings
}

func TestStoredWarningsGetTheirStates(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	storeWarning(b, "大风黄色预警", "3")
	b.Time.Add(73 * time.Hour)
	storeWarning(b, "暴雨蓝色预警", "4", "预警更新：暴雨红色预警\n立即转移")
	storeWarning(b, "台风红色预警", "1", "预警已解除。")
	if got := inForce(b); len(got) > 0 {
		t.Fatalf("in force before the migration: %+v", got)
	}
	for range 2 {
		b.RunUntilIdle()
		if got := inForce(b); len(got) != 1 || got[0].Colour != "red" || !strings.Contains(got[0].Text, "立即转移") {
			t.Fatalf("in force: %+v", got)
		}
		b.Stop()
		b.Start()
	}

	b.RunUntilIdle()
	storeWarning(b, "暴雪橙色预警", "2") // The county may bring one at any time.
	if b.Advance(10 * time.Minute); len(inForce(b)) != 2 {
		t.Errorf("in force after another has arrived: %+v", inForce(b))
	}
}
