package released_test

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestKeysLinksAndImportsStillWork uses what 60224317 was the first to store, on every box that has it.
// What people only read of it is among the answers that TestReleasedBoxesOpenWhole compares.
func TestKeysLinksAndImportsStillWork(t *testing.T) {
	eachSample(t, func(t *testing.T, sample boxtest.Sample) {
		if sample.Release.Level < 5 {
			return
		}
		for box, like := range map[string]string{"lone": "lone", "restored": "lone", "town": "town", "replaced": "town"} {
			t.Run(box, func(t *testing.T) {
				t.Parallel()
				dir := boxtest.Unpack(t, sample.Name)
				if box == "restored" {
					restoreLone(t, dir)
				}
				n := open(t, filepath.Join(dir, box), timeOf(t, dir), nil)
				defer closed(t, n)
				server := httptest.NewServer(n.Handler())
				defer server.Close()
				kept := keptIn[boxtest.Level5](t, filepath.Join(dir, like+"-level5.json"))
				duty := boxtest.SignIn(t, server.URL, "duty01", boxtest.Password)
				confirmKeys(t, server.URL, box)
				useProgramKey(t, server.URL, duty, kept)
				if !duty.Sees("/phonebook", "示例联系人") {
					t.Error("the desk does not find the contact")
				}
				undoImport(t, duty, kept.Import)
				if like == "town" { // The security administrator of the other has a second factor.
					useContact(t, server.URL, kept.Contact)
				}
				if like == "lone" { // A township needs its county for that.
					awaitBaselineLevel(t, n)
				}
				if sample.Level >= 5 || like == "lone" {
					rewriteRemarks(t, server.URL)
				}
				if sample.Level >= 5 {
					useTaskLink(t, filepath.Join(dir, map[string]string{"lone": "portal", "town": "town-portal"}[like]), server.URL, duty, kept)
				}
			})
		}
	})
}

func useProgramKey(t *testing.T, url string, duty *boxtest.Person, kept boxtest.Level5) {
	matter := url + "/api/v1/matters/" + kept.ProgramMatter
	if answer := boxtest.AsProgram(t, http.MethodGet, matter, kept.ProgramKey, ""); !strings.Contains(answer, boxtest.ProgramTitle) {
		t.Errorf("the key reads %s", answer)
	}
	if id := boxtest.SendMatter(t, url, kept.ProgramKey); id != kept.ProgramMatter {
		t.Error("a matter that the release had taken is doubled when it comes again")
	}
	boxtest.AsProgram(t, http.MethodPost, matter+"/notes", kept.ProgramKey, `{"text": "程序的补充"}`)
	if !duty.Sees("/records/"+kept.ProgramMatter, "程序的补充") {
		t.Error("the desk does not see the program's note")
	}
}

func undoImport(t *testing.T, duty *boxtest.Person, id string) {
	var job api.Import
	if duty.Do(http.MethodPost, "/imports/"+id+"/undo", nil, &job); job.State != "undone" || len(job.Touched) > 0 {
		t.Errorf("the import is not undone: %+v", job)
	}
}

func useContact(t *testing.T, url, id string) {
	var a api.Account
	grants := map[string]any{"grants": []api.GrantInput{{Role: "village_cadre", Organisation: boxtest.TownCode + "291"}}}
	boxtest.SignIn(t, url, "security_admin", boxtest.Password).Do(http.MethodPost, "/accounts/"+id+"/grants", grants, &a)
	if !a.Contact || len(a.Grants) != 1 || a.Grants[0].Organisation != boxtest.TownCode+"291" {
		t.Errorf("after moving to another village the contact is %+v", a)
	}
}

func rewriteRemarks(t *testing.T, url string) {
	leader := boxtest.SignIn(t, url, "lead01", boxtest.Password)
	leader.Do(http.MethodPut, boxtest.RemarksPath, map[string]string{"text": "升级后的点评"}, nil)
	if !leader.Sees("/brief?period=2026-12", "升级后的点评") {
		t.Error("the brief does not have the new remarks")
	}
}

// useTaskLink answers through the link that the release gave out, before the portal has heard from today's box.
func useTaskLink(t *testing.T, portal, url string, duty *boxtest.Person, kept boxtest.Level5) {
	if link := boxtest.TaskLink(duty, kept.Dispatched); link != kept.TaskLink {
		t.Errorf("the link was %q and is %q", kept.TaskLink, link)
	}
	p := boxtest.StartPortal(t, boxtest.Today(t), portal, boxtest.FreeAddress(t))
	p.AnswerTask(t, kept.TaskLink, "done", "护栏已加固")
	p.Pair(t, url)
	boxtest.Wait(t, "the unit's answer does not resolve the matter", func() bool {
		return duty.Sees("/records/"+kept.Dispatched, "护栏已加固") && duty.Sees("/records/"+kept.Dispatched, `"state":"resolved"`)
	})
}

// TestSoleAdministratorCreatesACounty uses the one box of the samples that one person administers.
func TestSoleAdministratorCreatesACounty(t *testing.T) {
	t.Parallel()
	dir, address := boxtest.Unpack(t, "60224317"), boxtest.FreeAddress(t)
	b := boxtest.SampleBox(t, boxtest.Today(t), dir, "sole")
	verdicts := boxtest.VerdictsOf(t, b.Dir)
	b.Rebuild()
	b.Start()
	b.Stop()
	verdicts.StayIn(t, b.Dir)
	b.Start()
	b.Tool("county", "create", "--listen", address, "--address", address)
	boxtest.Agree(t, b)
	secret := keptIn[string](t, filepath.Join(dir, "sole-second-factor.json"))
	boxtest.NeedsSecondFactor(t, b.URL, "admin", secret, b.Now())
	b.Tool("check", "--deep")
}
