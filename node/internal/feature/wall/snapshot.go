package wall

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/screen"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

const (
	WallRows      = 12 // of each list
	wallTrendDays = 30
	wallRoster    = 3 // days ahead
)

// Walls remembers what the large screens said of themselves.
type Walls struct {
	mu   sync.Mutex
	seen map[string]api.Wall

	refused map[string]api.Refused // the last of each display
}

func (w *Walls) refuse(display string, r api.Refused) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.refused == nil {
		w.refused = map[string]api.Refused{}
	}
	w.refused[display] = r
}

// refusedOf is nil for a display that may call from wherever it did.
func (w *Walls) refusedOf(d display) *api.Refused {
	w.mu.Lock()
	defer w.mu.Unlock()
	r, called := w.refused[d.ID]
	if !called || screen.Within(d.Address, r.Address) {
		return nil
	}
	return &r
}

// wallView computes what a wall shows of one organisation.
type wallView struct {
	*viewer
	of      string
	tenants []view.Tenant // whose matters count
	room    bool          // the wall hangs among those on duty
	from    int64         // of the last thirty days
}

// Wall computes everything that the wall shows, from counters and lists cut
// at a fixed length. It holds codes, names of places and offices only: no
// text, no exact position, people on duty as 张*. of is the organisation
// whose figures are asked for, "" for the box's own; a county's box knows
// those of its townships too.
func (b *Wall) Wall(lang, of string) (api.WallSnapshot, error) { return b.snapshot(lang, of, false) }

func (b *Wall) snapshot(lang, of string, room bool) (api.WallSnapshot, error) {
	v, err := b.wallView(b.viewer(policy.Caller{Lang: lang}), of)
	if err != nil {
		return api.WallSnapshot{}, err
	}
	v.room = room
	head, err := b.app.Records.Head()
	out := api.WallSnapshot{
		Seq:        head,
		ServerTime: v.view.Now,
		Of:         v.of,
		OfName:     v.view.Policy.Name(v.of),
		Live:       []api.WallEvent{},
		Alarms:     []api.WallAlarm{},
		Roster:     []api.WallDuty{},
		Cards:      []api.WallCards{},
		Running:    []api.WallRunning{},
		Outlook:    b.outlooks.of(v.of, lang),
	}
	if err != nil {
		return out, err
	}
	if v.of == b.app.Node.Organisation() {
		out.Title = b.screens.Load().Title
	}
	for _, fill := range []func(*api.WallSnapshot) error{v.wallTenants, v.wallSections, v.wallCards, v.wallPlaces, v.wallLive,
		v.wallDuty, v.wallAlarms, v.wallMediation, v.wallDecisions, v.wallTopics} {
		if err := fill(&out); err != nil {
			return out, err
		}
	}
	if out.Warnings, err = incident.Warnings.Of(b.app)(v.of); err != nil {
		return out, err
	}
	for i := range out.Warnings { // A wall shows colour and headline.
		out.Warnings[i].Text, out.Warnings[i].Event = "", ""
	}
	if out.Outline, err = b.outlineVersion(); err != nil {
		return out, err
	}
	base, err := b.BaseMap()
	out.BaseMap = base.Version
	return out, err
}

// wallView looks at an organisation from this box: its own tenant, "" too, or
// a township below it.
func (b *Wall) wallView(by *viewer, of string) (*wallView, error) {
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	v := &wallView{viewer: by, of: cmp.Or(of, b.app.Node.Organisation()), from: by.view.Now - (wallTrendDays-1)*records.Day.Milliseconds()}
	if !slices.Contains(v.view.Policy.Tenants(b.app.Node.Organisation()), v.of) {
		return nil, errs.ErrNotFound
	}
	return v, nil
}

// wallTenants finds whose matters count, and up to when.
func (v *wallView) wallTenants(w *api.WallSnapshot) (err error) {
	v.tenants, err = v.view.TenantsOf(v.of)
	w.Cover = v.view.Cover(v.tenants, v.view.Now)
	return err
}

// wallDecisions counts the matters on which boxes acted apart and people of
// this tenant must decide.
func (v *wallView) wallDecisions(w *api.WallSnapshot) (err error) {
	w.ToDecide, err = v.app.Records.CountConflicts()
	return err
}

// eachDay visits a tenant's counter by day from a time up to now; rest are
// the parts of its key after the day.
func (v *viewer) eachDay(counter, tenant, kind string, from int64, visit func(date string, rest []string, n int64)) error {
	prefix := records.KeyOf(counter, tenant, kind)
	first := append(slices.Clip(prefix), records.DayOf(from)...)
	last := append(slices.Clip(prefix), records.DayOf(v.view.Now)+"~"...)
	return v.app.Records.EachCounterBetween(first, last, func(key []byte, n int64) error {
		parts := records.KeyParts(key[len(prefix):])
		visit(parts[0], parts[1:], n)
		return nil
	})
}

// wallSections fills the figures of each kind and sums them up.
func (v *wallView) wallSections(w *api.WallSnapshot) error {
	all := v.emptySection("", v.view.Say("全部事项", "All matters"))
	w.Sections = []api.WallSection{all}
	for _, kind := range v.view.Policy.Casework() {
		s := v.emptySection(kind, v.view.KindTitle(kind))
		for i := range v.tenants {
			if err := v.addTenant(&s, &v.tenants[i]); err != nil {
				return err
			}
		}
		if err := v.addTypes(&s); err != nil {
			return err
		}
		slices.SortFunc(s.Overdue, longestFirst)
		s.Overdue = s.Overdue[:min(len(s.Overdue), WallRows)]
		sumUp(&all, &s)
		w.Sections = append(w.Sections, s)
	}
	slices.SortFunc(all.Types, mostFirst)
	slices.SortFunc(all.Overdue, longestFirst)
	all.Overdue = all.Overdue[:min(len(all.Overdue), WallRows)]
	w.Sections[0] = all
	return nil
}

func (v *wallView) emptySection(kind, title string) api.WallSection {
	s := api.WallSection{
		Kind:     kind,
		Title:    title,
		Trend:    make([]api.WallDay, wallTrendDays),
		Types:    []api.FacetCount{},
		States:   []api.FacetCount{},
		Outcomes: []api.FacetCount{},
		Open:     map[string]int64{},
		Overdue:  []api.WallOverdue{},
	}
	for i := range s.Trend {
		at := v.from + int64(i)*records.Day.Milliseconds()
		s.Trend[i].Date, s.Trend[i].Unknown = time.UnixMilli(at).In(records.Local).Format("01-02"), v.unknown(records.DayOf(at))
	}
	s.Today.Unknown = v.unknown(records.DayOf(v.view.Now))
	return s
}

// unknown: nobody whose matters count was heard on the day.
func (v *wallView) unknown(day string) bool {
	return !slices.ContainsFunc(v.tenants, func(h view.Tenant) bool { return h.Knows(day) })
}

func mostFirst(a, b api.FacetCount) int {
	return cmp.Or(cmp.Compare(b.Count, a.Count), strings.Compare(a.Code, b.Code))
}

func longestFirst(a, b api.WallOverdue) int {
	return cmp.Or(cmp.Compare(a.DueAt, b.DueAt), strings.Compare(a.ID, b.ID))
}

// sumUp adds a kind to the figures of all: its types there are the kinds.
func sumUp(all, s *api.WallSection) {
	reported := int64(0)
	for i, d := range s.Trend {
		all.Trend[i].Reported += d.Reported
		all.Trend[i].Closed += d.Closed
		reported += d.Reported
	}
	all.Today.Reported += s.Today.Reported
	all.Today.Closed += s.Today.Closed
	all.Today.Open += s.Today.Open
	all.Today.Overdue += s.Today.Overdue
	all.Types = append(all.Types, api.FacetCount{Code: s.Kind, Text: s.Title, Count: reported})
	all.States = append(all.States, api.FacetCount{Code: s.Kind, Text: s.Title, Count: s.Today.Open})
	for place, n := range s.Open {
		all.Open[place] += n
	}
	all.Overdue = append(all.Overdue, s.Overdue...)
}

// addTenant adds what one tenant reported, closed, has open and overdue.
func (v *wallView) addTenant(s *api.WallSection, h *view.Tenant) error {
	days := map[string]*api.WallDay{}
	for i := range s.Trend {
		days[records.DayOf(v.from+int64(i)*records.Day.Milliseconds())] = &s.Trend[i]
	}
	today := records.DayOf(v.view.Now)
	var now api.WallToday
	err := v.eachDay("d", h.Code, s.Kind, v.from, func(date string, _ []string, n int64) {
		days[date].Reported += n
		if date == today {
			now.Reported += n
		}
	})
	if err != nil {
		return err
	}
	err = v.eachDay("x", h.Code, s.Kind, v.from, func(date string, _ []string, n int64) {
		days[date].Closed += n
		if date == today {
			now.Closed += n
		}
	})
	if err != nil {
		return err
	}
	if now.Open, err = v.addStates(s, h.Code); err != nil {
		return err
	}
	if now.Overdue, err = v.app.Records.CountOverdue(h.Code, s.Kind, v.view.Now); err != nil {
		return err
	}
	s.Today.Reported += now.Reported
	s.Today.Closed += now.Closed
	s.Today.Open += now.Open
	s.Today.Overdue += now.Overdue
	h.Add(now)
	if h.Code != v.of {
		s.Open[h.Code] += now.Open
	}
	return v.addOverdue(s, h.Code)
}

// addStates adds a tenant's open matters to the states of a kind and counts
// them.
func (v *wallView) addStates(s *api.WallSection, tenant string) (open int64, err error) {
	states, open, err := v.openOf(tenant, s.Kind)
	for _, f := range states {
		if at := slices.IndexFunc(s.States, func(known api.FacetCount) bool { return known.Code == f.Code }); at >= 0 {
			s.States[at].Count += f.Count
		} else {
			s.States = append(s.States, f)
		}
	}
	return open, err
}

// openOf counts a tenant's open records of a kind, by state in the order in
// which matters pass them; a state without any is there with 0.
func (v *viewer) openOf(tenant, kind string) (states []api.FacetCount, total int64, err error) {
	def, _, ok := v.view.Policy.Kind(kind)
	if !ok {
		return nil, 0, nil
	}
	counts := map[string]int64{}
	err = v.view.AddBy(counts, records.KeyOf("s", tenant, kind))
	for i := range def.States {
		if s := &def.States[i]; !status.PhaseOf(def, s.ID).Final() {
			states = append(states, api.FacetCount{Code: s.ID, Text: s.Title.In(v.view.Lang), Count: counts[s.ID]})
			total += counts[s.ID]
		}
	}
	return states, total, err
}

// addTypes counts what came up and how it ended in the last thirty days.
func (v *wallView) addTypes(s *api.WallSection) error {
	def, _, ok := v.view.Policy.Kind(s.Kind)
	if !ok {
		return nil
	}
	for _, facet := range []struct {
		counter, field string
		into           *[]api.FacetCount
	}{{"y", def.Search.Type, &s.Types}, {"xo", def.Search.Outcome, &s.Outcomes}} {
		sums := map[string]int64{}
		for _, h := range v.tenants {
			err := v.eachDay(facet.counter, h.Code, s.Kind, v.from, func(_ string, rest []string, n int64) { sums[rest[0]] += n })
			if err != nil {
				return err
			}
		}
		for code, n := range sums {
			*facet.into = append(*facet.into, api.FacetCount{Code: code, Text: v.view.FieldText(def, facet.field, code), Count: n})
		}
		slices.SortFunc(*facet.into, mostFirst)
	}
	return nil
}

// addOverdue lists what a tenant has overdue for longest.
func (v *wallView) addOverdue(s *api.WallSection, tenant string) error {
	most := len(s.Overdue) + WallRows
	for h, err := range v.app.Records.Walk(records.KeyOf("o", tenant, s.Kind), nil, false) {
		if err != nil || len(s.Overdue) == most || ledger.DueOfKey(h.Key) > v.view.Now {
			return err
		}
		r, err := v.app.Records.Record(h.ID)
		if err != nil {
			return err
		}
		def, ok, err := v.shownOnWall(r)
		if err != nil {
			return err
		}
		if !ok {
			continue
		}
		clocks, err := v.view.Clocks(def, r)
		if err != nil {
			return err
		}
		if c := view.Nearest(clocks); c != nil {
			s.Overdue = append(
				s.Overdue,
				api.WallOverdue{ID: r.ID.String(), KindTitle: s.Title, TypeText: v.view.FieldText(def, def.Search.Type, r.Text(def.Search.Type)),
					VillageName: v.view.Policy.Name(
						r.Text(domain.FieldVillage),
					), HolderName: v.view.Policy.Name(status.Turn(r)), DueAt: c.DueAt, State: c.State, ClockTitle: c.Title},
			)
		}
	}
	return nil
}

// wallPlaces lists what the map shows: the townships of a county, or else
// the villages.
func (v *wallView) wallPlaces(w *api.WallSnapshot) error {
	w.Places = []api.WallPlace{}
	for _, h := range v.tenants[1:] {
		w.Places = append(w.Places, v.view.Place(h))
	}
	if len(w.Places) > 0 {
		return nil
	}
	within := v.view.Policy.Within(v.of)
	today := map[string]int64{}
	for i := range w.Sections[1:] {
		s := &w.Sections[i+1]
		open, err := v.view.InVillages(v.of, records.KeyOf("vo", s.Kind))
		if err != nil {
			return err
		}
		reported, err := v.view.InVillages(v.of, records.KeyOf("vd", s.Kind, records.DayOf(v.view.Now)))
		if err != nil {
			return err
		}
		maps.Copy(s.Open, open)
		for code, n := range reported {
			today[code] += n
		}
		maps.DeleteFunc(s.Open, func(code string, _ int64) bool { return !slices.Contains(within, code) })
		for code, n := range s.Open {
			w.Sections[0].Open[code] += n
		}
	}
	for _, code := range slices.SortedFunc(slices.Values(within), v.view.Policy.Compare) {
		if o := v.view.Policy.ByCode[code]; o != nil && o.Level == domain.LevelVillage && (!o.Closed || w.Sections[0].Open[code] > 0) {
			name := policy.MarkedName(v.view.Policy, code).In(v.view.Lang)
			place := api.WallPlace{Code: code, Name: name, Level: o.Level, Lng: o.Lng, Lat: o.Lat, Reach: string(v.tenants[0].Reach)}
			open, reported := w.Sections[0].Open[code], today[code]
			if v.tenants[0].Known() {
				place.Open = &open
			}
			if v.tenants[0].Knows(records.DayOf(v.view.Now)) {
				place.Reported = &reported
			}
			w.Places = append(w.Places, place)
		}
	}
	return nil
}

// shownOnWall leaves out what is restricted, taken back, about one of the staff, or part of an import that has not come in yet.
func (v *viewer) shownOnWall(r *domain.Record) (*domain.Definition, bool, error) {
	def, _ := v.view.Policy.Definition(r.Definition)
	if released.Withheld(def, r) || r.Merged() || v.app.Records.Protection.IsDiscreet(def, r) {
		return nil, false, nil
	}
	in, err := v.app.Records.InEffect(r)
	return def, in, err
}

// wallLive lists the newest events. The index holds those of the whole county, so the search for a quiet township's ends somewhere:
// it covers the last week however busy the others were, and at least WallScan events.
func (v *wallView) wallLive(w *api.WallSnapshot) error {
	read, lastWeek := 0, v.view.Now-7*records.Day.Milliseconds()
	for h, err := range v.app.Records.Walk(records.KeyOf("k", "event"), nil, true) {
		if read++; err != nil || len(w.Live) == WallRows || read > view.WallScan && ledger.DueOfKey(h.Key) < lastWeek {
			return err
		}
		r, err := v.app.Records.Record(h.ID)
		if err != nil {
			return err
		}
		def, ok, err := v.shownOnWall(r)
		if err != nil {
			return err
		}
		if ok && slices.ContainsFunc(v.tenants, func(h view.Tenant) bool { return h.Code == r.Custodian }) {
			w.Live = append(w.Live, v.wallEvent(def, r))
		}
	}
	return nil
}

func (v *viewer) wallEvent(def *domain.Definition, r *domain.Record) api.WallEvent {
	e := api.WallEvent{
		ID:         r.ID.String(),
		At:         r.CreatedAt,
		KindTitle:  def.Title.In(v.view.Lang),
		TypeText:   v.view.FieldText(def, def.Search.Type, r.Text(def.Search.Type)),
		Urgency:    r.Text("urgency"),
		Village:    r.Text(domain.FieldVillage),
		StateTitle: v.view.StateTitle(def, r.State),
		Lng:        r.Int("point/lng"),
		Lat:        r.Int("point/lat"),
	}
	e.VillageName = v.view.Policy.Name(e.Village)
	e.Tone, e.InHand = status.Colour(def, r.State), status.PhaseOf(def, r.State).InHand()
	return e
}

// wallDuty tells who is on duty in this tenant now and in the next days.
func (v *wallView) wallDuty(w *api.WallSnapshot) error {
	w.Duty.Staff = []string{}
	if v.of != v.app.Node.Organisation() {
		return nil
	}
	now, err := roster.For(v.app, v.view).Now()
	if err != nil {
		return err
	}
	if now.Shift != nil {
		w.Duty = v.wallShift(now.Shift)
	}
	shifts, err := roster.Of(v.app).Shifts(v.view.Now-records.Day.Milliseconds(), v.view.Now+wallRoster*records.Day.Milliseconds())
	for _, r := range shifts {
		if s := roster.For(v.app, v.view).Shift(r); s.End > v.view.Now && s.State != "cancelled" && s.State != "handed_over" {
			w.Roster = append(w.Roster, v.wallShift(&s))
		}
	}
	return err
}

func (v *wallView) wallShift(s *api.Shift) api.WallDuty {
	out := api.WallDuty{Slot: s.Slot, Start: s.Start, End: s.End, State: s.State, Staff: []string{}}
	if s.Leader != nil {
		out.Leader = domain.MaskValue(domain.MaskName, s.Leader.Name)
	}
	for _, u := range s.Staff {
		out.Staff = append(out.Staff, domain.MaskValue(domain.MaskName, u.Name))
	}
	if v.room {
		out.Phone, out.People = s.Phone, v.crew(s)
	}
	return out
}

// wallCards counts the cards that stand against units, red ones first.
func (v *wallView) wallCards(w *api.WallSnapshot) error {
	sums := map[string]*api.WallCards{}
	codes := v.codes()
	err := v.view.EachMark(codes, func(m ledger.Mark) {
		worst := map[string]string{} // A matter counts once for each unit.
		for _, c := range m.Cards {
			if !c.Lifted && worst[c.Against] != records.Red {
				worst[c.Against] = c.Colour
			}
		}
		for unit, colour := range worst {
			at := slices.Index(codes, v.view.Policy.TenantOf(unit))
			if at < 0 {
				continue
			}
			if sums[unit] == nil {
				sums[unit] = &api.WallCards{Name: v.view.Policy.Name(unit)}
			}
			if colour == records.Red {
				sums[unit].Red++
				v.tenants[at].Red++
			} else {
				sums[unit].Yellow++
				v.tenants[at].Yellow++
			}
		}
	})
	if err != nil {
		return err
	}
	for _, code := range slices.SortedFunc(maps.Keys(sums), v.view.Policy.Compare) {
		w.Cards = append(w.Cards, *sums[code])
	}
	slices.SortStableFunc(w.Cards, func(a, b api.WallCards) int {
		return cmp.Or(cmp.Compare(b.Red, a.Red), cmp.Compare(b.Yellow, a.Yellow))
	})
	w.Cards = w.Cards[:min(len(w.Cards), WallRows)]
	return nil
}

// wallAlarms lists what nobody has acknowledged yet, and the emergency that is being dealt with.
func (v *wallView) wallAlarms(w *api.WallSnapshot) error {
	ranked, err := v.view.RankedAlarms(WallRows)
	if err != nil {
		return err
	}
	w.AlarmsRaised, w.AlarmsTaken = ranked.Raised, ranked.Acknowledged
	second, err := v.view.Second()
	if err != nil {
		return err
	}
	for _, r := range ranked.First {
		if r.State != "raised" {
			break
		}
		a, err := v.wallAlarm(r)
		if err != nil {
			return err
		}
		if a.Call = view.CallOver(r, second); a.Call != nil {
			a.Call.ID, a.Call.Phone, a.Call.Name = "", "", v.named(a.Call.Name)
		}
		w.Alarms = append(w.Alarms, a)
	}
	return v.wallEmergencies(w, ranked.First)
}

// sourceOf is the matter that an alarm is about; nil when there is none that
// the wall may show.
func (v *viewer) sourceOf(alarm *domain.Record) (*domain.Record, *domain.Definition, error) {
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil {
		return nil, nil, nil
	}
	r, err := v.app.Records.Record(id)
	if err != nil {
		return nil, nil, err
	}
	def, ok, err := v.shownOnWall(r)
	if !ok || err != nil {
		return nil, nil, err
	}
	return r, def, nil
}

// wallAlarm says what is wrong and where; of a restricted matter only that
// something is.
func (v *viewer) wallAlarm(alarm *domain.Record) (api.WallAlarm, error) {
	title, err := v.view.AlarmTitle(alarm)
	if err != nil {
		return api.WallAlarm{}, err
	}
	a := api.WallAlarm{ID: alarm.ID.String(), Level: alarm.Int("level"), Title: title,
		RaisedAt: records.LastRaised(alarm), Village: alarm.Text(domain.FieldVillage)}
	if t := alarm.Text("target"); t != "" {
		a.TargetName = v.view.Policy.Name(t)
	}
	r, def, err := v.sourceOf(alarm)
	if err != nil {
		return a, err
	}
	if r != nil {
		switch records.AlarmRank(alarm) {
		case records.RankCry: // Its title says so.
		case records.RankLifeAtRisk:
			a.TypeText = v.cryTitle()
		default:
			a.TypeText = v.view.FieldText(def, def.Search.Type, r.Text(def.Search.Type))
		}
		a.Village = cmp.Or(a.Village, r.Text(domain.FieldVillage))
	}
	if a.Village != "" {
		a.VillageName = v.view.Policy.Name(a.Village)
	}
	return a, nil
}

// wallMediation counts this month's mediation.
func (v *wallView) wallMediation(w *api.WallSnapshot) error {
	if at := slices.IndexFunc(w.Sections, func(s api.WallSection) bool { return s.Kind == "mediation" }); at >= 0 {
		w.Mediation.Open = w.Sections[at].Today.Open
	}
	y, m, _ := time.UnixMilli(v.view.Now).In(records.Local).Date()
	first := time.Date(y, m, 1, 0, 0, 0, 0, records.Local).UnixMilli()
	for _, h := range v.tenants {
		if err := v.eachDay("x", h.Code, "mediation", first, func(_ string, _ []string, n int64) { w.Mediation.Closed += n }); err != nil {
			return err
		}
		err := v.eachDay("xo", h.Code, "mediation", first, func(_ string, rest []string, n int64) {
			if rest[0] == "written" || rest[0] == "oral" {
				w.Mediation.Success += n
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// withhold leaves out of a snapshot what none of its pages shows: what
// visitors do not see does not leave the box for their screen.
func withhold(w *api.WallSnapshot) {
	shown := func(panel string) bool {
		return slices.ContainsFunc(w.Screen.Pages, func(p api.WallPage) bool { return slices.Contains(p.Panels, panel) })
	}
	if !shown("live") {
		w.Live = []api.WallEvent{}
	}
	if !shown("mediation") {
		w.Mediation = api.WallMediation{}
	}
	if o := w.Outlook; o != nil {
		w.Outlook = &api.WallOutlook{Hours: o.Hours, Week: o.Week, Rates: o.Rates, Mediation: o.Mediation, Forces: []api.WallForce{},
			Marks: []api.WallMark{}, Year: o.Year, Profile: o.Profile}
		if shown("example") {
			w.Outlook.Example = o.Example
		}
	}
	w.Duty, w.Roster, w.Cards, w.Incident, w.ToDecide = api.WallDuty{Staff: []string{}}, []api.WallDuty{}, []api.WallCards{}, nil, 0
	// An emergency is for the desk, which has a bell of its own.
	w.Running, w.Alarms, w.AlarmsRaised, w.AlarmsTaken = []api.WallRunning{}, []api.WallAlarm{}, 0, 0
	w.Situation = nil
	w.Live = slices.DeleteFunc(slices.Clone(w.Live), func(e api.WallEvent) bool { return e.Urgency == records.UrgencyEmergency || e.Cry })
	w.Sections = slices.DeleteFunc(slices.Clone(w.Sections), func(s api.WallSection) bool { return s.Kind == records.KindIncident })
	for i := range w.Sections {
		s := &w.Sections[i]
		s.Types = slices.DeleteFunc(slices.Clone(s.Types), func(c api.FacetCount) bool { return c.Code == records.KindIncident })
		for panel, list := range map[string]*[]api.FacetCount{"types": &s.Types, "states": &s.States, "outcomes": &s.Outcomes} {
			if !shown(panel) {
				*list = []api.FacetCount{}
			}
		}
		if !shown("overdue") {
			s.Overdue = []api.WallOverdue{}
		}
	}
}

// WallBeat keeps what a wall says of itself, under the name of its display
// and its address.
func (b *Wall) WallBeat(token, address string, beat api.WallBeat) {
	now, _ := b.app.Node.Now()
	d, _ := b.displayOf(token)
	name := strings.TrimSpace(d.Name + " " + address)
	b.walls.mu.Lock()
	defer b.walls.mu.Unlock()
	if b.walls.seen == nil || len(b.walls.seen) > 100 {
		b.walls.seen = map[string]api.Wall{}
	}
	b.walls.seen[name] = api.Wall{
		Name:    name,
		SeenAt:  now,
		Audio:   beat.Audio,
		Layout:  beat.Layout,
		Version: beat.Version,
		Tried:   beat.Tried,
		Display: d.ID,
	}
}

func (b *Wall) WallList() []api.Wall {
	b.walls.mu.Lock()
	defer b.walls.mu.Unlock()
	out := []api.Wall{}
	for _, w := range b.walls.seen {
		out = append(out, w)
	}
	slices.SortFunc(out, func(a, b api.Wall) int { return strings.Compare(a.Name, b.Name) })
	return out
}

// lastBeat is of the page of a display that was heard last, nil when none was.
func (b *Wall) lastBeat(display string) (last *api.Wall) {
	for _, w := range b.WallList() {
		if w.Display == display && (last == nil || w.SeenAt > last.SeenAt) {
			last = &w
		}
	}
	return last
}

// wallsMissed is after how long a wall counts as switched off; each speaks
// once a minute.
const wallsMissed = 3 * time.Minute

// DisplaysHeard counts the displays, and those of them that are heard.
func (b *Wall) DisplaysHeard() (all, heard int) {
	now, _ := b.app.Node.Now()
	for _, d := range b.screens.Load().Displays {
		all++
		if w := b.lastBeat(d.ID); w != nil && now-w.SeenAt <= wallsMissed.Milliseconds() {
			heard++
		}
	}
	return all, heard
}

// WallCheck names the walls that hang and cannot be heard.
func (b *Wall) WallCheck() []health.Check {
	now, _ := b.app.Node.Now()
	var on, mute []string
	for _, w := range b.WallList() {
		if now-w.SeenAt > wallsMissed.Milliseconds() {
			continue
		}
		on = append(on, w.Name)
		if w.Audio != "on" {
			mute = append(mute, w.Name)
		}
	}
	switch {
	case len(on) == 0:
		return nil
	case len(mute) == 0:
		return []health.Check{{Name: "walls", OK: true, Text: health.Say("%d 块大屏都能发声", "%d walls can be heard", len(on))}}
	}
	return []health.Check{
		{
			Name: "walls",
			OK:   false,
			Text: health.Say(
				"不能发声：%s。请在大屏上点击一次，或按“大屏”页给出的命令启动浏览器",
				"no sound: %s. Click once on the wall, or start its browser as the page of displays says",
				strings.Join(mute, "、"),
			),
		},
	}
}
