package sensors

import (
	"cmp"
	"maps"
	"math"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Levels of warning by number: 1 is the gravest.
var (
	colours     = []string{"", "red", "orange", "yellow", "blue"}
	colourWords = []string{"", "红色", "橙色", "黄色", "蓝色"}
	urgencies   = []string{"", records.UrgencyEmergency, records.UrgencyEmergency, "urgent", "normal"}
)

// plainAlarm is the level of a device that says alarm and has no threshold for it.
const plainAlarm = 5

func deviceKey(device string) string {
	return strings.ToUpper(strings.TrimSpace(norm.NFKC.String(device)))
}

func numberOf(text string) (float64, bool) {
	n, err := strconv.ParseFloat(strings.TrimSpace(norm.NFKC.String(text)), 64)
	return n, err == nil && !math.IsNaN(n) && !math.IsInf(n, 0)
}

func (s *sensor) reading(value float64) string {
	return strings.TrimSpace(strconv.FormatFloat(value, 'f', -1, 64) + " " + s.text("unit"))
}

// levelOf is 0 where a signal gives no cause.
func (s *sensor) levelOf(in Signal) int {
	for level := 1; level < len(colours) && in.Value != nil; level++ {
		if from, is := numberOf(s.text(colours[level])); is && *in.Value >= from {
			return level
		}
	}
	if in.Alarm {
		return plainAlarm
	}
	return 0
}

// urgencyOf: a device that says alarm is believed, whatever it measures.
func (s *sensor) urgencyOf(in Signal, level int) string {
	plain := cmp.Or(s.Text("grave"), records.UrgencyEmergency)
	if level == plainAlarm || in.Alarm && records.Graver(plain, urgencies[level]) {
		return plain
	}
	return urgencies[level]
}

// guardThresholds: they are text, since they have decimals, and a slip must not be found out
// in the night of the flood.
func (b *Sensors) guardThresholds(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != kindSensor || d.Step.Effect != domain.Create && d.Step.Effect != domain.Amend {
		return
	}
	values := map[string]any{}
	if r != nil {
		var err error
		if values, err = b.app.Records.Decrypt(r, colours[1:]...); err != nil {
			wrong.Add("", "unreadable", "读不出原有的预警值", "The thresholds cannot be read.")
			return
		}
	}
	maps.Copy(values, d.Values.Open)
	for _, text := range d.Values.Text {
		values[text.Path] = text.Value
	}
	above := math.Inf(1)
	for _, colour := range colours[1:] {
		n, is := numberOf(records.Text(values[colour]))
		switch {
		case values[colour] == nil:
			continue
		case !is:
			wrong.Add(colour, "not_number", "预警值只写数字，如 12.5", "A threshold is a number alone, like 12.5.")
			continue
		case n >= above:
			wrong.Add(colour, "out_of_order", "预警值应按蓝、黄、橙、红依次增大", "Thresholds rise from blue over yellow and orange to red.")
		}
		above = n
	}
}
