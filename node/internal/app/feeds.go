package app

import (
	"context"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// FeedKind is a list whose rows a feature reads and enters itself, such as a hotline's tickets. The importer does the rest:
// the file, its columns, the questions and the trial.
type FeedKind struct {
	ID     string
	Title  domain.Text
	Roles  []string // that may import it
	Fields []sheet.Field
	Cues   []string // A file of a move is taken for this list only if its name or header has one of these words.
	Open   func(policy.Caller) (Feed, error)
}

// Feed is one source of such a list.
type Feed interface {
	// Columns returns the fields that the source's rows have, and the headings that were named before.
	Columns() (fields []sheet.Field, named map[string]string)
	// Reader returns how the rows of a table are read. It writes nothing.
	Reader(t *sheet.Table, m sheet.Mapping, said Said) (func(sheet.Row) (FeedRow, error), error)
	// Choices returns what a word may mean.
	Choices(field, word string) []api.ImportChoice
	// Earlier returns the words of earlier files that can be answered here too.
	Earlier(said Said) ([]FeedWord, error)
	// Enter remembers what was said, enters each of the rows by itself, and says what came of it. left are the other rows.
	Enter(ctx context.Context, c policy.Caller, file string, said Said, rows, left []any) ([]domain.Text, error)
}

// Said is what a person has said during a trial.
type Said struct {
	Columns map[string]string            // fields by the names of their columns; "" is none
	Answers map[string]map[string]string // meanings by field and word; "" takes an answer back
}

// FeedRow is a row as it will be stored.
type FeedRow struct {
	Value          any      // what Enter gets
	Cells          []string // by column
	Times          []int64  // by column, 0 where it holds none
	Added          []string // stored values that no column holds
	Known          bool     // The box has it already, and takes only what is new.
	Urgent         bool     // Somebody may have to be called at once, so its numbers are never masked.
	Errors, Doubts []*sheet.CellError
	Words          []FeedWord
}

// FeedWord is a word of the source that a person has to explain, or has explained.
type FeedWord struct{ Field, Word, Example, Meaning string }

// FeedFile is a file for a feed.
type FeedFile struct {
	Name, Sheet string
	Data        []byte
	// Only limits the trial to some rows of a file that came from outside. Their numbers are masked. Nil means the caller's own file.
	Only func(sheet string, row int) bool
}
