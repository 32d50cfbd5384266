package api

// Job is one piece of a box's background work.
type Job struct {
	Name        string `json:"name"`
	LastSuccess int64  `json:"last_success"` // Unix ms; 0 before the first
	Failures    int    `json:"failures"`     // runs that failed in a row
	Lag         uint64 `json:"lag"`          // at most this many changed records wait for the job
	Parked      int    `json:"parked"`       // records that keep failing and are retried hourly
}
