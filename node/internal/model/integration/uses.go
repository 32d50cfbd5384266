package integration

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var bucketUses = localdb.Kept("door_uses")

const (
	usesKept   = 180 * 24 * time.Hour
	mostUses   = 300  // that are read
	mostUnkept = 1000 // lines that wait for the disk; whoever sprays wrong keys fills no more
	warnDays   = 31   // before a key runs out
)

// SystemUse is what a system did in one way within one hour.
type SystemUse struct {
	At      int64  `json:"at"` // the last time
	Address string `json:"address"`
	Use     string `json:"use"`
	Result  string `json:"result"` // ok, or the code of the refusal
	Count   int64  `json:"count"`
}

type useName struct {
	system               envelope.RecordID
	hour                 int64
	address, use, result string
}

// key has the newest hour first.
func (n useName) key() []byte {
	key := binary.BigEndian.AppendUint64(n.system[:], uint64(math.MaxInt64-n.hour))
	return append(key, n.address+"\x00"+n.use+"\x00"+n.result...)
}

// uses gather in memory, so that a flood costs the disk nothing.
type uses struct {
	mu      sync.Mutex
	unkept  map[useName]SystemUse
	keeping sync.Mutex
}

// Used notes what came of a request; of a key that names no system nothing is kept.
func (b *Service) Used(s *System, address, use string, failed error) {
	if s == nil {
		return
	}
	now := b.Now()
	name := useName{s.ID, now.Unix() / 3600, address, use, resultOf(failed)}
	b.uses.mu.Lock()
	defer b.uses.mu.Unlock()
	if b.uses.unkept == nil {
		b.uses.unkept = map[useName]SystemUse{}
	}
	if was, there := b.uses.unkept[name]; there || len(b.uses.unkept) < mostUnkept || failed == nil {
		b.uses.unkept[name] = SystemUse{now.UnixMilli(), address, use, name.result, was.Count + 1}
	}
}

func resultOf(err error) string {
	var turned *route.TurnedAway
	var wrong *errs.InputError
	switch {
	case err == nil:
		return "ok"
	case errors.As(err, &turned):
		return turned.Code
	case errors.As(err, &wrong):
		return "invalid_input"
	}
	return "failed"
}

func (b *Service) keepUses(context.Context) error {
	b.forgetOldSamples()
	b.uses.keeping.Lock()
	defer b.uses.keeping.Unlock()
	b.uses.mu.Lock()
	some := b.uses.unkept
	b.uses.unkept = nil
	b.uses.mu.Unlock()
	for name, use := range some {
		var was SystemUse
		if _, err := b.Kept(bucketUses, name.key(), &was); err != nil {
			return err
		}
		use.Count += was.Count
		if err := b.Keep(bucketUses, name.key(), use, time.Now().Add(usesKept)); err != nil {
			return err
		}
	}
	return nil
}

// Uses are the latest of a system, the newest first.
func (b *Service) Uses(s *System) ([]SystemUse, error) {
	if err := b.keepUses(context.Background()); err != nil {
		return nil, err
	}
	rows, err := b.app.KV.Scan(bucketUses, s.ID[:], mostUses)
	out := make([]SystemUse, len(rows))
	for i, row := range rows {
		err = errors.Join(err, json.Unmarshal(row.Value, &out[i]))
	}
	slices.SortFunc(out, func(x, y SystemUse) int { return cmp.Compare(y.At, x.At) })
	return out, err
}

// Keep stores a value on this box alone, for good where until is zero.
func (b *Service) Keep(bucket localdb.Bucket, key []byte, value any, until time.Time) error {
	raw, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return b.app.KV.Put(bucket, key, raw, until)
}

// Kept reads it.
func (b *Service) Kept(bucket localdb.Bucket, key []byte, into any) (found bool, err error) {
	raw, found, err := b.app.KV.Get(bucket, key)
	if err != nil || !found {
		return false, err
	}
	return true, json.Unmarshal(raw, into)
}

type partName struct {
	system envelope.RecordID
	part   string
}

// Trouble says what keeps a part of a system from working; no text ends it.
func (b *Service) Trouble(s *System, part string, why domain.Text) {
	if why.ZH == "" {
		b.troubles.Delete(partName{s.ID, part})
		return
	}
	b.troubles.Store(partName{s.ID, part}, why)
}

// AskForTroubles adds a source of troubles that follow from what is stored. No text is no trouble.
func (b *Service) AskForTroubles(ask func(*System) (domain.Text, error)) {
	b.asked = append(b.asked, ask)
}

// Troubles are what somebody should know of a system.
func (b *Service) Troubles(s *System) (out []domain.Text, err error) {
	if s.Revoked {
		return nil, nil
	}
	now := b.Now()
	if s.Over(now) {
		return []domain.Text{health.Say("密钥已于 %s 到期", "The key ran out on %s.", s.Until)}, nil
	}
	b.troubles.Range(func(name, why any) bool {
		if name.(partName).system == s.ID {
			out = append(out, why.(domain.Text))
		}
		return true
	})
	for _, ask := range b.asked {
		if why, err := ask(s); err != nil {
			return nil, err
		} else if why.ZH != "" {
			out = append(out, why)
		}
	}
	slices.SortFunc(out, func(x, y domain.Text) int { return strings.Compare(x.ZH, y.ZH) })
	if errors.Is(b.HandsOut(s), errUnconfirmed) && (s.Reads() || s.Can(Open311)) {
		out = append(out, health.Say("恢复备份后暂不向它送出数据，请系统管理员在“运行状态”页确认密钥仍然有效",
			"Nothing is handed out to it since the restore. The system administrator confirms its key on the page Health."))
	}
	if s.Over(now.AddDate(0, 0, warnDays)) {
		out = append(out, health.Say("密钥 %s 到期", "The key runs out on %s.", s.Until))
	}
	used, err := b.Uses(s)
	if n := refusedSince(used, now.Add(-refusalsShown).UnixMilli()); n > 0 {
		out = append(out, health.Say("最近有 %d 次请求被拒收，原因见使用记录", "%d recent requests were refused; the log says why.", n))
	}
	if places := placesOf(used, now.AddDate(0, 0, -1).UnixMilli()); len(places) > 1 && len(s.From) == 0 {
		out = append(out, health.Say("一天内有几个地址用了这把密钥：%s。请限定地址，或换发密钥",
			"Several addresses used this key within a day: %s. Name those that may, or give a new key.", strings.Join(places, ", ")))
	}
	return out, err
}

// refusalsShown is how long a refused request stands among the troubles of its system.
const refusalsShown = 12 * time.Hour

// refusedSince counts the requests with the right key that brought something and were refused.
// An unknown device has a trouble of its own, which ends when it is entered.
func refusedSince(used []SystemUse, since int64) (n int64) {
	uncounted := []string{"ok", errKey.Code, errRevoked.Code, errOver.Code, errUnconfirmed.Code, "unknown_device"}
	for _, u := range used {
		if slices.Contains(bringing, u.Use) && u.At >= since && !slices.Contains(uncounted, u.Result) {
			n += u.Count
		}
	}
	return n
}

// placesOf are the addresses that had the right key. Calendars are read from many phones.
func placesOf(used []SystemUse, since int64) []string {
	places := map[string]bool{}
	for _, u := range used {
		if u.At >= since && u.Address != "" && u.Result != errKey.Code && u.Use != Calendars {
			places[u.Address] = true
		}
	}
	all := slices.Sorted(maps.Keys(places))
	return all[:min(len(all), 5)]
}

func (b *Service) check() (out []health.Check) {
	all, err := b.Systems()
	line := health.Check{Name: "systems"}
	for _, s := range all {
		troubles, failed := b.Troubles(s)
		for _, why := range troubles {
			line.Add(domain.Text{ZH: s.Name + "：" + why.ZH + "。", EN: s.Name + ": " + why.EN + " "})
		}
		err = errors.Join(err, failed)
	}
	if err != nil {
		b.app.Log.Warn("other systems cannot be read", "err", err)
		line.Add(health.Say("读不出外部系统的情况，原因见日志", "Other systems cannot be read; the log says why."))
	}
	if line.Text.ZH != "" {
		out = append(out, line)
	}
	return out
}
