package upkeep

import (
	"encoding/binary"
	"errors"
	"io"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// What travels on a stick is sealed to every member of the county and names
// none: a lost one tells how much was on it, as a line does to whoever
// listens. The file is magic, number of members (2, big-endian), the file's
// key sealed to each, and the content as attachments are sealed.

// Stick is the magic of a file, which says what is in it.
type Stick string

// What travels.
const (
	StickUnsent Stick = "FQRELAY1" // what the county does not have yet
	StickAgreed Stick = "FQAGREE1" // what the county agreed on
)

const (
	stickMagic = len(StickUnsent)
	stickLabel = "fengqiao/relay/1"
)

// ErrNoStick means that a file was not made by relay export, or that it is
// Damaged or sealed to another county.
var ErrNoStick = errors.New("service: not a file of this county's relay")

// SealForCounty begins a file that every box of the county can open.
func (b *Upkeep) SealForCounty(out io.Writer, what Stick) (*seal.BlobWriter, error) {
	m := b.Ledger.Policy.Load().Members
	if m == nil {
		return nil, errs.ErrNoCounty
	}
	key, head, n := seal.NewKey(), []byte(nil), uint16(0)
	for _, box := range m.Boxes {
		to, ok := m.Grantee(box.Organisation)
		if box.Removed || !ok {
			continue
		}
		wrapped, err := seal.SealTo(to.Public, key[:], []byte(stickLabel))
		if err != nil {
			return nil, err
		}
		head, n = append(head, wrapped...), n+1
	}
	if _, err := out.Write(append(binary.BigEndian.AppendUint16([]byte(what), n), head...)); err != nil {
		return nil, err
	}
	return seal.NewBlobWriter(out, key)
}

// OpenFromCounty reads what SealForCounty sealed at any box of the county.
func (b *Upkeep) OpenFromCounty(in io.Reader) (plain io.Reader, what Stick, err error) {
	head := make([]byte, stickMagic+2)
	if _, err := io.ReadFull(in, head); err != nil {
		return nil, "", ErrNoStick
	}
	if what = Stick(head[:stickMagic]); what != StickUnsent && what != StickAgreed {
		return nil, "", ErrNoStick
	}
	var key *seal.Key
	wrapped := make([]byte, seal.SealToAdds+len(seal.Key{}))
	for range binary.BigEndian.Uint16(head[stickMagic:]) {
		if _, err := io.ReadFull(in, wrapped); err != nil {
			return nil, "", ErrNoStick
		}
		if found, ok := b.unwrapOwn(wrapped); ok {
			key = &found
		}
	}
	if key == nil {
		return nil, "", ErrNoStick
	}
	if plain, err = seal.OpenBlob(in, *key); err != nil {
		return nil, "", ErrNoStick
	}
	return plain, what, nil
}

func (b *Upkeep) unwrapOwn(wrapped []byte) (seal.Key, bool) {
	newest, _ := b.Ledger.ID.Keys(b.Ledger.Organisation())
	for version := newest.Version; version > 0; version-- {
		if keys, ok := b.Ledger.ID.KeysVersion(b.Ledger.Organisation(), version); ok {
			if key, err := seal.OpenWith(keys.Private, wrapped, []byte(stickLabel)); err == nil && len(key) == len(seal.Key{}) {
				return seal.Key(key), true
			}
		}
	}
	return seal.Key{}, false
}

// stickSentence is what people are told of a file that does not open.
var stickSentence = domain.Text{
	ZH: "这不是本县的携带文件，或者文件已损坏；请在原机上重新导出",
	EN: "this is no relay file of this county, or it is damaged; export it again on the box that it came from",
}

// StickError says it in words.
func StickError(err error) error {
	if errors.Is(err, ErrNoStick) || errors.Is(err, seal.ErrUnreadable) {
		return &policy.CountyError{Code: "no_stick", Text: stickSentence}
	}
	return err
}
