package window

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// What one message may have.
const (
	maxText     = 2000 // characters
	maxShort    = 120
	maxPictures = 9
	maxPicture  = 60 << 20
	maxBody     = 200 << 20
	partEnding  = ".part"
)

// ticket tells one sending of a form from another. It was given out by this window
// with the page; number and words of the receipt follow from it and from what was typed, so
// that a form which a bad line sends forty times has one, and other words have another.
type ticket []byte

const ticketRandom = 16

func (w *Window) newTicket() string {
	t := make([]byte, ticketRandom, ticketRandom+8+16)
	rand.Read(t)
	t = binary.BigEndian.AppendUint64(t, uint64(w.now().UnixMilli()))
	return base64.RawURLEncoding.EncodeToString(append(t, w.ticketSum(t)...))
}

func (w *Window) ticketSum(t []byte) []byte {
	mac := hmac.New(sha256.New, w.store.key.Seed())
	mac.Write(append([]byte("ticket\x00"), t...))
	return mac.Sum(nil)[:16]
}

// Nobody fills a form in less. Where much comes from one address a form has to lie open
// for as long as it takes to write a sentence on a phone.
const (
	quickest  = 2 * time.Second
	unhurried = 15 * time.Second
)

// readTicket gives the ticket of a form and how long it lay open; nil for none of this
// window, or one that is too old.
func (w *Window) readTicket(s string) (ticket, time.Duration) {
	t, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || len(t) != ticketRandom+8+16 || !hmac.Equal(t[ticketRandom+8:], w.ticketSum(t[:ticketRandom+8])) {
		return nil, 0
	}
	age := w.now().Sub(time.UnixMilli(int64(binary.BigEndian.Uint64(t[ticketRandom:]))))
	if age >= formLife {
		return nil, 0
	}
	return ticket(t[:ticketRandom]), age
}

func (t ticket) derive(purpose string) []byte { return wire.ReceiptPart(t, purpose) }

// withWords binds a ticket to what was typed into its form.
func (t ticket) withWords(s *sent) ticket {
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(s.fields)) {
		if name != "form" && name != "kept" {
			fmt.Fprintf(sum, "%q%q", name, s.fields[name])
		}
	}
	return t.derive(fmt.Sprintf("words %x", sum.Sum(nil)))[:ticketRandom]
}

// withPictures binds a ticket to the pictures of its form.
func (t ticket) withPictures(pictures []picture) ticket {
	for _, p := range pictures {
		t = t.derive(fmt.Sprintf("picture %x", p.sum))[:ticketRandom]
	}
	return t
}

// numberOf reads a number as people type it; "" where it is none.
func numberOf(typed string) string {
	digits := strings.Map(func(r rune) rune {
		switch {
		case r >= '0' && r <= '9':
			return r
		case r >= '０' && r <= '９':
			return r - '０' + '0'
		}
		return -1
	}, typed)
	if !wire.IsReceiptNumber(digits) {
		return ""
	}
	return digits
}

// fault is what a person can put right, in both languages.
type fault struct{ zh, en string }

func (f *fault) Error() string { return f.en }

// sent is a form as it came.
type sent struct {
	fields   map[string]string
	cut      []string // the fields of which only the beginning was read
	pictures []picture
}

// picture lies sealed in a file without a name, under a key in memory.
type picture struct {
	wire.Picture
	file *os.File
	at   *seal.BlobAt
	sum  [sha256.Size]byte
	kept bool // it outlives its request, see kept.go
}

func (s *sent) close() {
	for _, p := range s.pictures {
		if !p.kept {
			_ = p.file.Close() // it has no name: nothing is left
		}
	}
}

// knownField matches the fields that some page has.
var knownField = regexp.MustCompile(
	`^(form|website|kept|wish|text|village|place|point|name|phone|type|other|service|priority|notify|confidential|` +
		`danger|number|words|link|part|act|reply|round|rating|notice|plan|q\d{1,3})$`)

const (
	maxParts      = 300 // a self-check has one for each question
	maxFieldBytes = 64 << 10
	maxTextBytes  = utf8.UTFMax * maxText
)

var errLargeForm = &fault{"提交的内容太多，请缩短后再试", "The form is too large. Shorten it and try again."}

// errBrokenForm marks a form that ended early or is malformed, which is no fault of the portal.
var errBrokenForm = errors.New("window: the form is incomplete")

// formPart marks the errors of reading a part, to tell them from those of the disk.
type formPart struct{ io.Reader }

func (p formPart) Read(b []byte) (int, error) {
	n, err := p.Reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = errors.Join(errBrokenForm, err)
	}
	return n, err
}

// receive reads a form from the line. A picture that is refused does not keep the fields behind it
// from being read, so that the form can come back whole.
func (w *Window) receive(parts *multipart.Reader) (s *sent, err error) {
	s = &sent{fields: map[string]string{}}
	var refused error
	for n, size := 0, 0; n < maxParts && size <= maxFieldBytes; n++ {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return s, inField("pictures", cmp.Or(w.addKept(s), refused))
		}
		if err != nil {
			return s, errors.Join(errBrokenForm, err)
		}
		if part.FileName() != "" {
			if err = w.receivePicture(s, part); errors.As(err, new(*fault)) {
				refused = cmp.Or(refused, err)
			} else if err != nil {
				return s, err
			}
			continue
		}
		value, err := io.ReadAll(io.LimitReader(formPart{part}, maxTextBytes+1))
		if size += len(value); err != nil {
			return s, err
		}
		if knownField.MatchString(part.FormName()) {
			s.fields[part.FormName()] = strings.TrimSpace(strings.ToValidUTF8(string(value), ""))
		}
		if len(value) > maxTextBytes {
			s.cut = append(s.cut, part.FormName())
		}
	}
	return s, errLargeForm
}

var errManyPictures = &fault{fmt.Sprintf("最多可以附 %d 张照片，其余可以在收到编号后补充", maxPictures),
	fmt.Sprintf("At most %d pictures fit. Add the others when you have your number.", maxPictures)}

func (w *Window) receivePicture(s *sent, part *multipart.Part) error {
	head := make([]byte, 512)
	n, err := io.ReadFull(formPart{part}, head)
	if errors.Is(err, errBrokenForm) {
		return err
	}
	if n == 0 {
		return nil // no picture was chosen
	}
	if len(s.pictures) == maxPictures {
		return errManyPictures
	}
	kind, err := media.MediaOf(part.FileName(), part.Header.Get("Content-Type"), head[:n])
	if err != nil || !strings.HasPrefix(kind, "image/") && !strings.HasPrefix(kind, "video/") {
		return &fault{"“" + short(part.FileName()) + "”不是照片或短视频，请重新选择", "“" + short(part.FileName()) + "” is no picture or film. Choose again."}
	}
	sum := sha256.New()
	p, err := w.store.hold(io.TeeReader(io.MultiReader(bytes.NewReader(head[:n]), io.LimitReader(formPart{part}, maxPicture)), sum))
	if err != nil {
		return err
	}
	if p.at.Size() > maxPicture {
		_ = p.file.Close() // it has no name: nothing is left
		return &fault{"“" + short(part.FileName()) + "”超过 60 MB，请拍小一些，或只选照片", "“" + short(part.FileName()) + "” is larger than 60 MB."}
	}
	p.Name, p.Media, p.Size, p.sum = short(part.FileName()), kind, p.at.Size(), [sha256.Size]byte(sum.Sum(nil))
	s.pictures = append(s.pictures, p)
	return nil
}

func short(name string) string {
	r := []rune(name)
	return string(r[max(0, len(r)-40):])
}

// hold seals what comes into a file that has no name and ends with the process.
func (s *store) hold(in io.Reader) (p picture, err error) {
	f, err := os.CreateTemp(filepath.Join(s.dir, bodiesDir), "*"+partEnding)
	if err != nil {
		return p, err
	}
	if err := os.Remove(f.Name()); err != nil {
		return p, errors.Join(err, f.Close())
	}
	key := seal.NewKey()
	out, err := seal.NewBlobWriter(f, key)
	if err == nil {
		_, err = io.Copy(out, in)
	}
	if err == nil {
		_, _, err = out.Close()
	}
	if err == nil {
		var size int64
		if size, err = f.Seek(0, io.SeekEnd); err == nil {
			p.at, err = seal.OpenBlobAt(f, size, key)
		}
	}
	if err != nil {
		return p, errors.Join(err, f.Close())
	}
	p.file = f
	return p, nil
}

// mark is what the store remembers of a form that it has taken, or of one of its pictures.
func (t ticket) mark(pictures ...picture) []byte { return t.withPictures(pictures).derive("form") }

// dropSentPictures reports whether a form was sent before, and leaves it only the pictures that it did not bring then.
// Somebody may go back for one more, and a browser that repeats a form may leave some out.
func (w *Window) dropSentPictures(form ticket, s *sent) (again bool, err error) {
	err = w.store.db.View(func(tx *bbolt.Tx) error {
		forms := tx.Bucket(bucketForms)
		again = forms.Get(form.mark()) != nil
		s.pictures = slices.DeleteFunc(s.pictures, func(p picture) bool {
			known := forms.Get(form.mark(p)) != nil
			if known {
				(&sent{pictures: []picture{p}}).close()
			}
			return known
		})
		return nil
	})
	return again, err
}

// send seals a message to its organisation, and keeps it with the answer that its receipt shows from now on.
// If the form was sent before, nothing is kept, and h is what the receipt has shown since.
func (w *Window) send(tenant string, form ticket, m *wire.Message, pictures []picture, h *held) (again bool, err error) {
	out := &message{tenant: tenant, number: m.Number, at: w.now().UnixMilli(), form: form.mark(pictures...), key: seal.NewKey(),
		marks: [][]byte{form.mark()}, first: m.Act == wire.ActReport || m.Act == wire.ActOpinion}
	for _, p := range pictures {
		m.Files, out.marks = append(m.Files, p.Picture), append(out.marks, form.mark(p))
	}
	if out.first { // Its number follows from the form, whatever pictures that has.
		out.form = form.mark()
	}
	if m.Act == wire.ActOpinion {
		out.until = w.now().Add(opinionLife).UnixMilli()
	}
	if out.answer, err = h.Answer.Seal(h.key, m.Number); err != nil {
		return false, err
	}
	if err := w.store.seal(out, m, pictures); err != nil {
		return false, err
	}
	if again, err = w.store.keep(out); err == nil && again {
		_, err = w.unseal(h)
	} else if err == nil {
		w.contact.expect(tenant, w.now().Add(fetchedWithin))
		w.came.ring()
	}
	return again, err
}

// seal writes the body. Nothing of it is ever on the disk in the open.
func (s *store) seal(out *message, m *wire.Message, pictures []picture) error {
	f, err := os.CreateTemp(filepath.Join(s.dir, bodiesDir), "*"+partEnding)
	if err != nil {
		return err
	}
	out.file = f.Name()
	err = out.fill(f, m, pictures)
	if err == nil {
		err = disk.SyncData(f)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(out.file))
	}
	return nil
}

func (out *message) fill(f *os.File, m *wire.Message, pictures []picture) error {
	body, err := seal.NewBlobWriter(f, out.key)
	if err != nil {
		return err
	}
	if err := wire.WriteMessage(body, m); err != nil {
		return err
	}
	for _, p := range pictures {
		plain, err := photo.Plain(p.Media, p.at, p.Size)
		if err != nil {
			return err
		}
		if _, err := io.Copy(body, plain); err != nil {
			return err
		}
	}
	if out.body, _, err = body.Close(); err != nil {
		return err
	}
	out.size, err = f.Seek(0, io.SeekEnd)
	return err
}

// text reads a field and holds it to its length.
func (s *sent) text(name string, limit int, title fault) (string, error) {
	v := strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' || r == 127 {
			return -1
		}
		return r
	}, strings.ReplaceAll(s.fields[name], "\r\n", "\n"))
	if slices.Contains(s.cut, name) {
		return v, wrongField(name, fmt.Sprintf("%s太长，最多 %d 字，这里只保留了开头", title.zh, limit),
			fmt.Sprintf("%s is too long, at most %d characters fit. Only its beginning is kept here.", title.en, limit))
	}
	if n := utf8.RuneCountInString(v); n > limit {
		return v, wrongField(name, fmt.Sprintf("%s有 %d 字，最多 %d 字", title.zh, n, limit),
			fmt.Sprintf("%s has %d characters, at most %d fit.", title.en, n, limit))
	}
	return v, nil
}

func (s *sent) has(name string, among ...string) bool { return slices.Contains(among, s.fields[name]) }
