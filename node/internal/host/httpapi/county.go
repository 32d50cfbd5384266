package httpapi

import (
	"net"
	"net/http"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func (s *Server) countyRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: healthReaders, Method: route.Get, Path: "/county", ID: "getCounty",
			Summary: "How the county stands, as this box knows it"},
			func(c *route.Call, _ route.None) (api.County, error) { return s.o.County.Status(c.Caller.Lang) }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county", ID: "foundCounty", Status: http.StatusNoContent,
			Repeat: route.Harmless, Summary: "Make a county, with this box as its own"},
			s.foundCounty),
		// Repeat is not route.Answer here, because the response is secret and must not be stored.
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/code", ID: "createCountyCode",
			Status: http.StatusCreated, Repeat: route.Harmless,
			Summary: "Make a new recovery code of the county; its sheets are shown once"},
			func(c *route.Call, in api.CountyCodeRequest) (api.CountyCode, error) {
				code, err := s.printCode(c, in)
				return code, s.audit(c, "county_code", "", err)
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/tokens", ID: "createCountyToken",
			Status: http.StatusCreated, Repeat: route.Answer, Summary: "Let one box of an organisation come in; the token is shown once"},
			func(c *route.Call, in api.CountyInvitation) (api.CountyToken, error) {
				token, err := s.o.County.Token(in.Organisation, time.Duration(in.Days)*24*time.Hour)
				return token, s.audit(c, "county_token", in.Organisation, err)
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/join", ID: "joinCounty",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Come into the county that a token names, with all records"},
			s.joinCounty),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/county/level", ID: "raiseLevel",
			Status: http.StatusNoContent, Repeat: route.Harmless,
			Summary: "Bring newer rules into force: in the county, or on a box that lives alone"},
			func(c *route.Call, in api.LevelRaise) (route.None, error) {
				err := s.o.County.RaiseLevel(c.Context, in.Level, false)
				return route.None{}, s.audit(c, "county_level", strconv.Itoa(int(in.Level)), err)
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/level/postpone", ID: "postponeLevel",
			Status: http.StatusNoContent, Repeat: route.Answer,
			Summary: "Put off by one week the time at which the newest rules come into force by themselves"},
			func(c *route.Call, _ route.None) (route.None, error) {
				until, err := s.o.County.PostponeLevel()
				return route.None{}, s.audit(c, "county_level_postpone", until, err)
			}),
		// A box is named by its organisation's code or the beginning of its number.
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/county/boxes/:id/vote", ID: "setCountyVote",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Let a box vote on the county's order, or take its vote"},
			func(c *route.Call, in api.CountyVote) (route.None, error) {
				return s.actOnID(c, "county_vote", "", func(box string) error { return s.o.County.Vote(c.Context, box, in.Votes) })
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/boxes/:id/lead", ID: "transferCountyLead",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Hand the lead to another voter"},
			func(c *route.Call, _ route.None) (route.None, error) {
				return s.actOnID(c, "county_transfer", "", func(box string) error { return s.o.County.Transfer(c.Context, box) })
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/boxes/:id/seat", ID: "moveCountySeat",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Give an organisation's seat to a box"},
			func(c *route.Call, in api.CountySeat) (route.None, error) {
				return s.actOnID(c, "county_seat", in.Organisation+" ", func(box string) error {
					return s.o.County.MoveSeat(c.Context, in.Organisation, box)
				})
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/county/boxes/:id/remove", ID: "removeCountyBox",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Take a box out of the county"},
			s.removeCountyBox),
	}
}

func (s *Server) foundCounty(c *route.Call, in api.CountyFounding) (route.None, error) {
	listen, err := listenOn(in.Address)
	if err != nil {
		return route.None{}, err
	}
	err = s.o.County.Found(c.Context, listen, []string{in.Address})
	if err == nil {
		// The county exists even if this fails, and its status warns that it has no recovery code.
		if err := s.o.County.HoldCode(c.Context); err != nil {
			s.log.Warn("the county's first recovery code was not made", "err", err)
		}
	}
	return route.None{}, s.audit(c, "county_create", in.Address, err)
}

func (s *Server) joinCounty(c *route.Call, in api.CountyJoin) (route.None, error) {
	if in.Address == "" {
		return route.None{}, s.audit(c, "county_join", "", s.o.County.Join(c.Context, in.Token, "", nil))
	}
	listen, err := listenOn(in.Address)
	if err != nil {
		return route.None{}, err
	}
	err = s.o.County.Join(c.Context, in.Token, listen, []string{in.Address})
	return route.None{}, s.audit(c, "county_join", in.Address, err)
}

func (s *Server) removeCountyBox(c *route.Call, in api.CountyRemoval) (route.None, error) {
	return s.actOnID(c, "county_remove", "", func(box string) error {
		err := s.box.System.People.Countersign(c.Context, c.Caller, in.Countersign, httpCall(c).origin(), "county_remove", box)
		if err != nil {
			return err
		}
		return s.o.County.Remove(c.Context, box, in.Revoked)
	})
}

// printCode makes a recovery code. Replacing an existing code needs a second person's approval.
func (s *Server) printCode(c *route.Call, in api.CountyCodeRequest) (api.CountyCode, error) {
	now, err := s.o.County.Status(c.Caller.Lang)
	switch {
	case err != nil || now.CodeVersion == 0:
	case in.Countersign == nil:
		err = errs.ErrCountersign
	default:
		err = s.box.System.People.Countersign(c.Context, c.Caller, *in.Countersign, httpCall(c).origin(), "county_code", "")
	}
	if err != nil {
		return api.CountyCode{}, err
	}
	return s.o.County.PrintCode(c.Context)
}

const longestBox = 64 // hex digits of a box's number

// actOnID calls do with the ID in the path and audits the outcome. The object of the audit entry is prefix followed by the ID.
func (s *Server) actOnID(c *route.Call, action, prefix string, do func(id string) error) (route.None, error) {
	id := c.Param("id")
	if len(id) > longestBox || !utf8.ValidString(id) {
		return route.None{}, errs.ErrNotFound
	}
	return route.None{}, s.audit(c, action, prefix+id, do(id))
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

// audit records an administrative action with its outcome err, and returns the error to respond with.
func (s *Server) audit(c *route.Call, action, object string, err error) error {
	return s.box.Views.AuditCountyAction(c.Caller, action, object, err)
}
