package figures

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

func (r *reading) sayf(zh, en string, values ...any) string {
	return health.Say(zh, en, values...).In(r.view.Lang)
}

// title names a part.
func (r *reading) title(by figure.By, p part) string {
	def, _, known := r.view.Policy.Kind(p.kind)
	switch {
	case p.code == "" && by == figure.ByUnit:
		return r.view.Say("已转为其他事项", "Converted to other matters")
	case p.code == figure.Nobody && by == figure.ByUnit:
		return r.view.Say("不算在任何单位", "Counted for no unit")
	case p.code == "" && by == figure.ByTopic:
		return r.view.Say("小类不详", "Topic unknown")
	case p.code == "" && by == figure.BySource:
		return r.view.Say("未填来源", "No source given")
	case p.code == "":
		return r.view.Say("未填写", "Not given")
	case by == figure.ByType && known:
		return r.view.FieldText(def, def.Search.Type, p.code)
	case by == figure.BySource && slices.Contains(report.Sources, p.code):
		return report.Title(p.code).In(r.view.Lang)
	case by == figure.BySource && known:
		return r.view.FieldText(def, "source", p.code)
	case by == figure.ByTopic && topic.ByCode(p.code) != nil:
		return r.view.Label(topic.Table, p.code)
	case by == figure.ByTopic:
		return r.view.Label("dispute_type", p.code)
	case by == figure.ByVillageTopic:
		village, code, _ := strings.Cut(p.code, "/")
		return r.sayf("%s%s", "%s: %s", r.placeName(village), r.view.Label(topic.Table, code))
	case by == figure.ByStatistics:
		return r.view.Label(matter.TableMOJ, p.code)
	case by == figure.ByPerson:
		return r.view.AccountName(p.code)
	case by == figure.BySpot:
		return r.spotTitle(p.code)
	case by == figure.ByHour:
		slot, _ := strconv.Atoi(p.code) // the box wrote it
		return report.DayTitle(slot/report.Bands).In(r.view.Lang) + " " + report.BandTitle(slot%report.Bands).In(r.view.Lang)
	}
	return r.placeName(p.code)
}

// placeName has the township too where that is not the reader's: many have a 司法所.
func (r *reading) placeName(code string) string {
	if tenant := r.view.Policy.TenantOf(code); tenant != r.of && tenant != code && tenant != "" {
		return r.view.Policy.Name(tenant) + " " + r.view.Policy.Name(code)
	}
	return r.view.Policy.Name(code)
}

func spotOf(code string) (lng, lat int64, village string) {
	_, _ = fmt.Sscanf(code, "%d,%d,%s", &lng, &lat, &village) // the box wrote it, perhaps without a village
	return lng, lat, village
}

var bearings = []domain.Text{
	{ZH: "东", EN: "east"}, {ZH: "东北", EN: "north-east"}, {ZH: "北", EN: "north"}, {ZH: "西北", EN: "north-west"},
	{ZH: "西", EN: "west"}, {ZH: "西南", EN: "south-west"}, {ZH: "南", EN: "south"}, {ZH: "东南", EN: "south-east"},
}

// spotTitle says a hot spot as people would: so far in such a direction from its village.
func (r *reading) spotTitle(code string) string {
	lng, lat, village := spotOf(code)
	o := r.view.Policy.ByCode[village]
	if o == nil || o.Lng == 0 {
		return strings.TrimSpace(fmt.Sprintf("%s %.3f°E %.3f°N", r.view.Policy.Name(village), float64(lng)/1e6, float64(lat)/1e6))
	}
	metres := (policy.Metres(o.Lng, o.Lat, lng, lat) + 50) / 100 * 100
	if metres <= 100 {
		return r.sayf("%s中心", "Centre of %s", o.Name)
	}
	eighths := int(math.Round(math.Atan2(float64(lat-o.Lat), float64(lng-o.Lng)) / (math.Pi / 4)))
	return r.sayf("%s%s约 %d 米", "%[3]d m %[2]s of %[1]s", o.Name, bearings[(eighths+8)%8].In(r.view.Lang), metres)
}
