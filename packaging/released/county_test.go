package released_test

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestReleasedCountyGoesOn: what a township wrote under the release while its
// line was cut reaches the county after both have today's release, by the
// line or on a stick that the release wrote. It gets the verdicts that the
// township had given, also if that has lost its store meanwhile.
func TestReleasedCountyGoesOn(t *testing.T) {
	eachSample(t, func(t *testing.T, sample boxtest.Sample) {
		for _, way := range []string{"line", "stick", "new store"} {
			t.Run(way, func(t *testing.T) {
				t.Parallel()
				dir := boxtest.Unpack(t, sample.Name)
				town := filepath.Join(dir, "town")
				verdicts := boxtest.VerdictsOf(t, town)
				if way == "new store" {
					boxtest.New(t, "", town).Rebuild()
				}
				goOn(t, dir, way == "stick")
				verdicts.StayIn(t, town)
			})
		}
	})
}

func goOn(t *testing.T, dir string, stick bool) {
	home, clock, place := filepath.Join(dir, "county"), timeOf(t, dir), boxtest.FreeAddress(t)
	boxtest.Listen(t, home, place)
	county := open(t, home, clock, nil)
	defer closed(t, county)
	if stick {
		carry(t, home, filepath.Join(dir, "town.relay"))
	}
	var town *node.Node
	comeBack := func() {
		town = open(t, filepath.Join(dir, "town"), clock, lineTo(place))
	}
	if !stick {
		comeBack()
	}

	server := httptest.NewServer(county.Handler())
	defer server.Close()
	officer := boxtest.SignIn(t, server.URL, "duty01", boxtest.Password)
	var r api.Record
	for id, matter := range boxtest.Stored(t, filepath.Join(dir, "town")) {
		if matter.Title == "断线时的示例" {
			r.ID = id
		}
	}
	read := func() bool { return officer.Try(http.MethodGet, "/records/"+r.ID, nil, &r) == nil }
	boxtest.Wait(t, "the county has no offer", func() bool { return read() && r.OfferedTo != "" })
	officer.Step(r, "take_over", nil, map[string]any{"offer": r.Timeline[len(r.Timeline)-1].Op}, "")
	if stick {
		comeBack()
	}
	defer closed(t, town)
	boxtest.Wait(t, "the county's officer does not read what was taken over", func() bool { return read() && r.Title == "断线时的示例" })
	boxtest.Wait(t, "the boxes differ", func() bool {
		a, b := status(t, county), status(t, town)
		return a.WaitsOut+b.WaitsOut+a.WaitsIn+b.WaitsIn == 0 && a.Applied == b.Applied && a.Base == b.Base
	})
}

// lineTo leads every call of a box to one address.
func lineTo(place string) func(context.Context, string) (net.Conn, error) {
	return func(ctx context.Context, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", place)
	}
}

func carry(t *testing.T, home, stick string) {
	t.Helper()
	f, err := os.Open(stick)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	door, err := control.Dial(home)
	if err != nil {
		t.Fatal(err)
	}
	var got api.Carried
	if err := door.Call(t.Context(), "relay-import", struct{}{}, f, &got); err != nil || got.New == 0 || got.Refused > 0 {
		t.Fatalf("%+v %v", got, err)
	}
}

func status(t *testing.T, n *node.Node) api.County {
	t.Helper()
	s, err := n.County().Status("zh")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func closed(t *testing.T, n *node.Node) {
	if err := n.Close(); err != nil {
		t.Error(err)
	}
}
