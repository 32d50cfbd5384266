package scans

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/lib/dossier"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Scanned mediation dossiers can be imported without a table. They wait on the box while their first pages are read and a person
// confirms what was found. The confirmed ones then become the rows of an ordinary import, which can be undone like any other.
//
// A waiting dossier is a sealed row in local.db. The row holds the keys of its files, which lie in a folder of their own.
// Nothing of it is in the journal, so it needs no rules level, and an earlier release does not see it.

var bucketDossiers = localdb.KeptWithFiles("waiting_dossiers", dossierFolder)

const (
	dossierFolder = "waiting-dossiers"
	// dossierFacts map the hash of an imported dossier's files to its import, so that it is recognised after a restore too.
	dossierFacts = "imported_dossiers"
	readingFile  = ".read" // ends the name of the file that holds what was read of a scan
	maxWaiting   = 2000
)

type dossiers struct {
	app      *app.App
	imported *facts.Set
	mu       sync.Mutex      // guards the rows and running
	running  map[string]bool // imports that this process is writing
}

// waitingDossier is stored as JSON.
type waitingDossier struct {
	ID       string           `json:"id"` // sorts in the order of arrival
	Tenant   string           `json:"tenant"`
	Name     string           `json:"name"`
	Hash     string           `json:"hash"`
	Files    []waitingFile    `json:"files"`
	LeftOut  []string         `json:"left_out,omitempty"` // files of its folder that were not taken
	Read     bool             `json:"read,omitempty"`
	Failures int              `json:"failures,omitempty"` // of the reader, through no fault of the files
	Troubles []domain.Text    `json:"troubles,omitempty"`
	Proposal dossier.Proposal `json:"proposal"`
	// Values are what a person entered. Confirmed is taken away again if the import refuses them, and Refusal says why.
	Values    *DossierValues `json:"values,omitempty"`
	Confirmed bool           `json:"confirmed,omitempty"`
	Refusal   string         `json:"refusal,omitempty"`
	Import    string         `json:"import,omitempty"` // the import that is bringing it
}

type waitingFile struct {
	Name   string `json:"name"`
	Media  string `json:"media"`
	Hash   string `json:"hash"`
	Stored string `json:"stored"` // its name in the folder
	Key    []byte `json:"key"`
	Pages  int    `json:"pages,omitempty"` // 0 until it is read
	Turns  []int  `json:"turns,omitempty"` // the degrees that make each page that was read upright
}

func (d *dossiers) key() seal.Key { return d.app.Node.DeriveKey(bucketDossiers.Name()) }

func (w *waitingDossier) rowKey() []byte { return []byte(w.Tenant + "/" + w.ID) }

// factKey names the dossier among the facts of the box's own tenant, which it can write whatever becomes of a seat.
func (w *waitingDossier) factKey() string { return w.Tenant + "/" + w.Hash }

// rows returns the waiting dossiers whose keys begin with a prefix.
func (d *dossiers) rows(prefix string) ([]*waitingDossier, error) {
	rows, err := d.app.KV.Scan(bucketDossiers, []byte(prefix), 1_000_000)
	if err != nil {
		return nil, err
	}
	key, out := d.key(), make([]*waitingDossier, 0, len(rows))
	for _, row := range rows {
		plain, err := seal.Open(key, row.Value, row.Key)
		if err != nil {
			d.app.Log.Warn("a waiting dossier cannot be opened and is passed over", "err", err)
			continue
		}
		w := new(waitingDossier)
		if err := json.Unmarshal(plain, w); err != nil {
			return nil, fmt.Errorf("scans: a waiting dossier: %w", err)
		}
		out = append(out, w)
	}
	return out, nil
}

func (d *dossiers) row(tenant, id string) (*waitingDossier, error) {
	rows, err := d.rows(tenant + "/" + id)
	if err == nil && (len(rows) == 0 || rows[0].ID != id) {
		err = errs.ErrNotFound
	}
	if err != nil {
		return nil, err
	}
	return rows[0], nil
}

func (d *dossiers) save(w *waitingDossier) error {
	plain, err := json.Marshal(w)
	if err != nil {
		return err
	}
	return diskspace.AsFull(d.app.KV.Put(bucketDossiers, w.rowKey(), seal.Seal(d.key(), plain, w.rowKey()), time.Time{}))
}

// remove deletes the rows before their files, so a crash leaves only files without a key.
func (d *dossiers) remove(gone []*waitingDossier) error {
	var keys [][]byte
	var stored []waitingFile
	for _, w := range gone {
		keys, stored = append(keys, w.rowKey()), append(stored, w.Files...)
	}
	if err := d.app.KV.DeleteAll(bucketDossiers, keys); err != nil {
		return err
	}
	return errors.Join(d.removeFiles(stored), d.app.KV.Scrub())
}

func (d *dossiers) removeFiles(stored []waitingFile) (err error) {
	for _, f := range stored {
		err = errors.Join(err, files.Removed(d.path(f.Stored)), files.Removed(d.path(f.Stored+readingFile)))
	}
	return err
}

// sweep removes the files that no row names, as a crash or the loss of local.db leaves them.
func (d *dossiers) sweep() error {
	entries, err := os.ReadDir(d.path(""))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	rows, unread := d.rows("")
	if err := cmp.Or(err, unread); err != nil {
		return err
	}
	named := map[string]bool{}
	for _, w := range rows {
		for _, f := range w.Files {
			named[f.Stored] = true
		}
	}
	for _, e := range entries {
		if !named[strings.TrimSuffix(e.Name(), readingFile)] {
			err = errors.Join(err, os.RemoveAll(d.path(e.Name())))
		}
	}
	return err
}

func (d *dossiers) path(stored string) string {
	return filepath.Join(d.app.Node.Dir(), dossierFolder, stored)
}

// open returns the plain bytes of a scan, or with readingFile those of its reading.
func (d *dossiers) open(f waitingFile, ending string) ([]byte, error) {
	in, err := os.Open(d.path(f.Stored + ending))
	if err != nil {
		return nil, err
	}
	defer in.Close()
	plain, err := seal.OpenBlob(in, seal.Key(f.Key))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(plain)
}

// write seals a scan, or with readingFile its reading, and syncs it.
func (d *dossiers) write(f waitingFile, ending string, plain []byte) error {
	var sealed bytes.Buffer
	sealed.Grow(int(seal.SealedSize(int64(len(plain)))))
	w, err := seal.NewBlobWriter(&sealed, seal.Key(f.Key))
	if err != nil {
		return err
	}
	if _, err := w.Write(plain); err != nil {
		return err
	}
	if _, _, err := w.Close(); err != nil {
		return err
	}
	if err := cmp.Or(d.app.Node.CheckSpace(int64(sealed.Len())), disk.MkdirAll(d.path(""))); err != nil {
		return diskspace.AsFull(err)
	}
	return diskspace.AsFull(disk.WriteFile(d.path(f.Stored+ending), sealed.Bytes()))
}

// page returns the file that holds a page of the dossier, and the page's index in it. An unread file counts as one page.
func (w *waitingDossier) page(number int) (f waitingFile, index int, found bool) {
	index = number - 1
	for _, f := range w.Files {
		if index >= 0 && index < max(f.Pages, 1) {
			return f, index, true
		}
		index -= max(f.Pages, 1)
	}
	return f, 0, false
}

func (w *waitingDossier) pages() (n int) {
	for _, f := range w.Files {
		n += max(f.Pages, 1)
	}
	return n
}
