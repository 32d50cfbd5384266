package integration

import (
	"strings"
	"time"
)

// A sample is the last body that a system sent, from which the administrator picks what is what.
// It may hold personal data, so it stays in memory, and only for a day.
type sample struct {
	body *Body
	at   time.Time
}

const (
	sampleKept     = 24 * time.Hour
	sampleElements = 5    // of each list
	sampleChars    = 4000 // of each text
	sampleBytes    = 256 << 10
)

// KeepSample remembers the beginning of a body in place of the last one.
func (b *Service) KeepSample(s *System, use string, body *Body) {
	room := sampleBytes
	b.samples.Store(partName{s.ID, use}, &sample{&Body{value: shortened(body.value, &room)}, b.Now()})
}

// Sample returns the last body of a system and when it came, or nil.
func (b *Service) Sample(s *System, use string) (*Body, time.Time) {
	b.forgetOldSamples()
	if kept, there := b.samples.Load(partName{s.ID, use}); there {
		return kept.(*sample).body, kept.(*sample).at
	}
	return nil, time.Time{}
}

func (b *Service) forgetOldSamples() {
	oldest := b.Now().Add(-sampleKept)
	b.samples.Range(func(name, kept any) bool {
		if kept.(*sample).at.Before(oldest) {
			b.samples.CompareAndDelete(name, kept)
		}
		return true
	})
}

// shortened copies a value with short lists and texts. Once the room is used up, a list keeps one element.
func shortened(value any, room *int) any {
	*room -= 16
	switch value := value.(type) {
	case map[string]any:
		object := make(map[string]any, len(value))
		for name, member := range value {
			object[name] = shortened(member, room)
		}
		return object
	case []any:
		list := []any{}
		for i := 0; i < min(len(value), sampleElements) && (i == 0 || *room > 0); i++ {
			list = append(list, shortened(value[i], room))
		}
		return list
	case string:
		if most := min(4*sampleChars, max(*room, 100)); len(value) > most {
			value = strings.ToValidUTF8(strings.Clone(value[:most]), "")
		}
		*room -= len(value)
		return value
	}
	return value
}

// MappingField is something that a column or path can hold, for the mapping screen.
type MappingField struct {
	Key      string `json:"key"`
	Title    string `json:"title"`
	Required bool   `json:"required"`
}

// MappingColumn is a column or path of a sample, for the mapping screen.
type MappingColumn struct {
	Header   string `json:"header"`
	Field    string `json:"field"`              // the key of what it holds, or ""
	Proposed string `json:"proposed,omitempty"` // a likely key, which a person has to confirm
	Sample   string `json:"sample"`
	Stored   string `json:"stored,omitempty"` // the sample as the box reads it
}

// ColumnsIn reads lines such as 工单编号=number. The heading may contain = itself.
func ColumnsIn(lines []string) (out []Column) {
	for _, line := range lines {
		if at := strings.LastIndex(line, "="); at > 0 {
			out = append(out, Column{strings.TrimSpace(line[:at]), strings.TrimSpace(line[at+1:])})
		} else {
			out = append(out, Columns([]string{line})...)
		}
	}
	return out
}
