package matterlist

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Saved views are a person's own settings. They are stored encrypted in local.db, so they reach no other box.
var bucketViews = localdb.Kept("saved_views")

const mostViews = 12

// SavedViewInput is a list as somebody set it up. The words of a search are refused, because erasing a person could not reach them.
type SavedViewInput struct {
	Name    string    `json:"name" required:"true" minLength:"1" maxLength:"30"`
	Query   ListQuery `json:"query"`
	Columns []string  `json:"columns,omitempty" maxItems:"20"`
}

// SavedView is one of a person's views.
type SavedView struct {
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	Query   ListQuery `json:"query"`
	Columns []string  `json:"columns,omitempty"`
	SavedAt int64     `json:"saved_at"`
}

// SavedViews are in the order in which they were saved.
type SavedViews struct {
	Items []SavedView `json:"items"`
}

func (b *lists) viewsKey() seal.Key { return b.app.Node.DeriveKey("saved views") }

func viewKey(c *route.Call) ([]byte, error) {
	if err := envelope.CheckIdentifier(c.Param("id")); err != nil {
		return nil, errs.ErrNotFound
	}
	return append(c.Caller.User[:], c.Param("id")...), nil
}

func (b *lists) savedViews(c *route.Call, _ route.None) (SavedViews, error) {
	out := SavedViews{Items: []SavedView{}}
	rows, err := b.app.KV.Scan(bucketViews, c.Caller.User[:], 2*mostViews) // Two requests at once may have passed the limit.
	if err != nil {
		return out, err
	}
	for _, row := range rows {
		body, err := seal.Open(b.viewsKey(), row.Value, row.Key)
		if err != nil {
			return out, err
		}
		var view SavedView
		if err := json.Unmarshal(body, &view); err != nil {
			return out, err
		}
		out.Items = append(out.Items, view)
	}
	slices.SortStableFunc(out.Items, func(x, y SavedView) int { return cmp.Compare(x.SavedAt, y.SavedAt) })
	return out, nil
}

func (b *lists) saveView(c *route.Call, in SavedViewInput) (none route.None, err error) {
	key, err := viewKey(c)
	if err != nil {
		return none, err
	}
	saved, err := b.savedViews(c, none)
	if err != nil {
		return none, err
	}
	view := SavedView{ID: c.Param("id"), Name: strings.TrimSpace(in.Name), Query: in.Query, Columns: in.Columns}
	view.SavedAt, _ = b.app.Node.Now()
	var wrong errs.InputError
	if at := slices.IndexFunc(saved.Items, func(v SavedView) bool { return v.ID == view.ID }); at >= 0 {
		view.SavedAt = saved.Items[at].SavedAt
	} else if len(saved.Items) >= mostViews {
		wrong.Add("name", "too_many", "最多保存 12 个视图，请先删除一个", "At most 12 views can be saved. Delete one first.")
	}
	if view.Name == "" {
		wrong.Add("name", "required", "请给视图起个名字", "Give the view a name.")
	}
	if in.Query.Filter.Q != "" {
		wrong.Add("query", "no_words", "视图不保存搜索词，请先清除搜索词", "A view does not keep the words of a search. Clear them first.")
	}
	if slices.ContainsFunc(in.Columns, func(id string) bool { return envelope.CheckIdentifier(id) != nil }) {
		wrong.Add("columns", "no_such_value", "列的名称无效", "This is not the name of a column.")
	}
	if err := wrong.OrNil(); err != nil {
		return none, err
	}
	body, err := json.Marshal(view)
	if err != nil {
		return none, err
	}
	return none, diskspace.AsFull(b.app.KV.Put(bucketViews, key, seal.Seal(b.viewsKey(), body, key), time.Time{}))
}

func (b *lists) deleteView(c *route.Call, _ route.None) (none route.None, err error) {
	key, err := viewKey(c)
	if err != nil {
		return none, err
	}
	return none, b.app.KV.Delete(bucketViews, key)
}
