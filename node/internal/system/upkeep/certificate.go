package upkeep

import (
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/certs"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// ErrNoAuthority means that the box does not serve under a root of its own.
var ErrNoAuthority = errors.New("service: the box does not serve under its own root")

// Certificates are how the box proves itself to browsers: one of them, or none.
type Certificates struct {
	own   *certs.Authority
	given *certs.Given
}

// How long before its end people hear of it: a root has to be installed on every
// computer of the township, a certificate in one place.
const (
	rootSoon        = 180 * 24 * time.Hour
	certificateSoon = view.EndingNotice
)

// ConnectAuthority has the box serve under its own root.
func (b *Upkeep) ConnectAuthority(a *certs.Authority) {
	a.SetClock(b.Ledger.Clock.Bounds)
	b.certificate = Certificates{own: a}
	if l := b.CertificateCheck()[0]; !l.OK {
		b.Ledger.Log.Warn("the certificate needs somebody", "zh", l.Text.ZH, "en", l.Text.EN)
	}
}

// ConnectGiven has the box serve under another authority's certificate.
func (b *Upkeep) ConnectGiven(g *certs.Given) { b.certificate = Certificates{given: g} }

// RootCertificate is what people install (PEM), nil without an own root.
func (b *Upkeep) RootCertificate() []byte {
	if b.certificate.own == nil {
		return nil
	}
	return b.certificate.own.Root()
}

// PrepareRoot makes another root, for people to install before SwitchRoot.
func (b *Upkeep) PrepareRoot() error { return b.changeRoot("prepare_root", (*certs.Authority).Prepare) }

// SwitchRoot serves under the root that was prepared.
func (b *Upkeep) SwitchRoot() error { return b.changeRoot("switch_root", (*certs.Authority).Switch) }

func (b *Upkeep) changeRoot(action string, change func(*certs.Authority) error) error {
	a := b.certificate.own
	if a == nil {
		return ErrNoAuthority
	}
	if err := change(a); errors.Is(err, certs.ErrNotPrepared) {
		return errs.ErrState
	} else if err != nil {
		return err
	}
	return b.Ledger.AuditUser(
		envelope.RecordID{},
		audit.Entry{Action: action, Result: "ok", Details: map[string]string{"sha256": certs.Fingerprint(a.Root())}},
	)
}

// CertificateText says how the certificate stands, and what to do.
func (b *Upkeep) CertificateText() (domain.Text, error) {
	lines := b.CertificateCheck()
	if b.certificate.own == nil || len(lines) == 0 {
		return domain.Text{}, ErrNoAuthority
	}
	return lines[0].Text, nil
}

func (b *Upkeep) CertificateCheck() []health.Check {
	now, _ := b.Ledger.Clock.Bounds()
	switch c := b.certificate; {
	case c.own != nil:
		return []health.Check{RootCheck(c.own.State(), now)}
	case c.given != nil:
		ends, problem := c.given.State()
		return []health.Check{GivenCheck(ends, problem, now)}
	}
	return nil
}

func GivenCheck(ends time.Time, problem error, now time.Time) health.Check {
	l := health.Check{
		Name: "certificate",
		OK:   problem == nil && ends.Sub(now) > certificateSoon,
		Text: health.Say("有效至 %s", "valid until %s", dateOf(ends)),
	}
	if !now.Before(ends) {
		l.Text = health.Say("已于 %s 过期，浏览器会提示不安全", "it expired on %s, so browsers warn", dateOf(ends))
	}
	l.Grave = now.After(ends)
	switch {
	case problem != nil:
		l.Add(health.Say("；新的证书文件不能用：%v", "; the newer file cannot be used: %v", problem))
	case !l.OK:
		l.Add(health.Say("，请及时更换证书文件", ": replace its files"))
	}
	return l
}

// RootCheck tells first what people have to do.
func RootCheck(s certs.State, now time.Time) health.Check {
	l := health.Check{Name: "certificate", OK: false, Text: health.Say("根证书有效至 %s", "its root is valid until %s", dateOf(s.Ends))}
	if !now.Before(s.Ends) {
		l.Text = health.Say("根证书已于 %s 过期，浏览器会提示不安全", "its root expired on %s, so browsers warn", dateOf(s.Ends))
	}
	renew := health.Say("。请更换：fengqiao certificate renew", ". Renew it: fengqiao certificate renew")
	l.Grave = now.After(s.Ends)
	switch {
	case s.Prepared:
		l.Add(
			health.Say(
				"；新的根证书已备好，在各台电脑上安装 /ca.crt 后执行 fengqiao certificate switch",
				"; another is prepared: install /ca.crt on every computer, then type fengqiao certificate switch",
			),
		)
	case s.Ends.Sub(now) < rootSoon:
		l.Add(renew)
	case len(s.Missing) > 0:
		l.Add(domain.Text{ZH: "；它不能为 " + strings.Join(s.Missing, "、") + " 作保，用这样的地址打开会提示不安全",
			EN: "; it cannot vouch for " + strings.Join(s.Missing, ", ") + ", where browsers warn"})
		l.Add(renew)
	case s.Loose:
		l.Add(health.Say("；旧版浏览器会相信它为任何网站作保", "; old browsers believe it about any site"))
		l.Add(renew)
	case s.Unkept != nil:
		l.Add(health.Say("；本机证书没有存盘：%v", "; the box's certificate is not on the disk: %v", s.Unkept))
	default:
		l.OK = true
	}
	return l
}

func dateOf(t time.Time) string { return t.In(records.Local).Format(time.DateOnly) }
