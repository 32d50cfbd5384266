package lists_test

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// drawnTable is a table with a picture that floats over the second record.
func drawnTable(t *testing.T, rows [][]any, picture []byte) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	for i, row := range rows {
		cell, err := excelize.CoordinatesToCellName(1, i+1)
		if err == nil {
			err = f.SetSheetRow("Sheet1", cell, &row)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := f.AddPictureFromBytes("Sheet1", "C3", &excelize.Picture{Extension: ".png", File: picture}); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(&out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestPicturesBecomeAttachments(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 4, 4))); err != nil {
		t.Fatal(err)
	}
	duty := b.People["duty"]
	events := [][]any{{"编号", "事件名称", "事件大类", "发生村（社区）"}, {"旧1", "井盖缺失", "民生服务", "枫源村"}, {"旧2", "路灯不亮", "民生服务", "枫源村"}}
	job, err := b.BeginImport(duty, "event", "图.xlsx", drawnTable(t, events, picture.Bytes()))
	if err == nil {
		job, err = b.MapImport(duty, job.ID, nil)
	}
	if err != nil || job.State != "checked" || !strings.Contains(strings.Join(job.Notes, ""), "1 张图片随所在的行") {
		t.Fatalf("%+v %v", job, err)
	}
	if job, err = b.CommitImport(context.Background(), duty, job.ID); err != nil || job.State != "done" {
		t.Fatalf("%+v %v", job, err)
	}
	rows, err := b.Lookup.ImportRows(job.ID, func(r *domain.Record) bool { return len(r.Files) > 0 })
	if err != nil || len(rows) != 1 || rows[0].Record.Number != "旧2" || len(rows[0].Record.Files) != 1 {
		t.Errorf("%+v %v", rows, err)
	}
	// Who may not attach files brings the rows, and reads that the picture stays behind.
	events[1][0], events[2][0] = "旧3", "旧4"
	job, err = b.BeginImport(b.Technician(), "event", "图.xlsx", drawnTable(t, events, picture.Bytes()))
	if err == nil {
		job, err = b.MapImport(b.Technician(), job.ID, nil)
	}
	if err != nil || job.State != "checked" || !strings.Contains(strings.Join(job.Notes, ""), "1 张图片不会导入") {
		t.Errorf("%+v %v", job, err)
	}
	people := [][]any{{"登录名", "姓名", "角色", "单位"}, {"a0001", "张三", "网格员", "枫源村"}, {"a0002", "李四", "网格员", "枫源村"}}
	job, err = b.BeginImport(b.Technician(), lists.ListPeople, "人.xlsx", drawnTable(t, people, picture.Bytes()))
	if err == nil {
		job, err = b.MapImport(b.Technician(), job.ID, nil)
	}
	if err != nil || job.State != "checked" || !strings.Contains(strings.Join(job.Notes, ""), "1 张图片不会导入") {
		t.Errorf("%+v %v", job, err)
	}
}
