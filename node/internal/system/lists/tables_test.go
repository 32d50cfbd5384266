package lists

import (
	"maps"
	"testing"
)

// TestDayOfMediation: registers have one column for it, whatever came of the
// mediation; a case without an agreement gets no day of one.
func TestDayOfMediation(t *testing.T) {
	for name, c := range map[string]struct{ row, want map[string]any }{
		"agreed": {
			map[string]any{"outcome": "written", "mediated_on": "2024-03-12"},
			map[string]any{"outcome": "written", "agreed_on": "2024-03-12"},
		},
		"agreed on another day": {
			map[string]any{"outcome": "oral", "mediated_on": "2024-03-12", "agreed_on": "2024-03-15"},
			map[string]any{"outcome": "oral", "mediated_on": "2024-03-12", "agreed_on": "2024-03-15"},
		},
		"failed": {
			map[string]any{"outcome": "failed", "mediated_on": "2024-03-12"},
			map[string]any{"outcome": "failed", "mediated_on": "2024-03-12"},
		},
		"not said": {
			map[string]any{"mediated_on": "2024-03-12"},
			map[string]any{"mediated_on": "2024-03-12"},
		},
	} {
		if dateAgreement(c.row); !maps.Equal(c.row, c.want) {
			t.Errorf("%s: %v", name, c.row)
		}
	}
}

// TestJobsAtWorkAreKept: a long table is not forgotten because others bring many
// short ones.
func TestJobsAtWorkAreKept(t *testing.T) {
	jobs := ImportJobs{}
	for range maxImportJobs + 1 {
		jobs.list = append(jobs.list, &ImportJob{})
	}
	tried, written, oldest := jobs.list[0], jobs.list[1], jobs.list[2]
	tried.mu.Lock()
	written.view.State = "running"
	jobs.forget()
	if len(jobs.list) != maxImportJobs || jobs.list[0] != tried || jobs.list[1] != written || jobs.list[2] == oldest {
		t.Errorf("%d jobs are left, or others than the oldest idle one went", len(jobs.list))
	}
}
