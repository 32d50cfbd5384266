package people_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// What release de1ca4a5 would misread waits until the upgrade can no longer be taken back.
func TestSearchAndTaggedSealWaitForLevel3(t *testing.T) {
	t.Parallel()
	tagged := func(b *apptest.Box) bool {
		duty := b.People["duty"]
		return b.Box.System.People.DescribeSession(&people.Session{User: duty.User}, duty).SealTagged
	}
	spec := fixture.Township()
	spec.Level = 2
	older := apptest.NewFrom(t, time.Now(), spec)
	older.People["security"] = older.Admin(domain.RoleSecurityAdmin)
	older.ExpectRefusal("newer_rules", "security", "putSignInWays", "", people.SignInWays{Directory: "ldap://127.0.0.1:1", Base: "o=zhuji"})
	if tagged(older) || !tagged(apptest.New(t)) {
		t.Error("pages must seal with a tag from level 3, and not before")
	}
}
