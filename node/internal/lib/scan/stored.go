package scan

import (
	"encoding/json"
	"io"
	"maps"
	"slices"
)

// A reading is stored as two JSON values. The first is its Summary, which is all that a search needs.
// The second holds the pages with the place of every character, and is ten times as long.

// Summary is the text of a reading and what went wrong.
type Summary struct {
	File     string          `json:"file"`            // the hash of the attachment, in hex
	Plain    map[int]bool    `json:"plain,omitempty"` // the indexes of pages that have only exact text
	Total    int             `json:"total"`
	Texts    []string        `json:"texts"` // the Prose of each page so far
	Problem  Problem         `json:"problem,omitempty"`
	Problems map[int]Problem `json:"problems,omitempty"` // by the index of the page
	Files    map[int]string  `json:"files,omitempty"`    // the File of each page that has one
	Version  int             `json:"version,omitempty"`
	Next     []int           `json:"next,omitempty"`
}

// Summary returns the summary of a reading of the named file.
func (r Reading) Summary(file string) Summary {
	s := Summary{File: file, Total: r.Total, Problem: r.Problem, Problems: map[int]Problem{}, Version: r.Version, Next: r.Next}
	for i, page := range r.Pages {
		s.Texts = append(s.Texts, page.Prose())
		if len(page.Lines) == 0 && page.Exact != "" {
			if s.Plain == nil {
				s.Plain = map[int]bool{}
			}
			s.Plain[i] = true
		}
		if page.Problem != "" {
			s.Problems[i] = page.Problem
		}
		if page.File != "" {
			if s.Files == nil {
				s.Files = map[int]string{}
			}
			s.Files[i] = page.File
		}
	}
	return s
}

// Printed returns the numbers of the pages on which something was read. The first page is 1.
func (s Summary) Printed() (pages []int) {
	for i, text := range s.Texts {
		if text != "" {
			pages = append(pages, i+1)
		}
	}
	return pages
}

// Members returns the sorted names of the files inside an archive, whether they could be read or not.
func (s Summary) Members() []string { return slices.Compact(slices.Sorted(maps.Values(s.Files))) }

// Write stores a reading of the named file.
func (r Reading) Write(to io.Writer, file string) error {
	values := json.NewEncoder(to)
	if err := values.Encode(r.Summary(file)); err != nil {
		return err
	}
	return values.Encode(r.Pages)
}

// LoadSummary reads only the beginning of a stored reading.
func LoadSummary(from io.Reader) (s Summary, err error) {
	err = json.NewDecoder(from).Decode(&s)
	return s, err
}

// Load reads a stored reading, and returns the file that it names.
func Load(from io.Reader) (r Reading, file string, err error) {
	var s Summary
	values := json.NewDecoder(from)
	if err = values.Decode(&s); err == nil {
		err = values.Decode(&r.Pages)
	}
	r.Version, r.Total, r.Problem, r.Next = s.Version, s.Total, s.Problem, s.Next
	return r, s.File, err
}
