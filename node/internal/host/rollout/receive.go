package rollout

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// The county's box opens a stream for each offer, and the other box answers it with a report. Both are JSON, so that releases may add
// fields. An offer is followed by a piece of the program, which may be empty.

type offer struct {
	Plan     string `json:"plan"`
	Manifest []byte `json:"manifest"`
	Offset   int64  `json:"offset"` // of the piece
	Install  bool   `json:"install"`
}

type report struct {
	Stage   string      `json:"stage"`
	Running string      `json:"running"`
	Want    string      `json:"want,omitempty"` // the hash of the program, while it is received
	Have    int64       `json:"have,omitempty"`
	Size    int64       `json:"size,omitempty"`
	Message domain.Text `json:"message,omitzero"`
}

// The stages of a box. The first three are the county's words for one that has not answered.
const (
	unknown    = "unknown"
	away       = "away"
	byHand     = "by_hand"
	receiving  = "receiving"
	ready      = "ready"
	installing = "installing"
	done       = "done"
	stopped    = "stopped"
)

const (
	pieceSize = 256 << 10
	// exchangeLimit lets a piece through a line of 16 kbit/s, of which it gets half.
	exchangeLimit = 5 * time.Minute
	mostSpoilt    = 2
)

// Serve answers one offer from the box that governs the county.
func (a *Agent) Serve(_ context.Context, from envelope.Hash, conn net.Conn) {
	if !a.o.Box.Governs(from) {
		return
	}
	var o offer
	err := errors.Join(conn.SetDeadline(time.Now().Add(exchangeLimit)), receiveJSON(conn, &o))
	var piece []byte
	if err == nil {
		piece, err = receive(conn)
	}
	if err == nil {
		err = sendJSON(conn, a.answer(o, piece))
	}
	if err != nil {
		a.o.Log.Debug("an offer of an upgrade broke off", "err", err) // the county repeats it
	}
}

func (a *Agent) answer(o offer, piece []byte) report {
	a.mu.Lock()
	defer a.mu.Unlock()
	r, err := a.consider(o, piece)
	if err != nil {
		r = report{Stage: stopped, Message: explain(err)}
	}
	r.Running = a.o.Version
	return r
}

func (a *Agent) consider(o offer, piece []byte) (report, error) {
	key, err := upgrade.Pinned(a.o.Programs)
	if err != nil {
		return report{}, err
	}
	m, err := upgrade.Verify(key, o.Manifest)
	if err != nil {
		return report{}, err
	}
	switch s, busy, err := a.state(); {
	case err != nil:
		return report{}, err
	case busy:
		return report{Stage: installing, Message: s.Message}, nil
	case s.Version == a.o.Version && s.Step == upgrade.Failed:
		return report{Stage: stopped, Message: s.Message}, nil
	case s.Version == m.Version && s.Step == upgrade.Done && m.Version == a.o.Version:
		return report{Stage: done, Message: s.Message}, nil
	case upgrade.Compare(a.o.Version, m.Version) >= 0:
		return report{Stage: done}, nil
	case s.Request == o.Plan, s.ByHand && s.Version == m.Version: // each plan gets one try, and none undoes what a technician did
		return report{Stage: stopped, Message: s.Message}, nil
	}
	p, err := m.For(runtime.GOARCH, a.o.Version)
	if err != nil {
		return report{}, err
	}
	if own, signed, _ := a.staged(); !bytes.Equal(signed, o.Manifest) { // one that cannot be read is replaced too
		if upgrade.Compare(own.Version, m.Version) > 0 {
			return report{}, upgrade.Refuse("这台机器上已有更新的升级文件（%s）。", "A newer upgrade file (%s) is on that box already.", own.Version)
		}
		if err := a.adopt(m, o.Manifest); err != nil {
			return report{}, err
		}
	}
	if o.Install && a.has(p) && len(a.o.Box.Members()) == 0 { // it may have lain here for days, so it is checked again
		if err := os.Rename(a.path(p), a.path(p)+arriving); err != nil {
			return report{}, err
		}
	}
	if !a.has(p) {
		if have, err := a.take(o, p, piece); err != nil || have < p.Size {
			return report{Stage: receiving, Want: p.SHA256, Have: have, Size: p.Size}, err
		}
	}
	if !o.Install {
		return report{Stage: ready}, nil
	}
	if err := a.begin(o.Plan); err != nil {
		a.try.id = o.Plan
		a.giveUp(explain(err))
		return report{}, err
	}
	if err := a.o.Box.Ordered(m.Version); err != nil {
		a.giveUp(explain(err))
		return report{}, err
	}
	return report{Stage: installing, Message: a.try.message}, nil
}

// take adds a piece to what has arrived, and returns how much that is. Pieces are not synced, since the whole is checked at the end.
func (a *Agent) take(o offer, p upgrade.Program, piece []byte) (have int64, err error) {
	if a.spoilt[o.Plan] >= mostSpoilt {
		return 0, upgrade.Refuse("收到的程序两次都已损坏。请在县里重新上传升级文件。",
			"The program arrived damaged twice. Upload the upgrade file again at the county.")
	}
	sum, err := hex.DecodeString(p.SHA256)
	if err != nil {
		return 0, err
	}
	part, err := disk.OpenPartial(a.path(p)+arriving, p.Size)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, part.Close()) }()
	if err := a.o.Box.Room(part.Missing()); err != nil {
		return 0, err
	}
	err = part.Append(o.Offset, bytes.NewReader(piece), int64(len(piece)))
	if err == nil || errors.Is(err, disk.ErrOffset) { // The report tells the county where to go on.
		if part.Missing() > 0 {
			return part.Offset(), nil
		}
		err = part.Verify(sum)
	}
	if errors.Is(err, disk.ErrMismatch) {
		a.spoilt[o.Plan]++
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return p.Size, part.Commit(a.path(p))
}

func send(w io.Writer, body []byte) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...))
	return err
}

func receive(r io.Reader) ([]byte, error) {
	var length uint32
	if err := binary.Read(r, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	if length > pieceSize {
		return nil, errors.New("rollout: the message is too long")
	}
	body := make([]byte, length)
	_, err := io.ReadFull(r, body)
	return body, err
}

func sendJSON(w io.Writer, v any) error {
	body, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return send(w, body)
}

func receiveJSON(r io.Reader, v any) error {
	body, err := receive(r)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, v)
}
