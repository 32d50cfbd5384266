package archive

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var errCopyOnItsWay = conflict("copy_arriving", "卷宗还在传来的路上，请稍后再打开", "The file is still on its way. Open it again in a moment.")

// FileReading is the answer to a request, with the file while it is lent.
type FileReading struct {
	Request  FileRequest   `json:"request"`
	Sections []FileSection `json:"sections"`
	Scans    []FileScan    `json:"scans"`
	Left     int           `json:"left"` // attachments that stayed with the township
}

// FileScanInput names one attachment of a lent file.
type FileScanInput struct {
	Hash string `json:"hash" required:"true" maxLength:"80"`
}

func hashText(f domain.File) string { return hex.EncodeToString(f.Hash[:]) }

// ownRequest returns a request that the caller made. Nobody else reads what was lent.
func (b *Archive) ownRequest(c *route.Call, id envelope.RecordID) (request, error) {
	q, err := b.request(id)
	if err == nil && !q.isOf(c.Caller) {
		err = errs.ErrNotFound
	}
	return q, err
}

// read returns a lent file. The look is in the journal, from where it reaches the owner, before anything is returned.
func (b *Archive) read(c *route.Call, id envelope.RecordID, _ route.None) (out FileReading, err error) {
	out = FileReading{Sections: []FileSection{}, Scans: []FileScan{}}
	q, err := b.ownRequest(c, id)
	if err != nil {
		return out, err
	}
	v := b.app.Views.For(c.Caller)
	if state := q.state(v.Now); state != requestLent {
		if state != requestWaits && firstEntry(q.Record, stepLook, stepNoted) == nil {
			if err := b.note(c, id, stepNoted); err != nil {
				return out, err
			}
		}
		out.Request, err = b.describe(v, q)
		return out, err
	}
	_, contents, err := b.lentCopy(c, q)
	if err != nil {
		return out, err
	}
	if out.Request, err = b.noteLook(c, id); err != nil {
		return out, err
	}
	out.Sections, out.Scans, out.Left = contents.Sections[v.Say("zh", "en")], contents.Scans, contents.Left
	return out, nil
}

func (b *Archive) readScan(c *route.Call, id envelope.RecordID, in FileScanInput) (out route.Stream, err error) {
	q, err := b.ownRequest(c, id)
	if err != nil {
		return out, err
	}
	if now, _ := b.app.Node.Now(); q.state(now) != requestLent {
		return out, errNotOffered
	}
	lent, contents, err := b.lentCopy(c, q)
	if err != nil {
		return out, err
	}
	listed := slices.IndexFunc(contents.Scans, func(s FileScan) bool { return s.Hash == in.Hash })
	stored := slices.IndexFunc(lent.Files, func(f domain.File) bool { return hashText(f) == in.Hash })
	switch {
	case listed < 0 || stored < 0:
		return out, errs.ErrNotFound
	case !b.app.Files.Has(lent.Files[stored]):
		return out, errCopyOnItsWay
	}
	if _, err := b.noteLook(c, id); err != nil {
		return out, err
	}
	return route.Stream{Name: contents.Scans[listed].Name, Write: func(w io.Writer) error {
		body, err := b.app.Files.Open(b.app.Node.Policy(), lent, lent.Files[stored])
		if err != nil {
			return err
		}
		_, err = io.Copy(w, body)
		return errors.Join(err, body.Close())
	}}, nil
}

// note appends to a request that the caller has seen something of it.
func (b *Archive) note(c *route.Call, id envelope.RecordID, step string) error {
	who := matter.Input{Inputs: map[string]any{"who": c.Caller.User.String()}}
	_, err := b.app.Commands.Step(c.Context, b.app.Commands.OwnCaller(), id, step, "", who)
	return err
}

func (b *Archive) noteLook(c *route.Call, id envelope.RecordID) (FileRequest, error) {
	if err := b.note(c, id, stepLook); err != nil {
		return FileRequest{}, err
	}
	return b.logged(c, "archive_read", id)
}

// lentCopy returns the copy that the owner made for a request, and its contents.
func (b *Archive) lentCopy(c *route.Call, q request) (lent *domain.Record, contents copyContents, err error) {
	v, answer := b.app.Views.For(c.Caller), decision(q.Record)
	if open, err := b.ArchiveOpen(v.Policy); err != nil || !open {
		return nil, contents, cmp.Or(err, errNotOffered)
	}
	named, err := inputOf(v, q.Record, answer, "_copy")
	hash, failed := inputOf(v, q.Record, answer, "_contents")
	if err = errors.Join(err, failed); err != nil {
		return nil, contents, err
	}
	id, err := envelope.ParseRecordID(named)
	if err != nil {
		return nil, contents, errCopyOnItsWay // The keys of the answer have not arrived.
	}
	var data []byte
	if lent, err = b.app.Records.Record(id); err == nil && lent.Erased {
		return nil, contents, errNotOffered
	}
	if err == nil {
		data, err = b.app.Files.ReadAttached(lent, hash)
	}
	for _, arriving := range []error{errs.ErrNotFound, errs.ErrArriving, errs.ErrNoCopy, errs.ErrNotGranted} {
		if errors.Is(err, arriving) {
			return nil, contents, errCopyOnItsWay
		}
	}
	if err != nil {
		return nil, contents, err
	}
	return lent, contents, json.Unmarshal(data, &contents)
}
