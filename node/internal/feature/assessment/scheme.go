package assessment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Scheme is how one level of units is assessed in one year. Points are in hundredths.
type Scheme struct {
	Title string       `json:"title" required:"true"`
	Year  int          `json:"year" required:"true"`
	Level string       `json:"level" required:"true" enum:"township,station,village,grid"`
	Items []SchemeItem `json:"items" required:"true"`
}

// SchemeItem begins with its full mark, and ends between that and nothing.
type SchemeItem struct {
	Title string       `json:"title" required:"true"`
	Full  int64        `json:"full" required:"true"`
	Rules []SchemeRule `json:"rules" required:"true"`
}

// SchemeRule takes points away; by hand it may give some too.
type SchemeRule struct {
	Key    int    `json:"key" required:"true"` // stays when the scheme is revised; 0 for a new rule
	How    string `json:"how" required:"true" enum:"short,threshold,each,hand"`
	Figure string `json:"figure,omitempty"`
	Title  string `json:"title,omitempty"`        // of a rule by hand
	Target int64  `json:"target" required:"true"` // of a rate, in tenths of a per cent
	Points int64  `json:"points" required:"true"`
	Cap    int64  `json:"cap" required:"true"` // 0: the item's full mark
}

const (
	howShort     = "short"     // points for each per cent by which a rate misses its target
	howThreshold = "threshold" // points once, where it misses it
	howEach      = "each"      // points for each that a figure counts
	howHand      = "hand"

	mostRules, mostPoints, longestTitle = 40, 1000_00, 60
	whole                               = 1000 // of a rate
)

var levels = []string{domain.LevelTownship, domain.LevelStation, domain.LevelVillage, domain.LevelGrid}

func (s *Scheme) rules() (out []*SchemeRule) {
	for _, item := range s.Items {
		for i := range item.Rules {
			out = append(out, &item.Rules[i])
		}
	}
	return out
}

func (s *Scheme) rule(key int) *SchemeRule {
	for _, r := range s.rules() {
		if r.Key == key {
			return r
		}
	}
	return nil
}

// figures are those that it reads, each once. A county may have taken one of its own away.
func (s *Scheme) figures(c *figure.Catalogue) (ids []string) {
	for _, r := range s.rules() {
		if c.Figure(r.Figure) != nil && !slices.Contains(ids, r.Figure) {
			ids = append(ids, r.Figure)
		}
	}
	return ids
}

func (s *Scheme) january() report.Month {
	return report.MonthOf(time.Date(s.Year, 1, 1, 0, 0, 0, 0, records.Local).UnixMilli())
}

// check refuses a scheme that cannot be counted, or must not be.
func (s *Scheme) check(f fairness) error {
	var wrong errs.InputError
	refuse := func(path string, whys ...domain.Text) {
		if why := cmp.Or(whys...); why.ZH != "" {
			wrong.Add(path, "bad_scheme", why.ZH, why.EN)
		}
	}
	refuse("title", checkTitle(s.Title))
	if n := len(s.rules()); n == 0 || n > mostRules {
		refuse("items", health.Say("须有 1 至 %d 条规则", "A scheme has 1 to %d rules.", mostRules))
	}
	for i, item := range s.Items {
		refuse(fmt.Sprintf("items/%d", i), checkTitle(item.Title), checkPoints(item.Full))
		if len(item.Rules) == 0 {
			refuse(fmt.Sprintf("items/%d", i), health.Say("每个项目至少一条规则", "An item has a rule at least."))
		}
		for j, r := range item.Rules {
			refuse(fmt.Sprintf("items/%d/rules/%d", i, j), r.check(f, s.Level), checkPoints(cmp.Or(r.Cap, 1)))
		}
	}
	return wrong.OrNil()
}

func checkTitle(title string) domain.Text {
	if n := utf8.RuneCountInString(strings.TrimSpace(title)); n == 0 || n > longestTitle {
		return health.Say("请写名称，最多 %d 字", "Give it a name of at most %d characters.", longestTitle)
	}
	return unfairWords(title)
}

func checkPoints(n int64) (why domain.Text) {
	if n <= 0 || n > mostPoints {
		why = health.Say("分值须大于 0，最多 %d 分", "Points are more than 0 and at most %d.", mostPoints/100)
	}
	return why
}

func (r *SchemeRule) check(fair fairness, level string) domain.Text {
	f := fair.Figure(r.Figure)
	switch {
	case r.How == howHand && r.Figure == "":
		return checkTitle(r.Title)
	case f == nil || !slices.Contains([]string{howShort, howThreshold, howEach}, r.How):
		return health.Say("请选择指标和计分方式", "Choose a figure, and how it is scored.")
	case fair.refuses(f).ZH != "":
		return fair.refuses(f)
	case f.IsRate() == (r.How == howEach):
		return health.Say("比率按目标值计分，次数按每次计分", "A rate is scored against a target, a count for each.")
	case f.IsRate() && (r.Target < 0 || r.Target > whole):
		return health.Say("目标值须在 0%% 至 100%% 之间", "A target lies between 0 and 100 %%.")
	case level != domain.LevelTownship && !f.Has(figure.ByUnit):
		return health.Say("该指标不按单位统计", "This figure is not counted by unit.")
	}
	return checkPoints(r.Points)
}

// model is a scheme to begin with. Its targets are ours, not law.
func model(year int) Scheme {
	rate := func(id string, target int64) SchemeRule {
		return SchemeRule{How: howShort, Figure: id, Target: target, Points: 50}
	}
	return Scheme{Title: fmt.Sprintf("%d年度综合治理考核", year), Year: year, Items: []SchemeItem{
		{"按期办理", 30_00, []SchemeRule{rate("on_time", 950), rate("redo_rate", 50)}},
		{"群众诉求", 30_00, []SchemeRule{rate("reply_rate", 950), rate("implement_rate", 900), rate("satisfaction", 900)}},
		{"矛盾化解和隐患整改", 30_00, []SchemeRule{rate("mediation_success", 900), rate("rectify_rate", 900)}},
		{"基础工作", 10_00, []SchemeRule{{How: howHand, Title: "值班、培训和台账检查"}}},
	}}
}
