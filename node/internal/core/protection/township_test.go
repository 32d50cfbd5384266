package protection_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func rowsOf(t *testing.T, name string) (rows []map[string]string) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name + ".tsv")
	fixture.Must(t, err)
	lines := strings.Split(strings.TrimRight(string(data), "\n"), "\n")
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, cell := range strings.Split(line, "\t") {
			row[strings.Split(lines[0], "\t")[i]] = cell
		}
		rows = append(rows, row)
	}
	return rows
}

// largeTownship has the people of staff.tsv under their names, and the codes of its units.
func largeTownship(t *testing.T) (b *apptest.Box, units map[string]string) {
	t.Helper()
	spec := fixture.Spec{Organisation: fixture.Fengqiao, Divisions: fixture.Divisions(), Accounts: map[string]policy.NewAccount{}}
	units = map[string]string{"镇政府": fixture.Fengqiao}
	for i, row := range rowsOf(t, "staff") {
		if unit := row["unit"]; units[unit] == "" {
			d := lists.Division{Code: fmt.Sprintf("%s-S%02d", fixture.Fengqiao, len(units)), Name: unit, Level: domain.LevelStation,
				Parent: fixture.Fengqiao}
			if strings.HasSuffix(unit, "村") || strings.HasSuffix(unit, "社区") {
				d.Code, d.Level = fmt.Sprintf("%s2%02d", fixture.Fengqiao, len(units)), domain.LevelVillage
			}
			units[unit], spec.Divisions = d.Code, append(spec.Divisions, d)
		}
		account := fixture.Account(fmt.Sprintf("staff%03d", i), row["name"], row["role"], units[row["unit"]])
		account.Post = row["post"]
		spec.Accounts[row["name"]] = account
	}
	return apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec), units
}

func fieldsOf(row, units map[string]string) map[string]any {
	title := []rune(row["text"])
	fields := map[string]any{"title": string(title[:min(len(title), 30)]), "content": row["text"], "type": "01",
		"village": units[row["village"]], "reporter_name": row["caller"], "reporter_phone": row["phone"], "place": row["place"]}
	for key, value := range fields {
		if value == "" {
			delete(fields, key)
		}
	}
	return fields
}

// The clerk sends each call to the unit of the accused, says yes to every proposal, and ticks the contact wherever it is offered.
func TestCallsInALargeTownship(t *testing.T) {
	b, units := largeTownship(t)
	var clerks []string
	for name, c := range b.People {
		if policy.HasRole(c.Grants, domain.RoleDutyOfficer) {
			clerks = append(clerks, name)
		}
	}
	slices.Sort(clerks)

	var held, mentioned, asked, betraying, unasked, contactOffered int
	accusations := rowsOf(t, "accusations")
	for _, row := range accusations {
		accused := row["accused"]
		clerk := clerks[slices.IndexFunc(clerks, func(name string) bool { return name != accused })]
		fields, unit := fieldsOf(row, units), b.People[accused].Grants[0].Organisation
		proposal, err := intake.ProposeWording(b.Views.For(b.People[clerk]), "event", fields)
		fixture.Must(t, err)
		r := b.MustCreate(clerk, "event", "register", fields)
		def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
		if domain.Accuses(def, r) {
			held++
		} else if unit != fixture.Fengqiao {
			r = b.Take(clerk, r, "dispatch", matter.Input{Inputs: map[string]any{"to": unit}, Wording: proposal.Text + proposal.Draft})
		}
		if read := reads(b, accused, r); strings.Contains(read, row["caller"]) || strings.Contains(read, row["phone"]) ||
			strings.Contains(read, "*"+row["phone"][7:]) {
			t.Errorf("%s learns who said %q: %s", accused, row["text"], read)
		}
		if b.Views.Protection.AccessOf(b.People[accused], r).Mentioned {
			mentioned++
		} else {
			t.Log("no mention of", accused, "in", row["text"])
		}
		if unit != fixture.Fengqiao && !slices.Contains(proposal.NoContact, unit) {
			contactOffered++
		}
		if len(proposal.Concerns) > 0 {
			asked++
		}
		if row["identifies"] == "yes" {
			if betraying++; len(proposal.Concerns) == 0 && !domain.Accuses(def, r) {
				unasked++
				t.Log("betrays its author without a question:", proposal.Text)
			}
		}
	}
	t.Logf("of %d accusations: %d held, %d with the accused mentioned, %d need an edit or a yes, %d offer the tick for the accused's unit; "+
		"%d stories betray their author, %d of them without a question",
		len(accusations), held, mentioned, asked, contactOffered, betraying, unasked)
	if mentioned < len(accusations)*3/4 {
		t.Errorf("only %d of %d accused count as mentioned", mentioned, len(accusations))
	}

	pressed, everyday := 0, rowsOf(t, "everyday")
	for _, row := range everyday {
		proposal, err := intake.ProposeWording(b.Views.For(b.People[clerks[0]]), "event", fieldsOf(row, units))
		if fixture.Must(t, err); len(proposal.Concerns) > 0 {
			pressed++
			t.Log(proposal.Concerns, proposal.Draft)
		}
	}
	// The aim is one in five. A little more than that have a mention, a name, a house number or the caller's family.
	if t.Logf("%d of %d everyday calls need an extra press", pressed, len(everyday)); pressed > 13 {
		t.Error("more calls than before need a press")
	}
}

func TestAHouseNumberNeedsAYesWithSpacesToo(t *testing.T) {
	b := apptest.New(t)
	for title, asks := range map[string]bool{"老街3号门口井盖破了": true, "老街 3 号门口井盖破了": true, "老街 3 号路灯不亮": false} {
		proposal, err := intake.ProposeWording(b.Views.For(b.People["duty"]), "event", map[string]any{"title": title})
		if fixture.Must(t, err); len(proposal.Concerns) > 0 != asks {
			t.Errorf("%s has the concerns %v", title, proposal.Concerns)
		}
	}
}
