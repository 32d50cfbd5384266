package catalog

import (
	_ "embed"
	"fmt"
	"regexp"
	"strings"
	"sync"

	"github.com/goccy/go-yaml"
)

//go:embed cues.yaml
var cueFile []byte

// Cue is what people write where a matter may have to be restricted, see
// cues.yaml. Reason is a code of the table restricted_reason.
type Cue struct {
	Reason string   `yaml:"reason"`
	Words  []string `yaml:"words"`
	Near   []string `yaml:"near"`
	But    []string `yaml:"but"`
	// Violent is set for a cue that tells of violence or the threat of it.
	Violent bool `yaml:"violent"`
	// Request is set for a cue that asks for confidentiality, and accuses nobody.
	Request bool `yaml:"request"`

	words, near, but *regexp.Regexp // nil where the cue has none
	inWords, inNear  prefilter
}

var cues = sync.OnceValues(func() ([]Cue, error) {
	var out []Cue
	if err := yaml.UnmarshalWithOptions(cueFile, &out, yaml.Strict()); err != nil {
		return nil, fmt.Errorf("catalog: cues.yaml: %w", err)
	}
	for i := range out {
		if err := out[i].compile(); err != nil {
			return nil, fmt.Errorf("catalog: cues.yaml: %w", err)
		}
	}
	return out, nil
})

// compile reads the expressions; ~ stands for any of `near`.
func (c *Cue) compile() (err error) {
	one := func(list []string) (*regexp.Regexp, error) {
		if len(list) == 0 {
			return nil, nil
		}
		return regexp.Compile(strings.ReplaceAll(strings.Join(list, "|"), "~", "(?:"+strings.Join(c.Near, "|")+")"))
	}
	if c.words, err = one(c.Words); err != nil {
		return err
	}
	if c.near, err = one(c.Near); err != nil {
		return err
	}
	if c.inWords, err = prefilterOf(c.words); err != nil {
		return err
	}
	if c.inNear, err = prefilterOf(c.near); err != nil {
		return err
	}
	c.but, err = one(c.But)
	return err
}

// Cues lists the cues of the release. It fails only when the release itself is
// wrong, which its tests exclude.
func Cues() ([]Cue, error) { return cues() }

// Told gives the words by which a text tells of the cue's reason, "" where it
// does not.
func (c *Cue) Told(text string) string {
	if !c.inNear.mayMatch(text) || !c.inWords.mayMatch(text) {
		return ""
	}
	for _, sentence := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("。！？；!?;\n", r) }) {
		if c.but != nil {
			sentence = c.but.ReplaceAllString(sentence, "\n")
		}
		if word := c.words.FindString(sentence); word != "" && (c.near == nil || c.near.MatchString(sentence)) {
			return word
		}
	}
	return ""
}
