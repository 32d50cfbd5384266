package httpapi

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// checkQuery holds the parameters in the address to what the route says of
// them.
func (c *call) checkQuery() error {
	var wrong []api.FieldProblem
	for _, p := range c.route.Query {
		values := c.QueryArray(p.Name)
		if len(values) == 0 && !p.Required {
			continue
		}
		if code, zh, en := check(p, values); code != "" {
			wrong = append(wrong, api.FieldProblem{Field: p.Name, Code: code, Message: say(c.lang(), zh, en)})
		}
	}
	if wrong == nil {
		return c.checkPeriod()
	}
	return problem{
		status: http.StatusUnprocessableEntity,
		code:   "invalid_input",
		zh:     "网址中的条件不符合要求，请刷新页面后重新选择",
		en:     "A condition in the address is not valid. Reload the page and choose again.",
		fields: wrong,
	}
}

// checkPeriod refuses a period that is longer than the route's limit.
func (c *call) checkPeriod() error {
	at := slices.IndexFunc(c.route.Query, func(p route.Param) bool { return p.Longest > 0 })
	if at < 0 {
		return nil
	}
	rc := c.routeCall()
	longest, from, to := c.route.Query[at].Longest, rc.Whole("from"), rc.Whole("to")
	if c.Query("from") == "" {
		from, _ = c.server.box.Ledger.Clock.Now()
	}
	if to-from <= longest.Milliseconds() && to < route.LargestNumber {
		return nil
	}
	return errs.Wrong("to", "period_too_long", fmt.Sprintf("一次最多查看 %d 天，请缩短起止时间", days(longest)),
		fmt.Sprintf("A period has at most %d days. Choose a shorter one.", days(longest)))
}

func days(d time.Duration) int { return int(d / (24 * time.Hour)) }

func check(p route.Param, values []string) (code, zh, en string) {
	if len(values) != 1 {
		return "required", "条件 " + p.Name + " 应给出一次", "Give " + p.Name + " once."
	}
	v := values[0]
	switch p.Kind {
	case route.Whole:
		if n, err := strconv.ParseInt(v, 10, 64); err != nil || n < 0 || n > int64(p.Max) {
			return "out_of_range", fmt.Sprintf("条件 %s 应为 0 到 %d 的整数", p.Name, p.Max),
				fmt.Sprintf("%s must be a whole number from 0 to %d.", p.Name, p.Max)
		}
	case route.Instant:
		if n, err := strconv.ParseInt(v, 10, 64); err != nil || n < 0 {
			return "out_of_range", "条件 " + p.Name + " 应为 1970 年以来的毫秒数", p.Name + " must be the milliseconds since 1970."
		}
	case route.Boolean:
		if v != "true" && v != "false" {
			return "not_bool", "条件 " + p.Name + " 应为 true 或 false", p.Name + " must be true or false."
		}
	default:
		if !utf8.ValidString(v) || utf8.RuneCountInString(v) > p.Max {
			return "too_long", fmt.Sprintf("条件 %s 最多 %d 字", p.Name, p.Max), fmt.Sprintf("%s has at most %d characters.", p.Name, p.Max)
		}
		if v != "" && p.Enum != nil && !slices.Contains(p.Enum, v) {
			return "unknown_code", "条件 " + p.Name + " 不在可选范围内", p.Name + " is not one of the choices."
		}
	}
	return "", "", ""
}

// Query reads a parameter that the route describes; any other is a mistake
// of the route.
func (c *call) Query(name string) string {
	if !slices.ContainsFunc(c.route.Query, func(p route.Param) bool { return p.Name == name }) {
		panic("httpapi: " + c.route.ID + " does not describe the parameter " + name)
	}
	if slices.Contains(unitParams, name) {
		return c.server.box.Ledger.Policy.Load().UnitMeant(c.caller, c.Context.Query(name))
	}
	return c.Context.Query(name)
}

// unitParams take the code of a unit, also the one that it was given before its box joined a county.
var unitParams = []string{"holder", "village", "unit", "place", "committee"}
