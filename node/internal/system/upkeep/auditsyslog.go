package upkeep

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"errors"
	"net"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/syslog"
)

const (
	keySyslog      = "audit_syslog" // the setting in box.json, and the progress in local.db
	syslogPatience = 15 * time.Minute
	syslogBatch    = 256 << 10 // bytes of entries for one connection
)

// SyslogSetting names the server to which the box sends its audit log.
type SyslogSetting struct {
	Address string `json:"address" maxLength:"260"` // host or host:port; empty ends the sending
	// Authority has, in PEM, the server's certificate or the one that signed it. Without it the system's roots apply.
	Authority string `json:"authority" maxLength:"16000"`
}

// SyslogState is the box's own setting, and how sending to the server in force goes.
type SyslogState struct {
	Setting  SyslogSetting `json:"setting"`
	Progress string        `json:"progress,omitempty"` // empty while there is no server
	Problem  string        `json:"problem,omitempty"`  // of the last attempt
}

type syslogSender struct {
	wake    chan struct{}
	county  *countywide.Setting
	problem atomic.Pointer[error]
}

func (b *Upkeep) joinSyslog() {
	b.syslog.wake = make(chan struct{}, 1)
	b.Views.ViewHooks.Receivers = append(b.Views.ViewHooks.Receivers, b.syslogReceivers)
	b.syslog.county = b.Views.Shared.Add(countywide.Definition{
		Name: keySyslog, Title: domain.Text{ZH: "日志服务器", EN: "Syslog server"}, Path: "/audit/syslog", ID: "Syslog", Right: auditors,
		Value: func() ([]byte, error) {
			if own := b.Ledger.ID.Extra(keySyslog); own != "" {
				return []byte(own), nil
			}
			return nil, nil
		},
		HasOwn: func(string) (bool, error) { return b.Ledger.ID.Extra(keySyslog) != "", nil },
		Describe: func(value []byte) string {
			s, _ := parseSyslog(string(value)) // Health names a value that cannot be read.
			return s.Address
		},
		Changed: func() error { b.wakeSyslog(); return nil },
	})
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.syslogLine)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "audit.send", Every: sendAuditEvery, Wake: b.syslog.wake, Run: b.sendSyslog})
	setting := &route.State{Version: func(*route.Call) (string, error) { return route.Fingerprint(b.Ledger.ID.Extra(keySyslog)), nil }}
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/syslog", ID: "getSyslog",
			State: setting, Summary: "The syslog server that gets the audit, and how far it has it"}, b.showSyslog),
		route.New(route.Route{Right: auditors, Method: route.Put, Path: "/audit/syslog", ID: "putSyslog", Repeat: route.Harmless,
			State: setting, Summary: "Set the syslog server (RFC 5424 over TLS), or end the sending"}, b.putSyslog))
	b.Views.Routes = append(b.Views.Routes, b.syslog.county.Routes()...)
}

// syslogReceivers lists the server in force for the register of processing.
func (b *Upkeep) syslogReceivers(string) ([]view.Receiver, error) {
	s, err := b.syslogInForce()
	if err != nil || s.Address == "" {
		return nil, err
	}
	return []view.Receiver{{Name: "日志服务器", What: "审计日志：工作人员的账号、网络地址和操作", How: "经 TLS 发送到 " + s.Address}}, nil
}

func (b *Upkeep) wakeSyslog() {
	b.syslog.problem.Store(nil)
	ledger.Signal(b.syslog.wake)
}

func parseSyslog(stored string) (s SyslogSetting, err error) {
	if stored != "" {
		err = json.Unmarshal([]byte(stored), &s)
	}
	return s, err
}

// syslogInForce is the county's setting or the box's own. A trial copy has none.
func (b *Upkeep) syslogInForce() (SyslogSetting, error) {
	if b.Ledger.IsTrial() {
		return SyslogSetting{}, nil
	}
	return parseSyslog(cmp.Or(string(b.syslog.county.Value()), b.Ledger.ID.Extra(keySyslog)))
}

var hostName = regexp.MustCompile(`^[0-9A-Za-z]([0-9A-Za-z.-]*[0-9A-Za-z])?$`)

// checked returns the setting as it is stored, with a port.
func (s SyslogSetting) checked() (SyslogSetting, error) {
	s.Address, s.Authority = strings.TrimSpace(s.Address), strings.TrimSpace(s.Authority)
	host, port, err := net.SplitHostPort(s.Address)
	if err != nil {
		host, port = strings.Trim(s.Address, "[]"), syslog.Port
	}
	var wrong errs.InputError
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || !hostName.MatchString(host) && net.ParseIP(host) == nil {
		wrong.Add("address", "bad_address", "请填写主机名或 IP 地址，可以带端口，如 10.0.0.5:6514",
			"Enter a host name or an IP address, with a port if need be, such as 10.0.0.5:6514.")
	}
	if strings.Contains(s.Authority, "PRIVATE KEY") {
		wrong.Add("authority", "private_key", "这里只填证书，不要填私钥", "Enter the certificate only, without its private key.")
	} else if s.Authority != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(s.Authority)) {
		wrong.Add("authority", "bad_certificate", "证书无法读取，应当以 -----BEGIN CERTIFICATE----- 开头",
			"The certificate cannot be read. It begins with -----BEGIN CERTIFICATE-----.")
	}
	s.Address = net.JoinHostPort(host, port)
	return s, wrong.OrNil()
}

func (b *Upkeep) putSyslog(c *route.Call, in SyslogSetting) (out SyslogState, err error) {
	if err := b.Ledger.Dialer().Refusal(); err != nil {
		return out, err
	}
	var stored []byte
	entry := audit.Entry{Action: "audit_syslog_off", Result: "ok", Address: c.Address()}
	if strings.TrimSpace(in.Address) != "" {
		if in, err = in.checked(); err != nil {
			return out, err
		}
		if stored, err = json.Marshal(in); err != nil {
			return out, err
		}
		entry = audit.Entry{Action: "audit_syslog", Result: "ok", Address: c.Address(), Details: map[string]string{"server": in.Address}}
	}
	if err := b.Ledger.AuditCaller(c.Caller, entry); err != nil {
		return out, err
	}
	if err := b.Ledger.ID.SetExtra(map[string]string{keySyslog: string(stored)}); err != nil {
		return out, err
	}
	if err := b.syslog.county.Saved(c.Context, b.Ledger.Organisation()); err != nil {
		return out, err
	}
	b.wakeSyslog()
	return b.showSyslog(c, route.None{})
}

func (b *Upkeep) showSyslog(c *route.Call, _ route.None) (out SyslogState, err error) {
	out.Setting, err = parseSyslog(b.Ledger.ID.Extra(keySyslog))
	for _, line := range b.syslogLine() {
		out.Progress = line.Text.In(c.Caller.Lang)
		if last := b.syslog.problem.Load(); last != nil && *last != nil {
			out.Problem = syslog.Explain(*last).In(c.Caller.Lang)
		}
	}
	return out, err
}

func (b *Upkeep) syslogLine() []health.Check {
	s, err := b.syslogInForce()
	switch {
	case err != nil:
		return []health.Check{{Name: keySyslog, Text: health.Say("设置读不出来，请重新保存", "The setting cannot be read. Save it again.")}}
	case s.Address == "":
		return nil
	}
	return []health.Check{b.progressLine(keySyslog, s.Address, syslogPatience)}
}

// sendSyslog sends batches until the server has everything. The cursor moves only behind a batch that the server has read to
// its end, so a batch that fails is sent again as a whole.
func (b *Upkeep) sendSyslog(ctx context.Context) error {
	for {
		s, err := b.syslogInForce()
		if err != nil || s.Address == "" {
			return err
		}
		was, err := b.progress(keySyslog, s.Address)
		if err != nil {
			return err
		}
		from := was.Sent.head()
		if has, err := b.Ledger.Storage.Audit.Has(from); err != nil {
			return err
		} else if !has { // The log went back.
			from = audit.Head{}
		}
		messages, last, err := b.syslogMessages(from)
		if err != nil {
			return errors.Join(err, b.keepProgress(keySyslog, was, from, true))
		}
		if len(messages) == 0 {
			return nil
		}
		failed := syslog.Send(ctx, b.Ledger.Dialer(), s.Address, s.Authority, messages)
		if ctx.Err() != nil {
			return nil
		}
		if before := b.syslog.problem.Swap(&failed); failed != nil { // A server that is away is no fault of the job.
			if before == nil || *before == nil {
				b.Ledger.Log.Warn("the syslog server does not take the audit", "err", failed)
			}
			return b.keepProgress(keySyslog, was, from, true)
		}
		if err := b.keepProgress(keySyslog, was, last, false); err != nil {
			return err
		}
	}
}

// syslogEntry is the body of a message. Box, Seq and Hash name an entry, so that a receiver can drop one that came twice.
type syslogEntry struct {
	Text         string            `json:"text"`
	Box          string            `json:"box"`
	Seq          uint64            `json:"seq"`
	Hash         string            `json:"hash"`
	Action       string            `json:"action"`
	Result       string            `json:"result"`
	User         string            `json:"user,omitempty"`
	Role         string            `json:"role,omitempty"`
	Organisation string            `json:"organisation,omitempty"`
	Address      string            `json:"address,omitempty"`
	Kind         string            `json:"kind,omitempty"`
	Object       string            `json:"object,omitempty"`
	Reason       string            `json:"reason,omitempty"`
	Details      map[string]string `json:"details,omitempty"`
}

func (b *Upkeep) syslogMessages(after audit.Head) (messages []syslog.Message, last audit.Head, err error) {
	batch, err := b.Ledger.Storage.Audit.After(after.Seq, syslogBatch)
	if err != nil {
		return nil, last, err
	}
	v := b.Views.For(policy.Caller{Lang: "zh"})
	for _, s := range batch {
		m, err := syslogMessage(v, s)
		if err != nil {
			return nil, last, err
		}
		messages, last = append(messages, m), s.Head
	}
	return messages, last, nil
}

func syslogMessage(v *view.Viewer, s audit.Stored) (m syslog.Message, err error) {
	e, _ := v.Box.Ledger.SplitTyped(s.Entry)
	body := syslogEntry{Box: v.Box.Ledger.Origin(), Seq: e.Seq, Hash: hex.EncodeToString(s.Head.Hash[1:]), Action: e.Action, Result: e.Result,
		User: e.Actor, Role: e.Role, Organisation: e.Organisation, Address: e.Address, Kind: e.ObjectKind, Object: e.Object,
		Reason: e.Reason, Details: e.Details}
	if _, account := accountOf(v, e.Actor); account != nil {
		body.User = account.Username
	}
	if body.Text, err = auditSentence(v, e); err != nil {
		return m, err
	}
	text, err := json.Marshal(body)
	return syslog.Message{At: time.UnixMilli(e.At).In(records.Local), Host: "fengqiao-" + v.Box.Ledger.Organisation(), ID: e.Action,
		Seq:     e.Seq,
		Warning: e.Result != "ok" && e.Result != "agreed", Text: string(text)}, err
}
