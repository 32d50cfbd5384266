package assembly

import (
	"bytes"
	"io"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// FuzzStick: a file that anybody may hand over at a counter opens as what some
// box of the county sealed, or not at all.
func FuzzStick(f *testing.F) {
	c, countyBox, a, _ := newTestCounty(f)
	c.join(countyBox)
	c.join(a)
	c.heal()
	var stick bytes.Buffer
	sealed, err := a.System.Upkeep.SealForCounty(&stick, upkeep.StickUnsent)
	if err != nil {
		f.Fatal(err)
	}
	said := []byte("没有线路的事")
	if _, err := sealed.Write(said); err != nil {
		f.Fatal(err)
	}
	if _, _, err := sealed.Close(); err != nil {
		f.Fatal(err)
	}
	f.Add(stick.Bytes())
	f.Add(stick.Bytes()[:stick.Len()-1])
	f.Add([]byte(upkeep.StickAgreed + "\xff\xff"))
	f.Fuzz(func(t *testing.T, b []byte) {
		plain, _, err := countyBox.System.Upkeep.OpenFromCounty(bytes.NewReader(b))
		if err != nil {
			return
		}
		got, err := io.ReadAll(plain)
		if err == nil && !bytes.Equal(got, said) {
			t.Fatalf("%d bytes open as %q", len(b), got)
		}
	})
}
