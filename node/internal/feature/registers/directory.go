package registers

import (
	"context"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	kindMediator = "mediator"
	// specialities is the code table in which entries say which disputes they know.
	specialities = "dispute_type"
	// columnTownship is no field. It says which township keeps an entry.
	columnTownship = "_township"
)

// directories list who helps with disputes. The whole county reads them. Unlike a shared
// library, each township lists its own people, so equal entries of two townships are not duplicates.
var directories = []string{kindMediator, "committee", "expert", "association"}

var townshipTitle = domain.Text{ZH: "乡镇（街道）", EN: "Township"}

func isDirectory(def *domain.Definition) bool { return slices.Contains(directories, def.ID) }

// spansCounty reports whether a directory holds the entries of several townships.
func spansCounty(p *policy.Policy, def *domain.Definition) bool {
	return isDirectory(def) && len(def.Shared) > 0 && len(p.MemberTenants()) > 1
}

// specialityWords returns an entry's dispute types together with their groups, their subtypes and the everyday
// words for them. Somebody who knows family disputes is then found by 继承.
func (b *Registers) specialityWords(def *domain.Definition, values map[string]any) (words []string) {
	table, known := b.app.Node.Catalog().Table(specialities)
	for _, f := range def.Fields {
		codes, _ := values[f.Key].([]string)
		if !known || f.Table != specialities || len(codes) == 0 {
			continue
		}
		for _, row := range table.Rows() {
			if !slices.Contains(codes, row.Code.Code) && !slices.Contains(codes, row.Parent) {
				continue
			}
			words = append(words, row.ZH, row.Also, row.Pinyin)
			if group, ok := table.Row(row.Parent); ok {
				words = append(words, group.ZH)
			}
		}
	}
	return words
}

// sharing brings the entries that were made under an earlier version of a directory under the version in force,
// which grants their keys to the county's members.
func (b *Registers) sharing() jobs.Consumer {
	return jobs.Consumer{Name: "registers.share", Kinds: directories, Scope: b.sharingScope, Rescan: b.eachDirectoryEntry, Handle: b.share}
}

func (b *Registers) sharingScope() (scope string, active bool, err error) {
	p, own := b.app.Node.Policy(), b.app.Node.Organisation()
	for _, kind := range directories {
		if def, _, known := p.Kind(kind); known && len(def.Shared) > 0 {
			scope += fmt.Sprint(kind, "@", def.Version, " ")
		}
	}
	return scope + fmt.Sprint(p.Seat(own).Term), scope != "" && b.app.Node.HoldsSeat(own), nil
}

func (b *Registers) eachDirectoryEntry(_ context.Context, visit func(envelope.RecordID) error) error {
	var lists [][]byte
	for _, kind := range directories {
		lists = append(lists, records.KeyOf("c", b.app.Node.Organisation(), kind))
	}
	for rows := b.app.Records.MergeIndexes(false, lists...); ; {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return err
		}
		if err := visit(hit.ID); err != nil {
			return err
		}
	}
}

func (b *Registers) share(ctx context.Context, r *domain.Record) error {
	now, ref, known := b.app.Node.Policy().Kind(r.Definition.ID)
	if !known || r.Custodian != b.app.Node.Organisation() || r.Definition.Version >= now.Version || r.Erased || !domain.IsShared(now, r) {
		return nil
	}
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts {
		return err
	}
	step, _ := records.StepOf(now, domain.Restate)
	return b.app.Commands.Transact(ctx, func(t *matter.Turn) error {
		op := &envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: step, Definition: ref,
			Actor: envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}}
		restated := r.Clone()
		restated.Definition = ref
		keys, err := t.Grants(op, restated)
		if err == nil {
			_, err = t.Stage(op, keys)
		}
		return err
	})
}
