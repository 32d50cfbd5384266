package people

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/policy"
)

const (
	serverAnswers = 3 * time.Second
	// directoryRests is how long one that did not answer is left alone: people wait in line behind it.
	directoryRests = 30 * time.Second
)

// wayIn is "" where a password opens nothing. The box's own is asked first.
func (b *People) wayIn(ctx context.Context, acc *policy.Account, username, password string) string {
	if b.passwordFits(acc, password) {
		return wayOwn
	}
	// A name that nobody has is asked about too, so that the time tells nothing.
	if (acc == nil || b.vouchable(acc)) && b.directoryKnows(ctx, username, password) && acc != nil {
		return wayDirectory
	}
	return ""
}

func (b *People) directoryKnows(ctx context.Context, username, password string) bool {
	w, err := b.ways()
	// Directories take an empty password for a visitor's.
	if err == nil && (w.Directory == "" || password == "" || time.Since(time.UnixMilli(b.directoryAway.Load())) < directoryRests) {
		return false
	}
	if err == nil {
		err = w.bind(ctx, username, password)
	}
	var refused *ldap.Error
	if err == nil || errors.As(err, &refused) && refused.ResultCode < ldap.ErrorNetwork {
		b.directoryAway.Store(0)
		return err == nil
	}
	if ctx.Err() == nil {
		b.Log.Warn("the directory does not answer", "err", err)
		b.directoryAway.Store(time.Now().UnixMilli())
	}
	return false
}

func (w *SignInWays) bind(ctx context.Context, username, password string) error {
	line, err := w.dial()
	if err != nil {
		return err
	}
	defer line.Close()
	defer context.AfterFunc(ctx, func() { line.Close() })()
	return line.Bind(strings.ReplaceAll(w.Entry, "{name}", ldap.EscapeDN(username)), password)
}

// dial gives a line on which no password leaves the machine in the open.
func (w *SignInWays) dial() (*ldap.Conn, error) {
	at, err := url.Parse(w.Directory)
	if err != nil {
		return nil, err
	}
	trust := w.trust(at.Hostname())
	line, err := ldap.DialURL(w.Directory, ldap.DialWithDialer(&net.Dialer{Timeout: serverAnswers}), ldap.DialWithTLSConfig(trust))
	if err != nil {
		return nil, err
	}
	line.SetTimeout(serverAnswers)
	if at.Scheme == "ldap" && !onThisMachine(at) {
		defer time.AfterFunc(2*serverAnswers, func() { line.Close() }).Stop() // the handshake has no limit of its own
		if err := line.StartTLS(trust); err != nil {
			line.Close()
			return nil, ldap.NewError(ldap.ErrorNetwork, errors.New("StartTLS: "+err.Error()))
		}
	}
	return line, nil
}

func (b *People) checkDirectory() []health.Check {
	if b.directoryAway.Load() == 0 {
		return nil
	}
	return []health.Check{{Name: "directory",
		Text: health.Say("上次登录时连不上 LDAP 服务器；本机密码照常可用", "The directory did not answer at the last sign-in. Own passwords work.")}}
}
