package domain_test

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
)

func newEvent(t testing.TB, w *world) *walker {
	return walk(t, w, "event").do("report", member, open{"type": "02", "scale": "01", "urgency": "normal", "village": village,
		"point/lng": int64(120_236_000), "point/lat": int64(29_713_000), "_number": "枫事〔2026〕00001号"},
		"title", "content", "people/0/name", "people/0/phone", "point/exact")
}

func walkEvent(t testing.TB, w *world) *walker {
	k := newEvent(t, w).in("reported", town).running("accept")
	k.do("accept", duty, open{"line": "dispute"}).in("accepted", town).running("handle")
	k.do("instruct", leader, nil, "_note")
	k.do("dispatch", duty, open{"_to": station, "_start": start}, "_note").in("dispatched", station).running("handle", "sign")
	k.do("return", officer, open{"_reason": "not_ours"}, "_note").in("accepted", town)
	k.do("dispatch", duty, open{"_to": station}).
		do("sign", officer, nil).
		do("arrive", officer, nil).
		in("in_progress", station).
		running("handle")
	k.do("assist", duty, open{"_targets": []string{village}}).do("assist_done", cadre, nil, "_note")
	k.do("copy", duty, open{"_targets": []string{village2}}).do("receipt", actor(domain.RoleVillageCadre, village2), nil)
	k.do("ask_extension", officer, open{"_clock": "handle", "_limit": "3wd", "_reason": "complex"})
	k.do("extend", leader, open{"_clock": "handle"})
	k.do("ask_suspension", officer, open{"_reason": "expertise"}).
		do("suspend", leader, open{"_reason": "expertise"}).
		in("suspended", station)
	k.do("resume", duty, nil).in("in_progress", station)
	k.do("card", box, open{"_clock": "handle", "_round": int64(1), "_colour": "yellow"})
	k.do("resolve", officer, open{"method": "10", "solved": true}, "result").in("resolved", town).running("verify")
	k.do("reopen", duty, open{"_reason": "incomplete"}, "_note").in("in_progress", station).running("handle")
	k.do("resolve", officer, nil, "result").do("verify", member, nil).in("verified", town).running("closing")
	k.do("rate", cadre, open{"rating": "satisfied"})
	k.do("close", duty, nil).in("closed", town)
	return k.do("archive", duty, open{"retention": "y5"}).in("archived", town).running()
}

var parties = under("parties/0", "name", "idcard", "phone")
var secondParty = under("parties/1", "name")

func newCase(t testing.TB, w *world, more open) *walker {
	o := open{"type": "0201", "source": "application", "committee": panel, "village": village, "parties/0/role": "applicant",
		"parties/1/role": "respondent", "parties/0/consent": "given", "parties/1/consent": "given", "difficulty": "ordinary"}
	for key, v := range more {
		o[key] = v
	}
	return walk(t, w, "mediation").do("register", mediator, o, join(text{"title", "facts"}, parties, secondParty)...)
}

func file(k *walker, a envelope.Actor, document string, o open, sealed ...string) {
	values := open{"_document": document}
	for key, v := range o {
		values["documents/"+document+"/0/"+key] = v
	}
	k.do("file", a, values, under("documents/"+document+"/0", sealed...)...)
}

const day = "2026-05-06"

func walkMediation(t testing.TB, w *world) *walker {
	k := newCase(t, w, nil).in("registered", town).running("accept", "consent")
	k.refused(envelope.Invalid, domain.ReasonCondition, "accept", mediator, nil) // no violence check yet
	k.do("accept", mediator, open{"violence_check": "none", "moj_type": "02", "assigned": []string{mediator.User.String()},
		"_number": "枫源人调〔2026〕0001号"}).running("mediate")
	file(k, mediator, "application", open{"voluntary": true, "applied_on": day}, "facts", "claims")
	file(k, mediator, "rights_notice", open{"given_on": day}, "signed_by")
	file(k, mediator, "identity_proof", open{"checked_on": day}, "of")
	k.do("session", mediator, open{"sessions/0/held_at": start, "sessions/0/result": "agreed"}, "sessions/0/content").in("mediating", "")
	file(k, mediator, "mediation_record", open{"held_at": start, "result": "agreed"}, "place", "content")
	agree := open{"agreed_on": day, "performance_kind": "dated", "perform_by": "2026-06-30", "mediator_signed": true, "stamped": true}
	k.refused(envelope.Invalid, domain.ReasonCondition, "agree_written", mediator, agree) // no agreement on file
	file(k, mediator, "agreement", open{"copies": int64(3), "signed_on": day}, "facts", "terms", "manner")
	k.refused(envelope.Invalid, domain.ReasonCondition, "agree_written", mediator, agree) // the parties have not signed
	agree["parties/0/signed"], agree["parties/1/signed"] = true, true
	k.do("agree_written", mediator, agree).in("agreed_written", "").running("confirmation", "perform", "visit")
	file(k, mediator, "judicial_confirmation", open{"applied_on": day}, "court")
	k.do("apply_confirmation", mediator, open{"confirmation_applied_on": day, "_scope_checked": true, "_joint": true}).
		running("court_accept", "perform", "visit")
	k.do("court_accepted", mediator, open{"court_accepted_on": day}).running("court_decide", "perform", "visit")
	k.do("court_extended", mediator, open{"court_decide_by": "2026-07-20"})
	k.do("confirm", judicial, open{"confirmed_on": day}, "confirmation_number").running("enforcement", "objection", "perform", "visit")
	k.do("perform", mediator, open{"performed_on": day}).in("performed", "").running("enforcement", "follow_up", "objection")
	k.do("follow_up", mediator, open{"documents/follow_up/0/visited_on": day, "documents/follow_up/0/result": "performed"},
		under("documents/follow_up/0", "visitor", "content")...).running("enforcement", "objection")
	k.do("rate", mediator, open{"rating": "satisfied"}).
		do("close", mediator, open{"retention": "permanent"}).
		running("archive", "enforcement")
	k.refused(envelope.Invalid, domain.ReasonCondition, "archive", judicial, open{"retention": "permanent"}) // no back cover
	file(k, mediator, "back_cover", open{"compiled_on": day, "pages": int64(20)}, "compiled_by")
	return k.do("archive", judicial, open{"retention": "permanent"}).in("archived", "").running()
}

func walkOral(t testing.TB, w *world) *walker {
	k := newCase(t, w, open{"source": "initiative", "parties/1/consent": "silent"})
	k.do("accept", mediator, open{"violence_check": "none", "_number": "枫源人调〔2026〕0002号", "assigned": []string{mediator.User.String()}})
	file(k, mediator, "acceptance_form", open{"registered_on": day}, "facts", "registrar")
	file(k, mediator, "oral_agreement_form", open{"reached_on": day}, "facts", "terms")
	k.do("agree_oral", mediator, open{"agreed_on": day, "performance_kind": "immediate"}).running("perform", "visit")
	k.do("perform", mediator, open{"performed_on": day}).do("close", mediator, open{"retention": "y10"})
	return k.do("archive", mediator, open{"retention": "y10"}).in("archived", "")
}

func walkFailed(t testing.TB, w *world) *walker {
	k := newCase(t, w, nil)
	k.do("accept", judicial, open{"violence_check": "none", "assigned": []string{mediator.User.String()}})
	k.refused(envelope.Invalid, domain.ReasonMissing, "fail", mediator, open{"end_reason": "difference"}) // remedies
	k.do("fail", mediator, open{"end_reason": "difference", "remedies": []string{"lawsuit"}}).in("failed", "")
	k.do("close", mediator, nil)
	k.refused(envelope.Invalid, domain.ReasonCondition, "archive", judicial, open{"retention": "y10"})
	file(k, mediator, "application", open{"voluntary": true, "applied_on": day}, "facts", "claims")
	file(k, mediator, "rights_notice", open{"given_on": day}, "signed_by")
	file(k, mediator, "identity_proof", open{"checked_on": day}, "of")
	file(k, mediator, "mediation_record", open{"held_at": start, "result": "none"}, "place", "content")
	file(k, mediator, "end_notice", open{"reason": "difference", "remedies": []string{"lawsuit"}, "given_on": day})
	return k.do("archive", judicial, open{"retention": "y10"}).in("archived", "")
}

func walkPetition(t testing.TB, w *world) *walker {
	k := walk(
		t,
		w,
		"petition",
	).do("receive", cadre, open{"channel": "proxy", "class": "claim", "village": village}, "title", "content", "petitioners/0/name")
	k.running("register").do("register", petitions, open{"first": true, "_number": "枫信〔2026〕0001号"})
	k.do("transfer", petitions, open{"_to": station}).in("transferred", station).running("object", "inform", "settle")
	k.do("object", officer, open{"_reason": "not_ours"}, "_note").in("registered", town).running("inform", "settle")
	k.do("transfer", petitions, open{"_to": station})
	k.refused(envelope.Invalid, domain.ReasonCondition, "accept", officer, open{"accepted_on": day}) // route and mandate
	k.do("amend", petitions, open{"mandate_on": day, "_reason": "supplement"})
	k.do("accept", officer, open{"accepted_on": day, "legal_route": "petition"}).running("handle", "settle")
	k.do("contact", officer, open{"contacted_on": day}).in("handling", station)
	k.do("ask_extension", officer, open{"_clock": "handle", "_limit": "30d", "_reason": "complex"}).
		do("extend", leader, open{"_clock": "handle"})
	k.do("reply", officer, open{"decision": "partly", "replied_on": day}, "reply", "basis").in("replied", town).running("serve")
	k.refused(envelope.Invalid, domain.ReasonMissing, "serve", petitions, nil)
	k.do("serve", petitions, open{"served_on": day}).running("ask_review")
	k.do("request_review", petitions, nil).running("review")
	k.do("review", leader, open{"review_decision": "support"}, "review_text").running("serve")
	k.do("serve", petitions, open{"served_on": day}).running("ask_rereview")
	k.do("request_rereview", petitions, nil).running("rereview")
	k.do("rereview", petitions, open{"rereview_decision": "support"}, "rereview_text").running()
	k.do("implement", petitions, nil, "_note").do("rate", petitions, open{"rating": "fair"})
	return k.do("close", petitions, open{"close_reason": "final"}).do("archive", petitions, open{"retention": "y30"}).in("archived", town)
}

// walkHearing: the panel is heard behind closed doors, and the time counts for nothing.
func walkHearing(t testing.TB, w *world) *walker {
	k := walk(t, w, "petition").do("receive", petitions, open{"channel": "visit", "class": "claim"}, "title", "content", "petitioners/0/name")
	k.do("register", petitions, open{"first": true, "_number": "枫信〔2026〕0002号"})
	k.do("accept", petitions, open{"accepted_on": day, "legal_route": "petition"}).running("handle", "settle")
	at := open{"hearing_at": start + int64(3*24*3600_000), "hearing_panel/0/role": "chair", "hearing_panel/1/role": "member",
		"hearing_panel/2/role": "member"}
	called := []string{"hearing_place", "hearing_issue", "hearing_panel/0/member", "hearing_panel/1/member", "hearing_panel/2/member"}
	k.refused(envelope.Invalid, domain.ReasonCondition, "hear", petitions, at, called...) // the petitioner was not asked
	at["hearing_consent"] = true
	k.do("hear", petitions, at, called...).in("hearing", town)
	votes := open{"hearing_result": "partly", "hearing_panel/0/vote": "partly", "hearing_panel/1/vote": "support"}
	k.refused(envelope.Invalid, domain.ReasonCondition, "heard", petitions, votes, "hearing_text") // one said nothing
	votes["hearing_panel/2/vote"] = "absent"
	return k.do("heard", petitions, votes, "hearing_text").in("accepted", town).running("handle", "settle")
}

func walkHazard(t testing.TB, w *world) *walker {
	k := walk(
		t,
		w,
		"hazard",
	).do("found", member, open{"type": "fire", "grade": "general", "village": village}, "title", "content").
		running("order")
	k.do("dispatch", duty, open{"_to": station}).in("found", station)
	k.do("order", officer, open{"rectify_by": "2026-10-01"}, "measures").running("rectify")
	k.do("rectify", officer, nil, "result").running("recheck")
	k.do("fail", officer, open{"rectify_by": "2026-10-20"}, "_note").in("rectifying", station).running("rectify")
	return k.do("rectify", officer, nil, "result").do("pass", officer, nil).in("closed", station).running()
}

func walkNotice(t testing.TB, w *world) *walker {
	k := walk(t, w, "notice").do("draft", duty, open{"class": "task"}, "title", "content")
	k.do("copy", duty, open{"_targets": []string{village, station}}).do("issue", leader, open{"_number": "枫通〔2026〕001号"}).running("read")
	k.do("receipt", cadre, nil).do("answer", cadre, nil, "_note").do("receipt", officer, nil)
	return k.do("close", duty, nil).in("closed", town).running()
}

func walkShift(t testing.TB, w *world) *walker {
	k := walk(t, w, "shift").do("plan", leader, open{"date": day, "slot": "day", "start": start, "end": start + 9*3600_000,
		"leader": leader.User.String(), "assigned": []string{duty.User.String()}}, "phone")
	k.do("ask_swap", duty, open{"_with": leader.User.String(), "_reason": "duty"})
	k.do("swap", leader, open{"assigned": []string{duty.User.String()}, "_reason": "duty"}).
		do("go_on", duty, nil).
		do("check", leader, open{"check_result": "on_post"})
	items := open{"open_items": int64(1), "open_alarms": int64(1), "equipment_ok": true, "_items": []string{id(9).String()}}
	k.refused(envelope.Invalid, domain.ReasonCondition, "hand_over", duty, items, "summary") // an alarm rings
	items["open_alarms"] = int64(0)
	k.do("hand_over", duty, items, "summary").running("hand_over")
	k.do("take_back", leader, nil, "_note").do("hand_over", duty, items, "summary")
	k.do("relieve", leader, open{"assigned": []string{leader.User.String()}, "_reason": "ill"}).
		in("on", town).
		running().
		do("hand_over", leader, items, "summary")
	return k.do("take_over", duty, open{"_equipment_ok": true}).in("handed_over", town).running()
}

func walkIncident(t testing.TB, w *world) *walker {
	k := walk(
		t,
		w,
		"incident",
	).do("activate", duty, open{"plan": "flood", "level": "3", "village": village, "tasks/0/due_at": int64(start + 3600_000),
		"_number": "枫急〔2026〕001号"}, "title", "tasks/0/task").
		in("active", town).
		running("first_report")
	k.do("report", duty, open{"_kind": "written"}, "_note").running("first_report") // on its way is not there
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "received", duty, nil)
	k.do("received", box, nil).running("follow_up").do("phoned", duty, open{"_at": int64(start)}, "_note").running("follow_up")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "finish", officer, open{"tasks/0/done_at": int64(start)})
	k.do("assist", duty, open{"_targets": []string{station}}).
		do("sign", officer, open{"_item": int64(0)}).
		do("finish", officer, open{"tasks/0/done_at": int64(start)})
	k.do("people", duty, open{"moved": int64(112), "missing": int64(1), "counted_at": int64(start)}).
		do("resources", duty, open{"resources/0/kind": "team"}, "resources/0/name")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "change_level", duty, open{"level": "2"}, "_note")
	k.do("change_level", leader, open{"level": "2"}, "_note").refused(envelope.Invalid, domain.ReasonMissing, "end", leader, nil)
	return k.do("end", leader, nil, "result").in("ended", town).running()
}

func walkDutyLog(t testing.TB, w *world) *walker {
	k := walk(t, w, "duty_log").do("log", duty, open{"kind": "call"}, "content", "from_name", "from_phone")
	return k.refused(envelope.Invalid, domain.ReasonCondition, "finish", duty, nil).do("finish", duty, nil, "action").in("done", town)
}

func walkAlarm(t testing.TB, w *world) *walker {
	k := walk(t, w, "alarm").do("raise", box, open{"reason": "emergency", "level": int64(1), "source": id(9).String(), "target": town})
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "acknowledge", box, nil)
	return k.do("acknowledge", duty, nil).do("clear", duty, open{"_reason": "handled"}).in("cleared", town)
}

func walkArchive(t testing.TB, w *world) *walker {
	return walk(t, w, "case_archive").do("open", system, nil).do("stop", system, nil).in("stopped", town).do("reopen", system, nil)
}

func walkFigures(t testing.TB, w *world) *walker {
	return walk(t, w, "figure_set").do("adopt", system, open{"lines": []string{"figures: []"}}).
		do("note", system, nil, "_note").in("adopted", town)
}

func walkAssessment(t testing.TB, w *world) *walker {
	k := walk(t, w, "assessment").do("issue", leader, nil, "title", "scheme").do("revise", leader, nil, "scheme")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "freeze", duty, nil, "rows", "scores")
	return k.do("freeze", leader, nil, "rows", "scores").in("frozen", "")
}

func walkPledge(t testing.TB, w *world) *walker {
	about := open{"assessor": town, "year": int64(2026), "assessed": "grid"}
	return walk(t, w, "assessment_entry").do("enter", member, about, "title", "entry").do("note", leader, nil, "_note").in("entered", "")
}

func walkRewards(t testing.TB, w *world) *walker {
	k := walk(t, w, "reward_list").do("begin", duty, nil, "title").do("draw", duty, nil, "lines")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "publish", duty, nil)
	return k.do("publish", leader, nil).do("pay", duty, nil, "voucher").in("paid", "")
}

func walkAccount(t testing.TB, w *world) *walker {
	k := walk(
		t,
		w,
		"account",
	).do("create", security, open{"username": "wang", "grants": []string{"grid_member@" + grid}, "must_change": true}, "name", "phone",
		"password")
	k.do("set_password", security, open{"must_change": false}, "password").do("lock", security, nil).do("unlock", technician, nil)
	k.do("grant", security, open{"grants": []string{"village_cadre@" + village}})
	return k.do("disable", security, nil).do("enable", security, nil).do("disable", security, open{"_reason": "left"}).in("disabled", town)
}

func walkOrganisation(t testing.TB, w *world) *walker {
	k := walk(t, w, "organisation").do("create", system, open{"code": "330681109295", "name": "新村", "level": "village", "parent": town,
		"point/lng": int64(120_300_000), "point/lat": int64(29_800_000), "aliases": []string{"旧村"}})
	k.do("amend", system, open{"name": "新新村"})
	k.refused(envelope.Invalid, domain.ReasonCondition, "amend", system, open{"level": "committee"}) // needs an abbreviation
	return k.do("retire", system, open{"_reason": "merged"}).in("retired", town)
}

func walkCalendar(t testing.TB, w *world) *walker {
	return walk(t, w, "calendar").do("create", system, open{"year": int64(2026), "days": []string{"2026-01-01 off 元旦"}}).
		do("amend", system, open{"days": []string{"2026-01-01 off 元旦", "2026-02-14 work 春节"}}).
		do("withdraw", system, nil, "_note").in("withdrawn", town)
}

func walkDefinition(t testing.TB, w *world) *walker {
	return walk(t, w, "definition").do("create", technician, open{"kind": "bench", "version": int64(1), "lines": []string{"id: bench"}}).
		do("retire", system, nil).do("restore", system, nil).in("active", town)
}

func walkWindow(t testing.TB, w *world) *walker {
	at := open{"address": "10.1.1.2:8443", "public": "https://example.org", "key": "AA"}
	return walk(t, w, "window").do("create", system, at).do("end", system, nil).do("move", system, at).in("active", town)
}

func walkOutline(t testing.TB, w *world) *walker {
	k := walk(t, w, "outline").do("create", system, nil)
	k.do(
		"attach",
		system,
		open{
			"_file":    strings.Repeat("ab", len(envelope.Hash{})),
			"_filekey": strings.Repeat("cd", len(envelope.KeyID{})),
			"_size":    int64(9),
			"_media":   "application/geo+json",
		},
		"_name",
	)
	return k.do("withdraw", system, nil).do("restore", system, nil).in("active", town)
}

func walkPlan(t testing.TB, w *world) *walker {
	k := walk(t, w, "plan").refused(envelope.Invalid, domain.ReasonCondition, "adopt", leader, open{"plan": "flood"})
	return k.do("adopt", leader, open{"plan": "flood", "actions/0/task": "打开水闸", "actions/0/within": int64(20), "actions/0/from": "4"}).
		in("active", town).
		do("withdraw", leader, nil).
		in("withdrawn", town)
}

func walkErrand(t testing.TB, w *world) *walker {
	k := walk(t, w, "errand").do("receive", cadre, open{"type": "social", "village": village}, "title", "reporter_name", "papers/0/name")
	k.in("received", village).running("carry")
	k.do("lack", cadre, nil, "_note").in("lacking", village).running()
	k.do("carry", cadre, nil, "window").in("carried", village).running("finish")
	k.do("finish", cadre, nil, "result").in("done", village).running("hand")
	k.refused(envelope.Invalid, domain.ReasonCondition, "hand_back", cadre, nil)
	return k.do("hand_back", cadre, open{"papers/0/back": true, "rating": "satisfied"}).in("closed", village).running()
}

// walkEntry takes an entry of a register from its beginning to its end and back.
func walkEntry(kind string, values open, texts ...string) func(testing.TB, *world) *walker {
	texts = append(texts, "title")
	return func(t testing.TB, w *world) *walker {
		k := walk(t, w, kind).refused(envelope.Unauthorised, domain.ReasonPermission, "add", mediator, values, texts...)
		k.do("add", duty, values, texts...).in("active", town).running("look")
		k.refused(envelope.Unauthorised, domain.ReasonPermission, "amend", otherDuty, nil, "title")
		k.do("amend", leader, nil, "title").do("confirm", leader, nil).running("look")
		return k.do("close", duty, nil).in("closed", town).running().do("reopen", duty, nil).in("active", town).running("look")
	}
}

// walks take every kind from creation to its end.
var walks = map[string]func(testing.TB, *world) *walker{
	"event": walkEvent, "mediation": walkMediation, "mediation oral": walkOral, "mediation failed": walkFailed,
	"petition": walkPetition, "hazard": walkHazard, "notice": walkNotice, "shift": walkShift, "duty log": walkDutyLog, "report": walkReport,
	"figure_set": walkFigures, "assessment": walkAssessment, "assessment_entry": walkPledge, "reward_list": walkRewards,
	"incident": walkIncident, "errand": walkErrand, "brief": walkBrief,
	"alarm": walkAlarm, "import": walkImport, "account": walkAccount, "organisation": walkOrganisation, "calendar": walkCalendar,
	"definition": walkDefinition, "outline": walkOutline, "case_archive": walkArchive, "window": walkWindow, "plan": walkPlan,
	"system": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "system").refused(envelope.Unauthorised, domain.ReasonPermission, "create", system, open{"name": "12345"})
		k.do("create", box, open{"name": "12345"}, "key", "settings", "signing").do("revoke", box, nil).in("revoked", town)
		return k.do("renew", box, nil, "key", "signing").in("active", town)
	},
	"sign_in": func(t testing.TB, w *world) *walker {
		return walk(t, w, "sign_in").do("create", box, nil, "settings").do("end", box, nil).do("change", box, nil).in("active", town)
	},
	"handoff": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "handoff").do("create", box, open{"to": "court"}, "title").do("packed", box, nil, "digests")
		return k.do("received", box, nil, "receipt").in("received", town)
	},
	"sensor":      walkEntry("sensor", open{"type": "water", "village": village}, "device"),
	"expert":      walkEntry("expert", open{"type": "lawyer", "ground": "contract"}, "phone"),
	"association": walkEntry("association", open{"type": "rescue"}, "phone"),
	"volunteer":   walkEntry("volunteer", open{"agreed_on": "2026-01-05"}, "phone"),
	"grid_team":   walkEntry("grid_team", open{"grid": town, "ground": "office"}, "phone"),
	"data_request": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "data_request").do("receive", duty, open{"type": "see"}, "reporter_name", "idcard").in("received", town)
		k.do("verify", duty, open{"_proof": "in_person"}).in("verified", town)
		k.refused(envelope.Unauthorised, domain.ReasonPermission, "review", duty, nil, "_decided")
		k.do("review", leader, nil, "_decided").in("reviewed", town)
		return k.do("deliver", duty, open{"_way": "by_hand"}).in("answered", town)
	},
	"phrase": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "phrase").do("add", duty, nil, "title").in("active", town)
		k.refused(envelope.Unauthorised, domain.ReasonPermission, "close", mediator, nil)
		return k.do("close", duty, nil).in("closed", town)
	},
	"clause": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "clause").do("add", mediator, nil, "title", "content").in("active", town)
		k.refused(envelope.Unauthorised, domain.ReasonPermission, "close", duty, nil)
		return k.do("close", mediator, nil).in("closed", town)
	},
	"case digest": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "case_digest").do("share", box, nil, "title").do("withhold", leader, nil).in("withheld", town)
		return k.do("share_again", leader, nil).do("outdate", box, nil).in("outdated", town)
	},
	"file copy": func(t testing.TB, w *world) *walker {
		return walk(t, w, "file_copy").do("make", box, nil, "title").in("lent", town)
	},
	"file request": func(t testing.TB, w *world) *walker {
		asker := open{"account": mediator.User.String(), "office": panel, "owner": otherTown}
		k := walk(t, w, "file_request").refused(envelope.Unauthorised, domain.ReasonPermission, "ask", mediator, asker, "title", "reader")
		return k.do("ask", box, asker, "title", "reader").in("kept", town)
	},
	"volunteering": func(t testing.TB, w *world) *walker {
		k := walk(t, w, "volunteering").do("add", duty, open{"held_on": "2026-01-05", "hours": int64(3)}, "title", "association")
		return k.do("close", duty, nil).in("closed", town)
	},
	"force":       walkEntry("force", open{"type": "store"}, "phone"),
	"shelter":     walkEntry("shelter", open{"type": "hall", "room": int64(200), "village": village}, "phone"),
	"site":        walkEntry("site", open{"type": "enterprise", "village": village}, "phone"),
	"mediator":    walkEntry("mediator", open{"committee": panel, "ground": "consent"}, "phone"),
	"committee":   walkEntry("committee", open{"type": "town", "office": panel}, "contact", "phone"),
	"duty item":   walkEntry("duty_item", open{"types": []string{"01"}, "lead": town}),
	"camera":      walkEntry("camera", open{"type": "road", "village": village}, "unit", "phone"),
	"proxy point": walkEntry("proxy_point", open{"village": village, "services": []string{"petition"}}, "contact", "phone"),
	"service":     walkEntry("service", open{"type": "service"}),
	"goods":       walkGoods,
	"danger zone": walkEntry("danger_zone", open{"village": village}, "households"),
	"example":     walkExample, "group": walkGroup, "evacuation": walkEvacuation,
	"covenant": walkCovenant, "legal aid": walkLegalAid, "reply": walkReply,
	"hearing": walkHearing, "admission": walkAdmission,
	"project": walkProject, "self-check": walkSelfCheck,
	"reference": walkReference, "work plan": walkWorkPlan, "check-in": walkCheckIn, "call-out": walkCallOut, "gateway": walkGateway,
}

func walkImport(t testing.TB, w *world) *walker {
	k := walk(
		t,
		w,
		"import",
	).do("begin", duty, open{"kind": "event", "hash": "00", "mapping": []string{"title"}, "rows": int64(2)}).
		in("running", "")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "finish", duty, nil)
	return k.do("finish", box, nil).
		in("done", "").
		do("settle", box, open{"settled": true}).
		do("undo", box, open{"_by": duty.User.String()}).
		in("undone", "")
}

func walkCovenant(t testing.TB, w *world) *walker {
	k := walk(t, w, "covenant").do("add", cadre, open{"village": village, "edition": int64(2)}, "title", "content").in("draft", "")
	k.do("pass", cadre, open{"passed_on": "2026-03-01", "present": int64(80), "agreed": int64(71)}).in("passed", "")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "file", cadre, open{"filed_on": "2026-03-05"})
	return k.do("return", duty, nil, "_note").do("amend", cadre, nil, "content").
		do("pass", cadre, open{"passed_on": "2026-04-01", "present": int64(80), "agreed": int64(75)}).
		do("file", duty, open{"filed_on": "2026-04-05"}).in("active", "").running("look").do("close", duty, nil).in("closed", "").running()
}

func walkLegalAid(t testing.TB, w *world) *walker {
	k := walk(t, w, "legal_aid").
		do("apply", duty, open{"type": "wages", "channel": "green"}, "title", "reporter_name", "reporter_phone", "content")
	k.in("applied", town).running("review").do("lack", duty, nil, "_note").running()
	k.do("pass", duty, open{"sent_on": "2026-03-05"}).in("passed", town).running("decide")
	return k.do("grant", duty, nil, "lawyer").running().do("finish", duty, open{"rating": "satisfied"}, "result").in("closed", town)
}

// walkAdmission: a station asks, the centre admits, and the box ends it.
func walkAdmission(t testing.TB, w *world) *walker {
	asked := open{"unit": station, "times": int64(2), "minutes": int64(30), "until": "2026-12-31"}
	k := walk(t, w, "grid_work").refused(envelope.Unauthorised, domain.ReasonPermission, "ask", member, asked, "title", "reason")
	k.do("ask", officer, asked, "title", "reason").in("asked", "").running("decide")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "admit", officer, nil)
	k.do("limit", leader, open{"times": int64(1), "decision": "limited"}, "limits").in("active", "").running("run")
	return k.do("lapse", box, nil).in("closed", "").running()
}

// walkProject: each milestone has its own time, and its own person.
func walkProject(t testing.TB, w *world) *walker {
	k := walk(t, w, "project").do("plan", duty, open{"type": "centre", "budget": int64(500_000_00)}, "title", "content")
	k.in("planned", town).running("begin")
	k.refused(envelope.Invalid, domain.ReasonCondition, "begin", leader, open{"_to": station}) // no milestone
	first := open{"_to": station, "milestones/0/due_on": "2026-05-01", "milestones/1/due_on": "2026-06-01", "next_on": "2026-05-01",
		"assigned": []string{officer.User.String()}}
	k.do("begin", leader, first, "milestones/0/name", "milestones/1/name").in("running", station).running("milestone")
	k.refused(envelope.Invalid, domain.ReasonCondition, "finish", officer, nil, "result")
	k.do("advance", officer, open{"milestones/0/done_on": "2026-04-20", "next_on": "2026-06-01"}).running("milestone")
	k.do("advance", officer, open{"milestones/1/done_on": "2026-04-21", "next_on": nil}).running()
	return k.do("finish", officer, open{"spent": int64(480_000_00)}, "result").in("closed", station)
}

// walkSelfCheck: what lacks is put right before the check is over.
func walkSelfCheck(t testing.TB, w *world) *walker {
	k := walk(t, w, "self_check").do("check", duty, open{"room": "yes", "desks": "yes", "screen": "yes", "power": "partly", "staff": "yes",
		"nights": "yes", "rules": "yes", "drill": "no"}, "title").running("plan")
	k.refused(envelope.Invalid, domain.ReasonCondition, "finish", duty, nil)
	k.do("assign", leader, open{"milestones/0/due_on": "2026-05-01", "next_on": "2026-05-01", "assigned": []string{officer.User.String()}},
		"milestones/0/name").in("running", town).running("task")
	k.do("advance", officer, open{"milestones/0/done_on": "2026-04-20", "next_on": nil}).running()
	return k.do("finish", duty, nil).in("closed", town)
}

func walkReply(t testing.TB, w *world) *walker {
	k := walk(t, w, "reply").do("note_down", duty, open{"type": "building"}, "title", "content").in("checking", town).running("answer")
	k.do("ask", duty, open{"_to": station}).in("checking", station).do("find", officer, nil, "finding").in("checked", town)
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "approve", duty, nil, "reply")
	return k.do("approve", leader, nil, "reply").do("publish", duty, nil, "told_at").in("closed", town).running()
}

func walkReference(t testing.TB, w *world) *walker {
	k := walk(t, w, "reference").
		refused(envelope.Unauthorised, domain.ReasonPermission, "add", mediator, open{"class": "law"}, "title", "content")
	return k.do("add", leader, open{"class": "law", "type": "0101"}, "title", "content").running("look").
		do("confirm", leader, nil).do("close", leader, nil).in("closed", "").running()
}

func walkWorkPlan(t testing.TB, w *world) *walker {
	plan := open{"type": "patrol", "rhythm": "daily"}
	k := walk(t, w, "work_plan").refused(envelope.Unauthorised, domain.ReasonPermission, "add", member, plan, "title")
	return k.do("add", duty, plan, "title").in("active", "").do("close", leader, nil).in("closed", "").do("reopen", duty, nil).in("active", "")
}

func walkGoods(t testing.TB, w *world) *walker {
	k := walk(t, w, "goods").do("add", duty, open{"type": "gas"}, "title", "seller").in("active", town).running("look")
	return k.do("confirm", leader, open{"inspected_on": "2026-03-02", "next_on": "2026-06-02"}).do("close", duty, nil).in("closed", town)
}

func walkGroup(t testing.TB, w *world) *walker {
	k := walk(t, w, "group").refused(envelope.Unauthorised, domain.ReasonPermission, "add", member, nil, "title")
	return k.do("add", duty, nil, "title").in("active", "").do("close", leader, nil).in("closed", "")
}

func walkEvacuation(t testing.TB, w *world) *walker {
	k := walk(t, w, "evacuation").do("begin", box, open{"village": village}, "title", "households").in("active", "")
	return k.refused(envelope.Unauthorised, domain.ReasonPermission, "end", duty, nil).do("end", box, nil).in("purged", "")
}

func walkCheckIn(t testing.TB, w *world) *walker {
	return walk(t, w, "check_in").do("check_in", member, open{"period": "2026-03-02", "at": int64(1_772_400_000_000), "near": true}, "title").
		do("note", member, nil, "_note").in("done", "")
}

func walkCallOut(t testing.TB, w *world) *walker {
	who := member.User.String()
	k := walk(t, w, "callout").do("begin", duty, open{"type": "flood", "minutes": int64(3)}, "title").in("active", "")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "end", member, nil)
	return k.do("call", box, open{"_who": who, "_way": "sms"}).do("end", duty, nil).in("ended", "").
		do("answer", member, open{"_who": who, "_answer": "coming"}).in("ended", "")
}

func walkGateway(t testing.TB, w *world) *walker {
	k := walk(t, w, "gateway").refused(envelope.Unauthorised, domain.ReasonPermission, "create", duty, nil, "settings")
	return k.do("create", box, nil, "settings").do("end", box, nil).in("ended", "").do("change", box, nil, "settings").in("active", "")
}

func walkExample(t testing.TB, w *world) *walker {
	k := walk(t, w, "typical_case").do("draft", mediator, open{"type": "0101"}, "title", "facts", "points").in("draft", "")
	k.refused(envelope.Unauthorised, domain.ReasonPermission, "issue", mediator, nil)
	return k.do("issue", leader, nil).in("issued", "").do("revise", leader, nil, "_note").in("draft", "").
		do("amend", mediator, nil, "points").do("issue", leader, nil).do("close", leader, nil, "_note").in("closed", "")
}

func walkReport(t testing.TB, w *world) *walker {
	k := walk(t, w, "report").do("draft", box, open{"month": "2026-05-01"}).in("draft", "")
	k.refused(envelope.Invalid, domain.ReasonCondition, "sign", leader, open{"_figures": "00"}) // nothing is said of what comes next
	k.do("write", duty, nil, "reasons", "measures").do("sign", leader, open{"_figures": "00"}).in("signed", "")
	return k.do("reopen", leader, nil, "_note").in("draft", "")
}

func walkBrief(t testing.TB, w *world) *walker {
	k := walk(t, w, "brief").do("begin", box, open{"from": "2026-03-02", "to": "2026-03-08"})
	return k.refused(envelope.Unauthorised, domain.ReasonPermission, "write", officer, nil, "remarks").do("write", leader, nil, "remarks")
}

// TestWalks: every kind works, folding twice gives the same bytes, and
// every operation goes through its encoding.
func TestWalks(t *testing.T) {
	covered := map[string]bool{}
	w := newWorld(t)
	for name, f := range walks {
		t.Run(name, func(t *testing.T) {
			k := f(t, w)
			covered[k.kind] = true
			if again := refold(t, w, k.ops); !bytes.Equal(marshal(t, k.r), marshal(t, again)) {
				t.Error("folding again gives other bytes")
			}
		})
	}
	for kind := range w.current {
		if !covered[kind] {
			t.Errorf("no walk of %s", kind)
		}
	}
}

// TestKindByYAMLAlone: a county adds a kind without code and walks it.
func TestKindByYAMLAlone(t *testing.T) {
	data, err := os.ReadFile("../internal/core/catalog/testdata/bench.yaml")
	if err != nil {
		t.Fatal(err)
	}
	def, err := catalog.Parse("bench.yaml", data)
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t)
	w.add(def, def.Ref(catalog.Hash(def)))
	k := walk(t, w, def.ID).do("report", member, open{"damage": "leg", "village": village, "_number": "枫椅〔2026〕001号"}, "title")
	k.running("repair").do("amend", duty, open{"damage": "board", "_reason": "typo"}).do("note", member, nil, "_note")
	k.refused(envelope.Invalid, domain.ReasonCondition, "repair", duty, nil)
	k.refused(envelope.Invalid, domain.ReasonInput, "repair", duty, open{"count": int64(51)})
	k.do("repair", duty, open{"count": int64(2)}).in("repaired", town).running()
	if k.r.Number != "枫椅〔2026〕001号" || k.r.Steps[1].Was["damage"] != "leg" {
		t.Errorf("number %q, was %v", k.r.Number, k.r.Steps[1].Was)
	}
}

func TestEventOtherWays(t *testing.T) {
	w := newWorld(t)
	base := open{"type": "01"}
	backAtVillage := func() *walker {
		return walk(t, w, "event").do("register", cadre, base, "title").do("dispatch_down", cadre, open{"_to": grid}).
			do("escalate", member, nil, "_note").in("reported", village).running("accept", "handle")
	}
	backAtVillage().do("escalate", cadre, nil, "_note").in("reported", town)
	backAtVillage().do("accept", cadre, nil).in("accepted", village).
		do("dispatch_down", cadre, open{"_to": grid}).
		in("dispatched", grid).do("sign", member, nil).do("resolve", member, nil, "result").in("resolved", town)
	walk(t, w, "event").do("record", member, base, "title", "result").in("self_resolved", town).running("verify").
		do("reopen", duty, open{"_reason": "relapse"}, "_note").in("in_progress", town)
	walk(t, w, "event").do("register", duty, base, "title").running("handle").do("file_only", duty, nil).in("filed_only", town).running()
	walk(t, w, "event").do("report", member, base, "title").
		do("reject", duty, open{"_reason": "invalid"}, "_note").
		do("archive", duty, open{"retention": "y5"})
	walk(t, w, "event").do("report", member, base, "title").
		do("withdraw", member, open{"_reason": "mistake"}).
		in("withdrawn", town).
		running()
	backAtVillage().do("self_resolve", cadre, nil, "result").in("self_resolved", town)
	walk(t, w, "event").do("report", box, open{"type": "99", "source": "iot"}, "title").in("reported", town)
	// A village sends only below itself; the scale is asked for where the law of the platform asks.
	backAtVillage().do("accept", cadre, nil).
		refused(envelope.Invalid, domain.ReasonInput, "dispatch_down", cadre, open{"_to": village2})
	k := walk(t, w, "event")
	k.refused(envelope.Invalid, domain.ReasonCondition, "report", member, open{"type": "07"}, "title")
}

func TestMerge(t *testing.T) {
	w := newWorld(t)
	child := newEvent(t, w).do("accept", duty, nil)
	parent := walk(t, w, "event")
	parent.id = id(8)
	parent.do("register", duty, open{"type": "01"}, "title")
	brought := child.r.BroughtClocks(w.def("event"))
	child.do("merge_into", duty, open{"_record": parent.id.String(), "_reason": "same_matter"}).in("merged", "")
	parent.do("merge_from", duty, open{"_record": child.id.String(), "_clocks": brought})
	if len(parent.r.Children) != 1 || parent.r.Clocks[len(parent.r.Clocks)-1].Child != child.id {
		t.Fatalf("children %v, clocks %v", parent.r.Children, parent.r.Clocks)
	}
	child.refused(envelope.Invalid, domain.ReasonMerged, "archive", duty, open{"retention": "y5"})
	child.refused(envelope.Invalid, domain.ReasonState, "recall", upper, open{"_to": county}, "_note")
	child.do("note", duty, nil, "_note") // shown with the parent
	child.do("unmerge_from", duty, nil, "_note").in("accepted", "").running("handle")
	parent.do("unmerge_child", duty, open{"_record": child.id.String()})
	if len(parent.r.Children) != 0 || len(parent.r.Clocks) != 1 {
		t.Errorf("children %v, clocks %v", parent.r.Children, parent.r.Clocks)
	}
}

// TestErase drops every sealed value, also of the timeline.
func TestErase(t *testing.T) {
	w := newWorld(t)
	k := newEvent(t, w).do("note", duty, nil, "_note").do("amend", duty, open{"_reason": "typo"}, "content")
	k.do("erase", leader, open{"_reason": "request"}, "_note")
	if bytes.Contains(marshal(t, k.r), []byte("sealed title")) ||
		bytes.Contains(marshal(t, k.r), []byte("sealed _note")) && len(k.r.Appended[0].Sealed) > 0 {
		t.Error("a sealed value is left")
	}
	for _, e := range append(k.r.Steps[:len(k.r.Steps)-1], k.r.Appended...) {
		if len(e.Sealed)+len(e.WasSealed) > 0 {
			t.Errorf("%s keeps sealed values", e.Step)
		}
	}
	k.refused(envelope.Invalid, domain.ReasonErased, "note", duty, nil, "_note")
}

// TestClearing: an open nil clears a value and the parts of a point.
func TestClearing(t *testing.T) {
	w := newWorld(t)
	k := newEvent(t, w).do("amend", duty, open{"point": nil, "content": nil, "people/0/phone": nil, "_reason": "typo"})
	for _, path := range []string{"point/lng", "point/lat", "point/exact", "content", "people/0/phone"} {
		if k.r.Has(path) {
			t.Errorf("%s is left", path)
		}
	}
	if !k.r.Has("title") || !k.r.Has("people/0/name") {
		t.Error("more than asked for was cleared")
	}
	k.refused(envelope.Invalid, domain.ReasonMissing, "amend", duty, open{"title": nil, "_reason": "typo"})
	k.refused(
		envelope.Invalid,
		domain.ReasonMissing,
		"amend",
		duty,
		open{"people/0/name": nil, "people/0/address": nil, "_reason": "typo"},
		"people/0/idcard",
	)
}
