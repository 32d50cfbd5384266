package wall

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/geo"
)

// Outlines of villages and grids are attachments of one settings record, so
// that journal, backup and check carry them like every other file. The
// newest attachment is in force while the record is active.

// MaxOutlines is the largest file of outlines in bytes.
const MaxOutlines = geo.MaxBytes

// outlineID is the one record of a township's outlines.
func (b *Wall) outlineID() envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/outline/1\x00" + b.app.Node.Organisation()))
	return envelope.RecordID(sum[:16])
}

// outline gives the record and the step that brought the outlines in force;
// nil when there are none.
func (b *Wall) outline() (*domain.Record, *domain.Entry, error) {
	r, err := b.app.Records.Record(b.outlineID())
	if errors.Is(err, errs.ErrNotFound) || err == nil && r.State != "active" {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	entries := records.AppendedInOrder(r)
	for i := range slices.Backward(entries) {
		if e := &entries[i]; e.Effect == domain.Attach {
			return r, e, nil
		}
	}
	return nil, nil, nil
}

func fileOf(r *domain.Record, e *domain.Entry) *domain.File {
	i := slices.IndexFunc(r.Files, func(f domain.File) bool { return f.Op == e.Op })
	return &r.Files[i] // the step that attached it stands
}

// outlineVersion changes with the outlines; "" without any.
func (b *Wall) outlineVersion() (string, error) {
	r, e, err := b.outline()
	if r == nil || err != nil {
		return "", err
	}
	return versionOf(fileOf(r, e)), nil
}

func versionOf(f *domain.File) string { return hex.EncodeToString(f.Hash[:])[2:18] }

// ImportOutlines puts the outlines of a GeoJSON file in force. What belongs
// to other townships is left out and named; one mistake in the rest refuses
// the file.
func (b *Wall) ImportOutlines(ctx context.Context, c policy.Caller, data []byte) (api.Outlines, error) {
	p := b.app.Node.Policy()
	areas, left, err := geo.ReadKnown(data, b.areaResolver(p))
	lie := geo.Check(areas, p.Centre)
	if err == nil && lie == geo.Elsewhere {
		err = &geo.Problem{
			Code: "elsewhere",
			Message: domain.Text{
				ZH: "这些图形不在各村（社区）的位置上，请核对文件和坐标系",
				EN: "These outlines do not lie where the villages are. Check the file and its coordinate system.",
			},
		}
	}
	var refused *geo.Problem
	if errors.As(err, &refused) {
		return api.Outlines{}, &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: refused.Code, Message: refused.Message}}}
	}
	if err != nil {
		return api.Outlines{}, err
	}
	if lie == geo.Shifted {
		geo.Straighten(areas)
	}
	body, err := geo.Write(areas)
	if err != nil {
		return api.Outlines{}, err
	}
	c.Key = "" // three steps; importing the same file twice does no harm
	id := b.outlineID()
	if _, err := b.app.Records.Record(id); errors.Is(err, errs.ErrNotFound) {
		_, err = b.app.Commands.CreateWith(ctx, c, id, records.KindOutline, "", matter.Input{}, nil)
		if err != nil {
			return api.Outlines{}, err
		}
	}
	r, err := b.app.Files.Attach(ctx, c, id, files.Upload{Name: "outlines.geojson", Media: "text/plain", Body: bytes.NewReader(body)})
	if err != nil {
		return api.Outlines{}, err
	}
	if r.State != "active" {
		if _, err := b.app.Commands.Step(ctx, c, id, "restore", "", matter.Input{}); err != nil {
			return api.Outlines{}, err
		}
	}
	out, err := b.Outlines()
	out.Straightened = lie == geo.Shifted
	for _, l := range left[:min(len(left), 20)] {
		out.Left = append(out.Left, l.Message.In(c.Lang))
	}
	return out, err
}

// areaResolver finds a village or grid of this box by code, name or former
// name; a name that two of them bear finds none.
func (b *Wall) areaResolver(p *policy.Policy) func(string) string {
	known := map[string]string{}
	put := func(text, code string) {
		if old, ok := known[text]; ok && old != code {
			code = ""
		}
		known[text] = code
	}
	for _, code := range p.Within(b.app.Node.Organisation()) {
		o := p.ByCode[code]
		if o == nil || o.Level != domain.LevelVillage && o.Level != domain.LevelGrid {
			continue
		}
		put(code, code)
		put(o.Name, code)
		for _, alias := range o.Aliases {
			put(alias, code)
		}
	}
	places := p.Places()
	return func(text string) string {
		if code, ok := known[text]; ok {
			return code
		}
		// As people shorten it, or behind its township: 枫源, 枫桥镇枫源村.
		if found := places.Find(text); len(found) == 1 {
			return known[found[0]]
		}
		return ""
	}
}

// RemoveOutlines has the walls draw without outlines again.
func (b *Wall) RemoveOutlines(ctx context.Context, c policy.Caller) error {
	r, _, err := b.outline()
	if err != nil {
		return err
	}
	if r == nil {
		return errs.ErrNotFound
	}
	_, err = b.app.Commands.Step(ctx, c, r.ID, "withdraw", "", matter.Input{})
	return err
}

// Outlines says which outlines are in force.
func (b *Wall) Outlines() (api.Outlines, error) {
	out := api.Outlines{Missing: []string{}}
	r, e, err := b.outline()
	if r == nil || err != nil {
		return out, err
	}
	f := fileOf(r, e)
	body, err := b.readOutlines(r, f)
	if err != nil {
		return out, err
	}
	drawn := map[string]bool{}
	areas, err := geo.Read(body, func(code string) string { return code })
	for _, a := range areas {
		drawn[a.Code] = true
	}
	p := b.app.Node.Policy()
	for _, code := range p.Within(b.app.Node.Organisation()) {
		if o := p.ByCode[code]; o != nil && o.Level == domain.LevelVillage && !drawn[code] {
			out.Missing = append(out.Missing, o.Name)
		}
	}
	out.Version, out.ImportedAt, out.ImportedBy, out.Areas, out.Size = versionOf(f), e.At, b.app.Directory.StaffName(e.Actor.User),
		len(areas), f.Size
	return out, err
}

// WallOutlines gives the GeoJSON in force; ErrNotFound without any.
func (b *Wall) WallOutlines() ([]byte, error) {
	r, e, err := b.outline()
	if err != nil {
		return nil, err
	}
	if r == nil {
		return nil, errs.ErrNotFound
	}
	return b.readOutlines(r, fileOf(r, e))
}

func (b *Wall) readOutlines(r *domain.Record, f *domain.File) ([]byte, error) {
	plain, err := b.app.Files.Open(b.app.Node.Policy(), r, *f)
	if err != nil {
		return nil, err
	}
	defer plain.Close()
	return io.ReadAll(plain)
}
