package search_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// failingFinder is an index that does not answer.
type failingFinder struct {
	search.Finder
	err error
}

func (f failingFinder) Find(context.Context, search.FinderQuery) (search.FinderHits, error) {
	return search.FinderHits{}, f.err
}

func (f failingFinder) WaitFor(context.Context, uint64) bool { return true }

func (f failingFinder) Status() search.FinderStatus {
	return search.FinderStatus{Rebuilding: true, Percent: 43}
}

// TestSearchSaysWhatFails: a damaged index, a search without end, a caller
// who left, and no index at all are told apart.
func TestSearchSaysWhatFails(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	if _, err := b.Search(t.Context(), b.People["duty"], search.SearchQuery{Text: "路灯"}); !errors.Is(err, errs.ErrBehind) {
		t.Errorf("without an index: %v", err)
	}
	var wrong *errs.InputError
	b.System.Search.Connect(failingFinder{err: fmt.Errorf("slow: %w", context.DeadlineExceeded)})
	if _, err := b.Search(t.Context(), b.People["duty"], search.SearchQuery{Text: "路灯"}); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "too_broad" {
		t.Errorf("too broad: %v", err)
	}
	b.System.Search.Connect(failingFinder{err: errors.New("damaged")})
	out, err := b.Search(t.Context(), b.People["duty"], search.SearchQuery{Text: "路灯"})
	if !errors.Is(err, errs.ErrIndex) || !out.Rebuilding || out.Percent != 43 {
		t.Errorf("damaged: %+v %v", out, err)
	}
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := b.Search(gone, b.People["duty"], search.SearchQuery{Text: "路灯"}); !errors.Is(err, context.Canceled) {
		t.Errorf("a caller who left: %v", err)
	}
}
