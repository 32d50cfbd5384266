package archive

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// FileSection is the case, one of its parties or sessions, or one of its papers.
type FileSection struct {
	Title string     `json:"title"`
	Lines []FileLine `json:"lines"`
}

// FileLine is one value of a section.
type FileLine struct {
	Title string `json:"title"`
	Text  string `json:"text"`
}

// transcript writes out a case for a reader of another township. Names stay, and addresses and personal numbers are masked.
type transcript struct {
	viewer   *view.Viewer
	def      *domain.Definition
	record   *domain.Record
	sections []FileSection
	err      error // the first one
}

func transcribe(v *view.Viewer, def *domain.Definition, r *domain.Record) ([]FileSection, error) {
	t := &transcript{viewer: v, def: def, record: r}
	t.add(def.Title.In(v.Lang), "", def.Fields)
	for _, group := range def.Fields {
		for i := 0; group.Type == domain.TypeGroup && int64(i) < group.Max; i++ {
			t.add(fmt.Sprint(group.Title.In(v.Lang), " ", i+1), fmt.Sprint(group.Key, "/", i, "/"), group.Fields)
		}
	}
	for _, paper := range def.Documents {
		for _, filed := range r.Documents {
			if filed.Type == paper.ID && !filed.Void {
				t.add(paper.Title.In(v.Lang), fmt.Sprint("documents/", paper.ID, "/", filed.N, "/"), paper.Fields)
			}
		}
	}
	return t.sections, t.err
}

func (t *transcript) add(title, prefix string, fields []domain.Field) {
	section := FileSection{Title: title}
	for _, f := range fields {
		if f.Sensitivity == domain.SenseSecret || slices.Contains([]domain.FieldType{domain.TypeGroup, domain.TypePoint}, f.Type) {
			continue
		}
		if text := strings.TrimSpace(t.value(prefix+f.Key, &f)); text != "" {
			section.Lines = append(section.Lines, FileLine{Title: f.Title.In(t.viewer.Lang), Text: text})
		}
	}
	if len(section.Lines) > 0 {
		t.sections = append(t.sections, section)
	}
}

func (t *transcript) value(path string, f *domain.Field) string {
	if _, sealed := t.record.SealedAt(path, seal.Full); !sealed {
		return t.viewer.FieldText(t.def, path, t.record.Open[path])
	}
	text, err := t.viewer.Plain(t.def, t.record, path)
	if t.err == nil {
		t.err = err
	}
	if f.Mask != "" && f.Mask != domain.MaskName {
		return domain.MaskValue(f.Mask, text)
	}
	return domain.MaskText(text)
}
