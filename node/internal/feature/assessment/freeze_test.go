package assessment_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/feature/assessment"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestNoFreezeWhileCutOff: a township's work and objections may still be on the way.
func TestNoFreezeWhileCutOff(t *testing.T) {
	t.Parallel()
	_, top, _, _ := apptest.NewCounty(t)
	scheme := apptest.Call[assessment.AssessmentList](top, "leader", "listAssessments", "", nil).Model
	scheme.Level = domain.LevelTownship
	id := "id=" + apptest.Call[assessment.AssessmentHead](top, "leader", "issueAssessment", "", assessment.SchemeInput{Scheme: scheme}).ID
	freeze := assessment.AssessmentFreeze{Version: apptest.Call[assessment.Assessment](top, "leader", "getAssessment", id, nil).Version}
	reach := func(l countylink.TenantLink) {
		top.Ledger.ConnectReach(&fixture.Reach{Links: map[string]countylink.TenantLink{fixture.Fengqiao: l, fixture.Diankou: {Live: true}}})
	}
	reach(countylink.TenantLink{Heard: top.Time.Millis() - time.Hour.Milliseconds()})
	top.ExpectRefusal("refused", "leader", "freezeAssessment", id, freeze)
	reach(countylink.TenantLink{Live: true})
	apptest.Call[any](top, "leader", "freezeAssessment", id, freeze)
}

func TestOldAssessmentsStayListed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	list := apptest.Call[assessment.AssessmentList](b, "leader", "listAssessments", "", nil)
	list.Model.Level = domain.LevelVillage
	apptest.Call[any](b, "leader", "issueAssessment", "", assessment.SchemeInput{Scheme: list.Model})
	b.Time.Add(12 * 365 * 24 * time.Hour)
	if items := apptest.Call[assessment.AssessmentList](b, "leader", "listAssessments", "", nil).Items; len(items) != 1 {
		t.Errorf("after twelve years the list has %v", items)
	}
}
