package upkeep

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The county's box keeps one audit.Copy for each box that ever sent its log, in a folder named ORGANISATION-BOX.
// The folders lie inside the county's own audit folder, so its backups have them. Earlier releases ignore them.

const headsAtOnce = 200

var copyFolder = regexp.MustCompile(`^\w+-[0-9a-f]{18}$`)

// auditShelf has the copies that were opened.
type auditShelf struct {
	open     sync.Map // folder → *lazyCopy
	arriving sync.Map // folders that are being written
}

// AuditCopy is the audit of a township's box as the county keeps it.
type AuditCopy struct {
	ID           string `json:"id"`
	Organisation string `json:"organisation"`
	Name         string `json:"name"` // of the organisation
	Box          string `json:"box"`  // the first digits of its identity
	Gone         bool   `json:"gone"` // The box is no member of the county any more.
}

// AuditCopies is empty on a township's box.
type AuditCopies struct {
	Items []AuditCopy `json:"items"`
}

func (b *Upkeep) shelfDir() string { return filepath.Join(b.Ledger.Opts.Dir, "audit", "townships") }

func organisationOfCopy(folder string) string {
	organisation, _, _ := strings.Cut(folder, "-")
	return organisation
}

// organisationOf returns whose audit a query reads.
func (b *Upkeep) organisationOf(box string) string {
	if box == "" {
		return b.Ledger.Organisation()
	}
	return organisationOfCopy(box)
}

// openCopy verifies a copy when it is first used. One that fails is tried again the next time.
func (b *Upkeep) openCopy(folder string) (*audit.Copy, error) {
	open := &b.auditCopies.shelf.open
	once, _ := open.LoadOrStore(folder, &lazyCopy{})
	return once.(*lazyCopy).get(filepath.Join(b.shelfDir(), folder))
}

type lazyCopy struct {
	mu   sync.Mutex
	copy *audit.Copy
}

func (l *lazyCopy) get(dir string) (*audit.Copy, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.copy == nil {
		opened, err := audit.OpenCopy(dir)
		if err != nil {
			return nil, err
		}
		l.copy = opened
	}
	return l.copy, nil
}

// auditOf returns a copy by its folder, or with "" this box's own log.
func (b *Upkeep) auditOf(box string) (*audit.Log, error) {
	if box == "" {
		return b.Ledger.Storage.Audit, nil
	}
	if !copyFolder.MatchString(box) {
		return nil, errs.ErrNotFound
	}
	if _, err := os.Stat(filepath.Join(b.shelfDir(), box)); errors.Is(err, fs.ErrNotExist) {
		return nil, errs.ErrNotFound
	}
	kept, err := b.openCopy(box)
	if err != nil {
		return nil, err
	}
	return kept.Log(), nil
}

func (b *Upkeep) listAuditCopies(*route.Call, route.None) (AuditCopies, error) {
	p, out := b.Ledger.Policy.Load(), AuditCopies{Items: []AuditCopy{}}
	folders, err := os.ReadDir(b.shelfDir())
	if errors.Is(err, fs.ErrNotExist) {
		return out, nil
	}
	for _, folder := range folders {
		if !copyFolder.MatchString(folder.Name()) {
			continue
		}
		organisation, origin, _ := strings.Cut(folder.Name(), "-")
		counts := func(box policy.MemberBox) bool { return box.Origin.String() == origin && !box.Removed }
		out.Items = append(out.Items, AuditCopy{ID: folder.Name(), Organisation: organisation, Name: p.Name(organisation), Box: origin[2:10],
			Gone: p.Members != nil && !slices.ContainsFunc(p.Members.Boxes, counts)})
	}
	return out, err
}

// ServeAuditCopy takes the audit log of a township's box, whose identity the line has proved. Only the county's own box does.
func (b *Upkeep) ServeAuditCopy(ctx context.Context, from envelope.Hash, conn net.Conn) {
	members := b.Ledger.Policy.Load().Members
	sender, member := members.Box(from)
	folder := sender.Organisation + "-" + from.String()
	if !member || sender.Removed || members.County != b.Ledger.Organisation() || !copyFolder.MatchString(folder) {
		return
	}
	arriving := &b.auditCopies.shelf.arriving
	if _, busy := arriving.LoadOrStore(folder, true); busy {
		return // The township tries again.
	}
	defer arriving.Delete(folder)
	in := &arrivingAudit{box: b, from: sender, line: countywide.LineOn(conn)}
	if err := in.receive(folder); err != nil && ctx.Err() == nil {
		b.Ledger.Log.Info("a township's audit did not arrive whole", "organisation", sender.Organisation, "err", err)
	}
}

// arrivingAudit is the county's end of one stream.
type arrivingAudit struct {
	box  *Upkeep
	from policy.MemberBox
	line countywide.Line
	kept *audit.Copy
}

// refuse tells the township that the fault is here.
func (in *arrivingAudit) refuse(cause error) error {
	refusal := refusedFailed
	if errors.Is(diskspace.AsFull(cause), errs.ErrFull) {
		refusal = refusedFull
	}
	return errors.Join(cause, in.line.Send(fromCounty{Refused: string(refusal)}))
}

func (in *arrivingAudit) receive(folder string) (err error) {
	if in.kept, err = in.box.openCopy(folder); err != nil {
		return in.refuse(err)
	}
	last, wentBack, err := in.agree()
	if err != nil {
		return err
	}
	for ; ; wentBack = false {
		var said fromTownship
		if err := in.line.Receive(&said); err != nil || len(said.Entries) == 0 {
			return err
		}
		err := in.box.Ledger.Storage.Space.Take(2 * batchBytes)
		if err == nil && wentBack {
			err = in.box.Ledger.AuditSystem(audit.Entry{Action: "audit_went_back", Object: in.from.Origin.String(), Result: "ok",
				Role:         domain.RoleBox,
				Organisation: in.from.Organisation, Details: map[string]string{"entry": strconv.FormatUint(last.Seq, 10)}})
		}
		if err == nil {
			last, err = in.kept.Add(last, said.Entries)
		}
		if err != nil {
			return in.refuse(err)
		}
		if err := in.line.Send(fromCounty{}); err != nil {
			return err
		}
	}
}

// agree returns the entry after which the township goes on, and whether its log has lost what the copy has after that.
func (in *arrivingAudit) agree() (common audit.Head, wentBack bool, err error) {
	for skip, n := uint64(0), uint64(1); ; skip, n = skip+n, headsAtOnce {
		heads, err := in.kept.Sources(skip, n)
		if err != nil {
			return common, false, in.refuse(err)
		}
		var offer fromCounty
		for _, h := range heads {
			offer.Has = append(offer.Has, toWire(h))
		}
		if err := in.line.Send(offer); err != nil || len(heads) == 0 {
			return common, skip > 0, err
		}
		var said fromTownship
		if err := in.line.Receive(&said); err != nil {
			return common, false, err
		}
		if said.Common == nil {
			continue
		}
		if !slices.Contains(heads, said.Common.head()) {
			return common, false, errors.New("upkeep: the township names an entry that was not offered")
		}
		return said.Common.head(), skip > 0, nil
	}
}
