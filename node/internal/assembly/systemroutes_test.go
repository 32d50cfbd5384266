package assembly

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// systemRoutes are the operations that each folder of internal/system offers. These services reach the whole core, so a route
// belongs here only if it is about sign-in, the backup, the audit, the box's clock, the index or the import engine.
var systemRoutes = map[string]struct {
	register func(*view.Views)
	ids      string
}{
	"lists": {func(core *view.Views) { lists.New(core) }, `
		listImports beginImport getImportTemplate getImport listImportRows getImportMistakes mapImport putImportFiles commitImport undoImport
		getMoveIn addToMoveIn checkMoveIn chooseMoveInList commitMoveIn forgetMoveIn importDivisions`},
	"people": {func(core *view.Views) { people.New(core) }, `
		listAccounts createAccount setGrants disableAccount enableAccount unlockAccount signOutAccount passwordAccount proposeUsername
		amendAccount getSlipAddress getSignInWays putSignInWays trySignIn getSignInRules putSignInRules getSecondFactor
		beginSecondFactor confirmSecondFactor renewRecoveryCodes endSecondFactor resetSecondFactor getCountySignIn switchCountySignIn
		listAccountChanges readAccountChanges getDirector putDirector`},
	"search": {func(core *view.Views) { search.New(core) }, `
		search searchFor listDuplicates findSimilar listSimilarCases rebuildIndex`},
	"upkeep": {func(core *view.Views) { upkeep.New(core) }, `
		getCountyClock switchCountyClock getRestoreReview answerRestoreReview finishRestoreReview
		listBackupCopies getBackupCopy listAuditCopies getSyslog
		putSyslog getCountySyslog switchCountySyslog findBackups uploadBackup restoreBackup getClock setClock getNightly setNightly
		endNightly hurryNightly listAudit searchAudit listWrites listAuditPeople exportAudit getAuditWeek reviewAuditWeek`},
}

func TestSystemOffersOnlyListedRoutes(t *testing.T) {
	t.Parallel()
	folders, err := os.ReadDir("../system")
	fixture.Must(t, err)
	for _, folder := range folders {
		if _, listed := systemRoutes[folder.Name()]; folder.IsDir() && !listed {
			t.Errorf("system/%s is not listed; a feature belongs in internal/feature", folder.Name())
		}
	}
	for name, system := range systemRoutes {
		core := newCore(ledger.Options{}).Views
		ofCore := len(core.Routes)
		system.register(core)
		offered, listed := core.Routes[ofCore:], strings.Fields(system.ids)
		for _, r := range offered {
			if !slices.Contains(listed, r.ID) {
				t.Errorf("system/%s offers %s, which is not listed; a feature belongs in internal/feature", name, r.ID)
			}
		}
		for _, id := range listed {
			if !slices.ContainsFunc(offered, func(r route.Route) bool { return r.ID == id }) {
				t.Errorf("system/%s does not offer %s; remove it from the list", name, id)
			}
		}
	}
}
