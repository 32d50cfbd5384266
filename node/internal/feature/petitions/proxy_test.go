package petitions_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (o office) reveal(who string, r *domain.Record, path string) (string, error) {
	full, err := o.Reveal(o.People[who], r.ID, path, o.FirstCode("reveal_reason"), "")
	return full.Value, err
}

func TestProxyCarriesThePetitionAndItsAnswer(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		o.Hire("colleague", domain.RoleVillageCadre, fixture.Village)
		r := o.receive("cadre", values{"channel": "proxy", "mandate_on": o.today(), "petitioners/0/idcard": "330681201612031237"})
		o.expect("cadre", r, "mandate", "委托人：楼金花，电话13800005678", "测试cadre", "2026年3月2日", "向枫桥镇人民政府")
		o.expect("officer", r, "registration", "信访代理员测试cadre")
		if phone, err := o.reveal("cadre", r, "petitioners/0/phone"); phone != "13800005678" ||
			!o.page("cadre", r).Fields["petitioners/0/phone"].Revealable {
			t.Errorf("the proxy cannot ring: %q %v", phone, err)
		}
		for who, path := range map[string]string{"cadre": "petitioners/0/idcard", "colleague": "petitioners/0/phone"} {
			if _, err := o.reveal(who, r, path); !errors.Is(err, errs.ErrForbidden) {
				t.Errorf("%s reads %s: %v", who, path, err)
			}
		}
		if text := o.expect("colleague", r, "mandate", "测试cadre"); strings.Contains(text, "楼") {
			t.Errorf("a colleague prints the petitioner: %s", text)
		}
		if r = o.accept(r); o.row("cadre", r).Key != "" {
			t.Error("the proxy has a row before there is an answer")
		}
		r = o.reply(r, "补发")
		if row := o.row("cadre", r); row.Group != view.GroupHandle || o.row("colleague", r).Key != "" {
			t.Errorf("the answer is not the proxy's alone: %+v", row)
		}
		server, want := "officer", view.GroupRead
		if o.newest {
			server, want = "cadre", ""
		}
		r = o.Take(server, r, "serve", matter.Input{Fields: values{"served_on": o.today()}})
		if row := o.row("cadre", r); row.Group != want {
			t.Errorf("served by %s: %+v", server, row)
		}
	})
}

func TestProxyHearsOfAPetitionThatTheOfficerEntered(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		mandate := values{"channel": "proxy", "mandate_on": o.today(), "proxy": o.UserID("cadre")}
		r := o.Take("officer", o.step(o.receive("officer", mandate), "register", nil), "not_accept",
			matter.Input{Inputs: values{"reason": "litigation"}, Note: "请向法院起诉"})
		if row := o.row("cadre", r); row.Progress != "已答复信访人" {
			t.Errorf("the refusal: %+v", row)
		}
		mandate["restricted"] = "minor"
		r = o.accept(o.receive("officer", mandate))
		if _, err := o.View(o.People["cadre"], r.ID); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("a restricted petition was copied by itself: %v", err)
		}
	})
}
