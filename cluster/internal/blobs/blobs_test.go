package blobs

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

var asker, holder = envelope.Sum([]byte("asker")), envelope.Sum([]byte("holder"))

// pair is a box that has an attachment and one that wants it.
type pair struct {
	*Exchange // of the one that wants it
	t         *testing.T
	dir       string
	name      envelope.Attachment
	content   []byte
	cut       int64 // bytes after which the line breaks; 0: never
	carried   int64
}

func newPair(t *testing.T, size int) *pair {
	p := &pair{t: t, dir: t.TempDir(), content: bytes.Repeat([]byte("密文"), size/6+1)[:size]}
	p.name = envelope.Attachment{Record: envelope.RecordID{1}, Hash: envelope.Sum(p.content), Size: int64(size)}
	if err := os.WriteFile(p.there(), p.content, 0o600); err != nil {
		t.Fatal(err)
	}
	there := New(Options{Holds: func(a envelope.Attachment) (int64, error) {
		if a.Hash != p.name.Hash || a.Record != p.name.Record {
			return 0, nil
		}
		return int64(size), nil
	}, Lend: func(to envelope.Hash, a envelope.Attachment) (*os.File, error) {
		if to != asker || a.Hash != p.name.Hash || a.Record != p.name.Record {
			return nil, fs.ErrNotExist
		}
		return os.Open(p.there())
	}})
	p.Exchange = New(Options{Open: func(context.Context, envelope.Hash) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			there.Serve(asker, far)
		}()
		return &line{Conn: near, p: p}, nil
	}})
	return p
}

func (p *pair) there() string { return filepath.Join(p.dir, "there") }
func (p *pair) here() string  { return filepath.Join(p.dir, "here") }

func (p *pair) fetch() error {
	return p.Fetch(p.t.Context(), holder, p.name, p.here())
}

func (p *pair) came() []byte {
	b, err := os.ReadFile(p.here())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		p.t.Fatal(err)
	}
	return b
}

// line counts what it carries, and breaks.
type line struct {
	net.Conn
	p *pair
	n int64
}

func (l *line) Read(b []byte) (int, error) {
	if l.p.cut > 0 && l.n >= l.p.cut {
		return 0, errors.Join(io.ErrUnexpectedEOF, l.Close())
	}
	n, err := l.Conn.Read(b)
	l.n += int64(n)
	l.p.carried += int64(n)
	return n, err
}

// TestFetchGoesOnWhereTheLineBroke: nothing comes twice but a piece.
func TestFetchGoesOnWhereTheLineBroke(t *testing.T) {
	p := newPair(t, 1<<20)
	p.cut = 300 << 10
	tries := 0
	for err := errors.New("not yet"); err != nil; tries++ {
		if err = p.fetch(); err != nil && tries > 10 {
			t.Fatal(err)
		}
	}
	if !bytes.Equal(p.came(), p.content) {
		t.Fatal("something else came")
	}
	if tries < 4 || p.carried > p.name.Size+int64(tries)*(piece+maxAnswer) {
		t.Errorf("%d bytes in %d tries", p.carried, tries)
	}
}

// TestOtherBytesAreNotKept: a flipped bit on the other box, or in what came
// so far, is found, and the next try begins anew.
func TestOtherBytesAreNotKept(t *testing.T) {
	p := newPair(t, 200_000)
	damaged := bytes.Clone(p.content)
	damaged[150_000] ^= 1
	for name, path := range map[string]string{"there": p.there(), "here": p.here()} {
		if err := os.RemoveAll(p.here()); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, damaged, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := p.fetch(); !errors.Is(err, envelope.ErrOtherBytes) || p.came() != nil {
			t.Fatalf("damaged %s: %v", name, err)
		}
		if err := os.WriteFile(p.there(), p.content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := p.fetch(); err != nil || !bytes.Equal(p.came(), p.content) {
			t.Fatalf("after a damaged one %s: %v", name, err)
		}
	}
}

func TestHasTellsWhatIsThere(t *testing.T) {
	p := newPair(t, 10)
	foreign, cut := p.name, p.name
	foreign.Record = envelope.RecordID{2}
	cut.Size++
	files := append(make([]envelope.Attachment, maxNames), p.name, foreign, cut) // two questions
	has, err := p.Has(t.Context(), holder, files)
	if err != nil || len(has) != len(files) {
		t.Fatalf("%d answers, %v", len(has), err)
	}
	for i, h := range has {
		if h != (i == maxNames) {
			t.Errorf("file %d: %v", i, h)
		}
	}
	for _, a := range []envelope.Attachment{foreign, cut} {
		if err := p.Fetch(t.Context(), holder, a, p.here()); !errors.Is(err, envelope.ErrNoAttachment) {
			t.Errorf("%v", err)
		}
	}
}

// TestFetchEndsWithItsContext: a box that says nothing holds nobody.
func TestFetchEndsWithItsContext(t *testing.T) {
	p := newPair(t, 10)
	p.o.Open = func(context.Context, envelope.Hash) (net.Conn, error) {
		near, far := net.Pipe()
		go io.Copy(io.Discard, far)
		return near, nil
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := p.Fetch(ctx, holder, p.name, p.here()); err == nil {
		t.Fatal("it came")
	}
}

// TestServeIsLimited: what no such box asks ends the stream, and one box
// holds so many streams.
func TestServeIsLimited(t *testing.T) {
	p := newPair(t, 10)
	wrong := map[string]request{
		"nothing":         {Kind: kindHas},
		"too many":        {Kind: kindHas, Files: make([]name, maxNames+1)},
		"unknown":         {Kind: 9, Files: make([]name, 1)},
		"several at once": {Kind: kindSend, Files: make([]name, 2)},
	}
	for what, r := range wrong {
		conn, err := p.o.Open(t.Context(), holder)
		if err != nil {
			t.Fatal(err)
		}
		if err := pki.Send(conn, r); err != nil {
			t.Fatal(err)
		}
		var a answer
		if err := pki.Receive(conn, &a, maxAnswer); err == nil {
			t.Errorf("%s is answered: %v", what, a)
		}
	}
	e := New(Options{})
	for range maxServed {
		near, far := net.Pipe()
		defer near.Close()
		go e.Serve(asker, far)
	}
	served := func() int {
		e.mu.Lock()
		defer e.mu.Unlock()
		return e.served[asker]
	}
	for end := time.Now().Add(time.Minute); served() < maxServed; time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("they are not served")
		}
	}
	if e.enter(asker) || !e.enter(holder) {
		t.Error("one box takes what others need")
	}
}

// FuzzServe: whatever a member sends, the stream ends and nothing else
// happens.
func FuzzServe(f *testing.F) {
	for _, r := range []request{{Kind: kindHas, Files: make([]name, 2)}, {Kind: kindSend, Files: make([]name, 1), From: 1 << 63}} {
		var b bytes.Buffer
		if err := pki.Send(&b, r); err != nil {
			f.Fatal(err)
		}
		f.Add(b.Bytes())
	}
	path := filepath.Join(f.TempDir(), "file")
	if err := os.WriteFile(path, make([]byte, 100), 0o600); err != nil {
		f.Fatal(err)
	}
	e := New(Options{Holds: func(envelope.Attachment) (int64, error) { return 100, nil },
		Lend: func(envelope.Hash, envelope.Attachment) (*os.File, error) { return os.Open(path) }})
	f.Fuzz(func(t *testing.T, said []byte) {
		near, far := net.Pipe()
		go io.Copy(io.Discard, near)
		done := make(chan struct{})
		go func() {
			defer close(done)
			defer far.Close() // else the rest of what is said finds no reader
			e.Serve(asker, far)
		}()
		near.Write(said)
		near.Close()
		<-done
		if len(e.served) != 0 {
			t.Fatal("a stream is left")
		}
	})
}
