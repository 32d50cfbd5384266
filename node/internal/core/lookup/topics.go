package lookup

import (
	"cmp"
	"hash/maphash"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// An event stores a topic only if a person chose one. Otherwise the topic follows from its words whenever it is read,
// so old events and every rules level have one, and nothing of it is left in the journal after an erasure.

const (
	// specialGroups is the type of events about people in care or under supervision.
	specialGroups = "04"
	mostTopics    = 200_000 // that are remembered
)

// Topics are the codes of an event's topic. Both are empty for other kinds, and where this box cannot read the event.
type Topics struct {
	// Own is for those who read the event's text.
	Own string
	// Public is for everybody else, and for figures and walls. It is topic.Other if the event is private, restricted or erased.
	Public string
}

// TopicsOf returns the topic of an event. It decrypts an event's words once, and again only when they have changed.
func (b *Lookup) TopicsOf(def *domain.Definition, r *domain.Record) (Topics, error) {
	switch {
	case def.ID != records.KindEvent:
		return Topics{}, nil
	case r.Erased:
		return Topics{topic.Other, topic.Other}, nil
	}
	read, err := b.readTopic(r)
	if ledger.Unreadable(err) {
		return Topics{}, nil
	} else if err != nil {
		return Topics{}, err
	}
	own := cmp.Or(r.Text(records.FieldTopic), read.code)
	if read.private || r.Text("type") == specialGroups || domain.Restricted(def, r) {
		return Topics{own, topic.Other}, nil
	}
	return Topics{own, own}, nil
}

// topicReading is what the words of an event say.
type topicReading struct {
	code    string
	private bool
	of      uint64 // a hash of what was read
}

// topicReadings holds them in memory.
type topicReadings struct {
	mu   sync.Mutex
	byID map[envelope.RecordID]topicReading
}

var topicSeed = maphash.MakeSeed()

func (b *Lookup) readTopic(r *domain.Record) (read topicReading, err error) {
	title, _ := r.SealedAt(domain.FieldTitle, seal.Full)
	content, _ := r.SealedAt("content", seal.Full)
	village := b.Ledger.Policy.Load().Name(r.Text(domain.FieldVillage))
	of := maphash.Comparable(topicSeed, [3]any{maphash.Bytes(topicSeed, title.Box), maphash.Bytes(topicSeed, content.Box), village})
	if read = b.topics.get(r.ID); read.of == of {
		return read, nil
	}
	var texts [2]string
	for i, field := range []envelope.SealedField{title, content} {
		if field.Path == "" {
			continue
		}
		if texts[i], err = b.Ledger.Open(r, field); err != nil {
			return read, err
		}
	}
	cues, err := catalog.Cues()
	if err != nil {
		return read, err
	}
	whole := texts[0] + "\n" + texts[1]
	cued := slices.ContainsFunc(cues, func(cue catalog.Cue) bool { return cue.Told(whole) != "" })
	read = topicReading{topic.Of(texts[0], texts[1], village).Code, cued || topic.IsPrivate(whole), of}
	b.topics.put(r.ID, read)
	return read, nil
}

func (t *topicReadings) get(id envelope.RecordID) topicReading {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.byID[id]
}

func (t *topicReadings) put(id envelope.RecordID, read topicReading) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.byID == nil || len(t.byID) >= mostTopics {
		t.byID = map[envelope.RecordID]topicReading{}
	}
	t.byID[id] = read
}
