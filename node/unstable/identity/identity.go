// Package identity keeps what a box is: its signing key, its incarnation,
// its own symmetric key and the keys of the organisations whose seat it
// holds. The files change only at birth, rebirth and when a seat moves.
//
// It serves the fengqiao command, and promises nothing to other programs.
package identity

import (
	"bytes"
	"crypto"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	format   = 2 // 1 had no sum
	fileName = "box.json"
)

// ErrDamaged means that box.json is not what was written. Nothing may be
// signed or sealed under what is left.
var ErrDamaged = errors.New("identity: " + fileName + " is damaged; restore it from a backup")

// ErrNone means that the directory holds no box yet.
var ErrNone = errors.New("identity: no box here")

// file is box.json. It holds secrets: mode 0600 in a directory of 0700.
type file struct {
	Format        int               `json:"format"`
	Seed          []byte            `json:"seed"` // Ed25519
	BoxKey        seal.Key          `json:"box_key"`
	Incarnation   uint32            `json:"incarnation"`
	Instance      string            `json:"instance"` // random per incarnation
	Cluster       [16]byte          `json:"cluster"`
	Generation    uint32            `json:"generation"`
	Federated     uint32            `json:"federated,omitempty"` // incarnation from which on the cluster is a county's
	Organisation  string            `json:"organisation"`        // whose seat it holds; "" before set-up
	Organisations []organisation    `json:"organisations"`
	Continues     *continuation     `json:"continues,omitempty"`
	Alone         *continuation     `json:"alone,omitempty"` // where the life before the county ended
	Forks         []Fork            `json:"forks,omitempty"`
	Recipient     string            `json:"recipient"` // of backups; the secret half is on paper
	Extra         map[string]string `json:"extra,omitempty"`
	Sum           []byte            `json:"sum,omitempty"` // SHA-256 of everything else
}

// sum is over the compact JSON, so that a changed key is found before
// something is sealed under it.
func (f file) sum() []byte {
	f.Sum = nil
	b, err := json.Marshal(f)
	if err != nil {
		panic(err) // the same fields were marshalled before
	}
	h := sha256.Sum256(b)
	return h[:]
}

type continuation struct {
	Incarnation uint32 `json:"incarnation"`
	Seq         uint64 `json:"seq"`
	Head        []byte `json:"head"`
}

// Fork is what a life of the box said and another life of it kept out of
// the county's order: from one operation to the last, said again in the same
// order as the first of a later incarnation.
type Fork struct {
	Incarnation uint32 `json:"incarnation"`
	From        uint64 `json:"from"`
	Through     uint64 `json:"through"`
	Again       uint32 `json:"again"` // incarnation
}

// Renamed gives the operation that says a lost one again; ok is false for
// all others.
func (f Fork) Renamed(id envelope.OpID) (again envelope.OpID, ok bool) {
	if id.Incarnation != f.Incarnation || id.Seq < f.From || id.Seq > f.Through {
		return id, false
	}
	return envelope.OpID{Origin: id.Origin, Incarnation: f.Again, Seq: id.Seq - f.From + 1}, true
}

type organisation struct {
	Code     string   `json:"code"`
	Version  uint32   `json:"version"`
	DataKey  seal.Key `json:"data_key"`
	Private  []byte   `json:"private"` // X25519
	MatchKey seal.Key `json:"match_key"`

	private *ecdh.PrivateKey // of Private: deriving its public half costs as much as an exchange
}

func (o *organisation) derive() (err error) {
	o.private, err = ecdh.X25519().NewPrivateKey(o.Private)
	return err
}

func (o *organisation) keys() OrganisationKeys {
	return OrganisationKeys{Code: o.Code, Version: o.Version, Data: o.DataKey, Match: o.MatchKey, Private: o.private}
}

// Identity is a loaded box.
type Identity struct {
	dir     string
	mu      sync.RWMutex // settling happens while the box already runs
	f       file
	sign    ed25519.PrivateKey
	origin  envelope.Hash
	storage storage

	// Ceiling begins the time that the disk has for one save, and returns what ends it. Every reader waits for a save. It may be nil.
	Ceiling func() (stop func())
}

// OrganisationKeys are what a seat holds for its organisation.
type OrganisationKeys struct {
	Code    string
	Version uint32
	Data    seal.Key
	Match   seal.Key // for keyed hashes; never rotated within a box's life
	Private *ecdh.PrivateKey
}

// Create makes a new box in dir, which must not hold one.
func Create(dir string) (*Identity, error) { return CreateWithKey(dir, Place{}) }

// CreateWithKey is Create with the storage key at a place, so that no key of the box is ever on its disk in plain.
func CreateWithKey(dir string, key Place) (*Identity, error) {
	if _, err := Load(dir); !errors.Is(err, ErrNone) {
		if err == nil {
			return nil, fmt.Errorf("identity: %s already holds a box", dir)
		}
		return nil, err
	}
	kept, err := storageAt(key)
	if err != nil {
		return nil, err
	}
	if err := disk.MkdirAll(dir); err != nil {
		return nil, err
	}
	_, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	id := &Identity{dir: dir, storage: kept, f: file{Format: format, Seed: private.Seed(), BoxKey: seal.NewKey(),
		Incarnation: 1, Instance: rand.Text(), Generation: 1}}
	rand.Read(id.f.Cluster[:])
	return id, errors.Join(id.derive(), id.save())
}

// Load reads the box in dir; ErrNone when there is none, and a *KeyError when its storage key is missing.
func Load(dir string) (*Identity, error) {
	b, err := read(dir)
	if err != nil {
		return nil, err
	}
	if e, ok := asEncrypted(b); ok {
		return e.open(dir)
	}
	return parse(dir, b)
}

func read(dir string) ([]byte, error) {
	b, err := os.ReadFile(filepath.Join(dir, fileName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNone
	}
	return b, err
}

func parse(dir string, b []byte) (*Identity, error) {
	id := &Identity{dir: dir}
	in := json.NewDecoder(bytes.NewReader(b))
	in.DisallowUnknownFields()
	if err := in.Decode(&id.f); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if id.f.Format > format {
		return nil, fmt.Errorf("identity: %s was written by a newer release", fileName)
	}
	if id.f.Format == 1 && id.f.Sum == nil {
		id.f.Sum = id.f.sum() // written with the next save
	}
	if !bytes.Equal(id.f.Sum, id.f.sum()) || in.More() || len(id.f.Seed) != ed25519.SeedSize || id.f.Incarnation == 0 {
		return nil, ErrDamaged
	}
	if err := id.derive(); err != nil {
		return nil, fmt.Errorf("identity: %s: %w", fileName, err)
	}
	return id, nil
}

func (id *Identity) derive() error {
	id.sign = ed25519.NewKeyFromSeed(id.f.Seed)
	id.origin = envelope.Sum(id.PublicKey())
	for i := range id.f.Organisations {
		if err := id.f.Organisations[i].derive(); err != nil {
			return err
		}
	}
	return nil
}

// save writes box.json so that a crash leaves the old or the new file whole.
func (id *Identity) save() error {
	id.f.Format = format
	id.f.Sum = id.f.sum()
	b, err := id.f.plain()
	if err == nil && id.storage.Outside() {
		b, err = id.storage.encrypt(b, id.f.Recipient)
	}
	if err != nil {
		return err
	}
	if id.Ceiling != nil {
		defer id.Ceiling()()
	}
	return disk.WriteFile(filepath.Join(id.dir, fileName), b)
}

func (f file) plain() ([]byte, error) {
	f.Sum = f.sum()
	return json.MarshalIndent(f, "", " ")
}

// PublicKey is the algorithm number and the Ed25519 public key; its hash is
// the origin.
func (id *Identity) PublicKey() []byte {
	return append([]byte{envelope.Ed25519}, id.sign.Public().(ed25519.PublicKey)...)
}

// Signer is the box's Ed25519 key, for its certificate.
func (id *Identity) Signer() crypto.Signer { return id.sign }

// Origin names the box in its operations.
func (id *Identity) Origin() envelope.Hash { return id.origin }

// Incarnation counts the box's lives.
func (id *Identity) Incarnation() uint32 {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Incarnation
}

// BoxKey is the box's own symmetric key.
func (id *Identity) BoxKey() seal.Key { return id.f.BoxKey }

// Cluster names the order that the box's operations stand in.
func (id *Identity) Cluster() ([16]byte, uint32) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Cluster, id.f.Generation
}

// Sign signs a head.
func (id *Identity) Sign(h envelope.Head) envelope.Signature {
	var s envelope.Signature
	s[0] = envelope.Ed25519
	copy(s[1:], ed25519.Sign(id.sign, h.SigningBytes()))
	return s
}

// SignMessage signs bytes that carry their own tag: an algorithm number and
// the signature.
func (id *Identity) SignMessage(b []byte) []byte {
	return append([]byte{envelope.Ed25519}, ed25519.Sign(id.sign, b)...)
}

// Verify checks a head's signature against a public key as PublicKey gives it.
func Verify(public []byte, h envelope.Head, s envelope.Signature) bool {
	if len(public) != 1+ed25519.PublicKeySize || public[0] != envelope.Ed25519 || s[0] != envelope.Ed25519 {
		return false
	}
	return envelope.Sum(public) == h.Origin && ed25519.Verify(ed25519.PublicKey(public[1:]), h.SigningBytes(), s[1:])
}

// Organisation is the code whose seat this box holds, "" before set-up.
func (id *Identity) Organisation() string {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Organisation
}

// Settle gives the box its organisation and keys for it. It can be done once.
func (id *Identity) Settle(code, recipient string) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	if id.f.Organisation != "" {
		return fmt.Errorf("identity: the box already belongs to %s", id.f.Organisation)
	}
	private, err := ecdh.X25519().GenerateKey(rand.Reader)
	if err != nil {
		return err
	}
	id.f.Organisation = code
	id.f.Recipient = recipient
	id.f.Organisations = append(id.f.Organisations, organisation{Code: code, Version: 1,
		DataKey: seal.NewKey(), Private: private.Bytes(), MatchKey: seal.NewKey(), private: private})
	return id.save()
}

// Escrow gives all keys that the box holds for an organisation, in the form
// that Inherit takes, and their newest version; the version is 0 when it holds
// none.
func (id *Identity) Escrow(code string) (keys []byte, newest uint32, err error) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	var held []organisation
	for _, o := range id.f.Organisations {
		if o.Code == code {
			held, newest = append(held, o), max(newest, o.Version)
		}
	}
	keys, err = envelope.Marshal(held)
	return keys, newest, err
}

// Inherit makes a new box that of an organisation whose own is dead: with its
// keys, so that everything sealed for it opens here.
func (id *Identity) Inherit(code string, keys []byte) error {
	return id.take(code, keys, func() error {
		if id.f.Organisation != "" && id.f.Organisation != code {
			return fmt.Errorf("identity: the box already belongs to %s", id.f.Organisation)
		}
		id.f.Organisation = code
		return nil
	})
}

// Host takes the keys of an organisation for which the box stands in.
func (id *Identity) Host(code string, keys []byte) error {
	return id.take(code, keys, func() error {
		id.note(map[string]string{hosted + code: "0"})
		return nil
	})
}

// hosted keeps under which term of its seat the box stood in for an
// organisation last.
const hosted = "hosted/"

// Hosted is the term that HostedUnder noted, 0 while the seat has not come;
// ok is false for an organisation that was hosted before terms were noted.
func (id *Identity) Hosted(code string) (term uint64, ok bool) {
	term, err := strconv.ParseUint(id.Extra(hosted+code), 10, 64)
	return term, err == nil
}

// HostedUnder notes the term of a seat that the box has for another
// organisation.
func (id *Identity) HostedUnder(code string, term uint64) error {
	return id.SetExtra(map[string]string{hosted + code: strconv.FormatUint(term, 10)})
}

// GiveUp forgets the keys of an organisation that the box stood in for, when
// its seat has gone on under a term.
func (id *Identity) GiveUp(code string, term uint64) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	if code == id.f.Organisation {
		return fmt.Errorf("identity: %s is the box's own organisation", code)
	}
	id.f.Organisations = slices.DeleteFunc(slices.Clone(id.f.Organisations), func(o organisation) bool { return o.Code == code })
	id.note(map[string]string{hosted + code: strconv.FormatUint(term, 10)})
	return id.save()
}

// Former are the organisations that the box stood in for, and whose keys it
// gave up.
func (id *Identity) Former() (codes []string) {
	guests := id.Guests()
	id.mu.RLock()
	defer id.mu.RUnlock()
	for key := range id.f.Extra {
		if code, ok := strings.CutPrefix(key, hosted); ok && !slices.Contains(guests, code) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// Renew gives the box's organisation keys of a version that it does not have
// yet. They follow from the box's own key, so that the same box has them again
// after it was restored from an older backup. extra is kept with them.
func (id *Identity) Renew(version uint32, extra map[string]string) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	o, err := id.next(version)
	if err != nil {
		return err
	}
	id.f.Organisations = append(slices.Clip(id.f.Organisations), o)
	id.note(extra)
	return id.save()
}

// next are keys of the box's organisation that follow from the box's own.
func (id *Identity) next(version uint32) (organisation, error) {
	var newest organisation
	for _, o := range id.f.Organisations {
		if o.Code == id.f.Organisation && o.Version > newest.Version {
			newest = o
		}
	}
	if newest.Version == 0 || version <= newest.Version {
		return newest, fmt.Errorf("identity: version %d does not follow %d", version, newest.Version)
	}
	key := func(of string) seal.Key {
		return seal.Derive(id.f.BoxKey, fmt.Sprintf("organisation/%s/%d/%s", newest.Code, version, of))
	}
	private := key("private")
	o := organisation{Code: newest.Code, Version: version, DataKey: key("data"), Private: private[:], MatchKey: newest.MatchKey}
	return o, o.derive()
}

// Guests are the organisations for which the box stands in, or did.
func (id *Identity) Guests() (codes []string) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	for _, o := range id.f.Organisations {
		if o.Code != id.f.Organisation && !slices.Contains(codes, o.Code) {
			codes = append(codes, o.Code)
		}
	}
	return codes
}

// take keeps what Escrow gave, unless it is here already.
func (id *Identity) take(code string, keys []byte, settle func() error) error {
	var held []organisation
	if err := envelope.Unmarshal(keys, &held); err != nil || len(held) == 0 {
		return errors.Join(ErrDamaged, err)
	}
	for i := range held {
		if err := held[i].derive(); err != nil || held[i].Code != code {
			return errors.Join(ErrDamaged, err)
		}
	}
	id.mu.Lock()
	defer id.mu.Unlock()
	if err := settle(); err != nil {
		return err
	}
	for _, o := range held {
		if !slices.ContainsFunc(
			id.f.Organisations,
			func(have organisation) bool { return have.Code == o.Code && have.Version == o.Version },
		) {
			id.f.Organisations = append(slices.Clip(id.f.Organisations), o)
		}
	}
	return id.save()
}

// SetRecipient has new archives sealed to another emergency sheet.
func (id *Identity) SetRecipient(recipient string) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	id.f.Recipient = recipient
	return id.save()
}

// SetExtra keeps what people chose for this box alone, beside what was kept
// before.
func (id *Identity) SetExtra(values map[string]string) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	id.note(values)
	return id.save()
}

func (id *Identity) note(values map[string]string) {
	extra := maps.Clone(id.f.Extra)
	if extra == nil {
		extra = map[string]string{}
	}
	maps.Copy(extra, values)
	id.f.Extra = extra
}

// Extra is one of the choices, "" when it was not made.
func (id *Identity) Extra(key string) string {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Extra[key]
}

// Recipient is the public half of the key on the emergency sheet.
func (id *Identity) Recipient() string {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Recipient
}

// Keys gives the newest keys that the box holds for an organisation.
func (id *Identity) Keys(code string) (OrganisationKeys, bool) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	var found OrganisationKeys
	for i := range id.f.Organisations {
		if o := &id.f.Organisations[i]; o.Code == code && o.Version >= found.Version {
			found = o.keys()
		}
	}
	return found, found.Code != ""
}

// KeysVersion gives the keys of one version, for frames wrapped earlier, or
// by the same box before it was restored.
func (id *Identity) KeysVersion(code string, version uint32) (OrganisationKeys, bool) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	for i := range id.f.Organisations {
		if o := &id.f.Organisations[i]; o.Code == code && o.Version == version {
			return o.keys(), true
		}
	}
	if code == "" || code != id.f.Organisation {
		return OrganisationKeys{}, false
	}
	o, err := id.next(version)
	return o.keys(), err == nil
}

// Rebirth begins a new incarnation that continues the given head; done
// after a restore or when the journal was damaged.
func (id *Identity) Rebirth(continues envelope.Head) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	return id.rebirth(continues)
}

// RebirthAbove begins an incarnation above all that others heard of, in which
// the operations of a fork are to be reissued. A fork whose From is zero has none.
func (id *Identity) RebirthAbove(newest uint32, continues envelope.Head, lost Fork) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	if lost.From > 0 {
		lost.Again = max(newest, id.f.Incarnation) + 1
		id.f.Forks = append(slices.Clip(id.f.Forks), lost)
	}
	id.f.Incarnation = max(newest, id.f.Incarnation)
	return id.rebirth(continues)
}

func (id *Identity) rebirth(continues envelope.Head) error {
	id.f.Incarnation++
	id.f.Instance = rand.Text()
	id.f.Continues = &continuation{Incarnation: continues.Incarnation, Seq: continues.Seq, Head: continues.Hash[:]}
	return id.save()
}

// Forks lists what lost its places, oldest first.
func (id *Identity) Forks() []Fork {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Forks
}

// Federate begins the incarnation under which the box goes on in a county.
// What it said alone ended at the given head.
func (id *Identity) Federate(cluster [16]byte, generation uint32, ended envelope.Head) error {
	id.mu.Lock()
	defer id.mu.Unlock()
	if c := id.f.Continues.envelope(); ended.Seq == 0 && c != nil { // The box has written nothing since its restore.
		ended = envelope.Head{Incarnation: c.Incarnation, Seq: c.Seq, Hash: c.Head}
	}
	id.f.Cluster, id.f.Generation, id.f.Federated = cluster, generation, id.f.Incarnation+1
	id.f.Alone = &continuation{Incarnation: ended.Incarnation, Seq: ended.Seq, Head: ended.Hash[:]}
	return id.rebirth(ended)
}

// Alone is where the box's life before its county ended, nil on a lone box.
func (id *Identity) Alone() *envelope.Continuation {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Alone.envelope()
}

// Federated is the first incarnation of the box that speaks to a county, 0
// on a lone box. What earlier ones said was said alone.
func (id *Identity) Federated() uint32 {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Federated
}

// Continues is what the present incarnation's first operation must name.
func (id *Identity) Continues() *envelope.Continuation {
	id.mu.RLock()
	defer id.mu.RUnlock()
	return id.f.Continues.envelope()
}

func (c *continuation) envelope() *envelope.Continuation {
	if c == nil {
		return nil
	}
	return &envelope.Continuation{Incarnation: c.Incarnation, Seq: c.Seq, Head: envelope.Hash(c.Head)}
}
