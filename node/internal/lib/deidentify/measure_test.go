package deidentify

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

var (
	corpus   = flag.String("corpus", "", "labelled texts, one JSON object a line, on which TestMeasure prints its figures")
	mistakes = flag.Bool("mistakes", false, "TestMeasure also prints each name that stays and each word that is marked")
)

// labelled is a text with the places, in characters, of its names and of the words that name no person, place or organisation.
type labelled struct {
	Set, Text    string
	Parties      []string
	Names, Words [][2]int
}

type score struct{ names, whole, touched, words, marked int }

// TestMeasure prints how many names are replaced and how many other words. core/intake/DESIGN.md names the corpora.
func TestMeasure(t *testing.T) {
	if *corpus == "" {
		t.Skip("prints only, and needs -corpus")
	}
	data, err := os.ReadFile(*corpus)
	if err != nil {
		t.Fatal(err)
	}
	scores := map[string]*score{}
	for line := range strings.Lines(string(data)) {
		var text labelled
		if err := json.Unmarshal([]byte(line), &text); err != nil {
			t.Fatal(err)
		}
		if scores[text.Set] == nil {
			scores[text.Set] = &score{}
		}
		scores[text.Set].add(text)
	}
	percent := func(n, of int) float64 { return 100 * float64(n) / float64(max(of, 1)) }
	for _, set := range slices.Sorted(maps.Keys(scores)) {
		s := scores[set]
		fmt.Printf("%-22s %5d names: %5.1f %% whole, %5.1f %% at least in part; %6d other words: %.2f %% marked\n",
			set, s.names, percent(s.whole, s.names), percent(s.touched, s.names), s.words, percent(s.marked, s.words))
	}
}

// add counts one text. Dates, amounts and numbers are replaced on purpose, so only guesses count against other words.
func (s *score) add(text labelled) {
	var secrets []Secret
	for i, name := range text.Parties {
		secrets = append(secrets, Secret{name, string([]rune(partyLetters)[i])})
	}
	var replaced, guessed []bool
	pieces := Rewrite(text.Text, secrets)
	for _, p := range pieces {
		original := p.Was
		if original == "" {
			original = p.Text
		}
		for range original {
			replaced, guessed = append(replaced, p.Was != ""), append(guessed, p.Was != "" && !p.Sure)
		}
	}
	report := func(what string, at [2]int) {
		if runes := []rune(text.Text); *mistakes {
			fmt.Println(what, text.Set, string(runes[at[0]:at[1]]), string(runes[max(0, at[0]-4):min(len(runes), at[1]+4)]))
		}
	}
	s.names, s.words = s.names+len(text.Names), s.words+len(text.Words)
	for _, at := range text.Names {
		if slices.Contains(replaced[at[0]:at[1]], true) {
			s.touched++
		}
		if slices.Contains(replaced[at[0]:at[1]], false) {
			report("stays", at)
		} else {
			s.whole++
		}
	}
	for _, at := range text.Words {
		if slices.Contains(guessed[at[0]:at[1]], true) {
			s.marked++
			report("marked", at)
		}
	}
}
