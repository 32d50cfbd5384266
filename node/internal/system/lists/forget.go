package lists

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// dropFile frees the file of a job that has ended, and the cells that its page showed. The caller holds the job's lock.
func (j *ImportJob) dropFile() {
	j.table, j.Rows, j.data, j.wording = nil, nil, nil, wording{}
	j.grid, j.met, j.edits, j.fed, j.unfed = grid{}, nil, edits{}, nil, nil
	j.view.Samples, j.view.Asides, j.view.Questions, j.view.Answered = nil, nil, nil, nil
	j.view.Columns = slices.Clone(j.view.Columns) // An answer that is being sent may share the slice.
	for i := range j.view.Columns {
		j.view.Columns[i] = api.ImportColumn{Header: j.view.Columns[i].Header, Field: j.view.Columns[i].Field}
	}
}

// forgetUploads runs when a record has been erased. Nothing says which tables named its people, so every job loses what quotes its file.
// Only a table that was uploaded during the erasure's waiting period is spared, because somebody may be working on it.
func (b *Lists) forgetUploads(envelope.RecordID) error {
	b.ImportJobs.mu.Lock()
	all := slices.Clone(b.ImportJobs.list)
	b.ImportJobs.mu.Unlock()
	for _, l := range b.moving.all() {
		all = append(all, l.job)
	}
	now, _ := b.Ledger.Clock.Now()
	for _, j := range all {
		j.forgetQuotes(now - matter.ErasingWait.Milliseconds())
	}
	return nil
}

func (j *ImportJob) forgetQuotes(uploadedBy int64) {
	j.mu.Lock()
	defer j.mu.Unlock()
	isPending := j.table != nil
	if isPending && j.view.CreatedAt > uploadedBy || !j.release() {
		return
	}
	j.dropFile()
	j.findings, j.view.Notes, j.view.Totals, j.view.Files = findings{}, nil, nil, nil
	j.view.Doubts = nil
	if isPending {
		j.view.State, j.view.ErrorCount = "failed", 1
		j.view.Errors = []api.ImportError{{Message: uploadExpired.In(j.lang)}}
	}
}

var uploadExpired = domain.Text{
	ZH: "文件上传已超过七天，其间有个人信息被清除，本机不再保留它。请重新上传",
	EN: "The file was uploaded over seven days ago, and was dropped when personal data was erased. Upload it again.",
}
