package node_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestRareCharacters: names of GB 18030-2022 level 3, of the basic plane and
// beyond, are kept, found one character at a time, masked by character, sorted
// by their sound, and printed.
func TestRareCharacters(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	box, duty := w.node.Box, w.people["duty"]
	r := w.report(
		"duty",
		"event",
		map[string]any{"title": "龙䶮家门口积水", "type": "01", "village": villageA, "content": "王𬱖、陈㛃来电", "people/0/name": "王𬱖"},
	)
	for _, word := range []string{"䶮", "㛃", "𬱖", "龙䶮", "陈㛃", "王𬱖"} {
		if ids := found(w.search("duty", service.SearchQuery{Text: word})); !slices.Equal(ids, []string{r.ID.String()}) {
			t.Errorf("%s finds %v", word, ids)
		}
	}
	view, err := box.View(duty, r.ID)
	if err != nil || view.Title != "龙䶮家门口积水" || view.Fields["people/0/name"].V != "王*" {
		t.Errorf("%v: %q, masked %v", err, view.Title, view.Fields["people/0/name"].V)
	}
	page, err := box.Paper(duty, r.ID, "sheet")
	if err != nil || !bytes.Contains(page, []byte("王𬱖")) {
		t.Errorf("the paper lacks the name (%v)", err)
	}
	names := []string{"张三", "䶮小明", "㛃小红", "𬱖小东", "白小白"} // zhang, yan, jie, di, bai
	for i, name := range names {
		colleague := service.NewAccount{Username: fmt.Sprintf("colleague%d", i), Name: name, Grants: duty.Grants}
		if _, _, err := box.CreateAccount(t.Context(), box.Technician(), colleague); err != nil {
			t.Fatal(err)
		}
	}
	var order []string
	for _, p := range assembly.Of(box).Features.MasterData.People("duty_officer").Items {
		if slices.Contains(names, p.Name) {
			order = append(order, p.Name)
		}
	}
	if want := []string{"白小白", "𬱖小东", "㛃小红", "䶮小明", "张三"}; !slices.Equal(order, want) {
		t.Errorf("sorted %v, want %v", order, want)
	}
}
