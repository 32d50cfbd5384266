package simulation

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// catalogue is what the boxes tell their pages about kinds and codes.
var (
	catalogue struct {
		Kinds  []*domain.Definition
		Tables map[string][]struct{ Code string }
	}
	readCatalogue sync.Once
)

func kindOf(id string) *domain.Definition {
	return first(catalogue.Kinds, func(k *domain.Definition) bool { return k.ID == id })
}

func isCasework(k *domain.Definition) bool {
	return oneOf(k.Family, domain.FamilyEvent, domain.FamilyMediation, domain.FamilyPetition)
}

// isSimulated leaves out accounts, settings and the like, which are the stage and not the play.
func isSimulated(k *domain.Definition) bool {
	return isCasework(k) || oneOf(k.Family, domain.FamilyNotice, domain.FamilyRegister)
}

// action is an api.Action whose inputs are decoded.
type action struct {
	api.Action
	Inputs []domain.Field `json:"inputs"`
}

// form is one move while it is filled in and sent.
type form struct {
	move
	w    *world
	by   *person // nil for an outsider
	m    *matter // nil until a new matter is entered
	kind *domain.Definition
	page *page

	wanted         map[string]string // the choices of a move that is replayed
	shown          []domain.Field    // the fields that the form has
	fields, inputs object
	markers        []*marker
	free           bool // the person entered something that the server neither proposed nor listed as valid
	impossible     bool // a required input has nothing to choose from
}

// choose picks an option and notes it in the history. The first option is the default, which needs no note.
func (f *form) choose(key string, options ...string) string {
	if len(options) == 0 {
		return ""
	}
	picked := options[0]
	if want, ok := f.wanted[key]; ok && slices.Contains(options, want) {
		picked = want
	} else if f.w.mix != nil {
		picked = options[f.w.mix.IntN(len(options))]
	}
	if delete(f.choices, key); picked != options[0] {
		f.choices[key] = picked
	}
	return picked
}

func (f *form) rarely(key string) string { return f.choose(key, "", "", "", "", "", "yes") }

// chooseID picks a code or id by its symbol, so that random ids decide nothing.
func (f *form) chooseID(key, proposed string, ids []string) string {
	bySymbol := map[string]string{}
	for _, id := range ids {
		if symbol := cmp.Or(f.w.symbols[id], id); !isRandomID(symbol) {
			bySymbol[symbol] = id
		}
	}
	symbols := slices.Sorted(maps.Keys(bySymbol))
	if f.by != nil { // Most work stays within the township.
		near := filter(symbols, func(s string) bool { return strings.HasPrefix(s, f.by.box.name+".") })
		symbols = slices.Concat(near, symbols)
	}
	if proposed != "" {
		bySymbol["proposed"], symbols = proposed, append([]string{"proposed"}, symbols...)
	}
	return bySymbol[f.choose(key, symbols...)]
}

func isRandomID(s string) bool { return len(s) >= 22 && s != strings.ToLower(s) }

// options returns what a page lists for a field.
func (f *form) options(field domain.Field) (all []string) {
	switch {
	case field.Type == domain.TypeBool:
		return []string{"true", "false"}
	case field.Type == domain.TypeAccount || field.Table == "accounts" || field.Key == domain.FieldAccused:
		for _, p := range f.w.staff(f.by.box) {
			if field.Key != domain.FieldAccused || p != f.by {
				all = append(all, p.id)
			}
		}
	case oneOf(field.Type, domain.TypeOrg, domain.TypeOrgs) && f.by.box.code != fixture.County:
		for _, u := range units {
			if all = append(all, f.by.box.unit(u.Code)); u.Level == field.Key {
				return all[len(all)-1:]
			}
		}
	}
	for _, code := range first(f.kind.Tables, func(t domain.Table) bool { return t.ID == field.Table }).Codes {
		all = append(all, code.Code)
	}
	for _, code := range catalogue.Tables[field.Table] {
		all = append(all, code.Code)
	}
	return all
}

func typed(t domain.FieldType, value string) any {
	switch t {
	case domain.TypeBool:
		return value == "true"
	case domain.TypeCodes, domain.TypeOrgs, domain.TypeLabels:
		return []string{value}
	}
	return value
}

// organs are texts that the box compares with the names of authorities, so a marker will not do.
var organs = map[string]string{"review_organ": "绍兴市人民政府", "rereview_organ": "浙江省人民政府"}

// value invents what a person enters in a field.
func (f *form) value(path string, field domain.Field) any {
	when := f.w.now()
	if field.Future {
		when = when.AddDate(0, 0, 10)
	}
	switch {
	case field.Key == domain.FieldAccused:
		field.Type = domain.TypeCodes
	case organs[field.Key] != "":
		return organs[field.Key]
	case field.Mask == domain.MaskIDCard:
		return "330681198001010117"
	case field.Sealed() && field.Sensitivity == domain.SenseIdentity:
		return f.mark(path, field.Mask)
	case field.Sealed() && field.Mask != "": // After a comma the topic would be an address of its own, which no digest may contain.
		return topic + f.mark(path, "")
	case field.Sealed():
		return f.text(path)
	case oneOf(field.Type, domain.TypeLabel, domain.TypeLabels):
		return typed(field.Type, "名称"+f.matter)
	case field.Type == domain.TypeInt:
		return max(field.Min, 1)
	case field.Type == domain.TypeMoney:
		return 10000 * len(f.w.history)
	case field.Type == domain.TypeDate:
		return when.Format(time.DateOnly)
	case field.Type == domain.TypeTime:
		return when.UnixMilli()
	case field.Type == domain.TypePoint:
		return object{"lng": 120_400_000, "lat": 29_790_000}
	}
	picked := f.chooseID(path, field.Default, f.options(field))
	f.impossible = f.impossible || picked == ""
	return typed(field.Type, picked)
}

// fill enters a field, or two items of a group.
func (f *form) fill(path string, field domain.Field) {
	if field.Type != domain.TypeGroup {
		f.fields[path] = f.value(path, field)
		return
	}
	for item := range 2 {
		for _, part := range field.Fields {
			if part.Required || part.Mask == domain.MaskPhone || part.Type == domain.TypeMoney {
				f.fill(fmt.Sprintf("%s/%d/%s", path, item, part.Key), part)
			}
		}
	}
}

// offer shows a field. The person fills it in if that is usual, and otherwise by the seed's taste.
func (f *form) offer(field domain.Field, usual bool) {
	if field.Sensitivity == domain.SenseSecret && field.Key != domain.FieldAccused {
		return
	}
	f.shown = append(f.shown, field)
	_, wanted := f.wanted[field.Key]
	if field.Key == domain.FieldAccused { // It is asked once the matter is an accusation.
		wanted = false
	} else if x := f.w.mix; x != nil {
		chance := 0.15 / float64(len(f.shown)+2) * x.taste(field.Key)
		if decides(f.kind, field.Key) && (f.m != nil || !restricts(f.kind, field.Key) || x.IntN(4) == 0) {
			chance = 0.15 * x.taste(field.Key)
			if f.verb == "amend" {
				chance += 0.35
			}
		} else if f.m == nil {
			chance = 0 // The form for a new matter does not ask for its result.
		}
		wanted = x.Float64() < chance
	}
	if usual || wanted {
		f.fill(field.Key, field)
	}
	if wanted && !usual {
		f.free, f.choices[field.Key] = true, cmp.Or(f.choices[field.Key], "any")
	}
}

// decides reports whether the readers or the deadlines of a kind depend on a field.
func decides(kind *domain.Definition, key string) bool {
	return restricts(kind, key) || slices.ContainsFunc(kind.Clocks, func(c domain.Clock) bool { return c.Urgency == key })
}

func restricts(kind *domain.Definition, key string) bool {
	return slices.ContainsFunc(restrictions(kind), func(c domain.Condition) bool { return c.Field == key })
}

// fillAction fills in an action from what it declares.
func (f *form) fillAction(a action) {
	for _, input := range a.Inputs {
		if input.Required && !slices.ContainsFunc(a.Asks, func(k api.Ask) bool { return k.Key == input.Key }) {
			f.inputs[input.Key] = f.value("_"+input.Key, input)
		}
	}
	for _, k := range a.Asks {
		f.answer(a.Step, k)
	}
	for _, field := range f.kind.Fields {
		asked := first(a.Fields, func(s api.ActionField) bool { return s.Key == field.Key && s.Value == "" })
		if asked.Required && field.Key == "implemented" {
			field.Default = "true"
		}
		if asked.Key != "" || a.Effect == string(domain.Amend) {
			f.offer(field, asked.Required)
		}
	}
	for _, asked := range a.Fields {
		if field, ok := f.kind.FieldAt(asked.Key); ok && asked.Required && strings.Contains(asked.Key, "/") {
			f.fill(asked.Key, *field)
		}
	}
	if a.Effect == string(domain.Amend) && len(f.fields) == 0 {
		f.fill(f.shown[0].Key, f.shown[0])
	}
	if a.Effect == string(domain.FileDocument) {
		id := cmp.Or(a.Document, records.Text(f.inputs["document"]))
		for _, field := range first(f.kind.Documents, func(d domain.DocumentType) bool { return d.ID == id }).Fields {
			if field.Required {
				f.fill(fmt.Sprintf("documents/%s/%v/%s", id, cmp.Or(f.inputs["item"], 0), field.Key), field)
			}
		}
	}
}

func (f *form) answer(step string, k api.Ask) {
	if k.Lookup {
		f.by.must("GET", f.m.path("/steps/", step, "/choices/", k.Key), nil, &k)
	}
	switch {
	case f.inputs[k.Key] != nil: // Another choice has set it.
	case !k.Hidden && (k.Lookup || len(k.Choices) > 0):
		values, choices := []string{}, map[string]api.AskChoice{}
		for _, c := range k.Choices {
			value := fmt.Sprint(c.Value)
			if k.Key == "quote" { // The id of an operation differs from run to run.
				value = cmp.Or(records.Text(c.With["step"]), "dismiss")
			}
			for slices.Contains(values, value) {
				value += "+"
			}
			values, choices[value] = append(values, value), c
		}
		picked := f.chooseID(k.Key, records.Text(k.Value), values)
		f.impossible = f.impossible || picked == "" && k.Required
		if f.inputs[k.Key] = cmp.Or(choices[picked].Value, k.Value); oneOf(k.Type, "codes", "orgs") {
			f.inputs[k.Key] = strings.Fields(picked)
		}
		maps.Copy(f.inputs, choices[picked].With)
	case k.Value != nil:
		f.inputs[k.Key] = k.Value
	case k.Required:
		f.inputs[k.Key] = f.value(k.Key, domain.Field{Type: domain.FieldType(k.Type), Table: k.Table})
	}
}

// correct does what a refusal tells the person to do in this form, and reports whether there was any such thing.
func (f *form) correct(step domain.Step, problem *api.Problem) bool {
	before := fmt.Sprint(f.fields)
	gate := first(f.kind.Gates, func(g domain.Gate) bool { return g.ID == step.Gate })
	for _, wrong := range problem.Errors {
		rule := first(slices.Concat(step.Needs, gate.Rules), func(c domain.Condition) bool { return c.Message.In("zh") == wrong.Message })
		if rule.Message.ZH == "" {
			rule.Present = wrong.Field
		}
		f.satisfy(rule, "")
	}
	return fmt.Sprint(f.fields) != before
}

func (f *form) satisfy(c domain.Condition, item string) {
	for _, part := range slices.Concat(c.All, c.Any[:min(1, len(c.Any))]) {
		f.satisfy(part, item)
	}
	path := item + cmp.Or(c.Field, c.Present, c.Items, c.Every)
	field := f.field(path)
	switch {
	case field == nil:
	case len(c.In) > 0:
		f.fields[path] = typed(field.Type, c.In[0])
	case c.Pass == nil:
		if f.fields[path] == nil {
			f.fill(path, *field)
		}
	default:
		n := 0
		for ; f.has(fmt.Sprintf("%s/%d/%s", path, n, field.Fields[0].Key)); n++ {
			if c.Every != "" {
				f.satisfy(*c.Pass, fmt.Sprintf("%s/%d/", path, n))
			}
		}
		if added := fmt.Sprintf("%s/%d/", path, n); c.Items != "" {
			f.fill(added+field.Fields[0].Key, field.Fields[0])
			f.satisfy(*c.Pass, added)
		}
	}
}

func (f *form) has(path string) bool {
	_, stands := f.page.Fields[path]
	return stands || f.fields[path] != nil
}

// field returns the field at a path, or nil if the form does not have it.
func (f *form) field(path string) *domain.Field {
	key, _, nested := strings.Cut(path, "/")
	at := slices.IndexFunc(f.shown, func(s domain.Field) bool { return s.Key == key })
	switch {
	case at < 0:
		return nil
	case !nested:
		return &f.shown[at]
	}
	field, _ := f.kind.FieldAt(path)
	return field
}

// send submits the form until it is accepted, or the person can do no more about it. This is where rule 4 is judged.
func (f *form) send(step domain.Step, path string, body object, out any) bool {
	if (accuses(f.fields) || step.ID == "name") && f.field(domain.FieldAccused) != nil {
		f.satisfy(domain.Condition{Present: domain.FieldAccused}, "")
	}
	if f.impossible {
		return false
	}
	r := f.by.call("POST", path, body, out)
	for tries := 0; !r.ok() && tries < 4 && f.correct(step, r.problem); tries++ {
		r = f.by.call("POST", path, body, out)
	}
	if r.ok() {
		return true
	}
	f.w.refusal = r.Body.String()
	// A refusal is fair if it points at something that the person made up, or if it is for want of the county.
	fair := f.free || f.by.box.cut && r.Code == http.StatusServiceUnavailable
	code := r.problem.Code
	for _, wrong := range slices.Backward(r.problem.Errors) {
		code = wrong.Code + " " + wrong.Field
		fair = fair || f.field(wrong.Field) != nil || f.fields[wrong.Field] != nil || f.inputs[wrong.Field] == false ||
			f.m == nil && wrong.Code == "own_page" // No page offers the plain form for such a kind.
	}
	if !fair {
		f.w.fail(fmt.Sprintf("4 %s.%s is refused: %s", f.kind.ID, step.ID, code), "%s %v", r.problem.Detail, r.problem.Errors)
	}
	return false
}
