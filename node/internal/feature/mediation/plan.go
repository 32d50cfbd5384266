package mediation

import (
	"errors"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

type values = map[string]any

// plan hands the values of one form to the steps that take them. A value that no step takes is refused, never dropped.
type plan struct {
	*service
	view   *view.Viewer
	def    *domain.Definition
	record *domain.Record
	given  values // by path, as they came
	left   values // what no step has taken yet
	inputs values
	note   string
	steps  []matter.PlannedStep
	wrong  errs.InputError
	failed error
}

func newPlan(s *service, v *view.Viewer, def *domain.Definition, r *domain.Record, in matter.Input) *plan {
	p := &plan{service: s, view: v, def: def, record: r, given: in.Fields, left: values{}, inputs: maps.Clone(in.Inputs), note: in.Note}
	maps.Copy(p.left, in.Fields)
	return p
}

func (p *plan) finish() ([]matter.PlannedStep, error) {
	for _, path := range slices.Concat(matter.SortedKeys(p.left), matter.SortedKeys(p.inputs)) {
		p.wrong.Add(path, "unknown_field", "这张表单没有这一项", "This form has no such field.")
	}
	if len(p.steps) == 0 && len(p.wrong.Fields) == 0 {
		p.wrong.Add("fields", "required", "没有要办的事", "The form says nothing to do.")
	}
	if p.failed != nil {
		return nil, p.failed
	}
	return p.steps, p.wrong.OrNil()
}

// tell gives the form's text for the citizen to the first step that ends the mediation, or closes a case whose answer is owed.
func (p *plan) tell(answer *string) {
	for i, planned := range p.steps {
		step, known := p.def.Step(planned.Step)
		if known && (step.ID == "close" || outward.OccasionOf(p.def, step, p.record.State) == outward.End) {
			p.steps[i].Input.Answer = answer
			return
		}
	}
	if answer != nil && *answer != "" {
		p.wrong.Add("answer", "no_reader", "这张表单没有对外答复可发", "This form has no answer to send.")
	}
}

// value returns what the form says at a path, or else what the case says.
func (p *plan) value(path string) any {
	if v, ok := p.given[path]; ok {
		return v
	}
	stored, err := p.app.Records.Show(p.view, p.record).Values(path)
	p.failed = errors.Join(p.failed, err)
	return stored[path]
}

func (p *plan) text(path string) string { return strings.TrimSpace(records.Text(p.value(path))) }

func (p *plan) number(path string) int64 { return whole(p.value(path)) }

// whole is 0 for what is no whole number. The step that takes such a value refuses it.
func whole(value any) int64 {
	switch n := value.(type) {
	case int64:
		return n
	case float64:
		if n == math.Trunc(n) {
			return int64(n)
		}
	}
	return 0
}

// input takes one input of the form.
func (p *plan) input(name string) any {
	v := p.inputs[name]
	delete(p.inputs, name)
	return v
}

// confirmed takes an input that is a tick.
func (p *plan) confirmed(name string) bool {
	v := p.input(name)
	on, isTick := v.(bool)
	if v != nil && !isTick {
		p.wrong.Add(name, "not_bool", "应为是或否", "It must be yes or no.")
	}
	return on
}

// require refuses the form unless it or the case has a value at the path.
func (p *plan) require(path string) {
	field, known := p.def.FieldAt(path) // The step that takes an unknown path refuses it.
	if v := p.value(path); known && (v == nil || v == "") {
		p.wrong.Add(path, "required", "请填写"+field.Title.In("zh"), "Fill in "+field.Title.EN+".")
	}
}

// items returns the paths of a group's items, those of the case and those that the form adds, each with its slash.
func (p *plan) items(group string) (paths []string) {
	numbers := p.record.Items(group)
	for path, v := range p.given {
		if parts := strings.Split(path, "/"); len(parts) == 3 && parts[0] == group && v != nil && v != "" {
			if n, err := strconv.Atoi(parts[1]); err == nil {
				numbers = append(numbers, n)
			}
		}
	}
	slices.Sort(numbers)
	for _, n := range slices.Compact(numbers) {
		paths = append(paths, group+"/"+strconv.Itoa(n)+"/")
	}
	return paths
}

// claim removes the values whose paths match from those that are left, and returns them.
func (p *plan) claim(match func(path string) bool) values {
	out := values{}
	for path, v := range p.left {
		if match(path) {
			out[path] = v
			delete(p.left, path)
		}
	}
	return out
}

func head(path string) string {
	key, _, _ := strings.Cut(path, "/")
	return key
}

// take plans a step with the values that it takes. The first step with a note gets the form's.
func (p *plan) take(id string, inputs values) *matter.Input {
	in := matter.Input{Fields: values{}, Inputs: inputs}
	if step, ok := p.def.Step(id); ok {
		in.Fields = p.claim(func(path string) bool { return step.Takes(head(path)) })
		if step.Note != "" {
			in.Note, p.note = p.note, ""
		}
	}
	p.steps = append(p.steps, matter.PlannedStep{Step: id, Input: in})
	return &p.steps[len(p.steps)-1].Input
}

// supplement records those of some fields that a step does not take under an older version of the kind.
func (p *plan) supplement(id string, keys ...string) {
	step, known := p.def.Step(id)
	fields := p.claim(func(path string) bool { return slices.Contains(keys, head(path)) && !(known && step.Takes(head(path))) })
	if len(fields) > 0 {
		in := matter.Input{Fields: fields, Inputs: values{"reason": "supplement"}}
		p.steps = append(p.steps, matter.PlannedStep{Step: "amend", Input: in})
	}
}

// nextItem returns the number of the next document of a type.
func (p *plan) nextItem(document string) (n int64) {
	for _, d := range p.record.Documents {
		if d.Type == document {
			n = max(n, d.N+1)
		}
	}
	return n
}

// file plans a step that files a document. What the form says about the document stands before what is known.
func (p *plan) file(step, document string, item int64, known values) {
	at := agreements.DocumentPath(document, item)
	in := p.take(step, values{"document": document, "item": item})
	for key, v := range known {
		if v != nil && v != "" {
			in.Fields[at+key] = v
		}
	}
	maps.Copy(in.Fields, p.claim(func(path string) bool { return strings.HasPrefix(path, at) }))
}

// fits reports whether the version of the kind has a step in the case's state.
func (p *plan) fits(id string) bool {
	step, known := p.def.Step(id)
	return known && domain.StepFits(p.def, step, p.record)
}

// stepOr returns the step if the version of the kind has it, and otherwise the step that files any document.
func (p *plan) stepOr(id string) string {
	if _, ok := p.def.Step(id); ok {
		return id
	}
	return "file"
}

func (p *plan) me() string { return p.app.Directory.StaffName(p.view.Caller.User) }

func day(ms int64) string { return time.UnixMilli(ms).In(records.Local).Format(time.DateOnly) }
