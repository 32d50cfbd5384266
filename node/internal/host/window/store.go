package window

import (
	"cmp"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/lib/boltfile"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Buckets of window.db.
var (
	bucketTenants  = []byte("tenants")  // by code of the organisation
	bucketHeads    = []byte("heads")    // what was not fetched yet, by tenant and number in its chain
	bucketReceipts = []byte("receipts") // by number
	bucketForms    = []byte("forms")    // hash of a form that was sent → number of its receipt
)

// store keeps what the window may not lose. A body lies in a file of its own until a
// box has it.
type store struct {
	dir string
	db  *boltfile.File
	key ed25519.PrivateKey
	id  string
}

// tenant is an organisation behind the window.
type tenant struct {
	Sign []byte        `json:"sign,omitempty"` // public keys; none before a box came
	Open []byte        `json:"open,omitempty"`
	Term uint64        `json:"term"` // of the seat that came last
	Seq  uint64        `json:"seq"`
	Last envelope.Hash `json:"last"` // head of Seq
	Site wire.Site     `json:"site"`
	Seen int64         `json:"seen"` // when a box last came, Unix ms
	Told int64         `json:"told"` // when what came last on a stick was written, Unix ms

	Misdated int64 `json:"misdated,omitempty"` // an earlier Told that lay in the future and was set aside
}

// receipt is what the window knows of a message that it may not read.
type receipt struct {
	Tenant string `json:"tenant"`
	At     int64  `json:"at"`
	Seq    uint64 `json:"seq"`
	Gone   bool   `json:"gone"`   // a box has it
	Answer []byte `json:"answer"` // sealed under the words
	Until  int64  `json:"until"`  // 0: while the matter runs
	Matter string `json:"matter,omitempty"`
}

func openStore(dir string) (*store, error) {
	if err := disk.MkdirAll(filepath.Join(dir, bodiesDir)); err != nil {
		return nil, err
	}
	db, err := boltfile.Open(filepath.Join(dir, "window.db"), &bbolt.Options{Timeout: time.Second})
	if errors.Is(err, bolterrors.ErrTimeout) {
		return nil, ErrInUse
	}
	if err != nil {
		return nil, err
	}
	s := &store{dir: dir, db: db}
	if s.key, err = ownKey(dir); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	sum := sha256.Sum256(s.public())
	s.id = hex.EncodeToString(sum[:8])
	return s, db.Update(func(tx *bbolt.Tx) error {
		for _, name := range [][]byte{bucketTenants, bucketHeads, bucketReceipts, bucketForms} {
			if _, err := tx.CreateBucketIfNotExists(name); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *store) public() ed25519.PublicKey { return s.key.Public().(ed25519.PublicKey) }

func (s *store) close() error { return s.db.Close() }

// read gives a value as it was put; ok is false where there is none.
func read(tx *bbolt.Tx, bucket, key []byte, into any) (ok bool, err error) {
	raw := tx.Bucket(bucket).Get(key)
	if raw == nil {
		return false, nil
	}
	return true, json.Unmarshal(raw, into)
}

func write(tx *bbolt.Tx, bucket, key []byte, v any) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return tx.Bucket(bucket).Put(key, raw)
}

// tenants lists the organisations by code.
func (s *store) tenants() (all map[string]tenant, err error) {
	all = map[string]tenant{}
	return all, s.db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketTenants).ForEach(func(code, raw []byte) error {
			var t tenant
			if err := json.Unmarshal(raw, &t); err != nil {
				return err
			}
			all[string(code)] = t
			return nil
		})
	})
}

// change rewrites what is kept of an organisation.
func (s *store) change(code string, do func(*tenant) error) error {
	return s.db.Update(func(tx *bbolt.Tx) error {
		var t tenant
		if ok, err := read(tx, bucketTenants, []byte(code), &t); err != nil || !ok {
			return errors.Join(errUnknown, err)
		}
		if err := do(&t); err != nil {
			return err
		}
		return write(tx, bucketTenants, []byte(code), t)
	})
}

func headKey(tenant string, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(append([]byte(tenant), 0), seq)
}

func (s *store) bodyPath(tenant string, seq uint64) string {
	return filepath.Join(s.dir, bodiesDir, fmt.Sprintf("%s-%d", tenant, seq))
}

// keep takes a message that is whole on the disk in file: from then on it has a
// number in its chain, and is never lost. A form that was sent before keeps its
// receipt.
func (s *store) keep(m *message) (again bool, err error) {
	err = s.db.Update(func(tx *bbolt.Tx) error {
		if tx.Bucket(bucketForms).Get(m.form) != nil {
			again = true
			return nil
		}
		var t tenant
		if ok, err := read(tx, bucketTenants, []byte(m.tenant), &t); err != nil || !ok {
			return errors.Join(errUnknown, err)
		}
		if err := s.stamp(tx, m, &t); err != nil {
			return err
		}
		for _, mark := range append(m.marks, m.form) {
			if err := tx.Bucket(bucketForms).Put(mark, stampOf(m.at)); err != nil {
				return err
			}
		}
		return write(tx, bucketTenants, []byte(m.tenant), t)
	})
	if err != nil || again {
		if e := os.Remove(m.file); !errors.Is(e, fs.ErrNotExist) { // it may have its place already
			err = errors.Join(err, e)
		}
	}
	return again, err
}

func stampOf(at int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(at)) }

// stamp writes the next head of the chain, and the receipt.
func (s *store) stamp(tx *bbolt.Tx, m *message, t *tenant) error {
	public, err := ecdh.X25519().NewPublicKey(t.Open)
	if err != nil {
		return err
	}
	t.Seq++
	h := &wire.Head{Window: s.id, Tenant: m.tenant, Seq: t.Seq, Before: t.Last, At: m.at, Number: m.number, Body: m.body, Size: m.size}
	if err := h.WrapKey(m.key, public); err != nil {
		return err
	}
	signed, err := wire.Sign(h, s.key)
	if err != nil {
		return err
	}
	t.Last = signed.Hash()
	r := receipt{Tenant: m.tenant, At: m.at, Seq: t.Seq}
	known, err := read(tx, bucketReceipts, []byte(m.number), &r)
	if err != nil || known == m.first {
		return errors.Join(errNumber, err)
	}
	if r.Answer = m.answer; m.until > 0 {
		r.Until = m.until
	}
	if err := write(tx, bucketReceipts, []byte(m.number), r); err != nil {
		return err
	}
	if err := os.Rename(m.file, s.bodyPath(m.tenant, t.Seq)); err != nil {
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Join(s.dir, bodiesDir)), write(tx, bucketHeads, headKey(m.tenant, t.Seq), signed))
}

// waiting lists the heads of an organisation behind a number, the oldest first.
func (s *store) waiting(tenant string, after uint64, limit int) (heads []wire.Signed, err error) {
	heads = []wire.Signed{}
	return heads, s.db.View(func(tx *bbolt.Tx) error {
		prefix := string(headKey(tenant, 0)[:len(tenant)+1])
		c := tx.Bucket(bucketHeads).Cursor()
		for k, raw := c.Seek(headKey(tenant, after+1)); k != nil && strings.HasPrefix(string(k), prefix); k, raw = c.Next() {
			if len(heads) == limit {
				break
			}
			var h wire.Signed
			if err := json.Unmarshal(raw, &h); err != nil {
				return err
			}
			heads = append(heads, h)
		}
		return nil
	})
}

// eachHead visits what no box has fetched.
func (s *store) eachHead(visit func(tenant string, seq uint64)) error {
	return s.db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketHeads).ForEach(func(k, _ []byte) error {
			tenant, seq, _ := strings.Cut(string(k), "\x00") // no code of an organisation has one
			visit(tenant, binary.BigEndian.Uint64([]byte(seq)))
			return nil
		})
	})
}

// isOwnHead reports whether a box names a message that waits here. After the window went back to
// an older disk, the same number stands for another message.
func isOwnHead(tx *bbolt.Tx, tenant string, seq uint64, hash string) (bool, error) {
	var signed wire.Signed
	waits, err := read(tx, bucketHeads, headKey(tenant, seq), &signed)
	own := signed.Hash()
	return waits && hash == hex.EncodeToString(own[:]), err
}

// fetched forgets what a box has in its journal.
func (s *store) fetched(tenant string, upTo uint64, head string) error {
	var done []uint64
	err := s.db.Update(func(tx *bbolt.Tx) error {
		if own, err := isOwnHead(tx, tenant, upTo, head); err != nil || !own {
			return err
		}
		prefix := string(headKey(tenant, 0)[:len(tenant)+1])
		c := tx.Bucket(bucketHeads).Cursor()
		for k, raw := c.Seek(headKey(tenant, 0)); k != nil && strings.HasPrefix(string(k), prefix); k, raw = c.Next() {
			seq := binary.BigEndian.Uint64(k[len(prefix):])
			if seq > upTo {
				break
			}
			if err := goneFrom(tx, raw); err != nil {
				return err
			}
			done = append(done, seq)
		}
		for _, seq := range done {
			if err := tx.Bucket(bucketHeads).Delete(headKey(tenant, seq)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, seq := range done {
		if e := os.Remove(s.bodyPath(tenant, seq)); !errors.Is(e, fs.ErrNotExist) {
			err = errors.Join(err, e)
		}
	}
	return err
}

// goneFrom notes at the receipt that a box has the message.
func goneFrom(tx *bbolt.Tx, raw []byte) error {
	var signed wire.Signed
	var h wire.Head
	var r receipt
	if err := errors.Join(json.Unmarshal(raw, &signed), json.Unmarshal(signed.Head, &h)); err != nil {
		return err
	}
	ok, err := read(tx, bucketReceipts, []byte(h.Number), &r)
	if !ok || err != nil || r.Seq != h.Seq {
		return err
	}
	r.Gone = true
	return write(tx, bucketReceipts, []byte(h.Number), r)
}

// released lists what was deleted because a box had it, so that the box can compare it with its matters.
func (s *store) released(code string) (out wire.Released, err error) {
	err = s.db.View(func(tx *bbolt.Tx) error {
		var t tenant
		if _, err := read(tx, bucketTenants, []byte(code), &t); err != nil {
			return err
		}
		out.UpTo = t.Seq
		prefix := headKey(code, 0)[:len(code)+1]
		if k, _ := tx.Bucket(bucketHeads).Cursor().Seek(prefix); strings.HasPrefix(string(k), string(prefix)) {
			out.UpTo = binary.BigEndian.Uint64(k[len(prefix):]) - 1
		}
		return tx.Bucket(bucketReceipts).ForEach(func(number, raw []byte) error {
			var r receipt
			err := json.Unmarshal(raw, &r)
			isReport := r.Seq > 0 && (r.Matter != "" || r.Until == 0) // The receipt of an opinion expires and names no matter.
			if r.Tenant == code && r.Gone && isReport {
				out.Reports = append(out.Reports, wire.ReleasedReport{Seq: r.Seq, Matter: wire.RecordID(s.id, string(number)).String()})
			}
			return err
		})
	})
	return out, err
}

// receiptOf finds one by its number.
func (s *store) receiptOf(number string) (r receipt, ok bool, err error) {
	err = s.db.View(func(tx *bbolt.Tx) (err error) {
		ok, err = read(tx, bucketReceipts, []byte(number), &r)
		return err
	})
	return r, ok, err
}

// answer puts what the office says in the place of what stood there. One about a
// number that the window does not know was given by the office itself, on the phone.
func (s *store) answer(tenant string, all []wire.Sealed) error {
	return s.db.Update(func(tx *bbolt.Tx) error {
		for _, a := range all {
			r := receipt{Tenant: tenant, Gone: true, At: time.Now().UnixMilli()}
			if _, err := read(tx, bucketReceipts, []byte(a.Number), &r); err != nil {
				return err
			}
			r.Tenant, r.Answer, r.Until, r.Matter = tenant, a.Answer, a.Until, a.Matter // whoever has the matter now
			if err := write(tx, bucketReceipts, []byte(a.Number), r); err != nil {
				return err
			}
		}
		return nil
	})
}

// forgetMatters deletes the receipts of a tenant's erased matters. It returns the matters that keep one, because it is another tenant's.
func (s *store) forgetMatters(tenant string, matters []string) (kept []string, err error) {
	if len(matters) == 0 {
		return nil, nil
	}
	erased := map[string]bool{}
	for _, id := range matters {
		erased[id] = true
	}
	err = s.db.Update(func(tx *bbolt.Tx) error {
		return sweep(tx.Bucket(bucketReceipts), func(number, raw []byte) (bool, error) {
			var r receipt
			err := json.Unmarshal(raw, &r)
			matter := cmp.Or(r.Matter, wire.RecordID(s.id, string(number)).String())
			if erased[matter] && r.Tenant != tenant {
				kept = append(kept, matter)
			}
			return erased[matter] && r.Tenant == tenant, err
		})
	})
	return kept, err
}

// forget removes what has had its time: receipts after their end, and forms that
// nobody sends again.
func (s *store) forget(now time.Time) error {
	return s.db.Update(func(tx *bbolt.Tx) error {
		over := func(_, raw []byte) (bool, error) {
			var r receipt
			err := json.Unmarshal(raw, &r)
			return r.Until > 0 && r.Until < now.UnixMilli(), err
		}
		old := func(_, at []byte) (bool, error) {
			return int64(binary.BigEndian.Uint64(at)) < now.Add(-formLife).UnixMilli(), nil
		}
		return errors.Join(sweep(tx.Bucket(bucketReceipts), over), sweep(tx.Bucket(bucketForms), old))
	})
}

func sweep(b *bbolt.Bucket, ended func(key, value []byte) (bool, error)) error {
	var keys [][]byte
	err := b.ForEach(func(k, v []byte) error {
		ended, err := ended(k, v)
		if ended {
			keys = append(keys, k)
		}
		return err
	})
	for _, k := range keys {
		err = errors.Join(err, b.Delete(k))
	}
	return err
}

// admit takes the keys of an organisation that was invited.
func (s *store) admit(code string, sign, open []byte) error {
	if _, err := ecdh.X25519().NewPublicKey(open); err != nil {
		return err
	}
	return s.db.Update(func(tx *bbolt.Tx) error {
		var t tenant
		if _, err := read(tx, bucketTenants, []byte(code), &t); err != nil {
			return err
		}
		t.Sign, t.Open = sign, open
		return write(tx, bucketTenants, []byte(code), t)
	})
}

var (
	// ErrInUse: another window runs in the directory.
	ErrInUse   = errors.New("window: the directory is in use")
	errUnknown = errors.New("window: no such organisation")
	errNumber  = errors.New("window: the number is another's") // one in 10¹⁰
)

const (
	bodiesDir = "bodies"
	formLife  = 7 * 24 * time.Hour
)

// message is what keep takes.
type message struct {
	tenant, number string
	at             int64
	form           []byte   // hash of what tells one sending of a form from another
	marks          [][]byte // of the form and of each picture, see dropSentPictures
	file           string   // whole and on the disk
	body           envelope.Hash
	size           int64
	key            seal.Key
	first          bool   // a new receipt
	answer         []byte // what stands there until the office says more
	until          int64  // then nobody asks for it any more; 0: while the matter runs
}
