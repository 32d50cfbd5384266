package pki

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

const (
	tokenLife       = 7 * day
	minTokenLife    = time.Minute
	maxTokenLife    = 30 * day
	keepInvitation  = 90 * day // after it expired, to tell why it is refused
	maxInvitations  = 1000
	invitationsForm = 1
)

// Invitation is a token as the county keeps it: without its secret.
type Invitation struct {
	ID           envelope.Hash // of the token's public key
	Organisation string
	Issued       time.Time
	Expires      time.Time
	UsedBy       envelope.Hash // zero before
	UsedAt       time.Time
}

// Invitations are the tokens that the county gave, in one file. What it
// answers is on disk before.
type Invitations struct {
	path string
	root *Root

	mu   sync.Mutex
	list []Invitation
}

type invitationsFile struct {
	Format int          `json:"format"`
	List   []Invitation `json:"list"`
}

// OpenInvitations reads the list at path; a file that is not there is an
// empty list.
func OpenInvitations(path string, root *Root) (*Invitations, error) {
	in := &Invitations{path: path, root: root}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return in, nil
	}
	if err != nil {
		return nil, err
	}
	var f invitationsFile
	if err := json.Unmarshal(b, &f); err != nil || f.Format != invitationsForm {
		return nil, fmt.Errorf("%w: %s", ErrDamaged, path)
	}
	in.list = f.List
	return in, nil
}

// Issue makes a token for one box of an organisation, which finds the
// county at the given addresses (at most four, host:port). A life of zero
// is seven days; it may be a minute to thirty days.
func (in *Invitations) Issue(organisation string, addresses []string, life time.Duration, at time.Time) (Token, error) {
	if life == 0 {
		life = tokenLife
	}
	if life < minTokenLife || life > maxTokenLife {
		return Token{}, fmt.Errorf("pki: a token lives from %s to %d days", minTokenLife, maxTokenLife/day)
	}
	t := Token{Cluster: in.root.Cluster(), Authority: in.root.Pin(), Secret: newSecret(),
		Expires: at.Add(life).Truncate(time.Second), Organisation: organisation, Addresses: addresses}
	if err := t.check(); err != nil {
		return Token{}, fmt.Errorf("pki: a token needs an organisation and one to %d addresses (host:port): %w", maxAddresses, err)
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	list := slices.DeleteFunc(slices.Clone(in.list), func(i Invitation) bool { return at.After(i.Expires.Add(keepInvitation)) })
	if len(list) >= maxInvitations {
		return Token{}, fmt.Errorf("pki: %d tokens are out; take some back first", len(list))
	}
	list = append(list, Invitation{ID: t.ID(), Organisation: organisation, Issued: at.UTC(), Expires: t.Expires.UTC()})
	return t, in.save(list)
}

// List gives all that were issued and are remembered, oldest first.
func (in *Invitations) List() []Invitation {
	in.mu.Lock()
	defer in.mu.Unlock()
	return slices.Clone(in.list)
}

// Revoke takes a token back; TokenUnknown when there is none of this id.
func (in *Invitations) Revoke(id envelope.Hash) error {
	in.mu.Lock()
	defer in.mu.Unlock()
	list := slices.DeleteFunc(slices.Clone(in.list), func(i Invitation) bool { return i.ID == id })
	if len(list) == len(in.list) {
		return TokenUnknown
	}
	return in.save(list)
}

// use binds a token to the first box that shows it. The same box may come
// again, for its answer may have been lost on the line.
func (in *Invitations) use(id envelope.Hash, organisation string, origin envelope.Hash, at time.Time) error {
	in.mu.Lock()
	defer in.mu.Unlock()
	n := slices.IndexFunc(in.list, func(i Invitation) bool { return i.ID == id })
	if n < 0 {
		return TokenUnknown
	}
	switch i := in.list[n]; {
	case i.Organisation != organisation:
		return TokenOrganisation
	case at.After(i.Expires):
		return TokenExpired
	case i.UsedBy == origin:
		return nil
	case !i.UsedBy.IsZero():
		return TokenUsed
	}
	list := slices.Clone(in.list)
	list[n].UsedBy, list[n].UsedAt = origin, at.UTC()
	return in.save(list)
}

// save makes list the one on disk and then the one in memory.
func (in *Invitations) save(list []Invitation) error {
	b, err := json.MarshalIndent(invitationsFile{Format: invitationsForm, List: list}, "", " ")
	if err != nil {
		return err
	}
	if err := disk.WriteFile(in.path, b); err != nil {
		return err
	}
	in.list = list
	return nil
}
