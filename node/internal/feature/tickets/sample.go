package tickets

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file keeps the samples from which the administrator maps a system's columns. They stay in memory, for a day.

const (
	fromUpload = "upload" // a file that the administrator has, and so may read
	fromLatest = "latest" // the last file or request, whose texts the administrator may not read

	sampleRows  = 200
	sampleBytes = 256 << 10
	sampleChars = 200
	sampleKept  = 24 * time.Hour
)

type sampleName struct {
	system envelope.RecordID
	from   string
}

type sample struct {
	at   time.Time
	file source
	body *integration.Body // in place of a file
}

// shortCopy copies the first rows of every part, with each cell as change makes it.
func shortCopy(src source, change func(heading string, c sheet.Cell) sheet.Cell) (source, error) {
	out := source{unread: src.unread, problem: src.problem}
	for _, p := range src.parts {
		var rows []sheet.Row
		room := sampleBytes / len(src.parts)
		for row, err := range p.rows {
			if err != nil {
				return out, err
			}
			row.Cells = slices.Clone(row.Cells)
			for i, c := range row.Cells {
				row.Cells[i] = change(p.names[i], c)
				room -= len(row.Cells[i].Text) + 64
			}
			if rows = append(rows, row); len(rows) == sampleRows || room < 0 {
				break
			}
		}
		t := p.table // the copy must not hold on to the file
		p.table = &sheet.Table{Format: t.Format, Encoding: t.Encoding, Sheet: t.Sheet, Header: t.Header, Above: t.Lines()}
		p.broken, p.rows = 0, func(yield func(sheet.Row, error) bool) {
			for _, row := range rows {
				if !yield(row, nil) {
					return
				}
			}
		}
		out.parts = append(out.parts, p)
	}
	return out, nil
}

func shortened(_ string, c sheet.Cell) sheet.Cell {
	c.Text = integration.Plain(c.Text, sampleChars)
	return c
}

const veilMark = "…"

var (
	// code is what may be shown of casework: numbers, codes and short ids.
	code       = regexp.MustCompile(`^[\w./-]{1,32}$`)
	longDigits = regexp.MustCompile(`\d{7,}`)
)

// veiled leaves of a value what tells its column's meaning, and not who called or why.
func veiled(heading string, c sheet.Cell) sheet.Cell {
	value := strings.TrimSpace(cmp.Or(c.Shown, c.Text))
	_, isTime := sheet.ReadTime(c.Text)
	_, isClock := sheet.ReadClock(c.Text)
	_, isPeriod := periodOf(c.Text)
	runes := []rune(value)
	isWord := len(runes) <= 6 && (usualMeaning(keyState, value) != "" || usualUrgencies.MatchString(value))
	switch {
	case value == "" || !personalHeading.MatchString(heading) && (isTime || isClock || isPeriod || isWord):
		return sheet.Cell{Text: c.Text, Kind: c.Kind}
	case code.MatchString(value) && (!personalHeading.MatchString(heading) || domain.ValidPhone(value)):
		value = longDigits.ReplaceAllStringFunc(value, func(run string) string { return run[:3] + "****" + run[len(run)-2:] })
	case len(runes) <= 4:
		value = string(runes[:1]) + veilMark
	default:
		value = fmt.Sprintf("%s%s（%d 字）", string(runes[:2]), veilMark, len(runes))
	}
	return sheet.Cell{Text: value}
}

var usualUrgencies = regexp.MustCompile(`^(一般|普通|(非常|不)?紧急|[特加平]急|是|否|高|低)$`)

// keepLatest keeps the beginning of a file that came, without its texts.
func (b *Tickets) keepLatest(s *integration.System, src source) error {
	short, err := shortCopy(src, veiled)
	if err == nil && len(short.parts) > 0 {
		b.samples.Store(sampleName{s.ID, fromLatest}, &sample{at: b.integrations.Now(), file: short})
	}
	return err
}

// uploadSample keeps a table or a JSON text as a sample. It enters no ticket.
func (b *Tickets) uploadSample(c integration.Call, body io.Reader) (out TicketMapping, err error) {
	kept, buffered := &sample{at: b.integrations.Now()}, bufio.NewReader(body)
	if head, _ := buffered.Peek(64); isJSON(head) {
		raw, err := io.ReadAll(io.LimitReader(buffered, sampleBytes+1))
		switch {
		case err != nil:
			return out, errCut
		case len(raw) > sampleBytes:
			return out, refusal(text("JSON 样例最多 256 KB，留几件工单即可", "A JSON sample may have 256 KB. A few tickets are enough."))
		}
		if kept.body, err = integration.ParseBody(raw); err != nil {
			return out, err
		}
	} else if err := b.withSpooled(buffered, func(file io.ReaderAt, size int64) error {
		src, err := fileSource(c.System, c.Query("name"), file, size)
		if err == nil {
			kept.file, err = shortCopy(src, shortened)
		}
		return err
	}); err != nil {
		return out, err
	}
	if kept.file.problem != nil {
		return out, refusal(*kept.file.problem)
	}
	b.samples.Store(sampleName{c.System.ID, fromUpload}, kept)
	return b.preview(c, TicketTrial{From: fromUpload, ColumnsIn: c.System.ColumnsIn, NotedIn: c.System.NotedIn, WordsIn: c.System.WordsIn})
}

var jsonStart = regexp.MustCompile(`^\s*(\[\s*)?\{\s*"`)

func isJSON(head []byte) bool { return jsonStart.Match(bytes.TrimPrefix(head, []byte("\ufeff"))) }

// sampleOf returns a sample as the settings s read it. Its time is zero if there is none.
func (b *Tickets) sampleOf(s *integration.System, from string) (src source, at time.Time, err error) {
	b.forgetOldSamples()
	kept := &sample{}
	if found, there := b.samples.Load(sampleName{s.ID, from}); there {
		kept = found.(*sample)
	}
	if body, at := b.integrations.Sample(s, integration.Tickets); from == fromLatest && at.After(kept.at) {
		src, err = shortCopy(bodySource(s, body), veiled)
		return src, at, err
	}
	if kept.body != nil {
		src, err = shortCopy(bodySource(s, kept.body), shortened)
		return src, kept.at, err
	}
	return kept.file, kept.at, nil
}

func (b *Tickets) forgetOldSamples() {
	oldest := b.integrations.Now().Add(-sampleKept)
	b.samples.Range(func(name, kept any) bool {
		if kept.(*sample).at.Before(oldest) {
			b.samples.CompareAndDelete(name, kept)
		}
		return true
	})
}
