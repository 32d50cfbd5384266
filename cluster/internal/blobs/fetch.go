package blobs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Has asks a box which attachments it has.
func (e *Exchange) Has(ctx context.Context, box envelope.Hash, files []envelope.Attachment) ([]bool, error) {
	if len(files) == 0 {
		return nil, nil
	}
	conn, err := e.open(ctx, box)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	has := make([]bool, 0, len(files))
	for part := range slices.Chunk(files, maxNames) {
		sizes, err := ask(conn, request{Kind: kindHas, Files: names(part)})
		if err != nil {
			return nil, err
		}
		for i, f := range part {
			has = append(has, f.Size > 0 && sizes[i] == uint64(f.Size))
		}
	}
	return has, nil
}

// Keep asks a box to keep an attachment too, and tells whether it will.
func (e *Exchange) Keep(ctx context.Context, box envelope.Hash, a envelope.Attachment) (bool, error) {
	conn, err := e.open(ctx, box)
	if err != nil {
		return false, err
	}
	defer conn.Close()
	sizes, err := ask(conn, request{Kind: kindKeep, Files: names([]envelope.Attachment{a})})
	return err == nil && sizes[0] > 0, err
}

// FetchReading brings the sealed text that a box has read of a scan, or envelope.ErrNoAttachment.
// No hash names it, so the caller must prove it by its seal.
func (e *Exchange) FetchReading(ctx context.Context, box envelope.Hash, a envelope.Attachment) ([]byte, error) {
	conn, err := e.open(ctx, box)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	sizes, err := ask(conn, request{Kind: kindText, Files: names([]envelope.Attachment{a})})
	switch {
	case err != nil:
		return nil, err
	case sizes[0] == 0:
		return nil, envelope.ErrNoAttachment
	case sizes[0] > maxReading:
		return nil, envelope.ErrOtherBytes
	}
	sealed := make([]byte, sizes[0])
	_, err = io.ReadFull(conn, sealed)
	return sealed, err
}

func names(files []envelope.Attachment) []name {
	out := make([]name, len(files))
	for i, f := range files {
		out[i] = name{Record: f.Record, Hash: f.Hash}
	}
	return out
}

// open begins a stream that ends with ctx.
func (e *Exchange) open(ctx context.Context, box envelope.Hash) (net.Conn, error) {
	conn, err := e.o.Open(ctx, box)
	if err != nil {
		return nil, err
	}
	return ending{conn, context.AfterFunc(ctx, func() { conn.Close() })}, nil
}

// ending is a stream that somebody else may close too.
type ending struct {
	net.Conn
	stop func() bool
}

func (e ending) Close() error {
	e.stop()
	return e.Conn.Close()
}

func ask(conn net.Conn, r request) ([]uint64, error) {
	if err := write(conn, func() error { return pki.Send(conn, r) }); err != nil {
		return nil, err
	}
	if err := conn.SetReadDeadline(time.Now().Add(stall)); err != nil {
		return nil, err
	}
	var a answer
	if err := pki.Receive(conn, &a, maxAnswer); err != nil {
		return nil, err
	}
	if len(a.Sizes) != len(r.Files) {
		return nil, fmt.Errorf("%w: %d answers to %d questions", pki.Malformed, len(a.Sizes), len(r.Files))
	}
	return a.Sizes, nil
}

// Fetch brings an attachment from a box into a file and syncs it. What an
// earlier try left in that file is gone on from, whichever box it came from.
// envelope.ErrNoAttachment when the box does not have it;
// envelope.ErrOtherBytes when what came is something else: then the file is
// removed.
func (e *Exchange) Fetch(ctx context.Context, box envelope.Hash, a envelope.Attachment, path string) (err error) {
	part, err := disk.OpenPartial(path, a.Size)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, part.Close()) }()
	if part.Missing() > 0 {
		if err := e.receive(ctx, box, a, part); err != nil {
			return err
		}
	}
	err = part.Verify(bytes.TrimPrefix(a.Hash[:], []byte{envelope.SHA256})) // A hash of another kind matches nothing.
	if errors.Is(err, disk.ErrMismatch) {
		return envelope.ErrOtherBytes
	}
	if err != nil {
		return err
	}
	return part.Commit(path)
}

// receive writes exactly what is missing.
func (e *Exchange) receive(ctx context.Context, box envelope.Hash, a envelope.Attachment, part *disk.Partial) error {
	conn, err := e.open(ctx, box)
	if err != nil {
		return err
	}
	defer conn.Close()
	sizes, err := ask(conn, request{Kind: kindSend, Files: names([]envelope.Attachment{a}), From: uint64(part.Offset())})
	if err != nil {
		return err
	}
	if sizes[0] != uint64(a.Size) {
		return envelope.ErrNoAttachment
	}
	for part.Missing() > 0 {
		if err := conn.SetReadDeadline(time.Now().Add(stall)); err != nil {
			return err
		}
		if err := part.Append(part.Offset(), conn, min(piece, part.Missing())); err != nil {
			return err // what came is kept
		}
	}
	return nil
}
