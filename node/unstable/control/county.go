package control

import (
	"context"
	"encoding/json"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
)

// County is the running box's part in its county. Boxes are named by their
// origin or, where it has one box only, by their organisation.
type County interface {
	Found(ctx context.Context, listen string, addresses []string) error
	Join(ctx context.Context, token, listen string, addresses []string) error
	Token(organisation string, life time.Duration) (api.CountyToken, error)
	Status(lang string) (api.County, error)
	Remove(ctx context.Context, box string, revoked bool) error
	Vote(ctx context.Context, box string, votes bool) error
	Transfer(ctx context.Context, box string) error
	MoveSeat(ctx context.Context, custodian, box string) error
	Drill(ctx context.Context, box string, length time.Duration, progress func(back bool, lasts time.Duration)) (api.CountyDrill, error)
	EndDrill() error
	RaiseLevel(ctx context.Context, level uint16, insist bool) error
	PostponeLevel() (until string, err error)
	Standby(ctx context.Context, custodian, box string) error
	StandIn(ctx context.Context, organisation, code string) error
	Retire(ctx context.Context, organisation string) error
	Replace(ctx context.Context, token, code, listen string, addresses []string) error
	PrintCode(ctx context.Context) (api.CountyCode, error)
	Survey(ctx context.Context) ([]api.CountyReach, error)
	Recover(ctx context.Context, code string, seat bool) (api.CountyRecovery, error)
	// CarryOut writes what the county has not ordered into a file, CarryBack
	// what it agreed on from an entry on; BringIn takes either at another box.
	CarryOut(ctx context.Context, out io.Writer) error
	CarryBack(ctx context.Context, from uint64, out io.Writer) error
	BringIn(ctx context.Context, in io.Reader) (api.Carried, error)
	// SetAddress says where others dial this box, and returns what holds then. With unless, a box that has addresses keeps them.
	SetAddress(ctx context.Context, listen string, addresses []string, unless bool) ([]string, error)
	Serves(ctx context.Context, organisation, box string) (why string, soon bool, err error)
	SupportBundle(ctx context.Context, box string) (name string, bundle []byte, err error)
	Upgrades() *rollout.Agent
}

// Address is where other boxes can dial this one.
type Address struct {
	Listen    string
	Addresses []string
	Unless    bool // it has one already
}

// Carrying says what goes onto a stick.
type Carrying struct {
	Agreed bool   // what the county agreed on, and not what it lacks
	From   uint64 // entry
}

// Recovery shows the county's printed code; without it nothing is done.
type Recovery struct {
	Code string
	Seat bool // takes the county's seat too
}

// Raising asks for the rules of a newer level.
type Raising struct {
	Level  uint16
	Insist bool // though some boxes do not know them
}

// Drill asks for a planned outage.
type Drill struct {
	Box    string
	Length time.Duration
}

// Stages of a drill, as its progress names them; done is in seconds.
const (
	DrillAway = "away"
	DrillBack = "back"
)

// Founding is where the county's box can be reached.
type Founding struct {
	Listen    string
	Addresses []string
}

// Joining shows a token, and where others can dial the box, if they can.
type Joining struct {
	Token     string
	Code      string // recovery code, for a box in the place of a dead one
	Listen    string
	Addresses []string
}

// Invitation asks for a token.
type Invitation struct {
	Organisation string
	Life         time.Duration // 0: seven days
	Replace      bool          // its present box is dead
}

// Standing is what shall become of a member.
type Standing struct {
	Box       string
	Custodian string // whose seat moves to the box
	Code      string // recovery code, for a seat that this very box takes
	Votes     bool
	Revoked   bool
}

// county gives the tools of the county. They need a running box: what they
// agree on needs its lines.
func (t tools) county() map[string]func(*call) (any, error) {
	done := func(action, object string, err error) (any, error) {
		return struct{}{}, t.o.Box.Views.AuditCountyAction(policy.Caller{}, action, object, err)
	}
	return map[string]func(*call) (any, error){
		"county-create": with(t, func(c *call, o County, in Founding) (any, error) {
			if _, err := done("county_create", "", o.Found(c.ctx, in.Listen, in.Addresses)); err != nil {
				return nil, err
			}
			return o.PrintCode(c.ctx)
		}),
		"county-join": with(t, func(c *call, o County, in Joining) (any, error) {
			if in.Code != "" {
				return done("county_join", "", o.Replace(c.ctx, in.Token, in.Code, in.Listen, in.Addresses))
			}
			return done("county_join", "", o.Join(c.ctx, in.Token, in.Listen, in.Addresses))
		}),
		"county-address": with(t, func(c *call, o County, in Address) (any, error) {
			now, err := o.SetAddress(c.ctx, in.Listen, in.Addresses, in.Unless)
			_, err = done("county_address", strings.Join(now, " "), err)
			return now, err
		}),
		"county-token": with(t, func(c *call, o County, in Invitation) (any, error) {
			if in.Replace {
				if _, err := done("county_remove", in.Organisation, o.Retire(c.ctx, in.Organisation)); err != nil {
					return nil, err
				}
			}
			token, err := o.Token(in.Organisation, in.Life)
			_, err = done("county_token", in.Organisation, err)
			return token, err
		}),
		"county-code": with(t, func(c *call, o County, _ struct{}) (any, error) {
			code, err := o.PrintCode(c.ctx)
			_, err = done("county_code", "", err)
			return code, err
		}),
		"county-survey": with(t, func(c *call, o County, _ struct{}) (any, error) { return o.Survey(c.ctx) }),
		"county-recover": with(t, func(c *call, o County, in Recovery) (any, error) {
			plan, err := o.Recover(c.ctx, in.Code, in.Seat)
			if in.Code != "" {
				_, err = done("county_recover", plan.Survivor, err)
			}
			return plan, err
		}),
		"county-status": with(t, func(c *call, o County, _ struct{}) (any, error) { return o.Status(c.lang) }),
		"county-remove": with(t, func(c *call, o County, in Standing) (any, error) {
			return done("county_remove", in.Box, o.Remove(c.ctx, in.Box, in.Revoked))
		}),
		"county-vote": with(t, func(c *call, o County, in Standing) (any, error) {
			return done("county_vote", in.Box, o.Vote(c.ctx, in.Box, in.Votes))
		}),
		"county-transfer": with(t, func(c *call, o County, in Standing) (any, error) {
			return done("county_transfer", in.Box, o.Transfer(c.ctx, in.Box))
		}),
		"county-drill": with(t, func(c *call, o County, in Drill) (any, error) {
			report, err := o.Drill(c.ctx, in.Box, in.Length, func(back bool, lasts time.Duration) {
				if back {
					c.progress(DrillBack, int64(lasts.Seconds()), 0)
					return
				}
				c.progress(DrillAway, int64(lasts.Seconds()), int64(in.Length.Seconds()))
			})
			_, err = done("county_drill", in.Box, err)
			return report, err
		}),
		"county-drill-end": with(t, func(_ *call, o County, _ struct{}) (any, error) { return done("county_drill_end", "", o.EndDrill()) }),
		"county-level": with(t, func(c *call, o County, in Raising) (any, error) {
			return done("county_level", strconv.Itoa(int(in.Level)), o.RaiseLevel(c.ctx, in.Level, in.Insist))
		}),
		"county-level-postpone": with(t, func(_ *call, o County, _ struct{}) (any, error) {
			until, err := o.PostponeLevel()
			return done("county_level_postpone", until, err)
		}),
		"county-seat": with(t, func(c *call, o County, in Standing) (any, error) {
			return done("county_seat", in.Custodian+" "+in.Box, o.MoveSeat(c.ctx, in.Custodian, in.Box))
		}),
		"county-stand-in": with(t, func(c *call, o County, in Standing) (any, error) {
			err := o.StandIn(c.ctx, in.Custodian, in.Code)
			if in.Code == "" { // it was only asked whether it could
				return struct{}{}, err
			}
			return done("county_seat", in.Custodian, err)
		}),
		"county-serves": with(t, func(c *call, o County, in Standing) (any, error) {
			why, soon, err := o.Serves(c.ctx, in.Custodian, in.Box)
			return map[string]any{"Why": why, "Soon": soon}, err
		}),
		"county-standby": with(t, func(c *call, o County, in Standing) (any, error) {
			return done("county_standby", in.Custodian+" "+in.Box, o.Standby(c.ctx, in.Custodian, in.Box))
		}),
		"relay-import": with(t, func(c *call, o County, _ struct{}) (any, error) {
			carried, err := o.BringIn(c.ctx, c.body)
			_, err = done("relay_import", "", err)
			return carried, err
		}),
	}
}

func (t tools) relayExport(c *call, w io.Writer) error {
	if t.o.County == nil {
		return errNotRunning
	}
	var in Carrying
	if err := json.Unmarshal(c.args, &in); err != nil {
		return err
	}
	if in.Agreed {
		return t.o.Box.Views.AuditCountyAction(policy.Caller{}, "relay_export_agreed", "", t.o.County.CarryBack(c.ctx, in.From, w))
	}
	return t.o.Box.Views.AuditCountyAction(policy.Caller{}, "relay_export", "", t.o.County.CarryOut(c.ctx, w))
}

var errNotRunning = &Problem{Text: domain.Text{ZH: "本机没有运行，请先启动服务", EN: "the box is not running, start it first"}}

// with reads a tool's arguments and finds the county of a running box.
func with[T any](t tools, f func(*call, County, T) (any, error)) func(*call) (any, error) {
	return func(c *call) (any, error) {
		if t.o.County == nil {
			return nil, errNotRunning
		}
		var in T
		if err := json.Unmarshal(c.args, &in); err != nil {
			return nil, err
		}
		return f(c, t.o.County, in)
	}
}
