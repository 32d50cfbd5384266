package intake

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Report is a new matter from outside.
type Report struct {
	ID           envelope.RecordID
	Kind, Step   string
	Fields       map[string]any
	Open         map[string]any // reserved inputs, such as the start of its clocks
	Notes        []string       // what the source sent beside the fields
	Private      []string       // the same, where it identifies the reporter
	Remarks      []string       // what staff say to those who get it
	Words        string         // the story as it came, where Fields have it cut or added to
	Confidential bool           // the source asks for it
	Then         string         // a step without input that the box takes in the same request
	History      bool           // It tells of the past, so its words of danger do not ring.

	From envelope.RecordID // as in matter.Input

	about string // text of the matter that this one is an addition to
}

// TakeIn writes a report as one atomic request. A value that fits no field is kept as text.
func (in Intake) TakeIn(ctx context.Context, box policy.Caller, report Report) (*domain.Record, error) {
	drafts, err := in.draftReport(box, report)
	if err != nil {
		return nil, err
	}
	r, err := in.matters.CreateAll(ctx, drafts[0], drafts[1:])
	if err != nil {
		return nil, err
	}
	return r, in.offerAbove(ctx, r)
}

// draftReport drafts a report, and marks it for the screening.
func (in Intake) draftReport(box policy.Caller, report Report) ([]*matter.Draft, error) {
	def, _, known := in.matters.Ledger.Policy.Load().Kind(report.Kind)
	if !known {
		return nil, errs.ErrUnknownKind
	}
	report.clean()
	drafts, err := in.draft(box, def, report)
	if err != nil {
		return nil, err
	}
	drafts[0].Outside = &matter.Outside{Words: report.Words, Confidential: report.Confidential, History: report.History, About: report.about}
	return drafts, nil
}

// DraftSuccessor drafts a matter that takes the place of another, with the notes that came to that one from outside.
// People have read those, so nothing is held.
func (in Intake) DraftSuccessor(source *domain.Record, def *domain.Definition, report Report) (drafts []*matter.Draft, err error) {
	for _, e := range records.AppendedInOrder(source) {
		if e.Step != StepSignal && e.Step != StepToldMore || marks.Of(e) == marks.Reporter ||
			marks.Of(e) == marks.HasOutcome || marks.Of(e) == marks.Interim {
			continue
		}
		for _, sealed := range e.Sealed {
			if sealed.Path != domain.InNote || sealed.Part != seal.Full {
				continue
			}
			note, err := in.matters.Ledger.Open(source, sealed)
			if err != nil {
				return nil, err
			}
			report.Notes = append(report.Notes, note)
		}
	}
	report.clean()
	return in.draft(in.matters.Ledger.SystemCaller(source.Custodian), def, report)
}

// draft returns the creation of a report, followed by its notes.
func (in Intake) draft(box policy.Caller, def *domain.Definition, report Report) ([]*matter.Draft, error) {
	m := in.matters
	report.fit(def)
	d, err := m.DraftCreate(box, report.ID, report.Kind, report.Step, matter.Input{Fields: report.Fields, From: report.From})
	if wrong := new(errs.InputError); errors.As(err, &wrong) {
		report.setAside(def, wrong)
		report.fit(def)
		d, err = m.DraftCreate(box, report.ID, report.Kind, report.Step, matter.Input{Fields: report.Fields, From: report.From})
	}
	if err != nil {
		return nil, err
	}
	d.Open = report.Open
	notes, err := in.draftNotes(d, report.Notes, nil)
	private, failed := in.draftNotes(d, report.Private, marks.Reporter.Values())
	remarks, refused := in.draftNotes(d, report.Remarks, marks.Remark.Values())
	drafts := slices.Concat([]*matter.Draft{d}, remarks, notes, private)
	if err := errors.Join(err, failed, refused); err != nil || report.Then == "" {
		return drafts, err
	}
	then, err := m.DraftAfter(box, d, report.Then, matter.Input{})
	return append(drafts, then), err
}

func (in Intake) draftNotes(create *matter.Draft, texts []string, open map[string]any) (drafts []*matter.Draft, err error) {
	for _, text := range texts {
		for _, note := range chunks(text, matter.MaxNote) {
			d, err := in.matters.DraftAfter(create.Caller, create, StepSignal, matter.Input{Note: note})
			if err != nil {
				return nil, err
			}
			d.Open = open
			drafts = append(drafts, d)
		}
	}
	return drafts, nil
}

// cleanText removes the characters that no field takes.
func cleanText(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return -1
		}
		return r
	}, norm.NFC.String(text)))
}

// chunks splits a text into parts of at most size characters.
func chunks(text string, size int) (parts []string) {
	for part := range slices.Chunk([]rune(cleanText(text)), size) {
		if s := strings.TrimSpace(string(part)); s != "" {
			parts = append(parts, s)
		}
	}
	return parts
}

func (r *Report) clean() {
	r.Fields = maps.Clone(r.Fields)
	for path, value := range r.Fields {
		if text, is := value.(string); is {
			r.Fields[path] = cleanText(text)
		}
	}
	maps.DeleteFunc(r.Fields, func(_ string, value any) bool { return value == "" })
	if r.Fields[domain.FieldTitle] == nil {
		r.Fields[domain.FieldTitle] = "（没有标题）"
	}
}

// fit cuts the title and moves the end of an overlong text into notes.
func (r *Report) fit(def *domain.Definition) {
	for _, path := range []string{domain.FieldTitle, fieldContent} {
		field, known := def.FieldAt(path)
		text := []rune(records.Text(r.Fields[path]))
		if !known || field.Max == 0 || len(text) <= int(field.Max) {
			continue
		}
		r.Fields[path] = string(text[:field.Max])
		if path == fieldContent {
			text = text[field.Max:]
		}
		r.Notes = slices.Insert(slices.Clone(r.Notes), 0, string(text))
	}
}

// setAside keeps refused values as text: in the content, or privately if they identify somebody.
func (r *Report) setAside(def *domain.Definition, wrong *errs.InputError) {
	for _, w := range wrong.Fields {
		path := w.Path
		if _, given := r.Fields[path]; !given {
			path, _, _ = strings.Cut(path, "/")
		}
		if path == fieldContent || path == domain.FieldTitle || path == "type" {
			continue
		}
		text, isText := r.Fields[path].(string)
		delete(r.Fields, path)
		field, known := def.FieldAt(path)
		switch {
		case !isText:
		case !known || field.Sensitivity != domain.SenseIdentity:
			r.Fields[fieldContent] = strings.TrimSpace(records.Text(r.Fields[fieldContent]) + "\n" + text)
		default:
			r.Private = append(r.Private, field.Title.ZH+"："+text)
			if usable := usablePart(field, text); usable != "" {
				r.Fields[path] = usable
			}
		}
	}
}

// usablePart returns what a field can take of a refused value, such as the first of two telephones.
func usablePart(field *domain.Field, text string) string {
	switch field.Mask {
	case domain.MaskName:
		return chunks(text, int(field.Max))[0]
	case domain.MaskPhone:
		_, numbers := domain.SplitNumbers(text)
		if at := slices.IndexFunc(numbers, domain.ValidPhone); at >= 0 {
			return numbers[at]
		}
	}
	return ""
}
