package view

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// A name cannot be told from another word, so every search with words is audited. The entry has a keyed hash of each word.
// An auditor who knows a name or a number can then ask who searched for it, and the log itself tells nobody.

const (
	// sameSearch is how long one entry stands for a search that is paged, sorted, counted or refreshed.
	sameSearch = 10 * time.Minute
	termDigits = 16
	mostTerms  = 200 // keeps an entry within its size
	// shortestPhone has no area code. Shorter numbers are public ones.
	shortestPhone = 7
)

type recentSearches struct {
	mu    sync.Mutex
	noted map[recentSearch]int64
	swept int64
}

type recentSearch struct {
	user                envelope.RecordID
	action, kind, terms string
}

func isIDNumber(word string) bool {
	n := domain.NormalNumber(word)
	return domain.ValidIDCard(n) || domain.ValidCreditCode(n)
}

func isPhone(word string) bool {
	return len(domain.NormalNumber(word)) >= shortestPhone && domain.ValidPhone(domain.NormalPhone(word))
}

// SearchWords splits what was typed. A number that was typed in groups stays one word.
func SearchWords(typed string) []string { return strings.Fields(domain.JoinNumbers(typed)) }

// SearchTerms returns the keyed hashes that stand for words in the audit, sorted. The key derives from the organisation's,
// so it outlasts a restore and a replaced box, and it is not the key of any index.
func (b *Views) SearchTerms(words []string) (terms []string) {
	org, founded := b.Ledger.ID.Keys(b.Ledger.Organisation())
	if !founded {
		return nil
	}
	key := seal.Derive(org.Match, "audit/search")
	for _, word := range words[:min(len(words), mostTerms)] {
		if isIDNumber(word) || isPhone(word) {
			word = domain.SoughtNumber(word)
		}
		terms = append(terms, seal.Match(key, "word", strings.ToLower(word))[:termDigits])
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// NoteSearch audits what the viewer typed, before anything is found by it. The kind is empty for a search of all matters.
func NoteSearch(v *Viewer, kind, typed string) error {
	words, action := SearchWords(typed), "search_words"
	if slices.ContainsFunc(words, isIDNumber) {
		action = "search_idcard"
	} else if slices.ContainsFunc(words, isPhone) {
		action = "search_phone"
	}
	return v.noteSought(action, kind, words)
}

// NoteLookup audits the numbers in a form by which earlier matters were looked up. A form asks while somebody types,
// so a part of a number counts only if something was found.
func NoteLookup(v *Viewer, numbers []string, found bool) error {
	if !found {
		numbers = slices.DeleteFunc(slices.Clone(numbers), func(n string) bool { return !isIDNumber(n) && !isPhone(n) })
	}
	return v.noteSought("search_form", "", numbers)
}

// NoteAuditSearch audits that an auditor asked who searched for a word.
func NoteAuditSearch(v *Viewer, words []string) error { return v.noteSought("audit_search", "", words) }

// noteSought lets a search go on without its entry on a full disk, as opening a matter does.
func (v *Viewer) noteSought(action, kind string, words []string) error {
	if len(words) == 0 || v.Box.untraced {
		return nil
	}
	search := recentSearch{v.Caller.User, action, kind, strings.Join(v.Box.SearchTerms(words), " ")}
	stale := func(at int64) bool { return max(v.Now-at, at-v.Now) >= sameSearch.Milliseconds() }
	recent := &v.Box.searches
	recent.mu.Lock() // A second request for the same search waits until the first one's entry is written.
	defer recent.mu.Unlock()
	if at, noted := recent.noted[search]; noted && !stale(at) {
		return nil
	}
	err := v.Box.Ledger.AuditRead(v.Caller,
		audit.Entry{Action: action, ObjectKind: kind, Result: "ok", Details: map[string]string{audit.DetailTerms: search.terms}})
	if errors.Is(err, errs.ErrFull) {
		return nil
	} else if err != nil {
		return err
	}
	if recent.noted == nil {
		recent.noted = map[recentSearch]int64{}
	}
	if stale(recent.swept) {
		maps.DeleteFunc(recent.noted, func(_ recentSearch, at int64) bool { return stale(at) })
		recent.swept = v.Now
	}
	recent.noted[search] = v.Now
	return nil
}
