package node_test

import (
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestKnowledgeStandsBesideTheCase: what the county puts into the library is found in a township, and stands beside a case of its type.
//
//test:long
func TestKnowledgeStandsBesideTheCase(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	officer := county.person(t, "xian", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	mediator := town.person(t, "tiaojie", domain.Grant{Role: domain.RoleMediator, Organisation: townA})
	leader := town.person(t, "lingdao", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	federate(t, county, town)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(county, town) })
	converge(t, time.Minute, county, town)

	law := "试验民事法典\n第二百八十八条 相邻各方应当互相方便。\n第二百八十九条 依照第二百八十八条办理。\n第一千二百八十八条 山塘属于集体。"
	job, err := county.Box.BeginImport(officer, "reference", "law.txt", []byte(law))
	if err == nil {
		_, err = county.Box.MapImport(officer, job.ID, nil)
	}
	if err == nil {
		job, err = county.Box.CommitImport(ctx, officer, job.ID)
	}
	if err != nil || job.State == "failed" {
		t.Fatal(job.Errors, err)
	}
	create := func(box *countyBox, who service.Caller, kind, step string, fields map[string]any) *domain.Record {
		t.Helper()
		r, err := box.Box.Create(ctx, who, kind, step, service.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	create(county, officer, "reference", "", map[string]any{"title": "《试验条例》第二百四十七条", "class": "law", "content": "另一条。"})
	manual := create(county, officer, "reference", "", map[string]any{"title": "四步法", "class": "manual", "type": "0201", "content": "看问找写。"})
	for query, want := range map[string]string{
		"第288条": "试验民事法典第288条", "288条": "试验民事法典第288条", "民事法典第288条": "试验民事法典第288条", "《试验民事法典》第２８８条": "试验民事法典第288条",
		"法典第二百八十八条": "试验民事法典第288条", "互相方便": "试验民事法典第288条", "试验条例第247条": "《试验条例》第二百四十七条",
	} {
		until(t, query+" does not find its article first in the township", func() bool {
			found, err := town.Box.Search(ctx, mediator, service.SearchQuery{Text: query})
			return err == nil && !found.Alike && len(found.Items) > 0 && found.Items[0].Row.Title == want
		})
	}

	// The last article is the shortest and the newest, so its text alone would put it first.
	for _, entry := range [][2]string{{"甲法第一条", "用人单位支付报酬时"}, {"甲法第二条", "用人单位支付报酬后"}, {"乙法第一条", "用人单位支付报酬"}} {
		create(county, officer, "reference", "", map[string]any{"title": entry[0], "class": "law", "content": entry[1]})
	}
	until(t, "a question in everyday words does not list the two articles of one law first", func() bool {
		found, err := town.Box.Search(ctx, mediator, service.SearchQuery{Text: "老板不给工钱怎么办"})
		return err == nil && found.Alike && len(found.Items) == 3 && found.Items[2].Row.Title == "乙法第一条"
	})

	ended := func(typ, title, facts string) string {
		return create(town, leader, "mediation", "import", map[string]any{"title": title, "type": typ, "facts": facts,
			"source": "application", "committee": townA, "outcome": "failed"}).ID.String()
	}
	ended("0503", "两车相撞纠纷", "轿车追尾，车主要求赔偿修车的损失。")
	alike := ended("0202", "建房纠纷", "新房的屋檐伸过来，雨水滴进院子。")
	eaves := create(town, leader, "mediation", "import", map[string]any{"title": "屋檐滴水纠纷", "type": "0201", "source": "application",
		"committee": townA, "facts": "雨水冲坏墙面，要求赔偿修墙的损失。"})
	until(t, "the manual of its type and the case about eaves do not stand alone beside the case", func() bool {
		beside, err := town.Box.System.Search.SimilarCases(ctx, leader, eaves.ID)
		var ids []string
		for _, c := range beside.Items {
			ids = append(ids, c.Row.ID)
		}
		return err == nil && slices.Equal(ids, []string{alike}) && len(beside.Library) == 1 && beside.Library[0].ID == manual.ID.String()
	})
}
