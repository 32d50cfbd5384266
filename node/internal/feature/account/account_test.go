package account_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/feature/account"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// takes calls a route of the box as somebody's session would.
func takes(b *apptest.Box, id string, s *sessions.Session, body any) (any, error) {
	b.T.Helper()
	i := slices.IndexFunc(b.Routes(), func(r route.Route) bool { return r.ID == id })
	if i < 0 {
		b.T.Fatalf("no route %s", id)
	}
	return b.Routes()[i].Take(&route.Call{Context: context.Background(), Session: s}, func(into any) error {
		if in, ok := into.(*account.OwnSignOut); ok {
			*in = body.(account.OwnSignOut)
		}
		return nil
	})
}

func signIn(b *apptest.Box, name, secret, browser, device string) *sessions.Session {
	b.T.Helper()
	s, err := b.SignIn(context.Background(), name, secret, sessions.Origin{Address: "10.0.0.1", Browser: browser, Device: device})
	if err != nil {
		b.T.Fatal(err)
	}
	return s
}

// TestPeopleSeeWhereTheyAreSignedIn, and end what they do not know.
func TestPeopleSeeWhereTheyAreSignedIn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	secret := b.NewPassword("duty01")
	here, phone := signIn(b, "duty01", secret, "Edge · Windows", ""), signIn(b, "duty01", secret, "微信 WeChat · Android", "")
	other := signIn(b, "grid01", b.NewPassword("grid01"), "Chrome", "")
	got, err := takes(b, "getOwnAccount", here, nil)
	own := got.(account.OwnAccount)
	if err != nil || len(own.Devices) != 2 || !own.Devices[0].Here || own.Devices[0].Browser != "Edge · Windows" ||
		!own.Devices[1].SignedIn {
		t.Fatalf("%+v %v", got, err)
	}
	theirs, err := takes(b, "getOwnAccount", other, nil)
	if err != nil {
		t.Fatal(err)
	}
	// Somebody else's device is none of one's own.
	if _, err := takes(b, "signOutElsewhere", here, account.OwnSignOut{Device: theirs.(account.OwnAccount).Devices[0].ID}); err != nil {
		t.Fatal(err)
	}
	if _, _, err := b.Session(other.Token); err != nil {
		t.Errorf("another person's session ended: %v", err)
	}
	got, err = takes(b, "signOutElsewhere", here, account.OwnSignOut{Device: own.Devices[1].ID})
	if err != nil || len(got.(account.OwnAccount).Devices) != 1 {
		t.Errorf("%+v %v", got, err)
	}
	if _, _, err := b.Session(phone.Token); !errors.Is(err, errs.ErrSession) {
		t.Errorf("the phone is still signed in: %v", err)
	}
	again := signIn(b, "duty01", secret, "微信 WeChat · Android", phone.Device)
	if got, err := takes(b, "signOutElsewhere", here, account.OwnSignOut{}); err != nil || got.(account.OwnAccount).Devices[1].SignedIn {
		t.Errorf("%+v %v", got, err)
	}
	if _, _, err := b.Session(again.Token); !errors.Is(err, errs.ErrSession) {
		t.Errorf("the phone is still signed in: %v", err)
	}
	if _, _, err := b.Session(here.Token); err != nil {
		t.Errorf("one's own session ended: %v", err)
	}
	if _, err := takes(b, "getOwnAccount", &sessions.Session{User: here.User, BreakGlass: "张三"}, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("whoever has a code sees the account: %v", err)
	}
}

// TestSessionOfTheReleaseBefore: it names no browser, and can be ended too.
func TestSessionOfTheReleaseBefore(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	here := signIn(b, "duty01", b.NewPassword("duty01"), "Edge", "")
	until := time.Now().Add(time.Hour)
	old := fmt.Sprintf(`{"user":%q,"csrf":"x","created":1,"seen":%d,"expires":%d,"address":"10.0.0.9"}`, here.User, time.Now().UnixMilli(),
		until.UnixMilli())
	if err := b.Ledger.Local.Put("sessions", passwords.SessionKey("old"), []byte(old), until); err != nil {
		t.Fatal(err)
	}
	got, err := takes(b, "getOwnAccount", here, nil)
	if err != nil || len(got.(account.OwnAccount).Devices) != 2 || got.(account.OwnAccount).Devices[1].Address != "10.0.0.9" {
		t.Fatalf("%+v %v", got, err)
	}
	if got, err = takes(b, "signOutElsewhere", here, account.OwnSignOut{Device: got.(account.OwnAccount).Devices[1].ID}); err != nil ||
		len(got.(account.OwnAccount).Devices) != 1 {
		t.Errorf("%+v %v", got, err)
	}
}

func TestBrowsersHaveNames(t *testing.T) {
	t.Parallel()
	for agent, want := range map[string]string{
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, " +
			"like Gecko) Chrome/120.0 Safari/537.36 Edg/120.0": "Edge · Windows",
		"Mozilla/5.0 (Linux; Android 12; M2) AppleWebKit/537.36 (KHTML, " +
			"like Gecko) Version/4.0 Chrome/99.0 Mobile Safari/537.36 MicroMessenger/8.0": "微信 WeChat · Android",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, " +
			"like Gecko) Version/17.0 Mobile/15E148 Safari/604.1": "Safari · iPhone",
		"curl/8.5": "",
	} {
		if got := sessions.BrowserName(agent); got != want {
			t.Errorf("%s: %q, want %q", agent, got, want)
		}
	}
}
