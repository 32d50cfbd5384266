package registers_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// put takes a route with a body.
func put[Out, In any](b *apptest.Box, who, id string, in In) (out Out, err error) {
	b.T.Helper()
	for _, r := range b.Routes() {
		if r.ID == id {
			call := &route.Call{Context: b.T.Context(), Caller: b.People[who], Session: &sessions.Session{}, Request: apptest.Query{}}
			got, err := r.Take(call, func(to any) error {
				*to.(*In) = in
				return nil
			})
			out, _ = got.(Out)
			return out, err
		}
	}
	b.T.Fatal("no route " + id)
	return out, nil
}

// TestRegisterFromAForm: a township describes a register of its own, beginning
// with one that exists; entries go in, matters choose them, and when the form
// changes so do the entries that stand in it.
func TestRegisterFromAForm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["sys"] = b.Admin(domain.RoleSystemAdmin)
	form, err := apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": "association"})
	if err != nil {
		t.Fatal(err)
	}
	form.ID, form.Title, form.Beside, form.Days = "", "爱心商户", "association", 60
	form.Fields = append(form.Fields, registers.FormField{Title: "愿意提供", Kind: "many", Listed: true,
		Options: []registers.FormOption{{Title: "热饭"}, {Title: "休息、充电"}}})
	save := func(form registers.RegisterForm) registers.FormResult {
		t.Helper()
		out, err := put[registers.FormResult](b, "sys", "putRegisterForm", registers.FormInput{Form: form})
		if err != nil || !out.Adopted {
			t.Fatalf("%v\n%s", err, out.YAML)
		}
		return out
	}
	made := save(form)
	if made.ID != fixture.Fengqiao+"/aixinshanghu" || made.Version != 1 {
		t.Errorf("%+v", made)
	}
	shop := map[string]any{"title": "老街面馆", "type": "charity", "phone": "13800001234", "village": fixture.Village, "contact": "王某某",
		"yuanyitigong": []any{"refan"}}
	r, err := b.Create(t.Context(), b.People["duty"], made.ID, "", matter.Input{Fields: shop})
	if err != nil {
		t.Fatalf("%v\n%s", err, made.YAML)
	}
	list, err := apptest.Read[registers.RegisterChoices](b, "duty", "listRegisterChoices", map[string]string{"from": "association",
		"q": "ljmg"})
	if err != nil || list.Found != 1 || list.Items[0].Register != made.ID {
		t.Errorf("matters do not choose from it: %+v, %v", list, err)
	}

	// The next version: one choice goes, one comes, a field more.
	form, err = apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": made.ID})
	if err != nil || form.Days != 60 || form.Title != "爱心商户" {
		t.Fatalf("%+v, %v", form, err)
	}
	last := &form.Fields[len(form.Fields)-1]
	last.Options = []registers.FormOption{last.Options[1], {Title: "药品"}}
	form.Fields = append(form.Fields, registers.FormField{Title: "营业到几点", Kind: "text", Listed: true})
	if next := save(form); next.ID != made.ID || next.Version != 2 || !strings.Contains(next.YAML, "hidden: true") {
		t.Errorf("%+v", next)
	}
	b.Advance(time.Minute)
	r = b.Take("duty", r, "amend", matter.Input{Fields: map[string]any{"yingyedaojidian": "22 点"}})
	page, err := apptest.Read[registers.RegisterPage](b, "grid", "listRegisterEntries", map[string]string{"register": made.ID})
	if err != nil || page.Found != 1 || !strings.Contains(strings.Join(page.Items[0].Cells, " "), "热饭 22 点") {
		t.Errorf("%+v, %v", page, err)
	}
	if r.Definition.Version != 2 {
		t.Errorf("the entry stands under version %d", r.Definition.Version)
	}

	// Retired, its entries are read and nothing else; brought back, it is as before.
	b.Advance(time.Minute)
	form, err = apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": made.ID})
	if err != nil || form.Retired {
		t.Fatalf("%+v, %v", form, err)
	}
	for _, ends := range []bool{true, false} {
		form.Retired = ends
		save(form)
		form, err = apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": made.ID})
		if err != nil || form.Retired != ends {
			t.Fatalf("%+v, %v", form, err)
		}
		page, err = apptest.Read[registers.RegisterPage](b, "duty", "listRegisterEntries", map[string]string{"register": made.ID})
		if err != nil || page.Found != 1 {
			t.Errorf("retired %t: %+v, %v", ends, page, err)
		}
		list, err = apptest.Read[registers.RegisterChoices](b, "duty", "listRegisterChoices", map[string]string{"from": "association",
			"q": "ljmg"})
		if err != nil || list.Found == 1 == ends {
			t.Errorf("retired %t: matters choose from %+v, %v", ends, list, err)
		}
		_, err = b.Step(t.Context(), b.People["duty"], r.ID, "amend", "", matter.Input{Fields: map[string]any{"yingyedaojidian": "23 点"}})
		if errors.Is(err, errs.ErrForbidden) != ends {
			t.Errorf("retired %t: changing an entry: %v", ends, err)
		}
	}

	var wrong *errs.InputError
	for name, spoil := range map[string]func(*registers.RegisterForm){
		"title":    func(f *registers.RegisterForm) { f.Fields[1].Title = f.Fields[0].Title },
		"name":     func(f *registers.RegisterForm) { f.Fields = f.Fields[1:] },
		"options":  func(f *registers.RegisterForm) { f.Fields[len(f.Fields)-2].Options = nil },
		"kind":     func(f *registers.RegisterForm) { f.Fields[len(f.Fields)-1].Kind = "number" },
		"released": func(f *registers.RegisterForm) { f.ID = "expert" },
	} {
		bad, err := apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": made.ID})
		if err != nil {
			t.Fatal(err)
		}
		spoil(&bad)
		if _, err := put[registers.FormResult](b, "sys", "putRegisterForm", registers.FormInput{Form: bad}); !errors.As(err, &wrong) ||
			wrong.Fields[0].Code != name {
			t.Errorf("%s: %v", name, err)
		}
	}
	b.Verify()
}

// TestEveryRegisterAsAForm: each register of the release can be copied.
func TestEveryRegisterAsAForm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["sys"] = b.Admin(domain.RoleSystemAdmin)
	for _, id := range b.Ledger.Policy.Load().Registers() {
		form, err := apptest.Read[registers.RegisterForm](b, "sys", "getRegisterForm", map[string]string{"register": id})
		if err != nil {
			t.Fatal(err)
		}
		form.ID, form.Title = "", `他们的"`+form.Title+`": # {x}`
		out, err := put[registers.FormResult](b, "sys", "putRegisterForm", registers.FormInput{Form: form, Dry: true})
		if err != nil {
			t.Errorf("%s: %v\n%s", id, err, out.YAML)
		}
	}
}

// TestCameras: what stands near an event is found with it. The address of a camera's
// picture is in no answer but the one that the audit knows of.
func TestCameras(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	link := "https://192.0.2.1/live"
	camera := map[string]any{"title": "大桥路口", "type": "road", "village": fixture.Village, "unit": "指挥中心", "phone": "13800001234", "link": link,
		"point": map[string]any{"lng": int64(120_400_000), "lat": int64(29_800_000)}}
	if err := enter(b, "duty", "camera", camera); err != nil {
		t.Fatal(err)
	}
	r, err := b.Create(t.Context(), b.People["duty"], "event", "register", matter.Input{Fields: map[string]any{
		"title": "桥面积水", "type": "01", "source": "phone", "village": fixture.Village,
		"point": map[string]any{"lng": int64(120_401_000), "lat": int64(29_800_000)}}})
	if err != nil {
		t.Fatal(err)
	}
	near, err := apptest.Read[registers.PlaceList](b, "duty", "listNearPlaces", map[string]string{"record": r.ID.String()})
	if err != nil || len(near.Items) != 1 || !near.Items[0].Picture || near.Items[0].Distance > 300 {
		t.Fatalf("%+v, %v", near, err)
	}
	choices, err := apptest.Read[registers.RegisterChoices](b, "duty", "listRegisterChoices", map[string]string{"from": "camera"})
	if err != nil || strings.Contains(fmt.Sprint(choices, near), link) {
		t.Errorf("the address is told: %+v, %v", choices, err)
	}
	look := func(in registers.PictureInput) (registers.OpenedPicture, error) {
		in.Entry = near.Items[0].ID
		return put[registers.OpenedPicture](b, "duty", "openPicture", in)
	}
	if _, err := look(registers.PictureInput{}); !fixture.RefusedAs(err, "reason: required") {
		t.Errorf("opened for nothing: %v", err)
	}
	if got, err := look(registers.PictureInput{Record: r.ID.String()}); err != nil || got.Link != link {
		t.Errorf("%+v, %v", got, err)
	}
	b.Verify()
}
