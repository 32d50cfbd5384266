package assembly

import (
	"cmp"
	"context"
	"slices"

	"filippo.io/age"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	countyDigits = 6            // of a county's code
	soleAdmin    = "sole_admin" // the wizard's word for all three administrators' roles
)

// SetupState is what the first-run wizard shows.
func (b *Box) SetupState(lang string) api.SetupState {
	now, quality := b.Ledger.Clock.Now()
	out := api.SetupState{Needed: b.Ledger.SetupNeeded(), ServerTime: now,
		ClockOK:   quality == envelope.TimeSet || quality == envelope.TimeSynced,
		ClockText: timesource.ClockText(quality).In(lang), Organisations: []api.Organisation{}}
	if !out.Needed {
		out.Join = b.joinProgress(lang)
		return out
	}
	begun := b.Ledger.Organisation() // by an attempt that was cut off
	for _, o := range b.Features.MasterData.Organisations().Items {
		if begun != "" && o.Code != begun {
			continue
		}
		if o.Level == domain.LevelTownship || o.Level == domain.LevelCounty {
			out.Organisations = append(out.Organisations, o)
		}
	}
	return out
}

func (b *Box) joinProgress(lang string) *api.SetupJoin {
	p, own, unfinished := b.Ledger.Policy.Load(), b.Ledger.Organisation(), b.Ledger.Joining().In(lang)
	if unfinished == "" && !b.Ledger.InCounty() {
		return nil
	}
	return &api.SetupJoin{Done: unfinished == "" && p.Members != nil, Text: unfinished, Name: p.Name(own),
		Villages: len(p.UnitsAt(own, domain.LevelVillage))}
}

// CheckSetup says what founding would refuse of the wizard's entries so far, so that a mistake is reported on its own step.
func (b *Box) CheckSetup(in api.SetupCheck) error {
	if !b.Ledger.SetupNeeded() {
		return errs.ErrState
	}
	if err := b.Matters.CheckSetupCode(in.Code); err != nil {
		return err
	}
	var wrong errs.InputError
	if in.Organisation != "" {
		b.checkOrganisation(&wrong, in.Organisation, in.Name)
	}
	if in.TimeSource != "" {
		b.checkClock(&wrong, in.TimeSource, in.TimeServer)
	}
	return wrong.OrNil()
}

// FoundFrom founds the box as the wizard asks and gives the emergency
// sheet. The private half of its key exists on that paper alone.
func (b *Box) FoundFrom(ctx context.Context, in api.SetupInput) (api.Sheet, error) {
	//lint:ignore SA1019 the format of archives and recovery sheets has X25519 keys
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return api.Sheet{}, err
	}
	f := policy.Founding{
		Code:         in.Code,
		Organisation: in.Organisation,
		Name:         in.Name,
		CountyName:   in.CountyName,
		Recipient:    key.Recipient().String(),
		OlderCounty:  in.OlderCounty,
		SecondFactor: in.SecondFactor,
		Director:     in.Director,
	}
	if !in.TimeChecked && !in.Joining { // A box that joins compares its clock with the county's.
		return api.Sheet{}, &errs.InputError{
			Fields: []errs.FieldError{
				{Path: "time_checked", Code: "required", Message: domain.Text{ZH: "请先核对本机时间", EN: "Check the clock first."}},
			},
		}
	}
	f.Clock = api.ClockInput{
		Source: cmp.Or(in.TimeSource, "own"), Server: in.TimeServer, Compared: in.TimeChecked, BrowserTime: in.BrowserTime,
	}
	for _, a := range in.Admins {
		grants := []domain.Grant{{Role: a.Role, Organisation: in.Organisation}}
		if a.Role == soleAdmin {
			grants = domain.SoleAdminGrants(in.Organisation, a.Desk)
		}
		f.Admins = append(f.Admins, policy.NewAccount{Username: a.Username, Name: a.Name, Password: a.Password, Grants: grants})
	}
	// The box that stores a year first maintains it for the whole county, so a township leaves that to a county that exists.
	codes, err := b.found(ctx, f, firstLevel(f), len(in.Organisation) == countyDigits || !in.Joining && !in.OlderCounty)
	if err != nil {
		return api.Sheet{}, err
	}
	return b.sheet(key, codes), nil
}

func (b *Box) sheet(key *age.X25519Identity, codes []string) api.Sheet {
	box := b.System.Upkeep.Describe("zh")
	now, _ := b.Ledger.Clock.Now()
	shown := make([]string, len(codes))
	for i, c := range codes {
		shown[i] = c[:4] + "-" + c[4:8] + "-" + c[8:]
	}
	return api.Sheet{
		BoxID:        box.ID,
		Organisation: box.Organisation,
		Name:         box.OrganisationName,
		CreatedAt:    now,
		Recipient:    key.Recipient().String(),
		Secret:       grouped(key.String()),
		Codes:        shown,
	}
}

// NewSheet replaces the emergency sheet: when it was lost or seen, when its
// codes are used up, or when the answer of the set-up never reached paper.
// Archives made before still need the old one.
func (b *Box) NewSheet(ctx context.Context) (api.Sheet, error) {
	b.Matters.FoundMu.Lock()
	defer b.Matters.FoundMu.Unlock()
	if b.Ledger.SetupNeeded() {
		return api.Sheet{}, errs.ErrNotSetUp
	}
	//lint:ignore SA1019 the format of archives and recovery sheets has X25519 keys
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return api.Sheet{}, err
	}
	codes, hashes := newCodes()
	if err := b.System.People.ReplaceSheet(ctx, hashes, key.Recipient().String()); err != nil {
		return api.Sheet{}, err
	}
	return b.sheet(key, codes), b.Ledger.AuditUser(envelope.RecordID{}, audit.Entry{Action: "new_sheet", Result: "ok"})
}

// ConfirmClock is called when a person has compared the clock with a true
// one; numbers and cards are given again.
func (b *Box) ConfirmClock() error {
	if err := b.Ledger.Clock.Compare(b.Ledger.ID.SetExtra); err != nil {
		return err
	}
	return b.Ledger.AuditUser(envelope.RecordID{}, audit.Entry{Action: "confirm_clock", Result: "ok"})
}

// grouped writes a key in groups of five for reading from paper.
func grouped(s string) []string {
	var out []string
	for part := range slices.Chunk([]byte(s), 5) {
		out = append(out, string(part))
	}
	return out
}
