package fleet

import (
	"cmp"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// The county's page and "county status" both show what this file finds wrong with each box.

// Limits of what is still well. The page colours its columns by the same ones.
const (
	blinkFor      = 2 * time.Minute  // a line that is away for less needs nobody
	lostFor       = time.Hour        // a line that is away for more is grave
	reportKeeps   = 65 * time.Minute // reports pass through the county's box, each way every half hour
	backupKeeps   = 26 * time.Hour   // a day and a slow night
	stuckAfter    = 30 * time.Minute // work that waits though the line stands
	clockFar      = time.Minute
	renewWithin   = 30 * 24 * time.Hour
	expiresWithin = 7 * 24 * time.Hour
	diskLow       = 10 // per cent free
	diskAlmostOut = 3

	levelOf05 = 5 // the newest rules level that release 0.5 knows

	mostChecks  = 40  // that one box reports
	longestText = 300 // characters of a reported text
)

// trouble is api.CountyTrouble before a language is chosen.
type trouble struct {
	name        string
	grave       bool
	title, text domain.Text
}

// troublesOf judges a box by its line, its figures and the checks that it reports. What is not known
// is a trouble too, so that no box looks well by saying nothing. governs tells that the judge is the county's
// box, to which every line leads.
func troublesOf(b api.CountyBox, failing []assembly.FailingCheck, checked, governs bool, now time.Time) (all []trouble) {
	if b.Standing != "active" {
		return nil
	}
	add := func(name string, grave bool, title, text domain.Text) {
		if !slices.ContainsFunc(failing, func(f assembly.FailingCheck) bool { return f.Name == name }) { // the box says it better
			all = append(all, trouble{name, grave, title, text})
		}
	}
	since := func(ms int64) time.Duration { return now.Sub(time.UnixMilli(ms)) }
	line, report := words.Format("线路", "Line"), words.Format("自检", "Checks")
	lost := b.Route == "lost" && (b.Heard != 0 || governs)
	switch v := b.Vitals; {
	case lost && b.Heard == 0:
		add("line", since(b.Since) > lostFor, line, words.Format("至少从 %s 起没有接通过", "not heard since %s or earlier", minuteOf(b.Since)))
	case lost && since(b.Heard) > blinkFor:
		add("line", since(b.Heard) > lostFor, line, words.Format("%s 起失联", "out of reach since %s", minuteOf(b.Heard)))
	case v == nil:
		add("silent", false, report, words.Format("还没有收到它的情况", "nothing is known of it yet"))
	case since(v.At) > reportKeeps:
		add("silent", false, report, words.Format("%s 以后没有它的情况", "it has not reported since %s", minuteOf(v.At)))
	}
	if b.MaxLevel <= levelOf05 {
		add("shows_reporters", false, words.Format("反映人保护", "Protection of reporters"),
			words.Format("它还没有升级到 0.6，在它上面登录的领导和承办单位仍可能看到反映人的姓名、电话和原话",
				"it does not run 0.6 yet, so leaders and units who sign in there may still read reporters' names, numbers and words"))
	}
	if b.SecondInstance != 0 {
		add("twice", true, line, words.Format("同一台有两份在运行", "two copies of this box are running"))
	}
	if off := (time.Duration(b.ClockOffset) * time.Millisecond).Abs(); b.Heard != 0 && off > clockFar {
		add("clock", true, words.Format("时钟", "Clock"), words.Format("与本机相差 %.0f 秒", "%.0f s from this box's", off.Seconds()))
	}
	if left := -since(b.Certificate); b.Certificate != 0 && left < renewWithin {
		add("line_certificate", left < expiresWithin, words.Format("联网证书", "Certificate of the line"),
			words.Format("%s 到期", "it ends on %s", minuteOf(b.Certificate)))
	}
	if v := b.Vitals; v != nil {
		if !checked {
			add("unreported", false, report, words.Format("不知道它的自检结果，备份盘拔掉了这里也看不出",
				"its checks are not known, so that even an unplugged backup drive would not show here"))
		}
		if free := v.DiskFree * 100 / max(v.DiskTotal, 1); v.DiskTotal > 0 && free < diskLow {
			add("disk", free < diskAlmostOut, words.Format("磁盘", "Disk"), words.Format("只剩 %d%%", "%d%% is free", free))
		}
		if backup := words.Format("备份", "Backup"); v.LastBackup == 0 {
			add("backup", true, backup, words.Format("从未备份", "none was ever made"))
		} else if v.At-v.LastBackup > backupKeeps.Milliseconds() {
			add("backup", true, backup, words.Format("上次是 %s", "the last one is of %s", minuteOf(v.LastBackup)))
		}
		if v.OldestOut != 0 && !lost && v.At-v.OldestOut > stuckAfter.Milliseconds() {
			add("waiting", false, words.Format("待送", "Waiting work"),
				words.Format("%d 项没有送出，最早的是 %s 的", "%d operations are not sent, the oldest of %s", v.WaitsOut, minuteOf(v.OldestOut)))
		}
		if v.WallsOn < v.Walls {
			add("walls_off", false, words.Format("大屏", "Walls"), words.Format("%d 块不在线", "%d are off", v.Walls-v.WallsOn))
		}
	}
	for _, f := range failing {
		all = append(all, trouble{f.Name, f.Grave || slices.Contains(graveChecks, f.Name), f.Title, f.Text})
	}
	slices.SortStableFunc(all, func(a, b trouble) int { return cmp.Compare(a.rank(), b.rank()) })
	return all
}

// rank is lower for what is graver.
func (t trouble) rank() int {
	place := slices.Index(gravest, t.name)
	if place < 0 {
		place = len(gravest)
	}
	if !t.grave {
		place += len(gravest) + 1
	}
	return place
}

func minuteOf(ms int64) string {
	return time.UnixMilli(ms).In(words.ChinaTime).Format("2006-01-02 15:04")
}

// judged gives the boxes with their troubles, the gravest first.
func (r *Reporter) judged(s cluster.Status, governs bool, lang string) []api.CountyBox {
	boxes, ranks := []api.CountyBox{}, map[string][]int{}
	own := r.Health()
	lacksCalendar := slices.ContainsFunc(r.reported(own), isCalendar)
	var all []api.CountyBox
	for _, b := range s.Boxes {
		box := countyBox(b)
		box.OrganisationName, box.ClockOffset = r.box.Lookup.NameOf(box.Organisation), r.from.ClockOffset(b)
		all = append(all, box)
	}
	closed := func(code string) bool {
		o := r.box.Ledger.Policy.Load().ByCode[code]
		return o != nil && o.Closed
	}
	for i, b := range s.Boxes {
		box, health := all[i], b.Vitals.Health
		if b.Self {
			health = own
		}
		failing := r.reported(health)
		if lacksCalendar && !b.Self { // A county has one calendar, so its lack is shown once.
			failing = slices.DeleteFunc(failing, isCalendar)
		}
		troubles := slices.Concat(troublesOf(box, failing, health.Known, governs, time.Now()),
			lostVote(box, all, s.County.Organisation), standsIn(box, all, closed), r.outdatedTrouble(b.Box))
		if only := replaced(box, all, governs); only != nil {
			troubles = only
		}
		for _, t := range troubles {
			found := api.CountyTrouble{Name: t.name, Grave: t.grave, Title: t.name, Advice: words.In(cmp.Or(advice[t.name], anyAdvice), lang)}
			if t.title.ZH != "" {
				found.Title = words.In(t.title, lang)
			}
			if t.text.ZH != "" {
				found.Text = words.In(t.text, lang)
			}
			box.Troubles, ranks[box.Origin] = append(box.Troubles, found), append(ranks[box.Origin], t.rank())
		}
		ranks[box.Origin] = append(ranks[box.Origin], wellRank)
		boxes = append(boxes, box)
	}
	slices.SortStableFunc(boxes, func(a, b api.CountyBox) int {
		return cmp.Or(slices.Compare(ranks[a.Origin], ranks[b.Origin]), r.box.Ledger.Policy.Load().Compare(a.Organisation, b.Organisation))
	})
	return boxes
}

func isCalendar(f assembly.FailingCheck) bool { return f.Name == "calendar" }

// wellRank ends the ranks of a box, so that one with a further trouble comes before it.
const wellRank = 1 << 16
