// Package wire is what a window for the public and the boxes behind it say to one
// another. All of it is JSON, so that a newer release may add to it; what citizens
// wrote and what they are answered is sealed.
package wire

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Acts of a citizen, each a message of its own.
const (
	ActReport   = "report"   // something new
	ActMore     = "more"     // words or pictures for it
	ActWithdraw = "withdraw" // it is settled, or was a mistake
	ActRate     = "rate"
	ActOpinion  = "opinion" // on what the office published
	ActRead     = "read"    // an enterprise has read a notice
	ActCheck    = "check"   // and has checked itself: Notice names the plan, Text what is not in order
	ActFixed    = "fixed"   // or has carried out an order: Notice names the hazard
	ActAdvise   = "advise"  // a notable answers a question
)

// Message is what somebody sent.
type Message struct {
	Act     string    `json:"act"`
	Number  string    `json:"number"`           // of the receipt
	Matter  string    `json:"matter,omitempty"` // as the last answer names it, or what was published
	Notice  string    `json:"notice,omitempty"` // that was read
	Same    string    `json:"same,omitempty"`   // published matter that a report joins
	Answer  []byte    `json:"answer,omitempty"` // key under which answers are sealed
	Wish    string    `json:"wish,omitempty"`   // code of Wishes
	Village string    `json:"village,omitempty"`
	Text    string    `json:"text,omitempty"`
	Place   string    `json:"place,omitempty"`
	Point   *Point    `json:"point,omitempty"`
	Name    string    `json:"name,omitempty"`
	Phone   string    `json:"phone,omitempty"`
	Type    string    `json:"type,omitempty"`   // of an application: a code that the site offers for its wish
	Other   string    `json:"other,omitempty"`  // of an application for mediation: the other party
	Rating  string    `json:"rating,omitempty"` // code of the table rating
	Reply   string    `json:"reply,omitempty"`  // to a task
	Round   int64     `json:"round,omitempty"`  // of the task, as its page showed it
	Lang    string    `json:"lang,omitempty"`
	Files   []Picture `json:"files,omitempty"` // what follows, in this order

	Confidential bool `json:"confidential,omitempty"` // the sender ticked that it is about an official
	Notify       bool `json:"notify,omitempty"`       // they want a text message when there is an answer
	Priority     bool `json:"priority,omitempty"`     // an applicant says that the green channel is meant for them
}

// Point is a place in 1e-6 degree (WGS 84).
type Point struct {
	Lng int64 `json:"lng"`
	Lat int64 `json:"lat"`
}

// Picture is a file of a message.
type Picture struct {
	Name  string `json:"name"`
	Media string `json:"media"`
	Size  int64  `json:"size"`
}

// Head stands for a message in the chain that a window keeps for each organisation:
// whoever reads them in turn sees whether one is missing.
type Head struct {
	Window string        `json:"window"`
	Tenant string        `json:"tenant"`
	Seq    uint64        `json:"seq"`    // from 1
	Before envelope.Hash `json:"before"` // of the head before, without its signature
	At     int64         `json:"at"`     // clock of the window, Unix ms
	Number string        `json:"number"` // of the receipt
	Body   envelope.Hash `json:"body"`
	Size   int64         `json:"size"` // of the sealed body
	Key    []byte        `json:"key"`  // of the body, sealed to the organisation
}

// Signed is a head as it was signed.
type Signed struct {
	Head      json.RawMessage `json:"head"`
	Signature []byte          `json:"signature"`
}

// ErrForged: it does not come from the window that the box knows.
var ErrForged = errors.New("wire: not signed by this portal")

// Sign fixes a head.
func Sign(h *Head, key ed25519.PrivateKey) (Signed, error) {
	raw, err := json.Marshal(h)
	return Signed{raw, ed25519.Sign(key, append([]byte(headTag), raw...))}, err
}

const headTag = "fengqiao/window/head/1\x00"

// Open reads a head that the window signed.
func (s Signed) Open(window ed25519.PublicKey) (h Head, err error) {
	if !ed25519.Verify(window, append([]byte(headTag), s.Head...), s.Signature) {
		return h, ErrForged
	}
	return h, json.Unmarshal(s.Head, &h)
}

// Hash names a head in the next one.
func (s Signed) Hash() envelope.Hash { return envelope.Sum(s.Head) }

// WrapKey seals the key of a body to the organisation that it is for.
func (h *Head) WrapKey(key seal.Key, to *ecdh.PublicKey) (err error) {
	h.Key, err = seal.SealTo(to, key[:], h.scope())
	return err
}

// BodyKey opens it.
func (h *Head) BodyKey(own *ecdh.PrivateKey) (seal.Key, error) {
	plain, err := seal.OpenWith(own, h.Key, h.scope())
	if err != nil || len(plain) != len(seal.Key{}) {
		return seal.Key{}, errors.Join(seal.ErrUnreadable, err)
	}
	return seal.Key(plain), nil
}

func (h *Head) scope() []byte {
	return fmt.Appendf(nil, "fengqiao/window/body/1\x00%s\x00%s", h.Window, h.Tenant)
}

// MaxMessage bounds the words of a message in its sealed body.
const MaxMessage = 64 << 10

// WriteMessage begins a body: the words, behind their length. Files follow.
func WriteMessage(out io.Writer, m *Message) error {
	words, err := json.Marshal(m)
	if err != nil {
		return err
	}
	if len(words) > MaxMessage {
		return fmt.Errorf("wire: a message of %d bytes", len(words))
	}
	_, err = fmt.Fprintf(out, "%08d%s", len(words), words)
	return err
}

// ReadMessage reads the words and leaves in at the first file.
func ReadMessage(in io.Reader) (*Message, error) {
	var length int
	head := make([]byte, 8)
	if _, err := io.ReadFull(in, head); err != nil {
		return nil, err
	}
	if _, err := fmt.Sscanf(string(head), "%d", &length); err != nil || length > MaxMessage || length < 2 {
		return nil, errors.Join(errors.New("wire: no message"), err)
	}
	words := make([]byte, length)
	if _, err := io.ReadFull(in, words); err != nil {
		return nil, err
	}
	m := new(Message)
	return m, json.Unmarshal(words, m)
}

// Answer is what whoever has the receipt reads.
type Answer struct {
	Title  string `json:"title"`
	Matter string `json:"matter,omitempty"` // id of the record, for what its owner adds
	State  string `json:"state"`            // one of the states below
	Lines  []Line `json:"lines"`            // the oldest first
	Phone  string `json:"phone,omitempty"`
	Due    int64  `json:"due,omitempty"` // Unix ms: the end of a question, or the one promise of a stored answer
	Rates  bool   `json:"rates,omitempty"`
	Rated  string `json:"rated,omitempty"`

	Promises []Promise `json:"promises,omitempty"`

	Todo       string   `json:"todo,omitempty"`        // what the office needs from the citizen
	Files      int      `json:"files,omitempty"`       // how many pictures and films the citizen sent; 0 if that is not known
	Parts      []Answer `json:"parts,omitempty"`       // further matters from the same call
	NeedsWords bool     `json:"needs_words,omitempty"` // a link does not open it

	Checks []Check `json:"checks,omitempty"` // of an enterprise
	Orders []Order `json:"orders,omitempty"`

	Task   *Task  `json:"task,omitempty"`   // of a unit
	Ending string `json:"ending,omitempty"` // the answer with which a task has ended, if any
}

// Check is a list of questions that an enterprise answers by itself.
type Check struct {
	Plan      string        `json:"plan"`
	Title     string        `json:"title"`
	By        string        `json:"by,omitempty"` // the last day
	Questions []domain.Text `json:"questions"`
	Done      bool          `json:"done,omitempty"`
}

// States of a matter as citizens see them.
const (
	StateSent   = "sent"   // lies with the window
	StateOffice = "office" // the office has it
	StateWork   = "work"
	StateDone   = "done"

	StateNotices  = "notices"  // no matter: what was sent to an enterprise
	StateReplaced = "replaced" // the office gave another receipt

	StateQuestion         = "question" // to a notable: the only line has it, and Due is its last moment
	StateQuestionAnswered = "question_answered"
	StateQuestionEnded    = "question_ended"
)

// Line is one thing that happened, or that somebody said.
type Line struct {
	At   int64       `json:"at"`
	What domain.Text `json:"what"`
	By   string      `json:"by,omitempty"` // office
	Said string      `json:"said,omitempty"`
	Read string      `json:"read,omitempty"` // notice that waits for a word that it was read

	OfPart bool `json:"of_part,omitempty"` // see OwnLines
}

// Seal closes an answer under the key of its receipt.
func (a *Answer) Seal(key seal.Key, number string) ([]byte, error) {
	plain, err := json.Marshal(a)
	return seal.Seal(key, plain, []byte(answerTag+number)), err
}

const answerTag = "fengqiao/window/answer/1\x00"

// OpenAnswer opens it for whoever has number and words.
func OpenAnswer(sealed []byte, key seal.Key, number string) (a Answer, err error) {
	plain, err := seal.Open(key, sealed, []byte(answerTag+number))
	if err != nil {
		return a, err
	}
	return a, json.Unmarshal(plain, &a)
}

// Site is what an organisation shows at the window.
type Site struct {
	Name     string    `json:"name"`
	Region   string    `json:"region,omitempty"` // county, under which it stands
	Phone    string    `json:"phone,omitempty"`
	Villages []Village `json:"villages"`
	Offices  []Office  `json:"offices"`
	News     []News    `json:"news"`            // the newest first
	Rules    []News    `json:"rules"`           // that villages gave themselves
	Holds    bool      `json:"holds,omitempty"` // its box keeps a confidential message for the desk; a stored site may lack it

	Texts      bool      `json:"texts,omitempty"`       // its box can send text messages
	GreenUntil int64     `json:"green_until,omitempty"` // applications take the green channel until then, Unix ms
	Services   []Service `json:"services,omitempty"`

	// Applications has the types to choose from, for each wish that the box takes as a matter of its own kind.
	Applications map[string][]Choice `json:"applications,omitempty"`
}

// Choice is one type of an application.
type Choice struct {
	Code string      `json:"code"`
	Name domain.Text `json:"name"`
}

// Office is whom people call.
type Office struct {
	Name  string `json:"name"`
	Phone string `json:"phone"`
}

// Village is where something can be.
type Village struct {
	Code  string `json:"code"`
	Name  string `json:"name"`
	Phone string `json:"phone,omitempty"`
}

// A box sends only the latest notices, and the portal says so when it has that many.
const (
	MostNews    = 100 // for the public
	MostNotices = 20  // for one enterprise
)

// News is what the office published.
type News struct {
	ID    string `json:"id"`
	Stage string `json:"stage,omitempty"` // plan, warning, progress
	Title string `json:"title"`
	Text  string `json:"text"`
	At    int64  `json:"at"`
	By    string `json:"by,omitempty"`

	Section string `json:"section,omitempty"` // one of the sections below; none for a notice

	Until   int64  `json:"until,omitempty"`   // opinions are taken until then, Unix ms
	Outcome string `json:"outcome,omitempty"` // what came of them
	About   string `json:"about,omitempty"`   // matter that others may join, while it runs
	Village string `json:"village,omitempty"` // where that is
	Others  int    `json:"others,omitempty"`  // how many reported it

	Warning     string `json:"warning,omitempty"`      // of a warning in force: red, orange, yellow, blue or plain
	WarningEnds int64  `json:"warning_ends,omitempty"` // Unix ms; 0 while its event runs
}

// Warns reports whether the news is a warning in force.
func (n News) Warns() bool {
	return n.Warning != "" && (n.WarningEnds == 0 || n.WarningEnds > time.Now().UnixMilli())
}

// Asks reports whether opinions are taken now.
func (n News) Asks() bool { return n.Until > time.Now().UnixMilli() }

// Lapsed reports whether the news is the draft of a covenant whose time for opinions is over.
func (n News) Lapsed() bool { return n.Stage == "" && n.Until != 0 && !n.Asks() }

// LastDay is a moment of the last day on which they are.
func (n News) LastDay() int64 { return n.Until - 1 }

// Sealed is an answer on its way.
type Sealed struct {
	Number string `json:"number"`
	Answer []byte `json:"answer"`
	Until  int64  `json:"until,omitempty"`  // Unix ms; then the window forgets it
	Matter string `json:"matter,omitempty"` // by which it is found when the matter is erased
}

// Released is what a portal knows of the messages that it deleted because a box had them.
type Released struct {
	UpTo    uint64           `json:"up_to"`   // number of the last such message
	Reports []ReleasedReport `json:"reports"` // those that began a matter whose receipt can still be read
}

// ReleasedReport names the matter that a message began.
type ReleasedReport struct {
	Seq    uint64 `json:"seq"`
	Matter string `json:"matter"`
}

// Keys of an organisation towards windows. They follow from a secret that whoever
// has its seat inherits, so that a window knows every box of it.
type Keys struct {
	Sign ed25519.PrivateKey
	Open *ecdh.PrivateKey
}

// KeysOf derives them.
func KeysOf(secret seal.Key) (Keys, error) {
	sign, open := seal.Derive(secret, "window/sign"), seal.Derive(secret, "window/open")
	private, err := ecdh.X25519().NewPrivateKey(open[:])
	return Keys{ed25519.NewKeyFromSeed(sign[:]), private}, err
}

// recordNamespace is the UUID namespace of RecordID. Stored matters depend on it.
const recordNamespace = "fengqiao/window/"

// RecordID derives the ID of the matter that a message begins, so that a message which is brought in twice makes one matter.
// It is a name-based UUID of version 8 (RFC 9562).
func RecordID(window, number string) envelope.RecordID {
	sum := sha256.Sum256([]byte(recordNamespace + "record/1\x00" + window + "\x00" + number))
	sum[6] = sum[6]&0x0f | 0x80 // version
	sum[8] = sum[8]&0x3f | 0x80 // variant
	return envelope.RecordID(sum[:16])
}
