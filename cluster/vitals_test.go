package cluster

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// TestVitalsOfAnotherRelease: a box that says more than this one knows, or
// less, is understood all the same.
func TestVitalsOfAnotherRelease(t *testing.T) {
	type said struct {
		_      struct{} `cbor:",toarray"`
		Origin envelope.Hash
		Age    uint32
		Vitals []byte
	}
	raw, err := envelope.Marshal([]said{{Age: 3, Vitals: []byte(`{"Out":7,"Heat":60,"Upkeep":{"Fans":2}}`)}})
	if err != nil {
		t.Fatal(err)
	}
	var list []hearsay
	if err := envelope.Unmarshal(raw, &list); err != nil || len(list) != 1 || list[0].Vitals != (Vitals{Out: 7}) {
		t.Fatalf("%+v, %v", list, err)
	}
	again, err := envelope.Marshal(list)
	if err != nil {
		t.Fatal(err)
	}
	if err := envelope.Unmarshal(again, &list); err != nil || list[0].Vitals.Out != 7 || list[0].Age != 3 {
		t.Fatalf("%+v, %v", list, err)
	}
}

// TestRoomOfAnotherBox: what a box says of its disk tells whom to ask.
func TestRoomOfAnotherBox(t *testing.T) {
	for _, c := range []struct {
		vitals Vitals
		takes  bool
	}{
		{Vitals{Free: 110, Upkeep: Upkeep{Spare: 9}}, false},
		{Vitals{Free: 110, Upkeep: Upkeep{Spare: -1}}, false},
		{Vitals{Free: 90, Upkeep: Upkeep{Spare: 10}}, true},
	} {
		if got := c.vitals.Takes(10); got != c.takes {
			t.Errorf("%+v: %v", c.vitals, got)
		}
	}
	small, now := Vitals{Free: orderRoom - 1, Total: 1 << 40}, time.Now()
	if !(Told{small, now}).full() || (Told{small, now.Add(-time.Hour)}).full() || (Told{Vitals{}, now}).full() {
		t.Error("a full disk is not known as one")
	}
}

// TestHealthNeverMakesVitalsTooLong: a county of sick boxes still tells its disks
// to a box of any release.
func TestHealthNeverMakesVitalsTooLong(t *testing.T) {
	for boxes, kept := range map[int]bool{200: true, maxHearsay: false} {
		list := make([]hearsay, boxes)
		for i := range list {
			list[i].Vitals = Vitals{Free: 1 << 36, Total: 1 << 38, Health: Health{Known: true, Failing: strings.Repeat("certificate ", 20)}}
		}
		raw, err := envelope.Marshal(fitted(list))
		if err != nil || len(raw) > maxVitals || list[0].Vitals.Health.Known != kept || list[0].Vitals.Free == 0 {
			t.Errorf("%d boxes: %d bytes, %+v, %v", boxes, len(raw), list[0], err)
		}
	}
}
