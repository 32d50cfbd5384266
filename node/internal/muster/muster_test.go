package muster

import (
	"testing"
	"time"
)

const second = 1000

func TestWhoIsCalledNext(t *testing.T) {
	const now = 1000 * second
	fresh, old := int64(now-10*second), int64(now-200*second)
	for name, c := range map[string]struct {
		needed int
		people []Person
		want   string
	}{
		"the first":          {2, []Person{{}, {}, {}}, "ab"},
		"they have time":     {2, []Person{{Called: fresh}, {Called: fresh}, {}}, ""},
		"one cannot":         {2, []Person{{Called: fresh, Answer: Cannot}, {Called: fresh}, {}}, "c"},
		"one is silent":      {2, []Person{{Called: old}, {Called: old, Answer: There}, {}, {}}, "c"},
		"one came unasked":   {1, []Person{{Called: old}, {}, {Answer: Coming}}, ""},
		"nobody is left":     {2, []Person{{Called: old}, {Called: old, Answer: Cannot}}, ""},
		"who said no before": {1, []Person{{Answer: Cannot}, {}}, "b"},
	} {
		team := Team{Needed: c.needed}
		for i := range c.people {
			c.people[i].ID = string(rune('a' + i))
			team.People = append(team.People, &c.people[i])
		}
		got := ""
		for _, p := range (&Muster{Teams: []Team{team, team}, Wait: 3 * time.Minute}).Next(now) { // on two teams one is called once
			got += p.ID
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestByWhichWay(t *testing.T) {
	open, closed, both := Try{Page, 1, false}, Try{Page, 1, true}, []string{SMS, Voice}
	lost := Try{SMS, 1, true}
	for name, c := range map[string]struct {
		tries []Try
		ways  []string
		at    int64
		want  string
	}{
		"an open page rings alone":  {[]Try{open}, both, 10, ""},
		"and then it is not enough": {[]Try{open}, both, 31, SMS},
		"a closed one":              {[]Try{closed}, both, 0, SMS},
		"a message has its time":    {[]Try{closed, {SMS, 1, false}}, both, 50, ""},
		"then a voice":              {[]Try{closed, {SMS, 1, false}}, both, 61, Voice},
		"a lost message has none":   {[]Try{closed, lost}, both, 1, Voice},
		"and is sent again":         {[]Try{closed, lost}, []string{SMS}, 21, SMS},
		"however often it failed":   {[]Try{closed, lost, lost, {SMS, 60 * second, true}}, []string{SMS}, 80, SMS},
		"at growing pauses":         {[]Try{closed, lost, {SMS, 600 * second, true}}, []string{SMS}, 740, ""},
		"of half an hour at most":   {[]Try{closed, lost, {SMS, 36000 * second, true}}, []string{SMS}, 37800, SMS},
		"until it has left":         {[]Try{closed, lost, {SMS, 60 * second, false}}, []string{SMS}, 999, ""},
		"no gateway":                {[]Try{closed}, nil, 999, ""},
	} {
		p := Person{Called: 1, Tries: c.tries}
		if got := p.Way(c.at*second+1, c.ways); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
		if p.Answer = Coming; p.Way(c.at*second+1, c.ways) != "" {
			t.Errorf("%s: who has answered is called again", name)
		}
	}
}
