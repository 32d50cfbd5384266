package node_test

import (
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

//test:long
func TestFullExportIsATownshipsOwnAndWorksWithItsLineCut(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	leader := town.person(t, "zhenzhang", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	above := county.person(t, "xianzhang", domain.Grant{Role: domain.RoleLeader, Organisation: countyCode})
	town.report(t, "路灯不亮")
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	town.line.set(true)

	var asked matterlist.FullExport
	town.invoke(t, town.duty, "askForFullExport", "",
		matterlist.FullExportInput{List: matterlist.ListExportInput{Title: "清单"}, Reason: "回访"}, &asked)
	id, agree := map[string]string{"id": asked.ID}, matterlist.FullExportDecision{Agree: true}
	for _, b := range []*countyBox{county, town} {
		if err := b.Box.Call(t.Context(), above, "decideFullExport", id, agree, nil); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("the county's leader agrees at %s: %v", b.Box.Organisation(), err)
		}
	}
	var file route.File
	if err := errors.Join(town.Box.Call(t.Context(), leader, "decideFullExport", id, agree, nil),
		town.Box.Call(t.Context(), town.duty, "getFullExportFile", id, nil, &file)); err != nil || asked.Rows != 1 || len(file.Body) == 0 {
		t.Errorf("%d rows, %d bytes, %v", asked.Rows, len(file.Body), err)
	}
}
