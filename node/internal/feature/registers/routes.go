package registers

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// RegisterList are the registers that a person reads.
type RegisterList struct {
	Items []Register `json:"items"`
}

// Register is one of them.
type Register struct {
	ID      string `json:"id"`
	Title   string `json:"title"`
	Entries int    `json:"entries"` // in use
	Due     int    `json:"due"`     // to be looked at again
	MayAdd  bool   `json:"may_add"`
	Places  bool   `json:"places,omitempty"` // its entries stand on the map
	Retired bool   `json:"retired,omitempty"`
}

// RegisterPage is a part of a register.
type RegisterPage struct {
	Columns []RegisterColumn `json:"columns"`
	Items   []RegisterEntry  `json:"items"`
	Found   int              `json:"found"` // with those that are not in Items
	// Without are the villages that have no entry, where each should have one.
	Without []string `json:"without,omitempty"`
}

// RegisterColumn is one of the table.
type RegisterColumn struct {
	Key   string `json:"key"`
	Title string `json:"title"`
	Extra bool   `json:"extra,omitempty"` // shown only when somebody chooses it
}

// RegisterEntry is one line.
type RegisterEntry struct {
	ID         string   `json:"id"`
	Title      string   `json:"title"`
	Cells      []string `json:"cells"` // by column
	Closed     bool     `json:"closed,omitempty"`
	StateTitle string   `json:"state_title"`
	LookBy     int64    `json:"look_by,omitempty"` // Unix ms
	Late       bool     `json:"late,omitempty"`    // that time is over
	Keeper     string   `json:"keeper,omitempty"`  // unit that looks at it then
	Step       string   `json:"step,omitempty"`    // by which the caller says that it is still right
	Twin       string   `json:"twin,omitempty"`    // the entry that says the same, into which this one is to be merged
	Implied    bool     `json:"implied,omitempty"` // a committee or mediator that has no entry; the id is the unit's or the person's
}

const (
	pageSize = 50
	mostPage = 10_000
)

func (b *Registers) routes() []route.Route {
	forStaff := func(r route.Route) route.Route {
		r.Method, r.Permission, r.Status = http.MethodGet, "registers", http.StatusOK
		for _, role := range domain.Roles() {
			if !domain.IsAdmin(role) {
				r.Who = append(r.Who, role)
			}
		}
		return r
	}
	forms := &route.State{Version: b.formsVersion}
	return []route.Route{
		route.New(forStaff(route.Route{Path: "/registers", ID: "listRegisters",
			Summary: "The registers that one reads, and how many entries are to be looked at again"}), b.list),
		route.New(forStaff(route.Route{Path: "/registers/entries", ID: "listRegisterEntries",
			Summary: "Entries of a register by words, pinyin or initials",
			Query: []route.Param{
				{Name: "register", Kind: route.Text, Max: 80, Required: true},
				{Name: "q", Kind: route.Text, Max: 100},
				{Name: "show", Kind: route.Text, Max: 8, Enum: []string{"open", "due", "closed"}},
				{Name: "limit", Kind: route.Whole, Max: mostPage},
				{Name: "extra", Kind: route.Boolean},
			}}), b.entries),
		route.New(route.Route{Right: forStaff(route.Route{}).Right, Method: route.Post, Path: "/registers/export", ID: "exportRegister",
			Repeat: route.Harmless, Answers: route.MediaExcel, Summary: "Entries of a register as a workbook, masked and audited"}, b.export),
		route.New(forStaff(route.Route{Path: "/registers/choices", ID: "listRegisterChoices",
			Summary: "Entries to choose from for a field, those that fit the matter first, with the reason",
			Query: []route.Param{
				{Name: "from", Kind: route.Text, Max: 400, Required: true},
				{Name: "q", Kind: route.Text, Max: 100},
				{Name: "fits", Kind: route.Text, Max: 2000},
			}}), b.choices),
		route.New(forStaff(route.Route{Path: "/registers/proposals", ID: "listProposals",
			Summary: "Who should have a matter, as registers know it, with the reason",
			Query: []route.Param{
				{Name: "record", Kind: route.Text, Max: 80, Required: true},
				{Name: "asks", Kind: route.Text, Max: 200, Required: true},
				{Name: "step", Kind: route.Text, Max: 80},
			}}), b.proposals),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/registers/proposals/draft", ID: "proposeForDraft",
			Repeat: route.Harmless, Summary: "The likely type, topic and units of a matter that is being written"},
			b.draftProposals),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/registers/duties", ID: "listShippedDuties",
			Summary: "The shipped list of responsibilities, with the township's own units"}, b.shippedDuties),
		route.New(route.Route{Right: route.Desk, Method: route.Put, Path: "/registers/duties", ID: "switchShippedDuty",
			Repeat: route.Harmless, Summary: "Turn a row of the shipped list of responsibilities off or on"}, b.switchDuty),
		route.New(forStaff(route.Route{Path: "/registers/near", ID: "listNearPlaces",
			Summary: "What registers have close to a matter, the nearest of each",
			Query:   []route.Param{{Name: "record", Kind: route.Text, Max: 80, Required: true}}}), b.near),
		route.New(forStaff(route.Route{Path: "/registers/places", ID: "listRegisterPlaces",
			Summary: "The entries of a register on the map",
			Query:   []route.Param{{Name: "register", Kind: route.Text, Max: 80, Required: true}}}), b.layer),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/registers/pictures", ID: "openPicture", Repeat: route.Harmless,
			Summary: "Open the picture of a camera; the audit keeps who looked and what for"}, b.open),
		route.New(forStaff(route.Route{Path: "/registers/due", ID: "listDueEntries",
			Summary: "Entries that the caller is to look at again, the oldest first"}), b.due),
		route.New(forStaff(route.Route{Path: "/registers/uses", ID: "listRegisterUses",
			Summary: "Matters that chose an entry, newest first, as far as one reads them",
			Query:   []route.Param{{Name: "entry", Kind: route.Text, Max: 80, Required: true}}}), b.uses),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/registers/form", ID: "getRegisterForm",
			State: forms, Summary: "A register as a form, to change it or to begin another one",
			Query: []route.Param{{Name: "register", Kind: route.Text, Max: 80, Required: true}}}, b.form),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/registers/form", ID: "putRegisterForm", Repeat: route.Answer,
			State: forms, Summary: "Check a form, or make a register of it"}, b.putForm),
	}
}

func callerOf(lang string) policy.Caller { return policy.Caller{Lang: lang} }

// reads reports whether a person reads a register of a tenant.
func (b *Registers) reads(c policy.Caller, def *domain.Definition, custodian string) bool {
	return lookup.See(b.app.Node.Policy(), c.Subject, def, &domain.Record{Custodian: custodian}).Sight >= domain.SightText && !c.Away
}

func (b *Registers) list(c *route.Call, _ route.None) (RegisterList, error) {
	p := b.app.Node.Policy()
	out := RegisterList{Items: []Register{}}
	custodian := p.HomeOf(c.Caller, b.app.Node.Organisation())
	now, _ := b.app.Node.Now()
	for _, id := range p.Registers() {
		def, _, _ := p.Kind(id)
		if !b.reads(c.Caller, def, custodian) {
			continue
		}
		found, err := b.listed(c.Context, def, custodian, "", func(e *entry) bool { return e.open })
		if err != nil {
			return out, err
		}
		item := Register{ID: id, Title: def.Title.In(c.Caller.Lang), Entries: len(found),
			MayAdd: mayAdd(c.Caller, def), Places: hasPlaces(def), Retired: retired(def)}
		for _, e := range found {
			if e.isDue(now) && !item.Retired {
				item.Due++
			}
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

func (e *entry) isDue(now int64) bool { return e.due <= now || e.twin != nil }

func mayAdd(c policy.Caller, def *domain.Definition) bool {
	for _, g := range c.Grants {
		if domain.MayCreate(def, g) {
			return true
		}
	}
	return false
}

// found has what was just written, too.
func (b *Registers) found(
	ctx context.Context, def *domain.Definition, custodian, typed string, wanted func(*entry) bool,
) ([]*entry, error) {
	if err := cmp.Or(ctx.Err(), b.app.Records.Refresh()); err != nil {
		return nil, err
	}
	pool := b.pool(custodian, def.ID)
	pool.mu.Lock()
	defer pool.mu.Unlock()
	if err := b.refresh(pool, def, custodian, false); err != nil {
		return nil, err
	}
	return pool.find(typed, wanted), nil
}

func (b *Registers) entries(c *route.Call, _ route.None) (RegisterPage, error) {
	out := RegisterPage{Columns: []RegisterColumn{}, Items: []RegisterEntry{}}
	p := b.app.Node.Policy()
	custodian := p.HomeOf(c.Caller, b.app.Node.Organisation())
	def, _, known := p.Kind(c.Query("register"))
	if !known || !policy.IsRegister(def) || !b.reads(c.Caller, def, custodian) {
		return out, errs.ErrNotFound
	}
	if err := b.app.Audit.Search(c.Caller, def.ID, c.Query("q")); err != nil {
		return out, err
	}
	now, _ := b.app.Node.Now()
	found, err := b.listed(c.Context, def, custodian, c.Query("q"), func(e *entry) bool {
		switch c.Query("show") {
		case "due":
			return e.open && e.isDue(now)
		case "closed":
			return !e.open
		}
		return e.open
	})
	if err != nil {
		return out, err
	}
	limit := int(cmp.Or(max(c.Whole("limit"), 0), pageSize))
	view := b.app.Views.For(c.Caller)
	for _, f := range columnsOf(def) {
		if extra := !slices.Contains(def.Columns, f.Key); !extra || c.Query("extra") == "true" {
			out.Columns = append(out.Columns, RegisterColumn{Key: f.Key, Title: f.Title.In(c.Caller.Lang), Extra: extra})
		}
	}
	if spansCounty(p, def) {
		out.Columns = slices.Insert(out.Columns, 1, RegisterColumn{Key: columnTownship, Title: townshipTitle.In(c.Caller.Lang)})
	}
	out.Found = len(found)
	keepers := keepersOf(p, def, custodian)
	for _, e := range found[:min(limit, len(found))] {
		line := RegisterEntry{ID: e.id.String(), Title: e.title, Closed: !e.open, StateTitle: view.StateTitle(def, e.state)}
		if e.due != records.NoDue {
			line.LookBy, line.Late = e.due, e.due <= now
		}
		if e.twin != nil {
			line.Twin = e.twin.id.String()
		}
		if line.Implied = e.implied; !e.implied {
			keepers.say(&line, c.Caller, e)
		}
		for _, column := range out.Columns {
			text := view.FieldText(def, column.Key, e.values[column.Key])
			if column.Key == columnTownship {
				text = p.Name(cmp.Or(e.from, custodian))
			}
			line.Cells = append(line.Cells, text)
		}
		out.Items = append(out.Items, line)
	}
	out.Without, err = b.without(c.Context, def, custodian)
	return out, err
}

// without names the villages that no entry in use stands for. A register that nobody has begun lacks none.
func (b *Registers) without(ctx context.Context, def *domain.Definition, custodian string) ([]string, error) {
	var names []string
	if f, ok := def.FieldAt(domain.FieldVillage); !ok || !f.Required || slices.Contains(notInEveryVillage, def.ID) {
		return nil, nil
	}
	found, err := b.found(ctx, def, custodian, "", func(e *entry) bool { return e.open })
	if err != nil || len(found) == 0 {
		return nil, err
	}
	there := map[string]bool{}
	for _, e := range found {
		there[records.Text(e.values[domain.FieldVillage])] = true
	}
	p := b.app.Node.Policy()
	for _, code := range p.Within(custodian) {
		if o := p.ByCode[code]; o != nil && o.Level == domain.LevelVillage && !o.Closed && !there[code] {
			names = append(names, o.Name)
		}
	}
	return names, nil
}

// notInEveryVillage are registers whose entries lie in a village, although no village has to have one.
var notInEveryVillage = []string{"sensor", "site", "danger_zone"}
