package demo

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// olderDisputes returns the township's share of the county's old cases, or nothing in the small seed.
// Each neighbour gets one row in seven, so that every family of cases is spread over the county.
func (s *seeder) olderDisputes() (share []dispute) {
	if !s.full {
		return nil
	}
	all, err := readDisputes("ledger/*.csv")
	s.keep(err)
	owners := []Place{homeTown, Neighbours[0], homeTown, Neighbours[1], homeTown, Neighbours[2], homeTown}
	for i, d := range all {
		if owners[i%len(owners)].Code == s.place.Code {
			share = append(share, d)
		}
	}
	rand.New(rand.NewPCG(2017, 1)).Shuffle(len(share), func(i, j int) { share[i], share[j] = share[j], share[i] })
	return share
}

// ledgerBegin is when the ledger's first case was accepted. An annual report compares only with a year that is on record
// from January, so the full ledger covers the year before the one that a visitor will look at.
func (s *seeder) ledgerBegin() int64 {
	if !s.full {
		return s.end - seedDays*day
	}
	return time.Date(time.UnixMilli(s.end-90*day).In(zone).Year()-1, time.January, 1, 12, 0, 0, 0, zone).UnixMilli()
}

// importLedger spreads ended cases evenly up to a time, and has the justice office import each month's on the third
// of the next, before its report is signed. Reports date a case by its own fields only if it came in a table.
func (s *seeder) importLedger(cases []dispute, until int64) {
	begin, founded := s.ledgerBegin(), s.end-int64(s.days)*day
	batches, serials := map[int64][]object{}, map[int]int{}
	for i, d := range cases {
		accepted := time.UnixMilli(begin + (until-begin)*int64(i)/int64(len(cases))).In(zone)
		year := accepted.Year()
		third := time.Date(year, accepted.Month()+1, 3, 10, 0, 0, 0, zone).UnixMilli()
		imported := min(max(third, founded+day), s.end-2*day)
		if s.place.Code != Township { // A neighbour signs no reports, and a single import keeps the start short.
			imported = s.end - 2*day
		}
		row := s.ledgerRow(d, accepted.UnixMilli(), imported)
		serials[year]++
		row["number"] = fmt.Sprintf("〔%d〕%c调字第%d号", year, []rune(s.place.Name)[0], serials[year])
		batches[imported] = append(batches[imported], row)
	}
	for at, rows := range batches {
		s.at(at, func() { s.keep(s.importCases(rows)) })
	}
}

// ledgerRow returns the cells of a case by their fields. The case is over by the time it is imported.
func (s *seeder) ledgerRow(d dispute, accepted, imported int64) object {
	after := func(days int) string {
		return time.UnixMilli(min(accepted+int64(days)*day, imported)).In(zone).Format(time.DateOnly)
	}
	row, named := s.caseFields(d)
	row["assigned"], row["accepted_on"], row["outcome"], row["retention"] = "mediator", after(0), d.Outcome, "y10"
	if row["source"] == "initiative" {
		row["screened"] = "是"
	}
	for field, yuan := range map[string]int64{"amount": d.Claimed, "agreed_amount": d.Agreed} {
		if yuan > 0 {
			row[field] = yuan
		}
	}
	ended := 2 + s.dice.IntN(9)
	switch d.Outcome {
	case "failed":
		row["facts"] = named(d.Facts + "调解不成：" + d.Terms + "。")
		row["mediated_on"], row["end_reason"], row["remedies"] = after(ended), "difference", strings.Join(d.remedies(), "、")
		return row
	case "oral":
		row["agreed_on"], row["performed_on"], row["difficulty"] = after(0), after(0), "simple"
	default:
		row["agreed_on"], row["performed_on"], row["retention"] = after(ended), after(ended+1+s.dice.IntN(5)), "y30"
	}
	row["ledger_terms"] = named(d.Terms) + "。"
	return row
}

// importCases uploads rows as a table, and waits until they are stored.
func (s *seeder) importCases(rows []object) error {
	columns := map[string]string{}
	for _, row := range rows {
		for field := range row {
			columns[field] = field
		}
	}
	table := [][]string{slices.Sorted(maps.Keys(columns))}
	for _, row := range rows {
		cells := make([]string, len(columns))
		for i, field := range table[0] {
			if value, given := row[field]; given {
				cells[i] = fmt.Sprint(value)
			}
		}
		table = append(table, cells)
	}
	var file bytes.Buffer
	if err := csv.NewWriter(&file).WriteAll(table); err != nil {
		return err
	}
	clerk := s.people["justice"]
	job, err := s.box.BeginImport(clerk, "mediation", s.place.Name+"人民调解台账.csv", file.Bytes())
	if err == nil {
		job, err = s.box.MapImport(clerk, job.ID, columns)
	}
	// A commit that is sent again only waits for the first one.
	for err == nil && (job.State == "checked" || job.State == "running") {
		job, err = s.box.CommitImport(s.ctx, clerk, job.ID)
	}
	if err == nil && job.State != "done" {
		err = fmt.Errorf("demo: the ledger of %s was not imported: %+v", s.place.Name, job.Errors)
	}
	return err
}
