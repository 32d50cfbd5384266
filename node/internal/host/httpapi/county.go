package httpapi

import (
	"net"
	"net/http"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func countyRoutes(g *registry) {
	add(
		g,
		Route{
			Method:     get,
			Path:       "/county",
			ID:         "getCounty",
			Summary:    "How the county stands, as this box knows it",
			Permission: PermHealth,
			Status:     200,
		},
		func(c *call, _ none) (api.County, error) { return c.server.o.County.Status(c.lang()) },
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county",
			ID:         "foundCounty",
			Summary:    "Make a county, with this box as its own",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.CountyFounding) (none, error) {
			listen, err := listenOn(in.Address)
			if err != nil {
				return none{}, err
			}
			err = c.server.o.County.Found(c.ctx(), listen, []string{in.Address})
			if err == nil {
				if err := c.server.o.County.HoldCode(c.ctx()); err != nil { // the county stands, and says in red that it has no code
					c.server.log.Warn("the county's first recovery code was not made", "err", err)
				}
			}
			return c.agreed("county_create", in.Address, err)
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/code",
			ID:         "createCountyCode",
			Summary:    "Make a new recovery code of the county; its sheets are shown once",
			Permission: PermSystem,
			Status:     201,
			Repeat:     RepeatHarmless, // its answer may not be kept
		},
		func(c *call, in api.CountyCodeRequest) (api.CountyCode, error) {
			code, err := c.printCode(in)
			return code, c.server.box.NoteCounty(c.caller.User, "county_code", "", err)
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/tokens",
			ID:         "createCountyToken",
			Summary:    "Let one box of an organisation come in; the token is shown once",
			Permission: PermSystem,
			Status:     201,
			Repeat:     RepeatAnswer,
		},
		func(c *call, in api.CountyInvitation) (api.CountyToken, error) {
			t, err := c.server.o.County.Token(in.Organisation, time.Duration(in.Days)*24*time.Hour)
			return t, c.server.box.NoteCounty(c.caller.User, "county_token", in.Organisation, err)
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/join",
			ID:         "joinCounty",
			Summary:    "Come into the county that a token names, with all records",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.CountyJoin) (none, error) {
			if in.Address == "" {
				return c.agreed("county_join", "", c.server.o.County.Join(c.ctx(), in.Token, "", nil))
			}
			listen, err := listenOn(in.Address)
			if err != nil {
				return none{}, err
			}
			return c.agreed("county_join", in.Address, c.server.o.County.Join(c.ctx(), in.Token, listen, []string{in.Address}))
		},
	)
	add(
		g,
		Route{
			Method:     put,
			Path:       "/county/level",
			ID:         "raiseLevel",
			Summary:    "Bring newer rules into force: in the county, or on a box that lives alone",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.LevelRaise) (none, error) {
			err := c.server.o.County.RaiseLevel(c.ctx(), in.Level, false)
			return c.agreed("county_level", strconv.Itoa(int(in.Level)), err)
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/level/postpone",
			ID:         "postponeLevel",
			Summary:    "Put off by one week the time at which the newest rules come into force by themselves",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatAnswer,
		},
		func(c *call, _ none) (none, error) {
			until, err := c.server.o.County.PostponeLevel()
			return c.agreed("county_level_postpone", until, err)
		},
	)
	// A box is named by its organisation's code or the beginning of its number.
	add(
		g,
		Route{
			Method:     put,
			Path:       "/county/boxes/:id/vote",
			ID:         "setCountyVote",
			Summary:    "Let a box vote on the county's order, or take its vote",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.CountyVote) (none, error) {
			return c.toBox("county_vote", "", func(box string) error { return c.server.o.County.Vote(c.ctx(), box, in.Votes) })
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/boxes/:id/lead",
			ID:         "transferCountyLead",
			Summary:    "Hand the lead to another voter",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, _ none) (none, error) {
			return c.toBox("county_transfer", "", func(box string) error { return c.server.o.County.Transfer(c.ctx(), box) })
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/boxes/:id/seat",
			ID:         "moveCountySeat",
			Summary:    "Give an organisation's seat to a box",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.CountySeat) (none, error) {
			return c.toBox(
				"county_seat",
				in.Organisation+" ",
				func(box string) error { return c.server.o.County.MoveSeat(c.ctx(), in.Organisation, box) },
			)
		},
	)
	add(
		g,
		Route{
			Method:     post,
			Path:       "/county/boxes/:id/remove",
			ID:         "removeCountyBox",
			Summary:    "Take a box out of the county",
			Permission: PermSystem,
			Status:     204,
			Repeat:     RepeatHarmless,
		},
		func(c *call, in api.CountyRemoval) (none, error) {
			return c.toBox("county_remove", "", func(box string) error {
				if err := c.server.box.System.People.Countersign(c.ctx(), c.caller, in.Countersign, c.origin(), "county_remove", box); err != nil {
					return err
				}
				return c.server.o.County.Remove(c.ctx(), box, in.Revoked)
			})
		},
	)
}

// printCode makes a recovery code. One that ends the sheets which three people keep takes a second person.
func (c *call) printCode(in api.CountyCodeRequest) (api.CountyCode, error) {
	now, err := c.server.o.County.Status(c.lang())
	switch {
	case err != nil || now.CodeVersion == 0:
	case in.Countersign == nil:
		err = errs.ErrCountersign
	default:
		err = c.server.box.System.People.Countersign(c.ctx(), c.caller, *in.Countersign, c.origin(), "county_code", "")
	}
	if err != nil {
		return api.CountyCode{}, err
	}
	return c.server.o.County.PrintCode(c.ctx())
}

const longestBox = 64 // hex digits of a box's number

// toBox does something to the box that the path names, and audits it; what
// stands before the box there says more.
func (c *call) toBox(action, before string, do func(box string) error) (none, error) {
	box := c.Param("id")
	if len(box) > longestBox || !utf8.ValidString(box) {
		return none{}, errs.ErrNotFound
	}
	return c.agreed(action, before+box, do(box))
}

// listenOn is the port of an address under which others dial this box.
func listenOn(address string) (string, error) {
	_, port, err := net.SplitHostPort(address)
	if err != nil || port == "" {
		return "", problem{status: http.StatusUnprocessableEntity, code: "bad_address",
			zh: "地址应写成 主机:端口，如 10.1.2.3:7946", en: "Write the address as host:port, such as 10.1.2.3:7946."}
	}
	return ":" + port, nil
}

// agreed audits what was asked of the county, done or refused.
func (c *call) agreed(action, object string, err error) (none, error) {
	return none{}, c.server.box.NoteCounty(c.caller.User, action, object, err)
}
