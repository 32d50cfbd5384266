package tickets

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file gives the importer the samples from which the administrator maps a system's columns.

const (
	sampleRows  = 200
	sampleBytes = 256 << 10
	sampleKept  = 24 * time.Hour
)

// sample is the beginning of the last file that came, without the texts that the administrator may not read. It stays in memory.
type sample struct {
	at    time.Time
	table [][]string
}

// beginningOf copies the header and the first rows of a part, with each cell as change makes it.
func beginningOf(p part, change func(heading string, c sheet.Cell) string) ([][]string, error) {
	table := [][]string{sheet.ColumnNames(p.table.Header)}
	for row, err := range p.rows {
		if err != nil {
			return nil, err
		}
		cells := make([]string, len(row.Cells))
		for i, c := range row.Cells {
			cells[i] = change(table[0][i], c)
		}
		if row.Aside == "" {
			table = append(table, cells)
		}
		if len(table) > sampleRows {
			break
		}
	}
	return table, nil
}

const veilMark = "…"

var (
	// code is what may be shown of casework: numbers, codes and short ids.
	code       = regexp.MustCompile(`^[\w./-]{1,32}$`)
	longDigits = regexp.MustCompile(`\d{7,}`)
)

// veiled leaves of a value what tells its column's meaning, and not who called or why.
func veiled(heading string, c sheet.Cell) string {
	value := strings.TrimSpace(cmp.Or(c.Shown, c.Text))
	_, isTime := sheet.ReadTime(c.Text)
	_, isClock := sheet.ReadClock(c.Text)
	_, isPeriod := periodOf(c.Text)
	runes := []rune(value)
	isWord := len(runes) <= 6 && (usualMeaning(keyState, value) != "" || usualUrgencies.MatchString(value))
	switch {
	case value == "" || !personalHeading.MatchString(heading) && (isTime || isClock || isPeriod || isWord):
		return c.Text
	case code.MatchString(value) && (!personalHeading.MatchString(heading) || domain.ValidPhone(value)):
		value = longDigits.ReplaceAllStringFunc(value, func(run string) string { return run[:3] + "****" + run[len(run)-2:] })
	case len(runes) <= 4:
		value = string(runes[:1]) + veilMark
	default:
		value = fmt.Sprintf("%s%s（%d 字）", string(runes[:2]), veilMark, len(runes))
	}
	return value
}

var usualUrgencies = regexp.MustCompile(`^(一般|普通|(非常|不)?紧急|[特加平]急|是|否|高|低)$`)

// keepLatest keeps the beginning of a file that came.
func (b *Tickets) keepLatest(s *integration.System, src source) error {
	if len(src.parts) == 0 {
		return nil
	}
	table, err := beginningOf(src.parts[0], veiled)
	if err == nil {
		b.samples.Store(s.ID, &sample{b.integrations.Now(), table})
	}
	return err
}

// trySample begins an import that enters no ticket.
func (b *Tickets) trySample(c integration.Call, data []byte) (out api.Import, err error) {
	var table [][]string
	switch {
	case len(data) == 0:
		table, err = b.latestOf(c.System)
	case jsonStart.Match(bytes.TrimPrefix(data, []byte("\ufeff"))):
		table, err = jsonTable(c.System, data)
	}
	if err != nil {
		return out, err
	}
	if table != nil {
		var file bytes.Buffer
		if err := csv.NewWriter(&file).WriteAll(table); err != nil {
			return out, err
		}
		data = file.Bytes()
	}
	f := &feed{tickets: b, system: c.System, lang: c.Caller.Lang, isSample: true}
	return b.app.Imports.Try(c.Caller, kindTickets, f, app.FeedFile{Name: cmp.Or(c.Query("name"), c.System.Name), Data: data})
}

var jsonStart = regexp.MustCompile(`^\s*(\[\s*)?\{\s*"`)

func jsonTable(s *integration.System, data []byte) ([][]string, error) {
	if len(data) > sampleBytes {
		return nil, refusal(text("JSON 样例最多 256 KB，留几件工单即可", "A JSON sample may have 256 KB. A few tickets are enough."))
	}
	body, err := integration.ParseBody(data)
	if err != nil {
		return nil, err
	}
	return tableOf(s, body, func(_ string, c sheet.Cell) string { return c.Text })
}

func tableOf(s *integration.System, body *integration.Body, change func(string, sheet.Cell) string) ([][]string, error) {
	src := bodySource(s, body)
	if src.problem != nil {
		return nil, refusal(*src.problem)
	}
	return beginningOf(src.parts[0], change)
}

// latestOf returns the last file or request. It has an empty column for each that was named or not understood before.
func (b *Tickets) latestOf(s *integration.System) (table [][]string, err error) {
	b.forgetOldSamples()
	kept := &sample{table: [][]string{nil}}
	if found, there := b.samples.Load(s.ID); there {
		kept = found.(*sample)
	}
	table = slices.Clone(kept.table)
	if body, at := b.integrations.Sample(s, integration.Tickets); at.After(kept.at) {
		if table, err = tableOf(s, body, veiled); err != nil {
			return nil, err
		}
	}
	open, err := b.openDoubts(s)
	earlier := s.In()
	for _, d := range open {
		if d.Kind == doubtColumn {
			earlier = append(earlier, integration.Column{Heading: d.Name})
		}
	}
	for _, column := range earlier {
		if !slices.Contains(table[0], column.Heading) {
			for i := range table {
				table[i] = append(slices.Clip(table[i]), "")
			}
			table[0][len(table[0])-1] = column.Heading
		}
	}
	if len(table[0]) == 0 {
		return nil, refusal(text("还没有样例：请上传一份，或让对方先发一次", "There is no sample yet. Upload one, or have the system send something."))
	}
	return table, err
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
