package window

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Routes for boxes. Each request names the term of the seat that the box has: one
// that was replaced, or stood in for, gets nothing more.
func (w *Window) boxes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST "+wire.PathPair, w.pair)
	mux.HandleFunc("POST "+wire.PathIntroduce, w.known(w.introduce))
	mux.HandleFunc("GET "+wire.PathMessages, w.known(w.heads))
	mux.HandleFunc("GET "+wire.PathMessages+"/{seq}", w.known(w.body))
	mux.HandleFunc("POST "+wire.PathFetched, w.known(w.fetched))
	mux.HandleFunc("GET "+wire.PathReleased, w.known(w.released))
	mux.HandleFunc("PUT "+wire.PathSite, w.known(w.site))
	mux.HandleFunc("PUT "+wire.PathAnswers, w.known(w.answers))
	mux.HandleFunc("POST "+wire.PathForget, w.known(w.forget))
	mux.HandleFunc("GET "+wire.PathWaiting, w.own(w.waits))
	mux.HandleFunc("POST "+wire.PathReturn, w.own(w.returned))
	start := rand.Text()
	return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		out.Header().Set(wire.HeaderStart, start)
		out.Header().Set(wire.HeaderTasks, "1")
		out.Header().Set(wire.HeaderClock, strconv.FormatInt(w.now().UnixMilli(), 10))
		limit := int64(maxFromBox)
		if r.URL.Path == wire.PathReturn {
			limit = maxReturn
		}
		r.Body = http.MaxBytesReader(out, r.Body, limit)
		mux.ServeHTTP(out, r)
	})
}

const (
	maxFromBox = 8 << 20
	maxReturn  = 256 << 20
	maxHeads   = 100
	maxWait    = 50 * time.Second // for the next message
)

// known finds the organisation whose key the box proved to have.
func (w *Window) known(next func(http.ResponseWriter, *http.Request, string) error) http.HandlerFunc {
	return func(out http.ResponseWriter, r *http.Request) {
		code, err := w.whose(r)
		if err == nil {
			err = next(out, r, code)
		}
		if err != nil {
			w.refuse(out, err)
		}
	}
}

var errOlderSeat = errors.New("window: another box has the seat now")

func (w *Window) whose(r *http.Request) (string, error) {
	key := wire.PeerKey(r.TLS)
	term, err := strconv.ParseUint(r.Header.Get(wire.HeaderTerm), 10, 64)
	if err != nil {
		return "", err
	}
	all, err := w.store.tenants()
	if err != nil {
		return "", err
	}
	if w.isOwn(r) {
		if code := r.Header.Get(wire.HeaderTenant); len(all[code].Sign) > 0 {
			return code, nil
		}
		return "", errUnknown
	}
	for code, t := range all {
		switch {
		case len(key) == 0 || !key.Equal(ed25519.PublicKey(t.Sign)):
		case term < t.Term:
			return "", errOlderSeat
		case term > t.Term || w.now().UnixMilli()-t.Seen > seenEvery.Milliseconds():
			return code, w.store.change(code, func(t *tenant) error {
				t.Term, t.Seen = max(t.Term, term), w.now().UnixMilli()
				return nil
			})
		default:
			return code, nil
		}
	}
	return "", errUnknown
}

const seenEvery = time.Minute

func (w *Window) refuse(out http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	switch {
	case errors.Is(err, errUnknown), errors.Is(err, errUninvited):
		status = http.StatusForbidden
	case errors.Is(err, errOlderSeat):
		status = http.StatusConflict
	case errors.Is(err, errLate):
		status = http.StatusPreconditionFailed
	default:
		w.log.Error("a box was not served", "err", err)
	}
	http.Error(out, err.Error(), status)
}

func (w *Window) pair(out http.ResponseWriter, r *http.Request) {
	code, err := w.admit(r)
	if err != nil {
		w.refuse(out, err)
		return
	}
	w.log.Info("an organisation came in", "organisation", code)
	reply(out, map[string]string{"tenant": code, "window": w.store.id})
}

func (w *Window) admit(r *http.Request) (code string, err error) {
	var in wire.Pairing
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		return "", err
	}
	if code, err = w.store.redeem(in.Secret, w.now()); err != nil {
		return "", err
	}
	if err := w.store.admit(code, wire.PeerKey(r.TLS), in.Open); err != nil {
		return "", err
	}
	return code, os.Remove(invitationPath(w.store.dir, in.Secret))
}

func reply(out http.ResponseWriter, v any) {
	out.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(out).Encode(v) // whoever went away asks again
}

// heads answers at once when there is something, else when it comes.
func (w *Window) heads(out http.ResponseWriter, r *http.Request, code string) error {
	after, err := strconv.ParseUint(r.URL.Query().Get("after"), 10, 64)
	if err != nil {
		return err
	}
	if _, err := io.Copy(io.Discard, r.Body); err != nil { // The server notices a broken connection only after the body is read.
		return err
	}
	ctx, cancel := context.WithTimeout(r.Context(), maxWait)
	defer cancel()
	for first := true; ; first = false {
		next := w.came.wait()
		heads, err := w.store.waiting(code, after, maxHeads)
		switch {
		case err != nil || w.isOwn(r) || r.URL.Query().Has("now"): // Only a box that has entered all before waits for more.
		case r.Context().Err() != nil:
			w.contact.expect(code, w.now().Add(redialWithin))
		case first:
			err = w.contact.asked(code, heads, w.now())
		}
		if err != nil {
			return err
		}
		if len(heads) > 0 || ctx.Err() != nil || r.URL.Query().Has("now") {
			reply(out, heads)
			return nil
		}
		select {
		case <-next:
			if w.came.over() {
				cancel()
			}
		case <-ctx.Done():
		}
	}
}

func (w *Window) body(out http.ResponseWriter, r *http.Request, code string) error {
	seq, err := strconv.ParseUint(r.PathValue("seq"), 10, 64)
	if err != nil {
		return err
	}
	f, err := os.Open(w.store.bodyPath(code, seq))
	if errors.Is(err, os.ErrNotExist) {
		http.NotFound(out, r)
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	out.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(out, r, "", time.Time{}, f)
	return nil
}

func (w *Window) fetched(out http.ResponseWriter, r *http.Request, code string) error {
	upTo, err := strconv.ParseUint(r.URL.Query().Get("to"), 10, 64)
	if err != nil {
		return err
	}
	if err := w.store.fetched(code, upTo, r.URL.Query().Get("head")); err != nil {
		return err
	}
	out.WriteHeader(http.StatusNoContent)
	return nil
}

func (w *Window) released(out http.ResponseWriter, _ *http.Request, code string) error {
	released, err := w.store.released(code)
	if err == nil {
		reply(out, released)
	}
	return err
}

func (w *Window) site(out http.ResponseWriter, r *http.Request, code string) error {
	var site wire.Site
	if err := json.NewDecoder(r.Body).Decode(&site); err != nil {
		return err
	}
	err := w.store.change(code, func(t *tenant) error {
		t.Site = site
		return nil
	})
	if err == nil {
		out.WriteHeader(http.StatusNoContent)
	}
	return err
}

func (w *Window) answers(out http.ResponseWriter, r *http.Request, code string) error {
	var all []wire.Sealed
	if err := json.NewDecoder(r.Body).Decode(&all); err != nil {
		return err
	}
	if err := w.store.answer(code, all); err != nil {
		return err
	}
	out.WriteHeader(http.StatusNoContent)
	return nil
}

// forget deletes the receipts of erased matters. It answers with the matters that keep one, or without content if there are none.
func (w *Window) forget(out http.ResponseWriter, r *http.Request, code string) error {
	var matters []string
	if err := json.NewDecoder(r.Body).Decode(&matters); err != nil {
		return err
	}
	kept, err := w.store.forgetMatters(code, matters)
	if err != nil {
		return err
	}
	if len(kept) > 0 {
		return json.NewEncoder(out).Encode(kept)
	}
	out.WriteHeader(http.StatusNoContent)
	return nil
}
