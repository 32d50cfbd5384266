package search

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/files"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/ocr"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// ScanProgress says how far this box is with reading scans. The numbers count files of the whole box.
type ScanProgress struct {
	Done    int `json:"done"`
	Pages   int `json:"pages"` // that have been looked at
	Waiting int `json:"waiting"`
	Foreign int `json:"foreign"` // They wait for the box that owns their matter.
	// Stopped says why nothing is read, if so.
	Stopped string `json:"stopped,omitempty"`
	// Unread are the newest files with a problem among those that the caller may open.
	Unread     []UnreadScan `json:"unread"`
	MoreUnread bool         `json:"more_unread,omitempty"`
}

// UnreadScan is a scan of which something could not be read.
type UnreadScan struct {
	Record string `json:"record"`
	Number string `json:"number,omitempty"`
	Name   string `json:"name"`
	Why    string `json:"why"`
}

const mostUnread = 100

// countScans returns the progress without its list, and the scans that have a problem.
func (b *Search) countScans() (out ScanProgress, troubled []scanRow, err error) {
	err = b.scans.queue.each(func(row scanRow) {
		out.Pages += row.Pages
		switch {
		case row.Done:
			out.Done++
		case row.Foreign:
			out.Foreign++
		default:
			out.Waiting++
		}
		if row.Trouble {
			troubled = append(troubled, row)
		}
	})
	return out, troubled, err
}

// noWeights says that the weights are missing, and how to add them.
func noWeights() domain.Text {
	zh, en, _ := strings.Cut(ocr.ErrNoWeights.Error(), " / ")
	return domain.Text{ZH: zh, EN: en}
}

// scansCheck is said once there is a scan or the weights are missing. It fails only while that keeps scans waiting.
func (b *Search) scansCheck() []health.Check {
	out := health.Check{Name: "scans", Title: domain.Text{ZH: "扫描件识别", EN: "Reading scans"}, OK: true}
	progress, troubled, err := b.countScans()
	waiting := progress.Waiting + progress.Foreign
	switch {
	case err != nil:
		out.OK, out.Text = false, health.Say("读不出进度，请检查数据", "the progress cannot be read, check the data")
	case !ocr.Available():
		out.OK, out.Text = progress.Waiting == 0, noWeights()
	case progress.Done+waiting == 0:
		return nil
	default:
		out.Text = health.Say("已处理 %d 份，等待 %d 份，%d 份未能完整识别", "%d done, %d waiting, %d not read in full",
			progress.Done, waiting, len(troubled))
	}
	return []health.Check{out}
}

func (b *Search) scanProgress(c *route.Call, _ route.None) (ScanProgress, error) {
	out, troubled, err := b.countScans()
	if err != nil {
		return out, err
	}
	if !ocr.Available() {
		out.Stopped = noWeights().In(c.Caller.Lang)
	}
	out.Unread = []UnreadScan{}
	slices.SortFunc(troubled, func(a, b scanRow) int { return cmp.Or(cmp.Compare(b.Attached, a.Attached), a.before(b)) })
	for _, row := range troubled {
		id, err := envelope.ParseRecordID(row.Record)
		if err != nil {
			return out, err
		}
		def, r, f, err := files.MayOpen(b.Files, c.Caller, id, row.file)
		if errors.Is(err, errs.ErrNotFound) || errors.Is(err, errs.ErrForbidden) {
			continue
		}
		if out.MoreUnread = len(out.Unread) == mostUnread; err != nil || out.MoreUnread {
			return out, err
		}
		summary, err := files.SummaryOf(b.Files, r, f)
		if err != nil {
			return out, err
		}
		if why := summary.Trouble().In(c.Caller.Lang); why != "" {
			out.Unread = append(out.Unread, UnreadScan{Record: row.Record, Number: r.Number, Name: b.FileName(def, r, f), Why: why})
		}
	}
	return out, nil
}
