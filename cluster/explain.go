package cluster

import (
	"errors"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Code gives what people are told of an error a stable name, "" when it is
// none of the county's.
func Code(err error) string {
	var none *NoQuorumError
	var group pki.GroupError
	var reason pki.Reason
	var refused order.Reason
	var old *OldError
	var gap *GapError
	var outdated *OutdatedError
	var newer *NewerError
	switch {
	case errors.As(err, &old):
		return "old_boxes"
	case errors.As(err, &newer):
		return "older_county"
	case errors.As(err, &outdated):
		return "outdated_box"
	case errors.As(err, &none):
		return "no_quorum"
	case errors.Is(err, ErrNotLeader), isNotLeader(err):
		return "not_leader"
	case errors.Is(err, ErrNoVoter):
		return "no_voter"
	case errors.Is(err, ErrOnlyVoter):
		return "only_voter"
	case errors.Is(err, ErrNoSeat):
		return "no_seat"
	case errors.Is(err, ErrNotHandedOn):
		return "not_handed_on"
	case errors.Is(err, ErrCountyFull):
		return "county_full"
	case errors.Is(err, ErrNobodyLeads):
		return "nobody_leads"
	case errors.Is(err, envelope.ErrNewer):
		return "newer"
	case errors.Is(err, ErrDiverged):
		return "diverged"
	case errors.Is(err, ErrUnknown):
		return "unknown_outcome"
	case errors.Is(err, ErrAlone):
		return "alone"
	case errors.Is(err, ErrMember):
		return "member_already"
	case errors.Is(err, ErrAgrees):
		return "agrees"
	case errors.Is(err, ErrRecovered):
		return "recovered"
	case errors.Is(err, ErrNoCode):
		return "no_code"
	case errors.Is(err, ErrNoEscrow):
		return "no_escrow"
	case errors.Is(err, ErrNotAgreed):
		return "not_agreed"
	case errors.Is(err, ErrOtherGeneration):
		return "other_generation"
	case errors.Is(err, ErrCatchingUp):
		return "catching_up"
	case errors.As(err, &gap):
		return "gap"
	case errors.Is(err, errPiece):
		return "diverged"
	case errors.Is(err, ErrAlive):
		return "alive"
	case errors.Is(err, pki.ErrDamaged), errors.Is(err, pki.ErrSheets):
		return "code_wrong"
	case errors.Is(err, ErrNoOwnAddress):
		return "no_own_address"
	case errors.Is(err, ErrNoAuthority):
		return "no_authority"
	case errors.Is(err, ErrAddress):
		return "bad_address"
	case errors.Is(err, ErrNoAddress):
		return "no_address"
	case errors.Is(err, ErrDrill):
		return "drill"
	case errors.Is(err, ErrNoDrill):
		return "no_drill"
	case errors.Is(err, ErrDrillLength):
		return "drill_length"
	case errors.Is(err, errNoAnswer):
		return "no_answer"
	case errors.As(err, &group):
		return "token_group"
	case errors.Is(err, pki.ErrCode):
		return "token_not_whole"
	case errors.As(err, &reason):
		return reasonCodes[reason]
	case errors.As(err, &refused):
		return "refused_" + string(refused)
	}
	return ""
}

func isNotLeader(err error) bool {
	var other *engine.NotLeaderError
	return errors.As(err, &other)
}

var reasonCodes = map[pki.Reason]string{
	pki.OtherCounty: "other_county", pki.Self: "self", pki.Unknown: "not_member", pki.Removed: "removed",
	pki.Expired:        "certificate_expired",
	pki.SecondInstance: "second_instance", pki.OtherVersion: "other_version", pki.TokenUnknown: "token_unknown",
	pki.TokenUsed:    "token_used",
	pki.TokenExpired: "token_expired", pki.TokenOrganisation: "token_organisation", pki.TooMany: "too_many", pki.Unavailable: "no_quorum",
	pki.NoRoute: "no_route", pki.JoinedBefore: "refused_joined_before",
}
