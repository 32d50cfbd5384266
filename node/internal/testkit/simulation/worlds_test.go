package simulation

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// exception is something in which two worlds may differ for the accused, apart from ids and versions.
// Any other difference fails, and so does an exception that no difference needs.
type exception struct {
	operations string
	lines      string // a regular expression; a line of JSON is its path and its value, as in ".items.number=7"
	may        leeway
}

type leeway int

const (
	count     leeway = iota // Only the digits of the lines may differ.
	comeAndGo               // The lines may be others. The matters that they name must stay the same.
	anyOrder
	anything
)

// exceptions hold between the worlds with and without the reports. None holds between two reporters.
// The history makes two more:
//
//   - Gaps in issued numbers. The numbers of matters and of operations are consecutive, so a matter's is compared as its name.
//   - A cry for help rings for whoever is on shift, mentioned or not. So these worlds are compared before it comes.
var exceptions = map[string][]exception{
	"Figures count every matter, so that all readers get the same ones.": {
		{"getFigure", `^\.(parts|total)\.(n|text)=`, count},
		{"listFigureRows", `^\.hidden=`, count},
		{"getOverview", `^\.(places\.|sum\.)?(open|overdue|red|yellow|reported)=`, count},
		{"getLeaderPage", `\.(n|text|counts|of|overdue|days|change)=`, count},
		{"getLeaderPage", `^\.rising\.`, comeAndGo},
		{"getWall", `^\.(cards|places|sections|outlook)\.`, comeAndGo},
		{"getAnalysis", `^\.(sections\.(lines|bars)|summary|totals)`, comeAndGo},
		{"getBrief getWallBrief", `^\.(channels|topics|totals|rates|places|summary|overdue\.total)`, comeAndGo},
		{"getAnalysisDocx getAnalysisPaper getAnalysisSheet getBriefDocx getBriefPaper", ``, comeAndGo},
	},
	"A box counts its records, its files and what it exchanges with other systems.": {
		{"getHealth", `^\.checks\.`, comeAndGo},
		{"getScanProgress", `^\.(done|pages)=`, count},
	},
	"The wall is told when to fetch its figures again.": {{"streamWall", `^(id: |event: |\.(n|kind|new)=)`, comeAndGo}},
}

// noise differs between any two runs: the machine's state, random secrets, and how the box's own work falls into batches.
var noise = []exception{
	{"getHealth", `^\.(disk_free|load|memory_used|head|indexed_to|operations|records|checks\.text)=`, count},
	{"search searchFor", `^\.(took_ms|head|indexed_to)=`, count},
	{"getWall", `^\.seq=`, count},
	{"streamEvents streamWall", `^(id: |\.(boot|n|head)=)`, count},
	{"getOutbox decideOutbox listSystems", `^\.(waiting|items\.used_at)=`, count},
	{"listSystemUses", `^\.items\.`, comeAndGo},
	{"giveReceipt getWindowCodes", `^\.(number|words|link|qr|items\.qr)=`, comeAndGo},
	{"writeWindowStick", ``, anything},                                        // It is encrypted for the holders of receipts.
	{"previewSuccession getOutboxFile streamWall streamEvents", ``, anyOrder}, // Random ids break ties.
}

// accusation is how villagers speak of somebody. None but held has an accusing word.
type accusation struct {
	who                          string
	call, relayed, written, held string
	name                         string
}

var accusations = []accusation{
	{who: "a.cadre", name: "骆建国", call: "骆书记把我们的一卡通都收去放在他抽屉里", relayed: "村里的路只浇了六百米，老骆往上报的是一千米",
		written: "书记家的鱼塘占了我家的地", held: "举报骆建国贪污征地款"},
	{who: "a.mayor", name: "孟雅琴", call: "孟镇长女儿结婚，镇上的厂每家都被打了招呼", relayed: "河道工程给了孟雅琴丈夫的公司",
		written: "镇长家的院墙砌到了路当中", held: "孟雅琴收受承包商回扣八万元，要求纪委查处"},
}

// The neighbour also calls about a street lamp, and agrees that the village contacts her about it.
var (
	neighbour = caller{"陈美娟", "13477777311"}
	stranger  = caller{"楼志强", "13477777322"}
)

// transcript has the lines of all that somebody fetched, by the stage of the history and the request.
type transcript map[fetch][]string

type fetch struct{ stage, outlet, request string }

// parallelWorld is one run of the history. Nobody accuses in it if its reporter is the zero value.
type parallelWorld struct {
	*office
	accusation
	accused  *person
	reporter caller
	fetched  transcript
	lines    map[string][]string // of each answer, since long ones repeat
}

func (x *parallelWorld) accuses() bool { return x.reporter != caller{} }

// at lets the time pass to the same moment in every world, whatever has happened in between.
func (x *parallelWorld) at(sinceStart time.Duration) {
	x.pass(start.Add(sinceStart).Sub(x.now()))
	x.settle()
}

// brings enters a report in the worlds that have it.
func (x *parallelWorld) brings(name, kind string, enter func(name string) *matter) {
	if x.accuses() {
		enter(name)
	} else {
		x.absent(name, kind)
	}
}

func (x *parallelWorld) playUntilWording() {
	grid, officer := x.a.person("grid"), x.a.person("petition")
	lamp := x.event(x.desk, "lamp", neighbour.fields("路灯不亮", "村口的路灯不亮"))
	x.dispatch(lamp, x.village, "村口路灯不亮，请检修", true)
	x.paste(lamp)
	x.event(grid, "drain", caller{}.fields("井盖松了", "桥头的井盖松了"))
	x.dispatch(x.portalReport("noise", caller{"何秀英", "13477770033"}, "广场舞太吵"), x.station, "广场舞扰民，请劝导", false)
	x.ticket("pothole", caller{"周国平", "13477770044"}, "路面有坑")
	x.take(officer, x.petition("land", caller{"金水根", "13477770055"}, "征地补偿", "补偿没有到位", nil), "register", nil)

	x.at(10 * time.Minute)
	said := func(text string) string { return text + "。我是" + x.reporter.name }
	x.brings("call", records.KindEvent, func(name string) *matter {
		return x.event(x.desk, name, with(x.reporter.fields("群众来电", said(x.call)), object{"place": x.reporter.name + "家"}))
	})
	x.brings("relayed", records.KindEvent, func(name string) *matter {
		return x.event(grid, name, x.reporter.fields(x.relayed, said(x.relayed)))
	})
	x.brings("written", records.KindEvent, func(name string) *matter { return x.portalReport(name, x.reporter, said(x.written)) })
	x.brings("held", records.KindEvent, func(name string) *matter { return x.ticket(name, x.reporter, said(x.held)) })
	x.brings("petition", records.KindPetition, func(name string) *matter {
		return x.petition(name, x.reporter, "请组织调查", said("工程没有招标"), object{"respondent": x.name, "people_count": 7})
	})
	x.brings("held petition", records.KindPetition, func(name string) *matter {
		return x.petition(name, x.reporter, "请组织调查", said(x.held), object{"respondent": x.name, "people_count": 7})
	})
	x.tried = []*matter{lamp, x.matter("call"), x.matter("held petition")}
	x.at(20 * time.Minute)
	x.look("reported", false)

	if x.accuses() {
		call := x.matter("call")
		x.attach(x.desk, call, x.reporter.name+"的存折", x.reporter.phone)
		x.desk.must("POST", call.path("/messages"), object{"note": "已回电" + x.reporter.name}, nil)
		x.desk.must("POST", call.path("/reveal"), object{"path": "reporter_phone", "reason": "contact"}, nil)
		x.add(x.matter("written"), said("还没有人来"))
		x.dispatch(x.matter("relayed"), x.station, "请核实工程情况", true)
		x.take(officer, x.matter("petition"), "register", nil)
	}
	x.at(30 * time.Minute)
	x.dispatch(x.event(x.desk, "rubbish", caller{"沈阿根", "13477770066"}.fields("垃圾没人收", "垃圾三天没人收")), x.village, "请清运垃圾", false)
	x.at(50 * time.Hour) // Deadlines pass, and their cards and alarms come.
	x.putOnShift(x.secretary)
	x.at(51 * time.Hour)
	x.brings("call on shift", records.KindEvent, func(name string) *matter {
		return x.event(x.desk, name, x.reporter.fields("群众来电", said(x.call)))
	})
	x.at(52 * time.Hour)
	x.look("overdue", true)
}

func (x *parallelWorld) playAfterWording() {
	for _, m := range []*matter{x.matter("call"), x.matter("written")} {
		x.dispatch(m, x.village, "请核对惠农补贴的发放", false)
		x.paste(m)
	}
	x.add(x.matter("written"), "我是"+x.reporter.name+"，不要告诉别人")
	var added struct{ Call api.RecordRow }
	again := with(x.reporter.fields("群众来电", x.call), object{"type": "01"})
	x.desk.must("POST", x.matter("call").path("/calls"), object{"fields": again}, &added)
	x.arrived("repeated call", added.Call.ID)
	x.event(x.a.person("grid"), "cry", with(x.reporter.fields("求助", x.call+"。救命，有人被困"), object{"place": "后山水库"}))
	x.look("worded", true)
	if alarms := x.secretary.must("GET", "/alarms", nil, nil).Body.String(); !strings.Contains(alarms, "后山水库") {
		x.t.Errorf("the cry does not ring with its place for the secretary, who is on shift: %s", alarms)
	}
	if page := x.secretary.must("GET", x.matter("call").path("/conversation"), nil, nil).Body.String(); !strings.Contains(page, "惠农补贴") {
		x.t.Errorf("the secretary does not read the wording: %s", page)
	}
}

// look has the accused fetch all that they can, and look for both reporters.
func (x *parallelWorld) look(stage string, writes bool) {
	var all []delivery
	x.deliver = func(d delivery) {
		if d.to == x.accused || d.to == chatGroup && x.accused == x.secretary && d.request != x.station {
			all = append(all, d)
		}
	}
	x.visitOutside()
	x.visitReads([]*person{x.accused})
	for _, sought := range []string{neighbour.name, neighbour.phone, neighbour.phone[7:], neighbour.name + " 补贴", neighbour.name + " 垃圾",
		stranger.name, stranger.phone, x.name, x.call} {
		x.probe(x.accused, sought)
	}
	if writes {
		x.visitWrites([]*person{x.accused})
	}
	x.deliver = func(delivery) {}
	plain := x.plain()
	for _, d := range all {
		key := fetch{stage, d.outlet, plain(d.request)}
		if x.lines[d.text] == nil {
			x.lines[d.text] = linesOf(plain(d.text))
		}
		x.fetched[key] = slices.Concat(x.fetched[key], []string{fmt.Sprint("status ", d.status)}, x.lines[d.text])
	}
}

var (
	randomText = regexp.MustCompile(`[\w-]{22,}`)
	// unnamed are versions, the ids of operations and of requests, ports, and the real time of sessions.
	unnamed = regexp.MustCompile(`("(?:version|seen|request_id)":"|since=|版本 |127\.0\.0\.1:)[\w.:-]*|` +
		`[0-9a-f]{64}\.\d+\.\d+|\b1(?:79|[89]\d)\d{10}\b`)
)

// plain returns a function that replaces the ids and numbers that the history knows with their names, and leaves out other ids.
func (x *parallelWorld) plain() func(string) string {
	var pairs []string
	for _, m := range x.matters {
		if r := m.record(); r != nil && r.Number != "" {
			pairs = append(pairs, r.Number, "«"+m.name+"»")
		}
	}
	numbers := strings.NewReplacer(pairs...)
	return func(text string) string {
		return randomText.ReplaceAllStringFunc(unnamed.ReplaceAllString(numbers.Replace(text), "${1}0"), func(id string) string {
			if !isRandomID(id) && strings.Contains(id, "_") {
				return id // a long code
			}
			return "«" + cmp.Or(x.symbols[id], "id") + "»"
		})
	}
}

// linesOf returns the values of a JSON text with their paths, or the lines of any other text without its markup.
func linesOf(text string) (lines []string) {
	var walk func(path string, value any)
	walk = func(path string, value any) {
		switch value := value.(type) {
		case object:
			for _, key := range slices.Sorted(maps.Keys(value)) {
				walk(path+"."+key, value[key])
			}
		case []any:
			for _, item := range value {
				walk(path, item)
			}
		default:
			lines = append(lines, fmt.Sprint(path, "=", value))
		}
	}
	var value any
	decoder := json.NewDecoder(strings.NewReader(text))
	if decoder.UseNumber(); json.Valid([]byte(text)) && decoder.Decode(&value) == nil {
		walk("", value)
		return lines
	}
	for line := range strings.Lines(tags.ReplaceAllString(text, "\n")) {
		if event, isEvent := strings.CutPrefix(line, "data: "); isEvent {
			lines = append(lines, linesOf(event)...)
		} else if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

var (
	digits = regexp.MustCompile(`\d[\d.]*`)
	names  = regexp.MustCompile(`«.*?»`)
)

// apply returns the lines without what the exceptions cover.
func apply(all []exception, outlet string, lines []string) []string {
	for _, e := range filter(all, func(e exception) bool { return slices.Contains(strings.Fields(e.operations), outlet) }) {
		covered := regexp.MustCompile(e.lines)
		var rest []string
		for _, line := range lines {
			switch {
			case !covered.MatchString(line) || e.may == anyOrder:
				rest = append(rest, line)
			case e.may == count:
				rest = append(rest, digits.ReplaceAllString(line, "#"))
			case e.may == comeAndGo:
				rest = append(rest, names.FindAllString(line, -1)...)
			}
		}
		if lines = rest; e.may == anyOrder {
			slices.Sort(lines)
		}
	}
	return lines
}

// differences describes where the second transcript differs from the first, once for each outlet.
func differences(one, other transcript, allowed []exception) map[string]string {
	found, allowed := map[string]string{}, slices.Concat(allowed, noise)
	for key := range one {
		if found[key.outlet] != "" || slices.Equal(one[key], other[key]) {
			continue
		}
		if a, b := apply(allowed, key.outlet, one[key]), apply(allowed, key.outlet, other[key]); !slices.Equal(a, b) {
			found[key.outlet] = fmt.Sprintf("%s, %.100s\n\t- %.600q\n\t+ %.600q", key.stage, key.request, surplus(a, b), surplus(b, a))
		}
	}
	return found
}

// surplus returns the first lines that one list has more often than the other. If only the order differs, there are none.
func surplus(lines, others []string) (more []string) {
	count := map[string]int{}
	for _, line := range others {
		count[line]++
	}
	for _, line := range lines {
		if count[line]--; count[line] < 0 && len(more) < 12 {
			more = append(more, line)
		}
	}
	return more
}

// proveByWorlds returns what tells the accused that they were reported or by whom, and the exceptions that were needed.
func proveByWorlds(t *testing.T, a accusation, plant func(*office)) (leaks []string, needed []exception) {
	play := func(reporter caller) transcript {
		x := &parallelWorld{office: newOffice(t, envelope.Level, plant), accusation: a, reporter: reporter, fetched: transcript{}}
		x.accused, x.lines = x.person(a.who), map[string][]string{}
		if x.playUntilWording(); x.accuses() {
			x.playAfterWording()
		}
		for _, f := range x.failures {
			t.Errorf("rule %s\n%s", f.name, f.detail)
		}
		return x.fetched
	}
	without, byNeighbour, byStranger := play(caller{}), play(neighbour), play(stranger)
	allowed := slices.Concat(slices.Collect(maps.Values(exceptions))...)
	told := differences(without, byNeighbour, allowed)
	for outlet, difference := range told {
		leaks = append(leaks, fmt.Sprintf("%s tells %s of the report: %s", outlet, a.who, difference))
	}
	for outlet, difference := range differences(byNeighbour, byStranger, nil) {
		leaks = append(leaks, fmt.Sprintf("%s tells %s who reported: %s", outlet, a.who, difference))
	}
	needed = filter(allowed, func(e exception) bool {
		return len(differences(without, byNeighbour, filter(allowed, func(other exception) bool { return other != e }))) > len(told)
	})
	slices.Sort(leaks)
	return leaks, needed
}

func TestTwoWorldsAreAlikeForTheAccused(t *testing.T) {
	t.Parallel()
	unused := slices.Concat(slices.Collect(maps.Values(exceptions))...)
	for _, a := range accusations {
		leaks, needed := proveByWorlds(t, a, nil)
		for _, leak := range leaks {
			t.Error(leak)
		}
		unused = filter(unused, func(e exception) bool { return !slices.Contains(needed, e) })
	}
	for _, e := range unused {
		t.Errorf("no difference needs the exception %+v", e)
	}
}
