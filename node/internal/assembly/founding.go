package assembly

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

const (
	breakGlassKeys = 8
)

// SetupCode makes the code that founding asks for.
func (b *Box) SetupCode() string {
	b.Matters.SetupMu.Lock()
	defer b.Matters.SetupMu.Unlock()
	b.Matters.Setup = matter.Setup{Code: rand.Text()[:8], Until: time.Now().Add(matter.SetupCodeLife)}
	return b.Matters.Setup.Code
}

// Found settles the box: organisation, kinds, the administrators and
// the break-glass account. It returns the break-glass codes, shown once.
// What a crash left half way is taken up by the next call; nobody can sign
// in before the end.
func (b *Box) Found(ctx context.Context, f policy.Founding) ([]string, error) {
	return b.FoundAt(ctx, f, firstLevel(f))
}

// FoundAt is Found at a given rules level. Tests make the data of earlier releases with it.
func (b *Box) FoundAt(ctx context.Context, f policy.Founding, level uint16) ([]string, error) {
	return b.found(ctx, f, level, false)
}

func firstLevel(f policy.Founding) uint16 {
	if f.OlderCounty {
		return envelope.BaselineLevel
	}
	return envelope.Level
}

// found is Found, which with holidays also stores the years that ship with the release.
func (b *Box) found(ctx context.Context, f policy.Founding, level uint16, holidays bool) ([]string, error) {
	b.Matters.FoundMu.Lock()
	defer b.Matters.FoundMu.Unlock()
	if !b.Ledger.SetupNeeded() {
		return nil, errs.ErrState
	}
	if err := b.checkFounding(f); err != nil {
		return nil, err
	}
	if err := b.Matters.CheckSetupCode(f.Code); err != nil {
		return nil, err
	}
	if f.Clock.Source != "" {
		if err := b.System.Upkeep.FoundClock(ctx, f.Clock); err != nil {
			return nil, err
		}
	}
	if err := b.Features.Calendar.NoteShippedHolidays(); err != nil {
		return nil, err
	}
	if err := b.foundOrganisations(ctx, f); err != nil {
		return nil, err
	}
	if err := b.takeSeat(f); err != nil {
		return nil, err
	}
	if err := b.Ledger.BeginLevel(level); err != nil {
		return nil, err
	}
	if err := b.Matters.AdoptDefinitions(ctx); err != nil {
		return nil, err
	}
	if holidays {
		if err := b.Features.Calendar.AdoptHolidays(ctx, b.Matters.Technician()); err != nil {
			return nil, err
		}
	}
	if err := b.System.People.FoundRules(f.SecondFactor); err != nil {
		return nil, err
	}
	codes, err := b.foundAccounts(ctx, f.Admins)
	if err != nil {
		return nil, err
	}
	if err := b.foundDirector(ctx, f); err != nil {
		return nil, err
	}
	return codes, b.Ledger.AuditSystem(audit.Entry{Action: "found", Result: "ok", Organisation: f.Organisation})
}

// foundDirector stores the wizard's answer. Without one, the security administrator's inbox asks.
func (b *Box) foundDirector(ctx context.Context, f policy.Founding) error {
	var user envelope.RecordID
	if f.Director == policy.AdminDirects {
		user, _ = b.System.People.AccountByName(f.Admins[0].Username)
	} else if f.Director != policy.NobodyDirects {
		return nil
	}
	return b.System.People.NameDirector(ctx, b.Matters.Technician(), f.Organisation, user)
}

// takeSeat gives the box its keys, or another sheet to an earlier attempt.
func (b *Box) takeSeat(f policy.Founding) error {
	if b.Ledger.Organisation() == "" {
		return b.Ledger.ID.Settle(f.Organisation, f.Recipient)
	}
	return b.Ledger.ID.SetRecipient(f.Recipient)
}

// foundAccounts writes the administrators and the break-glass account as
// one.
func (b *Box) foundAccounts(ctx context.Context, admins []policy.NewAccount) ([]string, error) {
	codes, hashes := newCodes()
	inputs := []matter.Input{{Fields: map[string]any{"username": records.BreakGlassUser, "name": "应急登录",
		records.FieldPassword: strings.Join(hashes, "\n"),
		"grants":              []string{policy.GrantText(domain.Grant{Role: domain.RoleDutyOfficer, Organisation: b.Ledger.Organisation()})}}}}
	for _, a := range admins {
		in, _, err := b.System.People.AccountInput(a, false)
		if err != nil {
			return nil, err
		}
		inputs = append(inputs, in)
	}
	var drafts []*matter.Draft
	for _, in := range inputs {
		d, err := b.Matters.DraftCreate(b.Matters.Technician(), matter.NewRecordID(), records.KindAccount, "", in)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, d)
	}
	_, err := b.Matters.Submit(ctx, drafts...)
	return codes, err
}

func (b *Box) checkFounding(f policy.Founding) error {
	var wrong errs.InputError
	b.checkOrganisation(&wrong, f.Organisation, f.Name)
	b.checkClock(&wrong, f.Clock.Source, f.Clock.Server)
	b.checkAdmins(&wrong, f)
	return wrong.OrNil()
}

func (b *Box) checkOrganisation(wrong *errs.InputError, code, name string) {
	p := b.Ledger.Policy.Load()
	if len(code) != 9 && len(code) != 6 || !policy.Digits(code) {
		wrong.Add("organisation", "bad_code", "单位代码：乡镇 9 位数字，县 6 位", "A township's code has 9 digits, and a county's has 6.")
	}
	if _, known := p.ByCode[code]; !known && strings.TrimSpace(name) == "" {
		wrong.Add("name", "required", "请填写单位名称", "Give the organisation's name.")
	}
	if begun := b.Ledger.Organisation(); begun != "" && begun != code {
		wrong.Add("organisation", "begun", "本机的首次设置已为“"+p.Name(begun)+"”开始，请继续为它设置",
			"The set-up was begun for "+begun+". Go on with it.")
	}
}

func (b *Box) checkClock(wrong *errs.InputError, source, server string) {
	if source != "" {
		timesource.CheckSource(wrong, source, server)
	}
	if _, quality := b.Ledger.Clock.Now(); quality == envelope.TimeUnknown {
		wrong.Add("time_checked", "clock_unset", "本机时钟没有设置或电池失效，请先设好系统时间",
			"The clock was never set or its battery is dead. Set the system time first.")
	}
}

// checkAdmins wants one administrator of each of the three kinds, or a sole one.
func (b *Box) checkAdmins(wrong *errs.InputError, f policy.Founding) {
	places := people.PlaceWords(f.Name, f.CountyName, b.Ledger.Policy.Load().Name(f.Organisation))
	have, names := map[string]int{}, map[string]bool{records.BreakGlassUser: true}
	for i, a := range f.Admins {
		path := fmt.Sprintf("admins/%d", i)
		if names[a.Username] {
			wrong.Add(path+"/username", "taken", "用户名重复，请换一个", "The user name is taken. Choose another.")
		}
		names[a.Username] = true
		if strings.TrimSpace(a.Name) == "" {
			wrong.Add(path+"/name", "required", "请填写姓名", "Give the person's name.")
		}
		for _, g := range a.Grants {
			have[g.Role]++
		}
		if !passwords.GoodPassword(a.Password, a.Username, places...) {
			wrong.Add(path+"/password", "weak_password", passwords.RuleZH, passwords.RuleEN)
		}
		policy.CheckUsername(wrong, path+"/username", a.Username)
	}
	sole := len(f.Admins) == 1 && domain.IsSoleAdmin(f.Admins[0].Grants)
	three := len(f.Admins) == 3 && !slices.ContainsFunc(domain.AdminRoles(), func(role string) bool { return have[role] != 1 })
	if !sole && !three {
		wrong.Add("admins", "three_admins", "系统、安全、审计三名管理员各设一人，或由一人全部兼任",
			"Name one system, one security and one audit administrator, or a sole administrator.")
	}
	if f.Director == policy.AdminDirects && (!sole || !domain.DoesCasework(f.Admins[0].Grants)) {
		wrong.Add("director", "no_casework", "管理员须一人管理并兼任值班员，才能当主任",
			"Only a sole administrator who also works the desk can be the director.")
	}
}

// foundOrganisations makes the township and its county where no list of
// divisions was imported before.
func (b *Box) foundOrganisations(ctx context.Context, f policy.Founding) error {
	level := domain.LevelTownship
	if len(f.Organisation) == 6 {
		level = domain.LevelCounty
	}
	p := b.Ledger.Policy.Load()
	var rows []lists.Division
	county := f.Organisation[:6]
	if _, ok := p.ByCode[county]; !ok && level == domain.LevelTownship {
		name := f.CountyName
		if name == "" {
			name = county
		}
		rows = append(rows, lists.Division{Code: county, Name: name, Level: domain.LevelCounty})
	}
	if _, ok := p.ByCode[f.Organisation]; !ok {
		row := lists.Division{Code: f.Organisation, Name: f.Name, Level: level}
		if level == domain.LevelTownship {
			row.Parent = county
		}
		rows = append(rows, row)
	}
	_, err := b.System.Lists.ImportDivisions(ctx, rows)
	return err
}

// newCodes draws break-glass codes and what is kept of them.
func newCodes() (codes, hashes []string) {
	hashes = make([]string, breakGlassKeys)
	codes = make([]string, breakGlassKeys)
	for i := range codes {
		codes[i] = rand.Text()[:12]
		hashes[i] = passwords.HashPassword(codes[i])
	}
	return codes, hashes
}
