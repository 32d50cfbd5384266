package identity

import (
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// The folder tls beside box.json holds PEM files with the keys of the box's HTTPS. While the storage
// key is outside, their private keys are encrypted under the box key. The certificates stay readable.
const (
	tlsDir      = "tls"
	plainBlock  = "PRIVATE KEY"
	sealedBlock = "FENGQIAO SEALED KEY"
)

// keyFiles orders moves and writes of PEM files. It is not part of an Identity, because
// a server loads one for its certificates before the box loads its own.
var keyFiles sync.Mutex

// passing is called between any two changes that a move makes on the disk. Tests set it.
var passing = func() {}

// MoveKey encrypts the box's keys under the storage key at a place, or leaves them plain for the zero Place.
// The caller must be the only process that has the box open.
//
// Replacing box.json decides the move. A PEM file is encrypted only while box.json is.
// Tidy finishes a move that was cut off.
func (id *Identity) MoveKey(to Place) error {
	s, err := storageAt(to)
	if err != nil {
		return err
	}
	return id.move(s)
}

// KeepKeyLike gives a restored box the storage key of the blank one that it replaces.
func (id *Identity) KeepKeyLike(blank *Identity) error {
	blank.mu.RLock()
	s := blank.storage
	blank.mu.RUnlock()
	if !s.Outside() {
		return nil
	}
	return id.move(s)
}

func (id *Identity) move(to storage) error {
	keyFiles.Lock()
	defer keyFiles.Unlock()
	id.mu.Lock()
	defer id.mu.Unlock()
	if _, ok := sheetOf(id.f.Recipient); to.Outside() && id.f.Organisation != "" && !ok {
		return ErrNoSheet
	}
	if !to.Outside() {
		if err := id.convertAll(false); err != nil {
			return err
		}
	}
	before := id.storage
	id.storage = to
	passing()
	if err := id.save(); err != nil {
		if written, perr := PlaceOf(id.dir); perr != nil || written != to.Place {
			id.storage = before
		}
		return errors.Join(err, id.tidy())
	}
	passing()
	return id.tidy()
}

// Tidy removes temporary files, which may hold plain keys, and brings the PEM files into the form of box.json.
// The caller must be the only process that has the box open.
func (id *Identity) Tidy() error {
	keyFiles.Lock()
	defer keyFiles.Unlock()
	id.mu.Lock()
	defer id.mu.Unlock()
	return id.tidy()
}

func (id *Identity) tidy() error {
	for _, path := range append(id.matching("*.tmp"), id.matching(tlsDir+"/*.tmp")...) {
		if err := errors.Join(os.Remove(path), disk.SyncDir(filepath.Dir(path))); err != nil {
			return err
		}
		passing()
	}
	return id.convertAll(id.storage.Outside())
}

func (id *Identity) matching(pattern string) []string {
	names, _ := fs.Glob(os.DirFS(id.dir), pattern) // It fails only for a bad pattern.
	for i, name := range names {
		names[i] = filepath.Join(id.dir, name)
	}
	return names
}

func (id *Identity) convertAll(sealed bool) error {
	for _, path := range id.matching(tlsDir + "/*.pem") {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		text, changed, err := id.convert(text, sealed)
		if err == nil && changed {
			err = disk.WriteFile(path, text)
			passing()
		}
		if err != nil {
			return fmt.Errorf("identity: %s: %w", path, err)
		}
	}
	return nil
}

// convert encrypts or decrypts the private key with which a PEM file begins.
func (id *Identity) convert(text []byte, sealed bool) (out []byte, changed bool, err error) {
	block, rest := pem.Decode(text)
	key := seal.Derive(id.f.BoxKey, "tls")
	switch {
	case block != nil && block.Type == plainBlock && sealed:
		block = &pem.Block{Type: sealedBlock, Bytes: seal.Seal(key, block.Bytes, nil)}
	case block != nil && block.Type == sealedBlock && !sealed:
		block.Type = plainBlock
		if block.Bytes, err = seal.Open(key, block.Bytes, nil); err != nil {
			return nil, false, err
		}
	default:
		return text, false, nil
	}
	return append(pem.EncodeToMemory(block), rest...), true, nil
}

// ReadFile returns a file of the identity's directory as it is with the key inside. Archives hold that form,
// since they are encrypted for the sheet and must open where the storage key is gone.
func (id *Identity) ReadFile(path string) ([]byte, error) {
	id.mu.RLock()
	defer id.mu.RUnlock()
	if id.storage.Outside() && filepath.Clean(path) == filepath.Join(id.dir, fileName) {
		return id.f.plain()
	}
	text, err := os.ReadFile(path)
	if err == nil {
		text, _, err = id.convert(text, false)
	}
	return text, err
}

// WriteFile replaces a PEM file of the folder tls, with its private key encrypted if box.json is.
func (id *Identity) WriteFile(path string, text []byte) error {
	keyFiles.Lock()
	defer keyFiles.Unlock()
	place, err := PlaceOf(id.dir)
	if err == nil {
		text, _, err = id.convert(text, place.Outside())
	}
	if err != nil {
		return err
	}
	return disk.WriteFile(path, text)
}

// Rename renames a PEM file while no move rewrites it.
func (id *Identity) Rename(from, to string) error {
	keyFiles.Lock()
	defer keyFiles.Unlock()
	return os.Rename(from, to)
}
