package ledger

import (
	"cmp"
	"context"
	"path/filepath"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// CountyReach is what the box knows of how far operations got.
type CountyReach interface {
	// Ordered reports whether an operation stands in the county's order, also
	// when that has not come back here yet.
	Ordered(op envelope.OpID) bool
	// Boxes counts those that have an operation, this one included.
	Boxes(op envelope.OpID) int
	// Applied reports whether a box is known to have applied the order up to
	// an index.
	Applied(box envelope.Hash, index uint64) bool
	// Ask has other boxes say how far they are, for the next time.
	Ask()
	// Houses returns the state of the link to each other tenant's box, by custodian.
	Houses() map[string]countylink.TenantLink
}

// ConnectReach gives the box the way to ask how far its operations got.
func (b *Ledger) ConnectReach(r CountyReach) { b.County.Reach.Store(&r) }

// unreached is the reach of a box that is not connected to its county.
type unreached struct{}

func (unreached) Ordered(envelope.OpID) bool { return false }

func (unreached) Boxes(envelope.OpID) int { return 1 }

func (unreached) Applied(envelope.Hash, uint64) bool { return false }

func (unreached) Ask() {}

func (unreached) Houses() map[string]countylink.TenantLink { return nil }

// CountyReach returns the source that tells how far this box's operations have been replicated.
func (b *Ledger) CountyReach() CountyReach {
	if r := b.County.Reach.Load(); r != nil {
		return *r
	}
	return unreached{}
}

// LastLocalOperation returns this box's newest operation on a record, or zero.
func (b *Ledger) LastLocalOperation(r *domain.Record, s *store.Shadow) (last envelope.OpID, err error) {
	if s != nil && len(s.Pending) > 0 {
		op, err := envelope.Decode(s.Pending[len(s.Pending)-1])
		if err != nil {
			return last, err
		}
		return op.ID(), nil
	}
	for _, entries := range [][]domain.Entry{r.Steps, r.Appended} {
		for _, e := range entries {
			if e.Op.Origin == b.ID.Origin() && e.Op.Compare(last) > 0 {
				last = e.Op
			}
		}
	}
	return last, nil
}

// PendingOn returns a record's operations that the county has not ordered yet, or nil.
func (b *Ledger) PendingOn(id envelope.RecordID) (*store.Shadow, error) {
	if s, known := b.Flow.Overlay.shadow(id); known {
		return s, nil
	}
	return b.Store.Shadow(id)
}

// ExtraSendGate is where the send gate keeps its state. A restore resets it to "{}", which closes the gate.
const ExtraSendGate = "send_gate"

// CountyLog is where a box brings what the county must agree on.
type CountyLog interface {
	// Agree returns when a command stands in the order, or ErrNoQuorum when
	// it does not and nothing of it is kept, or ErrUnknownOutcome.
	Agree(ctx context.Context, command []byte) error
	// Say signs a control as this box and has it agreed on.
	Say(ctx context.Context, c envelope.Control) error
}

// ConnectLog gives the box its way to the county's log.
func (b *Ledger) ConnectLog(l CountyLog) { b.County.Log.Store(&l) }

// CatchUp waits until the box has all that its county has agreed on. A box that stands alone never has.
func (b *Ledger) CatchUp(ctx context.Context) (caughtUp bool, err error) {
	log := b.County.Log.Load()
	if log == nil || !b.InCounty() {
		return false, nil
	}
	county, ok := (*log).(interface{ CatchUp(context.Context) error })
	if !ok {
		return false, nil
	}
	err = county.CatchUp(ctx)
	return err == nil, err
}

// Grants are the content keys of a record for whom the operation hands it
// to: the addressee of an offer, those whom it tells or puts to work, the new
// custodian of a recall. What the box cannot open itself it cannot grant.
func (t *Turn) Grants(op *envelope.Operation, r *domain.Record) (frames []*envelope.KeyFrame, err error) {
	def, _ := t.Policy().Definition(op.Definition)
	step, ok := def.StepOrCustom(op.Step)
	if !ok || r == nil {
		return nil, nil
	}
	for _, to := range t.receivers(step, op, r) {
		granted, err := t.grantTo(to, r, op.Sealed)
		if err != nil {
			return nil, err
		}
		if len(granted) == 0 && to != t.Box.Organisation() {
			t.Box.County.Debts.Add(Debt{r.ID, to}) // until it has said its key
		}
		frames = append(frames, granted...)
	}
	return frames, nil
}

// receivers are the tenants to which a step opens the content of the record.
func (t *Turn) receivers(step *domain.Step, op *envelope.Operation, r *domain.Record) []string {
	switch step.Effect {
	case domain.OfferTo, domain.Recall:
		to, _ := op.Open[domain.InTo].(string)
		return []string{to}
	}
	told := sending(step, op, r.Custodian)
	told.Definition, told.State = r.Definition, cmp.Or(step.To, r.State)
	return policy.NotifiedTenants(t.Policy(), told)
}

// grantTo wraps every content key of the record that the box has for an
// organisation; none while that has said no key to seal to.
func (t *Turn) grantTo(organisation string, r *domain.Record, more []envelope.SealedField) (frames []*envelope.KeyFrame, err error) {
	to, ok := t.Box.Grantee(t.Policy(), organisation)
	own := organisation == t.Box.Organisation() // which reads its own, and while it stands in, that of its guests
	if !ok || own && len(t.Box.ID.Guests()) == 0 {
		return nil, nil
	}
	for _, id := range contentKeys(r, more) {
		c, err := t.Box.ContentKey(r.ID, id)
		if Unreadable(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if own && c.Organisation == organisation {
			continue
		}
		f, err := to.Frame(c)
		if err != nil {
			return nil, err
		}
		frames = append(frames, f)
	}
	return frames, nil
}

// Journal makes groups durable, one sync each.
type Journal interface {
	// Append fails with envelope.ErrFull when nothing was written for want
	// of room; any other failure is final.
	Append(envelope.Group) (envelope.Position, error)
	// End is the segment that is written and where its last group ends; path
	// is "" before the first.
	End() (path string, offset int64)
	// Archive moves segments that the store has whole into history.
	Archive(upTo uint64) (moved int, err error)
	Close() error
}

// Journals reads and opens the journals of boxes: cluster's work, joined to
// this one by node.
type Journals interface {
	// Open replays every group after o.From.
	Open(o JournalOptions, replay func(envelope.Replayed) error) (Journal, error)
	// Mirror makes an empty directory the second place of the journal; one
	// that is it already stays. envelope.ErrMirrorMissing and
	// ErrMirrorForeign tell what it is instead.
	Mirror(f JournalFiles) error
	// Range reads every group in order, without opening for writing, and
	// from the first place alone.
	Range(f JournalFiles, visit func(envelope.Replayed) error) error
	// Between reads the groups that hold the operations from one to another
	// of an incarnation.
	Between(f JournalFiles, incarnation uint32, from, through uint64, visit func(envelope.Replayed) error) error
	// Zero destroys the key frames that match names, up to the group that
	// ends at through. It may be done again after a crash.
	Zero(f JournalFiles, through envelope.Position, match func(frame []byte) bool) (erased int, err error)
	// CheckAgreed verifies what the county agreed on, as far as the store
	// has it.
	CheckAgreed(f AgreedFiles) (entries int64, err error)
	// ZeroAgreed destroys key frames there.
	ZeroAgreed(f AgreedFiles, match func(frame []byte) bool) error
}

// AgreedFiles says where the county's history lies on this box, and how far
// the store has it: a row of the order, nil before the first entry.
type AgreedFiles struct {
	Dir      string
	Cluster  [16]byte
	Position []byte
}

// AgreedFiles locates the files that hold the county's ordered history.
func (b *Ledger) AgreedFiles() (AgreedFiles, error) {
	cluster, _ := b.ID.Cluster()
	position, err := b.Store.OrderRow([]byte(envelope.HistoryRow))
	return AgreedFiles{Dir: filepath.Join(b.Opts.Dir, "history", "county"), Cluster: cluster, Position: position}, err
}

// JournalFiles says where a box's journal lies and whose it is.
type JournalFiles struct {
	Dir, History string
	Mirror       string // directory on a second disk that holds the same; "" for none
	Origin       envelope.Hash
}

// JournalOptions open a journal for writing.
type JournalOptions struct {
	JournalFiles
	Incarnation uint32
	Sign        func(envelope.Head) envelope.Signature
	From        envelope.Position // what the store has; zero for everything
	Whole       bool              // compare both disks from the first operation on
	// Mended hears of a segment that was completed from the other disk.
	Mended func(path string, groups int)
}

// JournalFilesOf of a box; mirror is its second directory, "" for none.
func JournalFilesOf(dir, mirror string, origin envelope.Hash) JournalFiles {
	return JournalFiles{Dir: filepath.Join(dir, "journal"), History: filepath.Join(dir, "history"), Mirror: mirror, Origin: origin}
}

// JournalFiles locates this box's journal.
func (b *Ledger) JournalFiles() JournalFiles {
	return JournalFilesOf(b.Opts.Dir, b.Storage.Mirror, b.ID.Origin())
}

// LinkStatus returns the state of the connection to the county, and false if there is none.
func (b *Ledger) LinkStatus() (countylink.CountyLink, bool) {
	ask := b.County.Link.Load()
	if ask == nil {
		return countylink.CountyLink{}, false
	}
	return (*ask)()
}

// CountyLink is how the box stands to its county; ok is false on a lone one.
func (b *Ledger) CountyLink() (l countylink.CountyLink, ok bool) { return b.LinkStatus() }

// Joining says that the box has begun to join a county and is no member yet. It is empty for any other box.
func (b *Ledger) Joining() domain.Text {
	if ask := b.County.Joining.Load(); ask != nil {
		return (*ask)()
	}
	return domain.Text{}
}
