package assembly

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// createMany creates events from several clients at once.
func createMany(b *testing.B, box *testBox, clients, n int) {
	b.Helper()
	jobs := make(chan int)
	var work sync.WaitGroup
	for range clients {
		work.Go(func() {
			for i := range jobs {
				in := matter.Input{Fields: map[string]any{"title": fmt.Sprintf("第%d件", i), "type": "01", "village": village}}
				if _, err := box.Matters.Create(context.Background(), box.people["duty"], "event", "", in); err != nil {
					b.Error(err)
				}
			}
		})
	}
	for i := range n {
		jobs <- i
	}
	close(jobs)
	work.Wait()
}

// BenchmarkCreate reports durable creates with 1, 16 and 64 clients at once.
func BenchmarkCreate(b *testing.B) {
	for _, clients := range []int{1, 16, 64} {
		b.Run(fmt.Sprint(clients), func(b *testing.B) {
			box := newTestBox(b)
			b.ResetTimer()
			createMany(b, box, clients, b.N)
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "creates/s")
		})
	}
}

// BenchmarkView reads one record as its desk sees it.
func BenchmarkView(b *testing.B) {
	box := newTestBox(b)
	r := box.report("duty", "读取")
	box.check()
	for b.Loop() {
		if _, err := box.Views.Page(box.people["duty"], r.ID); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkDesk asks what the duty desk and the wall ask all day.
func BenchmarkDesk(b *testing.B) {
	box := newTestBox(b)
	createMany(b, box, 16, 2000)
	ctx := context.Background()
	b.Run("workbench", func(b *testing.B) {
		for b.Loop() {
			if _, err := box.Features.Duty.Workbench(ctx, box.people["duty"]); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("wall", func(b *testing.B) {
		for b.Loop() {
			if _, err := box.Features.Wall.Wall("zh", ""); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// BenchmarkRebuild opens a box whose store is gone: every operation is read,
// folded and stored again.
func BenchmarkRebuild(b *testing.B) {
	const records = 2000
	box := newTestBox(b)
	createMany(b, box, 64, records)
	for b.Loop() {
		b.StopTimer()
		box.close()
		if err := os.Remove(filepath.Join(box.dir, "store.db")); err != nil {
			b.Fatal(err)
		}
		b.StartTimer()
		box.open()
	}
	b.ReportMetric(float64(records*b.N)/b.Elapsed().Seconds(), "records/s")
}

// BenchmarkImport brings a register of 4,000 matters and one of 1,000 people.
func BenchmarkImport(b *testing.B) {
	for list, row := range map[string]func(int) string{
		"event": func(i int) string {
			return fmt.Sprintf("册%d,路灯不亮%d,民生服务,枫源村,2019-05-06 10:00,第%d件\n", i, i, i)
		},
		"people": func(i int) string { return fmt.Sprintf("p%05d,演示人员%d,139%08d,网格员,枫源村\n", i, i, i) },
	} {
		header, rows, who := "编号,事件名称,事件大类,发生村（社区）,发生时间,事件简述\n", 4000, "duty"
		if list == "people" {
			header, rows, who = "登录名,姓名,手机,角色,单位\n", 1000, ""
		}
		b.Run(list, func(b *testing.B) {
			box := newTestBox(b)
			var file strings.Builder
			file.WriteString(header)
			for b.Loop() {
				for i := range rows {
					file.WriteString(row(i))
				}
				caller := box.people[who]
				if who == "" {
					caller = box.Matters.Technician()
				}
				job, err := box.System.Lists.BeginImport(caller, list, "a.csv", []byte(file.String()))
				if err == nil {
					job, err = box.System.Lists.MapImport(caller, job.ID, nil)
				}
				if err == nil && job.ErrorCount > 0 {
					b.Fatalf("%+v", job.Errors[:1])
				}
				if err == nil {
					job, err = box.System.Lists.CommitImport(b.Context(), caller, job.ID)
				}
				for err == nil && job.State == "running" {
					time.Sleep(10 * time.Millisecond)
					job, err = box.System.Lists.ImportJob(caller, job.ID)
				}
				if err != nil || job.Done != rows {
					b.Fatalf("%+v %v", job, err)
				}
			}
		})
	}
}
