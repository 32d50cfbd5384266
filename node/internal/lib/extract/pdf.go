package extract

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
)

// machine is PDFium in WebAssembly: it has a memory of its own and no file,
// no clock and no network, so what a damaged file does to it ends there. It
// is interpreted, since a hardened service may not write code that it runs.
type machine struct {
	pool pdfium.Pool
	end  context.CancelFunc // also of a call that does not come back
}

const (
	maxPages  = 2000
	maxMemory = 256 << 20
	wasmPage  = 64 << 10
)

func newMachine() (*machine, error) {
	ctx, end := context.WithCancel(context.Background())
	pool, err := webassembly.Init(
		webassembly.Config{Context: ctx, MaxIdle: 1, MaxTotal: 1, FSConfig: wazero.NewFSConfig(), Stdout: io.Discard, Stderr: io.Discard,
			RuntimeConfig: wazero.NewRuntimeConfigInterpreter().WithCloseOnContextDone(true).WithMemoryLimitPages(maxMemory / wasmPage).
				WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling)},
	)
	if err != nil {
		end()
		return nil, err
	}
	return &machine{pool, end}, nil
}

func (m *machine) close() error {
	defer m.end()
	return m.pool.Close()
}

// work is done on an open PDF.
type work func(pdfium.Pdfium, references.FPDF_DOCUMENT) error

// with opens a PDF in the machine.
func (r *Reader) with(ctx context.Context, file []byte, do work) error {
	return r.open(ctx, &requests.OpenDocument{File: &file}, do)
}

func (r *Reader) open(ctx context.Context, file *requests.OpenDocument, do work) (err error) {
	if r.machine == nil {
		if r.machine, err = newMachine(); err != nil {
			return err
		}
	}
	m := r.machine
	defer context.AfterFunc(ctx, m.end)()
	if err = m.run(ctx, file, do); err != nil { // whatever state it is in now
		err = fmt.Errorf("%w: %w", ErrUnreadable, err)
		if closed := r.Close(); ctx.Err() == nil {
			err = errors.Join(err, closed)
		}
	}
	return err
}

func (m *machine) run(ctx context.Context, file *requests.OpenDocument, do work) (err error) {
	p, err := m.pool.GetInstanceWithContext(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.Close()) }()
	doc, err := p.OpenDocument(file)
	if err != nil {
		return err
	}
	return do(p, doc.Document)
}
