package outward

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// outcomes are the endings that a fixed sentence tells in full, by kind and state.
var outcomes = map[string]string{
	"mediation/agreed_written": "经调解，双方已达成协议。",
	"mediation/agreed_oral":    "经调解，双方已达成协议。",
	"mediation/failed":         "经调解，未能达成协议，已告知其他解决途径。",
	"mediation/terminated":     "调解已终止，未能达成协议，已告知其他解决途径。",
	"mediation/withdrawn":      "当事人已撤回调解申请。",
	"mediation/sent_back":      "这件事不适合由调解委员会办理，已退回转来的单位。",
	"mediation/cancelled":      "这件调解案件登记有误，已经撤销。",
	"legal_aid/granted":        "已给予法律援助，援助律师会与申请人联系。",
	"legal_aid/withdrawn":      "法律援助申请已撤回。",
	"hazard/closed":            "经复查，隐患已整改合格。",
	"hazard/referred":          "这项隐患已移送执法部门处理。",
}

// Outcome returns the sentence that tells an ending in full, or "" if somebody has to write one.
func Outcome(def *domain.Definition, state string) string { return outcomes[def.ID+"/"+state] }

var sentences = map[string]domain.Text{
	"merged":        {ZH: "这件事已有登记，您反映的情况一并处理", EN: "This is already on file, and your report is handled with it"},
	"filed_only":    {ZH: "情况已记录留存，不再另行办理", EN: "It is on record, and no further action is taken"},
	"verified":      {ZH: "我们已核对办理情况", EN: "We have checked what was done"},
	"resolved":      {ZH: "承办单位已报告办完", EN: "The unit has reported the work done"},
	"self_resolved": {ZH: "承办单位已报告办完", EN: "The unit has reported the work done"},
	"dispatched":    {ZH: "已交给承办单位", EN: "It was passed to the unit in charge"},
	"suspended":     {ZH: "暂停办理", EN: "The work is paused"},
	"referred":      {ZH: "已转交专门办理", EN: "It was passed on to be handled separately"},
	stateLacking:    {ZH: "待补材料，补齐后继续办理", EN: "Papers are missing. The work goes on once they arrive"},
}

// RefusesAid reports whether a state is a refusal of legal aid, to which the applicant may object (法律援助法第四十九条).
func RefusesAid(def *domain.Definition, state string) bool {
	return def.ID == records.KindLegalAid && state == "refused"
}

// Sentence says a state to outsiders.
func Sentence(def *domain.Definition, id string) domain.Text {
	if RefusesAid(def, id) {
		return domain.Text{ZH: "不予法律援助。如有异议，可以向县司法局提出", EN: "Legal aid was refused. You may object to the county's justice bureau"}
	}
	if sentence, has := sentences[id]; has {
		return sentence
	}
	if state, known := def.State(id); known {
		return state.Title
	}
	return domain.Text{}
}

// Progress says what a step changed, without anybody's words. It is empty for a step that means nothing to outsiders.
func Progress(p *policy.Policy, def *domain.Definition, e domain.Entry) domain.Text {
	switch {
	case e.Effect == domain.TakeOver, e.Effect == domain.Recall:
		name := p.Name(p.TenantOf(cmp.Or(e.Target, e.Actor.Organisation)))
		return domain.Text{ZH: "已转到" + name + "继续办理", EN: "It is now handled by " + name}
	case e.Effect == domain.UnmergeFrom:
		return domain.Text{ZH: "您反映的情况不再并入另一件，已恢复单独办理", EN: "Your report was separated from the other matter, and is handled on its own"}
	case e.To == "" || e.To == e.From || records.ReopensForReview(e):
		return domain.Text{}
	case def.ID == records.KindMediation && status.SaysMistake(e):
		return domain.Text{ZH: "登记有误，已撤销", EN: "It was registered by mistake, and is cancelled"}
	}
	return Sentence(def, e.To)
}
