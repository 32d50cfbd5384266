// Package topic says in a word what an event is about, such as street lights or unpaid wages, and which offices answer for that.
// The word comes from a fixed list and never from the event, so it can be shown where the event's text cannot.
package topic

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/goccy/go-yaml"
)

var (
	//go:embed topics.yaml
	topicFile []byte
	//go:embed offices.yaml
	officeFile []byte
	//go:embed private.txt
	privateFile string
)

const (
	// Table is the code table in which the catalogue offers the topics.
	Table = "event_topic"
	// Other is the code of what fits no topic, and of what must not show its own.
	Other = "other"
	// Village stands among the offices for the village in which something happened.
	Village = "village"
)

// Topic is a row of topics.yaml, which explains the fields.
type Topic struct {
	Code    string   `yaml:"code"`
	ZH      string   `yaml:"zh"`
	EN      string   `yaml:"en"`
	Type    string   `yaml:"type"`
	Offices []string `yaml:"offices"`
	Tells   string   `yaml:"tells"`
	Hints   string   `yaml:"hints"`
}

type topicList struct {
	Topics     []*Topic `yaml:"topics"`
	Misleading string   `yaml:"misleading"`
}

// embedded decodes a file of the release when it is first needed. The package's tests exclude a failure.
func embedded[T any](file []byte) func() T {
	return sync.OnceValue(func() (out T) {
		if err := yaml.UnmarshalWithOptions(file, &out, yaml.Strict()); err != nil {
			panic(fmt.Errorf("topic: %w", err))
		}
		return out
	})
}

var list, officeNames = embedded[topicList](topicFile), embedded[map[string]string](officeFile)

// All returns the topics, with Other last. Callers must not change them.
func All() []*Topic { return list().Topics }

// ByCode returns a topic, or nil.
func ByCode(code string) *Topic {
	if at := slices.IndexFunc(All(), func(t *Topic) bool { return t.Code == code }); at >= 0 {
		return All()[at]
	}
	return nil
}

// OfficeNames returns the words by which a station's name shows that it is some office, the surest first.
func OfficeNames(office string) []string { return strings.Fields(officeNames()[office]) }

var privateWords = sync.OnceValue(func() []string {
	_, words, _ := strings.Cut(privateFile, "\n") // The first line is a comment.
	return strings.Fields(words)
})

// IsPrivate reports whether a text touches on something private.
func IsPrivate(text string) bool {
	return slices.ContainsFunc(privateWords(), func(word string) bool { return strings.Contains(text, word) })
}
