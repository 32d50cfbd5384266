package marks

import "github.com/fengqiao/fengqiao/node/domain"

// closureWord begins the input of a step that moves a matter because its unit or township was closed.
const closureWord = "closure"

// Closure returns the open values of such a step. Every release folds an alias, and ignores it in a step that gives no number.
func Closure(tenant, unit string) map[string]any {
	return map[string]any{domain.InAlias: []string{closureWord, tenant, unit}}
}

// BeforeClosure reads what Closure wrote.
func BeforeClosure(e *domain.Entry) (tenant, unit string, marked bool) {
	was, _ := e.Inputs["alias"].([]string)
	if len(was) != 3 || was[0] != closureWord {
		return "", "", false
	}
	return was[1], was[2], true
}
