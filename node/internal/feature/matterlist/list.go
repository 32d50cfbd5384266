package matterlist

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A list is answered with the ids of all its matters, and a page asks for the rows that it shows. The box keeps nothing between
// the two, and a page can jump to any row.

// firstRows come with the ids, so that a short list takes one request.
const firstRows = 100

func (b *lists) list(c *route.Call, in ListQuery) (MatterList, error) {
	s, err := b.selection(c.Caller, in.Filter)
	if err != nil {
		return MatterList{}, err
	}
	most := fullEffort
	if in.Quick {
		most = quickEffort
	}
	out := MatterList{AsOf: s.view.Now}
	counts := newListFacets(b.traits.For(s.view))
	out.IDs, out.More, err = s.ordered(c.Context, in, most, func(f lookup.Found) error {
		if err := counts.add(s.view, f); err != nil {
			return err
		}
		if domain.Accuses(f.Def, f.Record) && !f.Withheld || status.Mistaken(f.Record) && !status.IsOpen(f.Def, f.Record) {
			out.Uncounted++
		}
		if !in.Places {
			return nil
		}
		place, err := s.placeOf(f)
		out.Places = append(out.Places, place)
		return err
	})
	if err != nil {
		return out, err
	}
	if out.Facets = counts.named(s); s.search != nil {
		if out.Search, err = s.explain(c.Context, out.IDs); err != nil {
			return out, err
		}
	}
	out.Items, err = s.rows(out.IDs[:min(firstRows, len(out.IDs))])
	return out, err
}

// ordered returns the ids of the selected matters in the order asked for. It keeps a small key for each, not the record.
func (s *selection) ordered(ctx context.Context, in ListQuery, most effort, visit func(lookup.Found) error) ([]string, bool, error) {
	order := &listOrder{viewer: s.viewer, by: in.Sort, descending: in.Descending, spelled: map[string]string{}}
	var keys []sortKey
	more, err := s.each(ctx, most, func(f lookup.Found) error {
		key, err := order.keyOf(f)
		keys = append(keys, key)
		return errors.Join(err, visit(f))
	})
	slices.SortStableFunc(keys, order.compare)
	ids := make([]string, len(keys))
	for i, key := range keys {
		ids[i] = key.id.String()
	}
	return ids, more, err
}

// placeOf tells nothing of a withheld matter but its township, and a matter's own position only to those who work on it.
func (v *viewer) placeOf(f lookup.Found) (ListPlace, error) {
	due, err := v.dueOf(f)
	place := ListPlace{ID: f.Record.ID.String(), Town: f.Record.Custodian, Late: due <= v.view.Now}
	if f.Withheld {
		return place, err
	}
	place.Village = f.Record.Text(domain.FieldVillage)
	if f.Sight >= domain.SightTeam {
		place.Lng, place.Lat, _ = v.view.Policy.PlaceOf(f.Record)
	} else if village := v.view.Policy.ByCode[place.Village]; village != nil {
		place.Lng, place.Lat = village.Lng, village.Lat
	}
	return place, err
}

func (b *lists) listRows(c *route.Call, in ListRowsInput) (ListRows, error) {
	s, err := b.selection(c.Caller, in.Filter)
	if err != nil {
		return ListRows{}, err
	}
	items, err := s.rows(in.IDs)
	return ListRows{Items: items}, err
}

// rows reads matters by their ids and checks the caller's rights again. A matter that has left the filter since keeps its row.
func (s *selection) rows(ids []string) ([]api.SearchHit, error) {
	out := make([]api.SearchHit, 0, len(ids))
	for _, id := range ids {
		f, ok, err := s.found(id)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue
		}
		hit, err := s.hitOf(f)
		if err != nil {
			return nil, err
		}
		out = append(out, hit)
	}
	return out, nil
}

func (s *selection) found(text string) (lookup.Found, bool, error) {
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		wrong := &errs.InputError{}
		wrong.Add("ids", "bad_id", "事项标识无效，请刷新清单", "This is not the id of a matter. Reload the list.")
		return lookup.Found{}, false, wrong
	}
	if s.search != nil {
		return s.search.Visible(text)
	}
	f, err := s.view.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return s.app.Search.Find(s.view.Caller, s.query, id) // It may be a withheld row of this list.
	}
	return f, err == nil, err
}

// hitOf makes a row, with the passages that hold the words if there are any.
func (s *selection) hitOf(f lookup.Found) (hit api.SearchHit, err error) {
	if s.search == nil {
		hit.Row, err = s.view.Row(f)
		return hit, err
	}
	return s.search.Hit(f)
}

func (b *lists) countLists(c *route.Call, in ListCountsInput) (ListCounts, error) {
	out := ListCounts{Items: make([]ListCount, len(in.Filters))}
	for i, filter := range in.Filters {
		s, err := b.selection(c.Caller, filter)
		if err != nil {
			return out, err
		}
		count := &out.Items[i]
		if count.More, err = s.each(c.Context, countEffort, func(lookup.Found) error { count.N++; return nil }); err != nil {
			return out, err
		}
	}
	return out, nil
}
