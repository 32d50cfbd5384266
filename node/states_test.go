package node_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// TestCommandsInEveryState: what a box cannot do in the state that it is in is
// refused in words that a person understands, with the next step, and changes
// nothing.
//
//test:long
func TestCommandsInEveryState(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	lone, loneCounty := newBoxNamed(t, "lone "+townA, townA, 0), newBoxNamed(t, "lone "+countyCode, countyCode, 0)
	fresh := &countyBox{dir: t.TempDir()}
	if err := node.Init(fresh.dir); err != nil {
		t.Fatal(err)
	}
	fresh.start(t)
	t.Cleanup(func() { fresh.stop(t) })
	federate(t, county, a, b)
	code := printed(t, county)
	token, err := county.County().Token(townB, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, county, a, b)
	if err := county.County().Remove(ctx, townB, false); err != nil {
		t.Fatal(err)
	}
	until(t, "the township does not know that it was removed", func() bool { return status(t, b).Removed })

	commands := []struct {
		name string
		run  func(c control.County) error
	}{
		{"create", func(c control.County) error { return c.Found(ctx, "127.0.0.1:0", []string{"127.0.0.1:1"}) }},
		{"join", func(c control.County) error { return c.Join(ctx, token.Token, "", nil) }},
		{"join --replace", func(c control.County) error { return c.Replace(ctx, token.Token, code, "", nil) }},
		{"token", func(c control.County) error { return second(c.Token(townA, time.Hour)) }},
		{"token --replace", func(c control.County) error { return c.Retire(ctx, townA) }},
		{"remove", func(c control.County) error { return c.Remove(ctx, townB, false) }},
		{"remove county", func(c control.County) error { return c.Remove(ctx, countyCode, false) }},
		{"promote", func(c control.County) error { return c.Vote(ctx, townA, true) }},
		{"demote", func(c control.County) error { return c.Vote(ctx, countyCode, false) }},
		{"transfer", func(c control.County) error { return c.Transfer(ctx, townA) }},
		{"seat move", func(c control.County) error { return c.MoveSeat(ctx, townA, townB) }},
		{"seat move unknown", func(c control.County) error { return c.MoveSeat(ctx, "330681999", countyCode) }},
		{"seat standby", func(c control.County) error { return c.Standby(ctx, townA, townB) }},
		{"seat take", func(c control.County) error { return c.StandIn(ctx, townA, code) }},
		{"seat take, no code yet", func(c control.County) error { return c.StandIn(ctx, townA, "") }},
		{"seat take unknown", func(c control.County) error { return c.StandIn(ctx, "330681999", code) }},
		{"level", func(c control.County) error { return c.RaiseLevel(ctx, 1, false) }},
		{"recover", func(c control.County) error { return second(c.Recover(ctx, "", false)) }},
		{"address", func(c control.County) error {
			return second(c.SetAddress(ctx, "nowhere", nil, false))
		}},
		{"drill", func(c control.County) error { return second(c.Drill(ctx, townB, time.Second, nil)) }},
		{"drill end", func(c control.County) error { return c.EndDrill() }},
		{"relay export", func(c control.County) error { return c.CarryOut(ctx, io.Discard) }},
		{"relay export --agreed", func(c control.County) error { return c.CarryBack(ctx, 0, io.Discard) }},
		{"relay import", func(c control.County) error { return second(c.BringIn(ctx, strings.NewReader("x"))) }},
	}
	const done, same = "", "refused_no_change"
	for _, state := range []struct {
		name  string
		box   *countyBox
		usual string // what most commands are answered
		other map[string]string
	}{
		{"fresh", fresh, "not_set_up", nil},
		{"lone township", lone, "alone", map[string]string{"level": "level", "create": "not_the_county", "join": "token_organisation",
			"join --replace": "token_organisation"}},
		{"lone county", loneCounty, "alone", map[string]string{"level": "level", "join": "token_organisation",
			"join --replace": "token_organisation"}},
		{"founder", county, "", map[string]string{"create": "member_already", "join": "member_already", "join --replace": "member_already",
			"token": done, "token --replace": "alive",
			"remove": same, "remove county": "refused_seat_held", "promote": "no_address", "demote": "only_voter", "transfer": "no_voter",
			"seat move": "refused_not_member", "seat move unknown": "no_seat", "seat standby": "refused_not_member",
			"seat take": "alive", "seat take, no code yet": "alive", "seat take unknown": "no_escrow", "level": same,
			"recover": "agrees", "address": "bad_address",
			"drill": "no_route", "drill end": "no_drill",
			"relay export": done, "relay export --agreed": done, "relay import": "no_stick"}},
		{"member", a, "refused_not_allowed", map[string]string{"create": "member_already", "join": "member_already",
			"join --replace": "member_already", "token --replace": "alive",
			"promote": "no_address", "demote": "not_leader", "transfer": "no_voter", "seat take": same,
			"seat take, no code yet": same, "seat take unknown": "no_escrow",
			"recover": "agrees", "address": "bad_address", "drill": "no_route", "drill end": "no_drill",
			"relay export": done, "relay export --agreed": "not_agreed", "relay import": "no_stick"}},
		{"removed", b, "removed", map[string]string{"address": "bad_address", "drill end": "no_drill", "relay export": done,
			"relay export --agreed": "not_agreed", "relay import": "no_stick"}},
	} {
		for _, c := range commands {
			if state.name == "lone county" && c.name == "create" || state.name == "fresh" && c.name == "join --replace" ||
				state.name == "removed" && strings.HasPrefix(c.name, "join") {
				continue // they do what they say, and have their own tests
			}
			want, special := state.other[c.name]
			if !special {
				want = state.usual
			}
			err := c.run(state.box.County())
			var known *policy.CountyError
			switch {
			case errors.Is(err, service.ErrNotSetUp) && want == "not_set_up", err == nil && want == done:
			case !errors.As(err, &known) || known.Code != want || known.Text.ZH == "" || known.Text.EN == "":
				t.Errorf("%s, %s: %v, want %q", state.name, c.name, err, want)
			}
		}
	}
	if err := b.County().Join(ctx, token.Token, "", nil); err != nil {
		t.Errorf("nobody else used the token up, and the box that it is for does not come in: %v", err)
	}
}
