package files

import (
	"context"
	"io"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/thumbnail"
)

// Edge is the longer side of a small picture, in pixels. Discard removes the small pictures of each of these sizes.
type Edge int

const (
	PageEdge Edge = 400
	WallEdge Edge = 900
)

func (e Edge) ending() string { return ".small" + strconv.Itoa(int(e)) }

// Small returns an attached picture as a small, upright JPEG, without a check of rights.
// It is made once, and kept beside the file's text under the file's own key.
func (b *Files) Small(ctx context.Context, p *policy.Policy, r *domain.Record, f domain.File, edge Edge) ([]byte, error) {
	small, err := loadReading(b, r, f, []string{edge.ending()}, io.ReadAll)
	if err != nil || len(small) > 0 {
		return small, err
	}
	file, err := b.Open(p, r, f)
	if err != nil {
		return nil, err
	}
	if small, err = thumbnail.Of(ctx, file, int(edge)); err != nil {
		return nil, err
	}
	err = keepText(b, r, f, edge.ending(), func(to io.Writer) error {
		_, err := to.Write(small)
		return err
	})
	if err != nil { // People must still see it while the disk is full.
		b.Ledger.Log.Warn("a small picture is not kept", "err", err)
	}
	return small, nil
}

// Preview is Small for a page, with the check of rights and the audit entry.
func (b *Files) Preview(ctx context.Context, c policy.Caller, id envelope.RecordID, hash envelope.Hash) ([]byte, error) {
	a, err := b.Attached(c, id, hash)
	if err != nil {
		return nil, err
	}
	small, err := b.Small(ctx, a.policy, a.record, a.file, PageEdge)
	if err == nil {
		err = b.noteOpened(c, a, "open_file")
	}
	if err != nil {
		return nil, err
	}
	return small, nil
}
