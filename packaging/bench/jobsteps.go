package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// These functions send what the pages send for a job, without a person's pauses.

type object = map[string]any

func stayIdle(context.Context, *office, jobSeed) (string, error) {
	time.Sleep(sampleTime)
	return "", nil
}

// requestData takes a person's request to see their data, reviews it and prints the answer.
func requestData(_ context.Context, c *office, seed jobSeed) (string, error) {
	var request struct{ ID string }
	err := c.ask("leader", "/records", object{"kind": "data_request", "step": "receive", "fields": object{
		"reporter_name": personName, "reporter_phone": personPhone, "idcard": "11010519491231002X", "type": "see"}}, &request)
	if err == nil {
		err = c.ask("leader", "/records/"+request.ID+"/steps/verify", api.StepInput{Inputs: object{"proof": "in_person"}}, nil)
	}
	var review struct {
		Items []struct {
			Record api.RecordRow
			Seen   string
		}
	}
	path := "/data-requests/" + request.ID
	if err == nil {
		err = c.ask("leader", path+"/review", nil, &review)
	}
	if err != nil {
		return "", err
	}
	var decisions []object
	for _, item := range review.Items {
		decisions = append(decisions, object{"id": item.Record.ID, "choice": "grant", "seen": item.Seen})
	}
	var answer string
	err = errors.Join(c.ask("leader", path+"/review", object{"items": decisions}, nil), c.ask("leader", path+"/answer", nil, &answer))
	const mostReviewed = 300
	return fmt.Sprintf("all searched twice, %d have the person", seed.Records/personShare),
		errors.Join(err, expect("events in the answer", strings.Count(answer, "请安排处理"), min(seed.Records/personShare, mostReviewed)))
}

// reviewRetention has one leader ask and another agree for all expired matters, page by page, and prints the list.
func reviewRetention(_ context.Context, c *office, seed jobSeed) (string, error) {
	for _, turn := range []struct{ who, do string }{{"leader", "ask"}, {"mayor", "agree"}} {
		for done := 0; done < len(seed.Expired); {
			n, err := c.decidePage(turn.who, turn.do)
			if done += n; err != nil || n == 0 {
				return "", errors.Join(err, expect(turn.do, done, len(seed.Expired)))
			}
		}
	}
	var paper string
	err := c.ask("leader", "/retention/paper", nil, &paper)
	if want := fmt.Sprintf("共 %d 件，同意清除 %[1]d 件", len(seed.Expired)); err == nil && !strings.Contains(paper, want) {
		err = errors.New("the list does not say " + want)
	}
	return fmt.Sprintf("%d asked and agreed", len(seed.Expired)), err
}

func (c *office) decidePage(who, do string) (done int, err error) {
	var page struct {
		Items []struct {
			ID  string
			May []string
		}
	}
	if err := c.ask(who, "/retention", nil, &page); err != nil {
		return 0, err
	}
	var ids []string
	for _, item := range page.Items {
		if slices.Contains(item.May, do) {
			ids = append(ids, item.ID)
		}
	}
	for some := range slices.Chunk(ids, 200) {
		var outcome struct{ Done int }
		if err := c.ask(who, "/retention", object{"do": do, "ids": some}, &outcome); err != nil {
			return done, err
		}
		done += outcome.Done
	}
	return done, nil
}

func handOverPerson(_ context.Context, c *office, seed jobSeed) (string, error) {
	return c.handOver("leader", seed.Leaver, seed.Successor, seed.Records/heldShare)
}

func handOverUnit(_ context.Context, c *office, seed jobSeed) (string, error) {
	return c.handOver("sysadmin", closingUnit, demo.Township+"-S01", seed.Records/heldShare)
}

// handOver previews a handover, makes it, and looks again. The demo may add a few matters to the seeded ones.
func (c *office) handOver(who, from, to string, seeded int) (string, error) {
	var failed error
	moves := func(path string, in any) int {
		var out struct {
			Holdings []struct {
				Sort  string
				Moves int
			}
		}
		failed = errors.Join(failed, c.ask(who, path, in, &out))
		for _, h := range out.Holdings {
			if h.Sort == "matters" {
				return h.Moves
			}
		}
		return 0
	}
	preview := "/succession?from=" + from + "&to=" + to
	held, moved, left := moves(preview, nil), moves("/succession", object{"from": from, "to": to}), moves(preview, nil)
	return fmt.Sprintf("%d moved", moved), errors.Join(failed, expect("moved", moved, max(held, seeded)), expect("left", left, 0))
}

// signAnnualReport writes and signs the report, lists the cases behind a figure, downloads it in each form, and reopens it.
func signAnnualReport(_ context.Context, c *office, seed jobSeed) (string, error) {
	var report api.Report
	path := fmt.Sprint("/reports/", seed.Year)
	if err := c.ask("leader", path, object{}, &report); err != nil {
		return "", err
	}
	steps := "/records/" + report.Record + "/steps/"
	text := api.StepInput{Fields: object{"measures": "加强排查。" + report.Version}}
	if err := errors.Join(c.ask("leader", steps+"write", text, nil), c.ask("leader", path, nil, &report)); err != nil {
		return "", err
	}
	if err := c.ask("leader", path+"/sign", api.ReportSign{Version: report.Version}, &report); err != nil {
		return "", err
	}
	accepted := *report.Places.Total.Figures[slices.IndexFunc(report.Columns, func(c api.ReportColumn) bool { return c.Key == "new" })]
	err := expect("accepted disputes", int(accepted), seed.Records/caseShare)
	for _, form := range []string{"/cases?table=places&row=total&column=new", "/paper", "/docx", "/sheet"} {
		err = errors.Join(err, c.ask("leader", path+form, nil, nil))
	}
	return fmt.Sprintf("%d disputes", accepted), errors.Join(err, c.ask("leader", steps+"reopen", api.StepInput{Note: "重新测量"}, nil))
}
