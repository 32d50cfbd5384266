package recovery

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// HoldCode makes the first recovery code of a county that was just founded. Its sheets wait for PrintCode
// in memory alone: after a new start that makes another.
func (r *Recoverer) HoldCode(ctx context.Context) error {
	m, err := r.county.Active()
	if err != nil {
		return err
	}
	sheets, err := m.HoldCode(ctx)
	if err == nil {
		r.held.Store(&sheets)
	}
	return words.Explain(err)
}

// PrintCode gives the sheets of a recovery code that nobody has seen, which is then kept nowhere.
func (r *Recoverer) PrintCode(ctx context.Context) (api.CountyCode, error) {
	m, err := r.county.Active()
	if err != nil {
		return api.CountyCode{}, err
	}
	var sheets []string
	if held := r.held.Swap(nil); held != nil && !m.CodePrinted() {
		sheets, err = *held, m.CodeShown()
	} else {
		sheets, err = m.PrintCode(ctx)
	}
	if err != nil {
		return api.CountyCode{}, words.Explain(err)
	}
	out := api.CountyCode{Sheets: sheets, Version: m.Order().RecoveryCode().Version}
	out.Earlier, err = r.EarlierCodes(m)
	return out, err
}

// EarlierCodes are those whose sheets must not be thrown away yet.
func (r *Recoverer) EarlierCodes(m *cluster.Member) ([]api.CountyKept, error) {
	kept, err := m.EarlierCodes()
	out := []api.CountyKept{}
	for organisation, version := range kept {
		out = append(out, api.CountyKept{Organisation: organisation, OrganisationName: r.box.Lookup.NameOf(organisation), Version: version})
	}
	slices.SortFunc(out, func(a, b api.CountyKept) int { return strings.Compare(a.Organisation, b.Organisation) })
	return out, err
}
