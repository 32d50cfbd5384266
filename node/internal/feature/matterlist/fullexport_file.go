package matterlist

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// fullColumns are those of the masked list, and three more.
var fullColumns = slices.Concat(exportColumns,
	[]domain.Text{{ZH: "身份证号", EN: "ID numbers"}, {ZH: "住址", EN: "Addresses"}, {ZH: "发生地点", EN: "Place"}})

// chooseForExport returns the matters of a request in order, and counts them into it.
func (s *selection) chooseForExport(ctx context.Context, q *exportRequest, in FullExportInput) ([]envelope.RecordID, error) {
	ids, err := s.exported(ctx, in.List)
	if err != nil {
		return nil, err
	}
	var chosen []envelope.RecordID
	seen, inFull := map[string]bool{}, false
	q.Kinds = map[string]int{}
	for _, id := range ids {
		f, ok, err := s.found(id)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		if !ok || seen[id] || f.Sight == domain.SightNone || f.Record.Erased || !policy.IsMatter(f.Def) {
			continue
		}
		if seen[id] = true; domain.Accuses(f.Def, f.Record) {
			if !in.Accusations {
				q.LeftOut++
				continue
			}
			q.Accusations = append(q.Accusations, f.Record.ID)
		}
		chosen, inFull = append(chosen, f.Record.ID), inFull || leavesInFull(f)
		q.Kinds[f.Def.ID]++
	}
	if !inFull {
		return nil, errs.Wrong("list", "nothing_in_full", "清单里没有您可以导出完整信息的事项。限制知悉的事项只导出类别，检举控告须另行勾选",
			"You can export no matter of this list in full. Restricted matters stand by their type, and accusations have to be ticked.")
	}
	return chosen, nil
}

// leavesInFull reports whether a matter's people are written in full: the reader could reveal them one by one, and it
// is not restricted. Accusations are restricted too, but are only here when they were asked for.
func leavesInFull(f lookup.Found) bool {
	return f.Sight >= domain.SightTeam && (domain.Accuses(f.Def, f.Record) || !domain.Restricted(f.Def, f.Record))
}

// exportFile writes the workbook with the rights that both people have now. It is given out only once the audit has its entry.
func (b *lists) exportFile(c *route.Call, id envelope.RecordID, _ route.None) (file route.File, err error) {
	v := b.viewer(c.Caller)
	q, err := b.exportFor(v.view, id)
	if err != nil || q.AskedBy != c.Caller.User {
		return file, cmp.Or(err, errs.ErrForbidden)
	}
	if stands, err := b.decides(v.view.Policy, q.DecidedBy, q); !stands || q.State != exportAgreed {
		return file, cmp.Or(err, errs.Wrong("id", "not_agreed", "这份申请没有获得同意，或者审批人已无权审批",
			"Nobody has agreed to this request, or whoever did has lost the right to."))
	}
	var ids []envelope.RecordID
	if err := b.getSealed(bucketExportRows, id, &ids); err != nil {
		return file, err
	}
	var rows [][]sheet.Cell
	accusations := 0
	for _, id := range ids {
		f, err := v.view.Found(id)
		if errors.Is(err, errs.ErrNotFound) || err == nil && (f.Sight == domain.SightNone || f.Record.Erased) {
			continue
		}
		if err = cmp.Or(err, c.Context.Err()); err != nil {
			return file, err
		}
		if domain.Accuses(f.Def, f.Record) {
			if !slices.Contains(q.Accusations, id) { // It has become one since the request.
				continue
			}
			accusations++
		}
		cells, err := v.fullRow(f)
		if err != nil {
			return file, err
		}
		rows = append(rows, cells)
	}
	note := fmt.Sprintf(v.view.Say("含完整个人信息，经%s同意，仅限用于：%s", "It holds personal data in full. %s agreed, for this purpose only: %s"),
		v.view.AccountName(q.DecidedBy.String()), q.Reason)
	if file, err = v.view.Workbook(q.Title, note, slices.Concat(fullColumns, workColumns), rows); err != nil {
		return route.File{}, err
	}
	return file, b.app.Audit.AuditCaller(c.Caller, exportAudit(c, "export", q, len(rows), accusations))
}

// fullRow fills fullColumns and workColumns. It is the ordinary row where a matter does not leave in full.
func (v *viewer) fullRow(f lookup.Found) ([]sheet.Cell, error) {
	texts, err := v.exportRow(f)
	if err != nil {
		return nil, err
	}
	if !leavesInFull(f) {
		return slices.Insert(cellsOf(texts), len(exportColumns), make([]sheet.Cell, len(fullColumns)-len(exportColumns))...), nil
	}
	row, err := v.view.Row(f)
	if err != nil {
		return nil, err
	}
	people, place, err := v.peopleInFull(f)
	if err != nil {
		return nil, err
	}
	cells := cellsOf(texts)
	copy(cells, cellsOf(v.codedTexts(f, row))[:len(exportColumns)]) // An accusation's ordinary row lacks some.
	if err := v.addWords(cells, f, row); err != nil {
		return nil, err
	}
	cells[cellNames].Text, cells[cellPhones].Text = people.column(domain.MaskName), people.column(domain.MaskPhone)
	return slices.Insert(cells, len(exportColumns),
		sheet.Cell{Text: people.column(domain.MaskIDCard)}, sheet.Cell{Text: people.column(domain.MaskAddress)}, sheet.Cell{Text: place}), nil
}

// addWords writes a matter's title, description and result as they were typed. Of an accusation it writes only the title.
// The result of another matter stays as in an ordinary export, since nobody agreed to export that one.
func (v *viewer) addWords(cells []sheet.Cell, f lookup.Found, row api.RecordRow) (err error) {
	words := map[int]string{cellTitle: cmp.Or(row.Title, row.Heading)}
	if !row.Restricted {
		description, _, err := v.descriptionOf(f)
		if err != nil {
			return err
		}
		words[cellComplaint] = cmp.Or(description, row.Title) // A short call has only its title.
		_, replaced := status.Replacement(f.Record)
		if result, stands := status.ResultOf(f.Def, f.Record); stands && !replaced {
			if words[cellResult], err = v.resultOf(f, result); err != nil {
				return err
			}
			if !result.Checked {
				words[cellResult] = v.view.Say("（待核实）", "(not yet checked) ") + words[cellResult]
			}
		}
	}
	for cell, text := range words {
		if !v.view.Access(f.Record).Reporter { // The words may name the reporter.
			if text, err = view.WithoutPeople(v.view, text, f.Record); err != nil {
				return err
			}
			text = protection.HideNumbers(text)
		}
		cells[cell].Text = text
	}
	return nil
}

// exportedPeople holds the values of each person of a matter by their mask.
type exportedPeople []map[domain.Mask]string

// column lists one value of every person. A dash stands for a missing one, so that the columns keep the same order.
func (people exportedPeople) column(mask domain.Mask) string {
	if !slices.ContainsFunc(people, func(p map[domain.Mask]string) bool { return p[mask] != "" }) {
		return ""
	}
	values := make([]string, len(people))
	for i, p := range people {
		values[i] = cmp.Or(p[mask], "—")
	}
	return strings.Join(values, "、")
}

func (v *viewer) peopleInFull(f lookup.Found) (people exportedPeople, place string, err error) {
	hidden := !v.view.Access(f.Record).Reporter
	byPerson := map[string]map[domain.Mask]string{}
	for _, s := range f.Record.Sealed {
		field, ok := f.Def.FieldAt(s.Path)
		if !ok || s.Part != seal.Full || field.Sensitivity == domain.SenseSecret || field.Mask == "" || field.Mask == domain.MaskAccount ||
			strings.HasPrefix(s.Path, "documents/") || hidden && protection.Identifies(f.Record, s.Path) {
			continue
		}
		value, err := v.view.Open(f.Record, s)
		if ledger.Unreadable(err) || err == nil && value == "" {
			continue
		} else if err != nil {
			return nil, "", err
		}
		if s.Path == "place" {
			place = value
			continue
		}
		person, mask := personOf(s.Path), field.Mask
		if mask == domain.MaskLandline {
			mask = domain.MaskPhone
		}
		if byPerson[person] == nil {
			byPerson[person] = map[domain.Mask]string{}
			people = append(people, byPerson[person])
		}
		byPerson[person][mask] = strings.TrimPrefix(byPerson[person][mask]+"/"+value, "/")
	}
	return people, place, nil
}

// personOf returns what the paths of one person share: "parties/0/" of parties/0/name and parties/0/phone,
// "parties/0/agent" of parties/0/agent and parties/0/agent_phone, and "reporter" of reporter_name.
func personOf(field string) string {
	group, key := path.Split(field)
	for _, suffix := range []string{"name", "phone", "idcard", "address"} {
		key = strings.TrimSuffix(key, suffix)
	}
	return group + strings.TrimSuffix(key, "_")
}
