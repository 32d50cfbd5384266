package lists

import (
	"fmt"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Pictures of a workbook come along as attachments of the row where they
// begin, if the list takes attachments.

// drawn are the pictures of a table on their way to its rows.
type drawn struct {
	rows         map[string]map[int][]sheet.Picture // by sheet and row
	held         []sheet.Picture                    // of the matter at hand, which may have several rows
	total, taken int
	lost         int // named by cells, and not in the file
}

func (j *ImportJob) readPictures() error {
	j.drawn = drawn{}
	rows, err := j.table.AllPictures()
	if err == nil {
		j.drawn.lost, err = j.table.LostPictures()
	}
	if err != nil {
		return fileError(err)
	}
	for _, sheet := range rows {
		for _, pictures := range sheet {
			j.drawn.total += len(pictures)
		}
	}
	if j.list.field(filesColumn) != nil {
		j.drawn.rows = rows
	}
	return nil
}

func (d *drawn) hold(row sheet.Record) { d.held = append(d.held, d.rows[row.Sheet][row.Row]...) }

// take gives the pictures of the matter at hand, proved like every other file.
func (d *drawn) take(wrong *errs.InputError) (out []*Bundled) {
	for _, p := range d.held {
		f := &Bundled{Path: p.Name, zip: p.Part}
		if refused := f.prove(); refused != nil {
			m := refused.Fields[0]
			wrong.Add(
				filesColumn,
				m.Code,
				"表格中的图片 "+records.Clip(p.Name)+"："+m.Message.ZH,
				"The picture "+records.Clip(p.Name)+" in the table: "+m.Message.EN,
			)
			continue
		}
		out = append(out, f)
	}
	d.taken += len(d.held)
	return out
}

// leave lets the pictures of the matter at hand stay behind.
func (d *drawn) leave() []*Bundled {
	d.taken -= len(d.held)
	return nil
}

// forbidFiles refuses those that a row names, of one who may not attach any.
func forbidFiles(named []*Bundled) error {
	var wrong errs.InputError
	if len(named) > 0 {
		wrong.Add(
			filesColumn,
			"forbidden",
			"您的角色不能给这类事项添加附件，请由主管这类事项的人导入",
			"Your role may not attach files to these matters. Have it imported by whoever is in charge of them.",
		)
	}
	return wrong.OrNil()
}

// drawnNotes name the pictures that come along and those that stay behind,
// once every row was tried.
func (j *ImportJob) drawnNotes() (out []domain.Text) {
	d := &j.drawn
	if j.view.ErrorCount > 0 {
		return nil
	}
	if n := d.taken; n > 0 {
		out = append(
			out,
			domain.Text{
				ZH: fmt.Sprintf("表格中的 %d 张图片随所在的行作为附件导入", n),
				EN: fmt.Sprintf("Pictures that become attachments of their rows: %d.", n),
			},
		)
	}
	if n := d.lost; n > 0 {
		out = append(
			out,
			domain.Text{
				ZH: fmt.Sprintf("有 %d 个单元格的图片已不在文件中：WPS 放进单元格的图片，用 Excel 保存后会丢失，请从原表取回", n),
				EN: fmt.Sprintf("Cells that lost their pictures: %d. Excel drops those that WPS put into cells. Take them from the original.", n),
			},
		)
	}
	if n := d.total - d.taken; n > 0 {
		out = append(
			out,
			domain.Text{
				ZH: fmt.Sprintf("表格中的 %d 张图片不会导入，需要的请导入后另行上传", n),
				EN: fmt.Sprintf("Pictures that are not imported: %d. Upload those that are needed afterwards.", n),
			},
		)
	}
	return out
}
