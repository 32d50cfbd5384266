package sensors

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// mostSignals is how many signals one message may hold.
const mostSignals = 1000

// rainSuffix ends the number of the second entry of a station that reports rain beside another reading.
const rainSuffix = "/雨量"

var (
	alarmWords  = []string{"1", "true", "yes", "on", "alarm", "alert", "fire", "sos", "是", "报警", "告警", "火警"}
	normalWords = []string{"0", "false", "no", "off", "normal", "ok", "否", "正常"}
	ownPaths    = integration.ColumnsIn([]string{"device=device", "value=value", "alarm=alarm", "at=at", "text=text", "test=test"})
)

// reader makes signals of a message by the mapping of its system.
type reader struct {
	integration.SignalMapping
	paths []integration.Column
}

func readerOf(m integration.SignalMapping) reader {
	return reader{m, integration.ColumnsIn(m.SignalPaths)}
}

// entry is what was read of one item of a message.
type entry struct {
	observation
	rain *float64
	// lost says that a reading or an alarm could not be read, doubt that something less was not understood.
	lost, doubt domain.Text
}

// list is the innermost list that holds what makes a signal, or "".
func (r reader) list() (list string) {
	for _, c := range r.paths {
		if in := integration.ListOf(c.Heading); len(in) > len(list) && slices.Contains([]string{"device", "value", "rain", "alarm"}, c.Key) {
			list = in
		}
	}
	return list
}

// read returns the entries of a message in the order of their time, or why it cannot be read at all.
func (r reader) read(body *integration.Body) (entries []entry, refused domain.Text) {
	body.EachItem(r.list(), func(item integration.Item) bool {
		entries = append(entries, r.entryOf(item))
		return len(entries) <= mostSignals
	})
	switch {
	case len(entries) > mostSignals:
		return nil, health.Say("一条消息最多有 %d 个信号", "A message holds at most %d signals.", mostSignals)
	case r.mixesReadings(entries):
		return nil, health.Say("列表里同一设备、同一时间有几个不同的读数，分不出哪个是所测的量",
			"A list holds different readings of one device at one time, and the box cannot tell which is meant.")
	}
	if !slices.ContainsFunc(entries, func(e entry) bool { return !e.timed }) {
		slices.SortStableFunc(entries, func(x, y entry) int { return x.at.Compare(y.at) })
	}
	return entries, refused
}

// mixesReadings detects a list of named values, such as the level and the battery, that was mapped as a list of readings.
func (r reader) mixesReadings(entries []entry) bool {
	seen := map[[2]string]float64{}
	return r.list() != "" && slices.ContainsFunc(entries, func(e entry) bool {
		if e.Value == nil {
			return false
		}
		was, twice := seen[[2]string{e.Device, e.At}]
		seen[[2]string{e.Device, e.At}] = *e.Value
		return twice && was != *e.Value
	})
}

// entryOf reads an item by the mapping. One in which the mapping finds no device is read in the box's own form.
func (r reader) entryOf(item integration.Item) entry {
	e := r.entryBy(r.paths, item)
	if e.Device == "" {
		e = r.entryBy(ownPaths, item)
		e.ownForm = e.lost.ZH == ""
	}
	e.bare = e.ownForm
	for path, text := range item {
		e.bare = e.bare && (slices.Contains(integration.SignalKeys, path) || strings.HasPrefix(path, "topic#"))
		e.maybeAlarm = e.maybeAlarm || e.alarmPath == "" && r.looksLikeAlarm(path, text)
	}
	if e.Device == "" {
		e.lost = health.Say("消息里没有找到设备编号，请在“对应消息内容”里选出",
			"No number of a device is found in a message. Choose it under “Map its messages”.")
	}
	return e
}

// looksLikeAlarm reports whether a member that is not mapped has a usual name of an alarm field, and says alarm.
func (r reader) looksLikeAlarm(path, text string) bool {
	if !usualNames["alarm"].MatchString(memberName(path)) {
		return false
	}
	on, _ := r.meansAlarm(text)
	return on && !slices.ContainsFunc(r.paths, func(c integration.Column) bool { return c.Heading == path })
}

// entryBy takes the first of several paths that has a value. Any of several alarms counts, and texts are joined.
func (r reader) entryBy(paths []integration.Column, item integration.Item) (e entry) {
	for _, c := range paths {
		text := strings.TrimSpace(item[c.Heading])
		if text == "" {
			continue
		}
		path, shown := integration.Plain(c.Heading, 60), integration.Plain(text, 30)
		switch c.Key {
		case "device":
			e.Device = cmp.Or(e.Device, text)
		case "value", "rain":
			if n, is := numberOf(text); !is {
				e.lost = health.Say("%s 的值“%s”不是数字", "The value of %s, “%s”, is no number.", path, shown)
			} else if c.Key == "rain" {
				e.rain = cmp.Or(e.rain, &n)
			} else {
				e.Value = cmp.Or(e.Value, &n)
			}
		case "alarm":
			on, known := r.meansAlarm(text)
			if e.Alarm = e.Alarm || on; known {
				e.alarmPath = cmp.Or(e.alarmPath, c.Heading)
			} else {
				e.lost = health.Say("不知道 %s 的值“%s”是报警还是正常，请在“对应消息内容”里写明",
					"It is unknown whether %s “%s” means alarm or normal. Say so under “Map its messages”.", path, shown)
			}
		case "test":
			on, known := reader{}.meansAlarm(text)
			if e.Test = e.Test || on; !known {
				e.doubt = health.Say("不知道 %s 的值“%s”是不是测试，已按真实信号处理",
					"It is unknown whether %s “%s” means a test, so the signal counts as real.", path, shown)
			}
		case "text":
			e.Text = strings.TrimPrefix(e.Text+"；"+text, "；")
		case "at":
			if at, ok := sheet.ReadTime(text); !ok || !at.Clock {
				e.doubt = health.Say("读不懂 %s 的时间“%s”，已按收到的时间处理",
					"The time in %s, “%s”, is not understood, so the signal counts as of its arrival.", path, shown)
			} else if !e.timed {
				e.At, e.at, e.timed = text, at.At, true
			}
		}
	}
	return e
}

// meansAlarm asks the system's own words first, so that a device may say alarm with 0.
func (r reader) meansAlarm(text string) (on, known bool) {
	among := func(words []string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return deviceKey(word) == deviceKey(text) })
	}
	if among(r.AlarmWords) || among(r.NormalWords) {
		return among(r.AlarmWords), true
	}
	return among(alarmWords), among(alarmWords) || among(normalWords)
}

// signalsOf gives an entry's rain to the device's own sensor if that is a rain gauge, and otherwise to its second entry.
func signalsOf(e entry, sensors map[string]*sensor) []observation {
	if e.rain == nil {
		return []observation{e.observation}
	}
	own := sensors[deviceKey(e.Device)]
	if own != nil && own.Text("type") == "rain" || own == nil && e.Value == nil && sensors[deviceKey(e.Device+rainSuffix)] == nil {
		e.Value = e.rain
		return []observation{e.observation}
	}
	rain := e.observation
	rain.Device, rain.Value, rain.Alarm, rain.alarmPath = e.Device+rainSuffix, e.rain, false, ""
	if own == nil && e.Value == nil && !e.Alarm {
		return []observation{rain}
	}
	return []observation{e.observation, rain}
}
