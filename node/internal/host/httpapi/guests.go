package httpapi

import (
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var errGuest = problem{
	status: http.StatusForbidden,
	code:   "forbidden",
	zh:     "本机只是代管贵单位的工作；这一项属于本机或县级联网，请找本机所属单位的人员办理",
	en:     "This box only stands in for your organisation. This belongs to the box or the county: ask the people of the box's own.",
}

// permitted refuses a caller whose roles do not open the route.
func (c *call) permitted() error {
	if !c.route.ForShift() {
		c.caller = c.caller.OffShift()
	}
	c.caller.Allowed = c.route.Who
	switch {
	case !c.route.Allows(c.caller.Grants):
		return errs.ErrForbidden
	case !route.ForGuests(c.route.Permission, c.route.ID) && !c.route.Allows(c.server.hostGrants(c.caller)):
		return errGuest
	}
	return nil
}

// hostGrants are the caller's roles in the box's own organisation. A box that lives alone has no guests.
func (s *Server) hostGrants(caller policy.Caller) []domain.Grant {
	if !s.box.Ledger.InCounty() {
		return caller.Grants
	}
	p, own := s.box.Ledger.Policy.Load(), s.box.Ledger.Organisation()
	return slices.DeleteFunc(slices.Clone(caller.Grants), func(g domain.Grant) bool { return p.TenantOf(g.Organisation) != own })
}
