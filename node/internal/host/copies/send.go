package copies

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// A township sends its newest archive to the county's box on a stream of the line that it dialled. It writes a
// copyOffer as one line of JSON, and reads a copyAnswer. Unless that ends it, the missing bytes follow, then the
// SHA-256 of the whole file, and a second answer.
const serviceCopies = "backups"

type copyOffer struct {
	Name string `json:"name"`
	Size int64  `json:"size"`
}

type copyAnswer struct {
	Have    int64  `json:"have,omitempty"` // bytes that came before
	Whole   bool   `json:"whole,omitempty"`
	Refused string `json:"refused,omitempty"` // a key of copyRefusals, or what a later release says
}

const (
	refusedFull    = "full"
	refusedInvalid = "invalid"
	refusedOld     = "old"
)

var copyRefusals = map[string]domain.Text{
	refusedFull: {ZH: "县中心的机器空间不足，请联系县里", EN: "the county's box lacks room, so tell the county"},
	refusedOld:  {ZH: "最新的备份已超过保存期限，请重新备份", EN: "the newest backup is too old to be kept, so make another"},
	refusedInvalid: {ZH: "县里收到的备份没有通过核对，稍后自动重发；一直如此请更换备份盘",
		EN: "the copy did not pass the county's check and will be sent again; if that lasts, change the backup drive"},
}

// copyStall is how long a copy may make no progress.
const copyStall = 3 * time.Minute

// patient is a stream whose deadline moves on with every read and write.
type patient struct{ net.Conn }

func (p patient) Read(b []byte) (int, error) {
	if err := p.SetReadDeadline(time.Now().Add(copyStall)); err != nil {
		return 0, err
	}
	return p.Conn.Read(b)
}

func (p patient) Write(b []byte) (int, error) {
	if err := p.SetWriteDeadline(time.Now().Add(copyStall)); err != nil {
		return 0, err
	}
	return p.Conn.Write(b)
}

// readJSONLine reads one message, which must fit the reader's buffer.
func readJSONLine(in *bufio.Reader, into any) error {
	line, err := in.ReadSlice('\n')
	if err != nil {
		return err
	}
	return json.Unmarshal(line, into)
}

// SendCopy implements upkeep.Copier.
func (k *Keeper) SendCopy(ctx context.Context, path string) error {
	m, err := k.county.Active()
	if err != nil {
		return err
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close() // It was only read.
	county, _ := m.Order().County()
	seat := m.Order().Seat(county.Organisation).Origin
	return k.county.CallActive(ctx, seat, serviceCopies, func(conn net.Conn) error { return offerCopy(conn, f) })
}

func offerCopy(conn net.Conn, f *os.File) error {
	info, err := f.Stat()
	if err != nil {
		return err
	}
	out, in := patient{conn}, bufio.NewReader(patient{conn})
	if err := json.NewEncoder(out).Encode(copyOffer{Name: filepath.Base(f.Name()), Size: info.Size()}); err != nil {
		return err
	}
	var answer copyAnswer
	if err := readJSONLine(in, &answer); err != nil {
		return err
	}
	if !answer.Whole && answer.Refused == "" {
		sum := sha256.New()
		if _, err := io.CopyN(sum, f, answer.Have); err != nil {
			return err
		}
		if _, err := io.CopyN(io.MultiWriter(sum, out), f, info.Size()-answer.Have); err != nil {
			return err
		}
		if _, err := out.Write(sum.Sum(nil)); err != nil {
			return err
		}
		if err := readJSONLine(in, &answer); err != nil {
			return err
		}
	}
	if text, known := copyRefusals[answer.Refused]; known {
		return &upkeep.TargetError{Text: text}
	}
	if !answer.Whole {
		return fmt.Errorf("node: the county refuses the copy: %q", answer.Refused)
	}
	return nil
}
