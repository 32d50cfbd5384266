package httpapi

import (
	"strconv"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// healthReaders may see the state of the box and of its county.
var healthReaders = route.Right{Permission: "health",
	Who: []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin, domain.RoleDutyOfficer, domain.RoleLeader}}

func (s *Server) healthRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: healthReaders, Method: route.Get, Path: "/health", ID: "getHealth", Summary: "How the box is"},
			s.getHealth),
	}
}

func (s *Server) getHealth(c *route.Call, _ route.None) (api.Health, error) {
	h, err := s.box.Health(c.Caller.Lang)
	host := s.metrics.host.read()
	h.Version = s.o.Version
	h.DiskFree, h.DiskTotal = host.DiskFree, host.DiskTotal
	h.MemoryUsed, h.MemoryAll = host.MemoryUsed, host.MemoryAll
	h.Load = strconv.FormatFloat(host.Load, 'f', 2, 64)
	return h, err
}
