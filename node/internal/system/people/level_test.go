package people_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestDirectorySearchWaitsForLevel3(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 2
	older := apptest.NewFrom(t, time.Now(), spec)
	older.People["security"] = older.Admin(domain.RoleSecurityAdmin)
	older.ExpectRefusal("newer_rules", "security", "putSignInWays", "", people.SignInWays{Directory: "ldap://127.0.0.1:1", Base: "o=zhuji"})
}
