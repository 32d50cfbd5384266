package node_test

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// troubleOf is what one box shows of an organisation's box under a name.
func troubleOf(t *testing.T, at *countyBox, organisation, name string) api.CountyTrouble {
	t.Helper()
	for _, b := range status(t, at).Boxes {
		for _, trouble := range b.Troubles {
			if b.Organisation == organisation && trouble.Name == name {
				return trouble
			}
		}
	}
	return api.CountyTrouble{}
}

// TestUnpluggedBackupDriveShowsAtTheCounty, though the township's last backup is seconds old.
//
//test:long
func TestUnpluggedBackupDriveShowsAtTheCounty(t *testing.T) {
	t.Parallel()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	drive := t.TempDir()
	if _, err := a.Box.NewSheet(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Box.System.Upkeep.SetNightly(a.Box.Technician(),
		api.NightlyInput{Dir: drive, Hour: 2, Keep: 2, OwnDisk: true}); err != nil {
		t.Fatal(err)
	}
	until(t, "no backup is made", func() bool { n := a.Box.System.Upkeep.Nightly("zh"); return n.MadeAt > 0 && !n.Running })
	if err := os.RemoveAll(drive); err != nil {
		t.Fatal(err)
	}
	a.Box.System.Upkeep.NightlyTurn(t.Context())
	until(t, "the county does not see it", func() bool { return strings.Contains(troubleOf(t, county, townA, "backup").Text, "没有接上") })
	if got := troubleOf(t, county, townA, "backup"); !got.Grave || !strings.Contains(got.Advice, "备份盘") {
		t.Errorf("%+v", got)
	}
	until(t, "another township does not see it", func() bool { return troubleOf(t, b, townA, "backup").Title == "每夜备份" })
	if got := troubleOf(t, b, townA, "backup"); got.Text != "" {
		t.Errorf("another township is told the text %q", got.Text)
	}
	if got := troubleOf(t, county, townA, "unreported"); got.Name != "" {
		t.Errorf("%+v", got)
	}
	// The county's own box has no recovery code besides having no backup, and the townships lack only the backup.
	until(t, "the gravest is not first", func() bool { return status(t, county).Boxes[0].Organisation == countyCode })
}

func (b *countyBox) bundleOf(t *testing.T, box string) (text string, err error) {
	t.Helper()
	_, raw, err := b.County().(interface {
		SupportBundle(context.Context, string) (string, []byte, error)
	}).SupportBundle(t.Context(), box)
	if err != nil {
		return "", err
	}
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range archive.File {
		r, err := file.Open()
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(r)
		if err = errors.Join(err, r.Close()); err != nil {
			t.Fatal(err)
		}
		text += file.Name + "\n" + string(body)
	}
	return text, nil
}

// TestSupportBundleHasNoNamesOrSecrets plants them in a matter, an account, the gateway, a failing check and the log.
//
//test:long
func TestSupportBundleHasNoNamesOrSecrets(t *testing.T) {
	t.Parallel()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	const name, phone, secret, user = "欧阳示例", "13912345678", "planted-secret-77", "ouyangshili"
	admin := fixture.Hire(t, a.Box, fixture.Account(user, name, domain.RoleSystemAdmin, townA))
	a.register(t, name+"来电 "+phone)
	sheet, err := a.Box.NewSheet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	gone := newReceiver(t)
	gone.down.Store(true)
	gateway := object{"sms": object{"address": gone.URL + "/?key=" + secret}, "voice": object{}, "secret": secret}
	a.invoke(t, admin, "putGateway", "", gateway, nil)
	if a.Box.Call(t.Context(), admin, "tryGateway", nil, object{"way": "sms", "phone": phone}, nil) == nil {
		t.Fatal("the gateway is not down")
	}
	drive := filepath.Join(t.TempDir(), name)
	if err := os.Mkdir(drive, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Box.System.Upkeep.SetNightly(admin, api.NightlyInput{Dir: drive, Hour: 2, Keep: 2, OwnDisk: true}); err != nil {
		t.Fatal(err)
	}
	until(t, "no failing check has the name", func() bool { return strings.Contains(fmt.Sprint(a.Box.FailingChecks()), name) })
	a.Box.Ledger.Log.With("who", name).Warn("a planted line", "job", "test.plant", "number", 13912345678, "why", secret,
		"err", fmt.Errorf("%s %s %s: %w", name, phone, secret, syscall.ENOSPC))

	for asker, box := range map[*countyBox]string{county: townA, a: ""} {
		text, err := asker.bundleOf(t, box)
		if err != nil {
			t.Fatal(err)
		}
		for _, planted := range []string{name, phone, secret, user, strings.Join(sheet.Secret, ""), strings.Join(sheet.Secret, " "), a.dir} {
			if strings.Contains(text, planted) {
				t.Errorf("the bundle has %q", planted)
			}
		}
		for _, useful := range []string{`"Organisation": "` + townA, "a planted line", "job=test.plant", "no space left on device",
			"\"gateway\",\n      \"OK\": false", "callouts.send", "goroutine profile"} {
			if !strings.Contains(text, useful) {
				t.Errorf("the bundle lacks %q", useful)
			}
		}
	}
	auditor := a.person(t, "shenji", domain.Grant{Role: domain.RoleAuditAdmin, Organisation: townA})
	page, err := a.Box.AuditPage(auditor, "support_bundle_sent", "", 0, time.Now().Add(time.Hour).UnixMilli(), "")
	if err != nil || len(page.Items) != 1 {
		t.Errorf("the township's audit has %+v, %v", page.Items, err)
	}

	var refused *policy.CountyError
	until(t, "the other township does not learn of the box", func() bool {
		_, err := b.bundleOf(t, townA)
		return !errors.As(err, &refused) || refused.Code != "which_box"
	})
	if _, err := b.bundleOf(t, townA); !errors.As(err, &refused) || refused.Code != "not_the_county" {
		t.Errorf("another township: %v", err)
	}
	a.line.set(true)
	if _, err := county.bundleOf(t, townA); !errors.As(err, &refused) || refused.Code != "no_bundle" {
		t.Errorf("with the line cut: %v", err)
	}
}
