package simulation

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// endedAccusation leaves an open errand that only the reader of a closed accusation can finish.
const endedAccusation = `a.cadre event.register m1; a.duty to_errand m1; a.cadre carry m1.errand; a.cadre self_resolve m1
	a.duty verify m1; a.duty amend m1 accused=a.justice restricted=informer; a.duty close m1; a.cadre finish m1.errand
	staff leave a.cadre; tree merge A.village`

// acceptedUnderAccusation leaves a case that only its mediator can move on, because its source has become an accusation.
const acceptedUnderAccusation = `a.duty event.register m1; a.duty to_mediation m1; a.duty amend m1 restricted=informer
	a.mediator accept m1.mediation; `

// lostTakeover has A close an event during a cut, although the county has taken it back from the township that offered it.
const lostTakeover = `b.duty event.register m1; b.duty offer m1 to=A; line cut A; c.officer recall m1; a.duty take_over m1
	a.duty file_only m1; `

// lateErasure has A destroy its keys to a case during a cut, although the county has taken the case back.
const lateErasure = `a.mediator mediation.register m1; line cut A; a.mediator cancel m1; a.leader erase m1; a.justice agree_to_erase m1
	c.officer recall m1; time pass 192h; line heal all; `

// regressions are histories that once broke a rule.
var regressions = map[string]string{
	"a conversion is taken back after its petition was overdue": `a.petition event.report m1; a.duty to_petition m1; time pass 1500h
		a.duty come_back m1`,
	"a notice that the county cannot read is marked as an emergency": `hotline ticket m2; a.duty announce m2
		a.leader amend m2.notice urgency=emergency`,
	"a unit escalates the event of a warning that has ended": `weather warn province; weather warn county; a.duty accept province
		a.mayor dispatch province to=A.grid; weather warn province colour=blue; weather cancel county; a.grid escalate province`,
	"a duplicate that got an addition is detached and becomes an accusation": `a.duty event.register m1; a.duty event.register m2
		a.duty hand_receipt m2; a.duty merge_into m2; citizen follow m2; a.mayor unmerge_from m2
		a.duty amend m2 accused=a.leader restricted=informer`,
	"the desk leaves an ended accusation to a unit": `citizen report m1 confidential=yes; a.duty name m1; a.duty withdraw m1
		a.duty correct m1 assigned=a.station`,
	"an ended accusation is left to a reader who cannot reach its reporter": `citizen report m1 confidential=yes; a.duty name m1
		a.duty withdraw m1; a.duty correct m1 assigned=a.justice`,
	"an answered part is merged back into its call": `b.station event.report m1; b.duty hand_receipt m1; b.duty split m1
		b.duty resolve m1.event; b.duty reopen m1.event; b.duty merge_into m1.event`,
	"a cry on an informer's case stays with the desk": `a.mediator mediation.register m1 restricted=informer; a.justice accept m1
		a.justice hand_receipt m1; citizen follow m1 cry=yes; a.justice offer m1; b.leader take_over m1`,
	"an ended accusation is given to somebody whom another accuses": `c.petition event.report m1; c.officer to_petition m1
		c.officer amend m1 accused=c.leader restricted=informer; c.petition amend m1.petition accused=c.justice class=any
		c.petition withdraw m1.petition; c.officer name m1 accused=c.leader assigned=c.justice`,
	"a cry comes with a late receipt": lateReceipt + `citizen follow m1 cry=yes; b.duty decide m1; citizen follow m1 cry=yes`,
	"a cry comes with a receipt that lost a conflict": `a.station event.record m1; a.mayor offer m1; line cut A; b.leader return_offer m1
		a.duty hand_receipt m1; a.duty card m1 note=yes; c.officer recall m1; citizen follow m1; line heal all; citizen follow m1 cry=yes`,
	"a cry comes with a dismissed receipt": lateReceipt + `b.duty decide m1 choice=last; citizen follow m1 cry=yes; time pass 1m`,
	"a unit's reply on a restricted matter counts": `citizen report m1; a.duty amend m1 restricted=sexual; time pass 192h; time pass 192h
		a.duty split m1 to=A.village; a.cadre reply m1.event; time pass 1m`,
	"one accusation accuses the only reader of another": `a.duty event.register m1; a.duty split m1; a.duty amend m1 restricted=informer
		a.duty to_petition m1.event; a.petition amend m1.event.petition class=any; a.petition name m1.event.petition accused=a.duty`,
	"a late file is opened from its card": `a.duty event.register m1; line cut A; a.duty amend m1 restricted=informer
		c.officer recall m1 to=B; a.duty name m1 assigned=a.grid; tree merge B; a.grid attach m1; line heal all`,
	"who enters a late note does not become its author": `a.duty event.register m1; line cut A; c.officer recall m1; a.duty amend m1
		c.officer resolve m1; a.duty reject m1; line heal all; c.officer amend m1 restricted=sexual; c.officer decide m1
		c.officer decide m1; c.officer offer m1; a.leader take_over m1`,
	"who adopts a late step does not become its author": `a.duty event.register m1; line cut A; c.officer recall m1; a.duty feedback m1
		a.duty ask_suspension m1; line heal all; c.officer adopt m1; c.officer amend m1 restricted=sexual; c.officer offer m1
		a.leader take_over m1`,
	"a receipt says whom to ask about a cancelled petition": `b.grid event.report m1; b.duty split m1; citizen report m2 cry=yes
		b.duty take_back m1.event; b.duty amend m1 restricted=minor; a.cadre event.report m3; b.duty withdraw m1; a.duty offer m3
		line cut A; a.duty to_petition m2 silent=yes; a.duty merge_into m2; b.duty take_over m3; b.duty merge_into m1.event
		a.leader cancel m2.petition; c.officer recall m2; line heal all`,
	"a restricted event becomes an accusation during a cut": `a.cadre event.register m1; a.duty to_mediation m1; a.cadre dispatch_down m1
		line cut A; a.justice amend m1.mediation violence_check=suspected keep=yes; c.officer recall m1
		a.grid amend m1 restricted=informer; line heal all`,
	"a restricted case takes back its source": `a.duty event.register m1; a.duty dispatch m1 to=A.village; a.duty to_mediation m1
		line cut A; a.justice amend m1.mediation violence_check=suspected; line heal all`,
	"the desk words a report after its dispatch": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.village unworded=yes
		a.duty reword m1; citizen follow m1 act=more; a.duty reword m1`,
	"the desk asks a unit again that left a response with an open task": `a.station event.record m1; a.duty respond m1
		a.cadre assist_done m1.incident; a.duty assist m1.incident targets=A.village`,
	"a late emergency that is an accusation rings at the county": `citizen report m1 cry=yes; line cut A
		a.duty accept m1 restricted=informer; c.officer recall m1; line heal all; a.duty decide m1`,
	"the only mediator who reads a case is away": acceptedUnderAccusation + `staff away a.mediator
		a.mediator assign m1.mediation assigned=a.petition`,
	"a late accusation meets its case at the successor of the accused's township": `a.duty event.register m1; a.mayor offer m1
		b.leader take_over m1; b.duty to_mediation m1; line cut B; b.duty amend m1 restricted=informer
		c.officer recall m1.mediation to=A; tree merge B; line heal all`,
	"a helper reads the call of a part that becomes an accusation": `a.grid event.report m1; a.duty assist m1
		a.duty split m1 to=A.grid; a.grid amend m1.event restricted=informer`,
	"a cry on a converted report stays with the desk": `citizen report m1 town=B; b.duty to_petition m1
		b.petition amend m1.petition restricted=any; citizen follow m1 cry=yes; b.petition offer m1.petition to=C
		c.petition take_over m1.petition; b.duty amend m1 restricted=informer`,
	"a late correction is dismissed": `a.grid event.report m1; line cut A; a.duty accept m1; a.duty file_only m1; a.duty correct m1
		c.officer recall m1; line heal all; c.officer adopt m1 quote=dismiss++`,
	"a card rests on a takeover that lost": `b.cadre event.register m1 urgency=emergency; b.duty offer m1; b.cadre self_resolve m1
		line cut A; b.duty verify m1; a.mayor take_over m1; time pass 4h; line heal all; a.leader take_over m1`,
	"a petition becomes an accusation after its case has ended": `a.grid petition.receive m1 class=claim; a.petition mediate m1
		a.justice cancel m1.mediation; a.petition amend m1 class=any`,
	"a correction follows a takeover that lost": lostTakeover + `a.duty correct m1; line heal all`,
	"the desk decides on a request of an event that inherits an accusation": `a.duty event.register m1; a.duty dispatch m1
		a.mediator sign m1; a.mediator ask_extension m1; a.duty to_petition m1
		a.petition amend m1.petition class=accusation accused=a.mayor; a.duty extend m1; a.mediator note m1`,
	"somebody decides on the request of an accusation's only reader": `a.grid petition.receive m1; a.petition register m1
		a.petition transfer m1; a.petition accept m1 assigned=a.mediator; a.mediator ask_extension m1; office finish m1`,
	"a request for a pause outlasts the reader who made it": `a.grid petition.receive m1; a.petition ask_suspension m1
		a.petition register m1; a.petition transfer m1; a.petition accept m1 assigned=a.mediator; office finish m1`,
	"the county reads its emergency although an accusation lost with its merge": `weather warn county colour=blue; weather measure gauge
		line cut A; a.duty merge_into gauge; a.duty amend county; c.officer recall gauge; a.duty amend county restricted=informer
		line heal all; c.officer accept gauge`,
	"a helper answers on an event that inherits an accusation": `a.duty event.register m1; a.duty assist m1; a.duty to_petition m1
		a.petition amend m1.petition accused=a.mayor class=accusation; a.mediator assist_done m1; a.duty resolve m1; a.duty verify m1
		a.duty close m1; a.duty note m1`,
	"a finished errand is handed back after its unread offer": `a.duty event.register m1; a.duty to_errand m1; a.duty offer m1.errand
		a.duty amend m1 accused=a.leader restricted=informer; a.cadre carry m1.errand; a.duty finish m1.errand
		a.duty withdraw_offer m1.errand; a.cadre hand_back m1.errand; a.duty note m1`,
	"an erasure reaches the receipt that a former custodian published": `citizen report m1 town=B; line cut B; tree merge B
		a.duty reject m1; a.leader erase m1; a.mayor agree_to_erase m1; time pass 192h; line heal all`,
	"the reader of an ended accusation is away while its errand is open": endedAccusation + "; staff away a.duty; time pass 26h",
	"an ended response is reported although a unit left its task": `b.duty event.register m1; b.duty respond m1
		b.cadre assist_done m1.incident; office finish m1.incident; b.duty report m1.incident; b.duty note m1.incident`,
	"an accusation is closed without the helper that it shut out": `a.cadre event.register m1; a.duty resolve m1; a.leader assist m1
		a.duty amend m1 accused=a.mayor restricted=informer; a.duty verify m1; a.duty close m1; a.duty note m1`,
	"the county's desk works on legal aid when its justice officer is accused": `c.leader event.report m1; c.leader to_legal_aid m1
		c.officer amend m1 accused=c.justice restricted=informer; office finish m1.legal_aid`,
	"a unit protects the informer of an overdue matter": `hotline ticket m1 twice=yes; a.duty take_over m1.twin; time pass 192h
		a.mayor dispatch m1.twin to=A.station; a.station amend m1.twin restricted=informer`,
	"an adopter's note leaves the author's": `a.cadre hazard.found_fixed m1; a.leader offer m1; line cut A; a.duty amend m1 note=yes
		b.duty take_over m1; line heal all; b.duty adopt m1 note=yes`,
	"a reader is added behind a cut": `weather measure gauge; time pass 192h; line cut A; c.officer recall gauge
		a.duty amend gauge restricted=informer; weather warn province; line heal all`,
	"no split is offered while the text is behind a cut": `a.grid event.report m1; line cut A; c.officer recall m1 to=B
		b.duty split m1`,
	"no mediation is offered while the text is behind a cut": `a.petition petition.receive m1 class=claim; a.petition register m1
		line cut A; c.officer recall m1 to=B; b.petition mediate m1`,
	"a warning that rose behind a cut rings after a recall": `weather warn county colour=blue; line cut A; weather warn county
		c.officer recall county; line heal all`,
	"an emergency from behind a cut rings after a recall": `a.duty event.register m1; line cut A; c.officer recall m1
		a.duty amend m1 urgency=emergency; line heal all`,
	"an emergency that loses against a returned offer rings": `a.duty event.register m1; a.leader offer m1 to=C; line cut A
		c.officer return_offer m1; a.duty amend m1 urgency=emergency; line heal all`,
	"an offered part of an accusation can end": `hotline ticket m1; a.duty to_legal_aid m1; a.mayor offer m1
		a.duty offer m1.legal_aid to=C; c.officer recall m1 to=B; b.duty split m1; b.mediator resolve m1.event
		b.duty amend m1.event restricted=informer; office finish m1.legal_aid`,
	"a moved receipt refers to the office of a restricted case": `citizen report m2; a.duty to_mediation m2
		a.justice accept m2.mediation; a.mediator assign m2.mediation assigned=a.mediator; a.justice draft_agreement m2.mediation
		a.mediator answer m2.mediation; a.leader offer m2; b.duty take_over m2`,
	"an offered accusation goes to a stand-in": `weather warn county; weather measure gauge; a.mayor lift_card county
		a.duty merge_into gauge; a.duty offer county; a.duty amend county restricted=informer; staff away a.duty`,
	"a note after a takeover that lost reaches the custodian": `b.station event.report m1; b.duty offer m1; line cut A
		a.leader take_over m1; a.duty note m1; c.officer recall m1; line heal all`,
	"an accusation after a takeover that lost reaches the custodian": `b.station event.report m1; b.duty offer m1
		c.petition event.report m2; c.officer recall m2 to=B; line cut A; a.leader take_over m1; a.duty amend m1 restricted=informer
		b.leader merge_into m2; line heal all`,
	"an offered accusation has somebody who can withdraw the offer": `a.grid petition.receive m1 class=claim; a.petition offer m1
		a.duty register m1 class=any`,
	"a note from before a receipt stays inside": `a.duty legal_aid.apply m1; a.duty amend m1 followed=false; a.duty pass m1
		a.duty refuse m1; a.justice hand_receipt m1`,
	"a unit is told of a second merge": `a.cadre event.register m1; a.duty split m1; a.duty merge_into m1.event
		a.leader unmerge_from m1.event; a.duty merge_into m1.event`,
	"a restricted part that was merged back stays with its own readers": `a.grid event.report m1 restricted=any; a.duty split m1
		a.mayor merge_into m1.event; a.duty amend m1 restricted=informer`,
	"whoever corrects a closed report into an accusation reads it": `citizen report m1; a.duty file_only m1
		a.duty correct m1 restricted=informer`,
	"a merged matter is not offered a late step": `a.cadre petition.receive m1 class=claim; line cut A; a.mayor offer m1
		c.officer recall m1 to=B; a.petition petition.receive m2 class=suggestion; tree merge B; line heal all
		a.petition merge_into m1; a.leader decide m1`,
	"a second recall brings the keys of the second stay": `a.grid errand.receive m1; c.officer recall m1; c.officer recall m1
		a.duty offer m1; b.leader take_over m1; b.duty lack m1; c.officer recall m1`,
	"a second recall brings the key of a note": `a.duty event.register m1; c.officer recall m1 to=B; c.officer recall m1 to=A
		c.officer recall m1 to=B; b.duty note m1; c.officer recall m1 to=A`,
	"a merged accusation outlasts its reader": `a.petition petition.receive m1 accused=a.justice
		a.petition petition.receive m2 accused=a.justice; a.petition merge_into m2; staff leave a.petition by=nobody; time pass 1h`,
	"a kind without notes offers no erasure": "a.justice clause.add m1; a.mediator close m1; a.leader erase m1",
	"the event for a cry stays when its case moves": `a.duty mediation.register m1; a.justice hand_receipt m1; citizen follow m1 cry=yes
		a.justice accept m1; a.mayor offer m1; b.leader take_over m1`,
	"a cry on a restricted case is restricted": `a.duty mediation.register m1; a.justice hand_receipt m1; a.justice accept m1
		citizen follow m1 cry=yes; time pass 1m`,
	"a cry on an informer's case is restricted": `a.duty mediation.register m1; a.justice hand_receipt m1; a.justice accept m1
		a.justice amend m1 restricted=informer; citizen follow m1 cry=yes; time pass 1m`,
	"a cry on an accusation is restricted": `a.petition petition.receive m1; a.petition hand_receipt m1
		a.petition register m1 class=accusation accused=a.mayor; citizen follow m1 cry=yes; time pass 1m`,
	"an instruction that crossed an offer can be read": `citizen report m1; line cut A; c.officer instruct m1; a.duty offer m1
		a.duty accept m1 restricted=sexual; line heal all; b.duty take_over m1`,
	"a unit's accusation keeps somebody who knows the reporter": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.grid
		a.grid amend m1 restricted=informer; time pass 1m`,
	"a unit's accusation of the desk keeps somebody else": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.grid
		a.grid amend m1 restricted=informer accused=a.duty; time pass 1m`,
	"an offered accusation keeps a handler": `a.cadre petition.receive m1 class=suggestion; a.leader offer m1
		a.petition register m1 class=any; a.petition accept m1 assigned=a.grid; time pass 1m`,
	"an update that a cancellation overtook revives no old warning": `weather warn province; time pass 192h
		weather warn province delayed=yes; weather warn county colour=blue; weather cancel province`,
	"an informer's case is no accusation of its own": `a.duty petition.receive m1 class=claim; a.petition register m1; a.leader mediate m1
		a.petition amend m1 class=accusation accused=a.duty; a.mediator amend m1.mediation restricted=informer`,
	"an undo that would end an accusation is not offered": "citizen report m1; a.duty accept m1 restricted=informer; a.duty undo m1",
	"a unit's draft is no reply": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.station; time pass 400h
		a.station reply m1`,
	// Notes are stored in the order of the boxes' keys, so it takes both directions to find the wrong order.
	"the county's correction of a digest follows the township's": `a.mediator mediation.register m1; a.justice correct_digest m1
		a.justice accept m1 violence_check=none; a.mayor offer m1 to=C; c.justice take_over m1; c.leader correct_digest m1; time pass 1m`,
	"a township's correction of a digest follows the county's": `a.mediator mediation.register m1
		a.justice accept m1 violence_check=none; a.mayor offer m1 to=C; c.justice take_over m1; c.leader correct_digest m1
		c.officer recall m1 to=A; a.justice correct_digest m1`,
	"late words are dismissed in the form of the step": `a.grid hazard.found m1; a.leader offer m1; line cut A; a.duty amend m1
		b.leader take_over m1; c.officer recall m1; line heal all; a.duty adopt m1 quote=dismiss; time pass 1m`,
	"the type of a case is no wording of its digest": `a.petition petition.receive m1 class=suggestion; a.duty register m1 type=0904
		a.petition mediate m1; a.mayor withhold_digest m1.mediation`,
	"a card from behind a cut is lifted after a handover": `a.cadre event.register m1; a.duty dispatch m1; a.duty offer m1; line cut A
		b.duty take_over m1; time pass 192h; line heal all`,
	"a recall strands no accusation": `c.officer event.register m1 urgency=emergency; c.officer amend m1 restricted=informer
		c.officer start m1; c.officer recall m1`,
	"a result stays with its township when the matter returns by a merger": `a.grid event.report m1; a.duty accept m1
		a.duty resolve m1; time pass 192h; a.duty offer m1; b.duty take_over m1; tree merge B`,
	"a correction leaves a reader": `citizen report m1 wish=legal_aid; a.justice withdraw m1
		a.justice correct m1 restricted=informer`,
	"a receipt keeps its first result":   "citizen report m1; a.duty accept m1; a.duty resolve m1; a.duty reopen m1; a.duty resolve m1",
	"a receipt hides the desk's summary": "a.duty event.register m1; a.duty hand_receipt m1",
	"a silent merge keeps no promise": `citizen report m1; a.duty event.register m2; a.duty merge_into m1 silent=yes
		a.duty resolve m2 silent=yes; a.duty send_answer m2`,
	"a silent conversion keeps no promise": "citizen report m1; a.duty to_petition m1 silent=yes",
	"a silent filing keeps no promise":     "citizen report m1; a.duty file_only m1 silent=yes; a.duty send_answer m1",
	"a unit's words wait for the desk": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.station; a.station sign m1
		a.station reply m1; a.station resolve m1; a.duty verify m1`,
	"the hotline gets only the checked answer": `hotline ticket m1; a.duty accept m1; a.duty dispatch m1 to=A.station; a.station sign m1
		a.station resolve m1; a.duty verify m1`,
	"a closed petition is reviewed and sent back": `a.petition petition.receive m1 class=suggestion; a.petition register m1
		a.petition accept m1; a.petition reply m1; a.petition serve m1; a.petition close m1; a.petition request_review m1
		a.petition refer_review m1; c.officer decide_review m1 _decision=remand; a.petition reply m1; a.petition request_review m1`,
	"a petition is cancelled, mediated and withdrawn": `a.petition petition.receive m1 class=suggestion; a.petition register m1
		a.petition cancel m1; a.petition reinstate m1; a.petition mediate m1; a.petition withdraw m1; time pass 1h`,
	"a step that is taken again keeps its number": `a.duty event.register m1; a.duty to_petition m1; a.petition offer m1.petition to=C
		line cut A; c.petition return_offer m1.petition; a.petition register m1.petition; line heal all
		a.petition register m1.petition; time pass 1h`,
	"authors read the names in a step that lost": `a.duty mediation.register m1; a.justice accept m1; a.justice offer m1 to=C
		line cut A; c.officer return_offer m1; a.justice file m1 document=investigation_record; line heal all`,
	"a restriction leaves a reader where the matter is": `c.justice legal_aid.apply m1; c.justice pass m1; c.officer recall m1 to=B
		b.duty grant m1; b.duty amend m1 restricted=informer`,
	"a converted emergency stays in sight": `a.duty event.register m1 urgency=emergency; a.duty to_mediation m1
		a.duty event.register m2; a.duty to_mediation m2; a.duty amend m2 urgency=emergency`,
	"a conversion beside a unit's work can be taken back": `citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.station
		a.duty to_mediation m1; a.duty come_back m1; a.duty to_petition m1
		a.petition register m1.petition class=accusation accused=a.mayor; time pass 1h`,
	"a part is protected with its call": `citizen report m1; a.duty split m1 to=A.station; a.duty amend m1.event restricted=minor
		office finish m1; office finish m1.event; time pass 1h`,
	"nothing is converted without its text": "a.mediator event.report m1; line cut A; c.officer recall m1 to=B; b.duty to_legal_aid m1",
	"the list of typical cases follows a restriction": `a.justice mediation.register m1; a.justice withdraw m1; a.justice retell m1
		a.leader issue m1.typical_case; time pass 1h; a.justice amend m1 restricted=minor`,
	"a cry follows its matter": `citizen report m1; line cut A; c.officer recall m1 to=B; citizen follow m1 cry=yes; line heal all
		time pass 1h`,
	"a cry outlasts its matter": `citizen report m1 cry=yes; a.duty accept m1; a.duty resolve m1; citizen follow m1 act=rate cry=yes
		office finish m1; citizen follow m1 cry=yes; time pass 4h`,
	"a cry rings when merged or held": `citizen report m1; a.duty event.register m2; a.duty merge_into m1; citizen follow m1 cry=yes
		citizen report m3 confidential=yes cry=yes; citizen follow m3 cry=yes; citizen report m4 wish=legal_aid cry=yes`,
	"a letter gains no later number": `a.cadre petition.receive m1; a.petition withdraw m1; a.petition reinstate m1
		a.petition register m1; time pass 1m`,
	"a lesser warning opens its event with the gravest words": `weather warn province colour=orange
		a.duty accept province accused=a.mayor restricted=informer; weather warn county colour=yellow; time pass 1m`,
	"a notice ignores a record that is filed later": `a.justice mediation.register m1; a.justice accept m1
		a.justice file m1 document=end_notice; a.justice file m1 document=mediation_record; time pass 1m`,
	"a reporter links to a restricted case": `a.grid event.report m1; a.cadre mediation.register m2; a.justice accept m2
		a.justice assign m2 assigned=a.grid; a.grid link m1; time pass 1m`,
	"a signed agreement stays": `a.justice mediation.register m1; a.justice accept m1; a.justice draft_agreement m1 agreed_amount=any
		a.justice agree_written m1; a.justice parties m1; a.justice pay_part m1; a.justice file m1 document=agreement
		a.justice drop_correction m1; a.justice file m1 document=agreement; a.justice sign_correction m1; a.justice breach m1
		a.justice mediate_again m1; a.justice draft_agreement m1; a.justice agree_written m1; office finish m1`,
	"a self-check can be brought to an end": "a.leader self_check.check m1; office finish m1",
	"a second call is separated after the first has ended": `a.duty event.register m1; a.duty call_again m1; a.duty file_only m1
		a.duty unmerge_from m1.call; a.duty amend m1.call restricted=informer`,
	"a merge can be undone only while both matters are here": `a.duty event.register m1; a.duty event.register m2; a.duty merge_into m1
		a.mayor unmerge_from m1; a.duty merge_into m1; c.officer recall m2; a.duty unmerge_from m1`,
	"an accusation covers the call that it came from": `a.duty event.register m1; a.duty to_petition m1
		a.petition register m1.petition class=accusation accused=a.mayor; time pass 1h`,
	"a restriction covers a duplicate": `a.cadre event.register m1; a.duty event.register m2; a.duty merge_into m1
		a.duty amend m2 restricted=informer accused=a.cadre; time pass 1h`,
	"a restriction covers a response": "a.duty event.register m1; a.duty respond m1; a.duty amend m1 restricted=minor; time pass 1h",
	"a restriction covers a typical case": `a.justice mediation.register m1; a.justice withdraw m1; a.justice retell m1
		a.leader issue m1.typical_case; a.justice amend m1 restricted=minor; time pass 1h`,
	"an errand withholds the reporter": "hotline ticket m1; a.duty to_errand m1; time pass 1h",
	"a title withholds the reporter":   "citizen report m1; a.duty accept m1; a.duty dispatch m1 to=A.village; time pass 1h",
	"a late restriction holds": `a.duty event.register m1; a.duty dispatch m1 to=A.village; line cut A; c.officer recall m1
		a.duty amend m1 restricted=informer accused=a.cadre; line heal all`,
	"erasure reaches a response": `a.duty event.register m1; a.duty respond m1; a.duty file_only m1; a.leader erase m1 _reason=request
		a.mayor agree_to_erase m1; time pass 192h`,
	"the county recalls a matter": "a.duty event.register m1; c.officer recall m1; c.officer note m1",
	"a matter that is offered does not close by itself": `a.grid event.record m1; a.duty offer m1; a.duty verify m1; time pass 192h
		a.duty withdraw_offer m1`,
	"a broken agreement stays in an inbox": `a.justice mediation.register m1; a.justice accept m1; a.justice draft_agreement m1
		a.justice agree_written m1; a.justice breach m1; office finish m1`,
	"a case ends as a mistake and its call comes back": `a.duty event.register m1; a.duty to_mediation m1; a.justice cancel m1.mediation
		time pass 1m; a.duty dispatch m1; office finish m1`,
	"a case ends by going back to its referrer": `a.duty mediation.register m1; a.justice accept m1; a.justice send_back m1
		a.duty event.register m2; a.duty to_mediation m2; a.justice send_back m2.mediation; time pass 1m; a.duty dispatch m2; time pass 1h`,
	"a recalled matter reaches the county's inbox":    "a.duty event.register m1; a.duty dispatch m1; c.officer recall m1; office finish m1",
	"a hazard that fails its check stays in an inbox": "a.grid hazard.found_fixed m1; a.duty fail m1; time pass 1h",
	"a recalled matter does not fall back to its village": `a.cadre event.register m1; a.cadre self_resolve m1
		c.officer recall m1 to=C; c.leader reopen m1; time pass 1h`,
	"an errand is not recalled to a county that runs none": "a.cadre errand.receive m1; c.officer recall m1; time pass 1h",
	"an accusation keeps a reader who can act": `a.petition petition.receive m1 accused=a.station; a.petition register m1
		a.petition transfer m1 assigned=a.mediator`,
	"a warning that the county took over follows its issuer": `weather warn county colour=blue; weather publish all; c.officer recall county
		line cut A; weather warn county colour=blue; line heal all; weather warn county; weather cancel county`,
	"an accusation hides neither a warning nor its rise": `weather measure gauge metres=1; weather publish all
		a.duty amend gauge accused=a.station restricted=informer; weather measure gauge`,
	"an emergency that a leader merges stays one": `a.duty event.register m1 urgency=emergency; a.grid event.report m2
		a.leader merge_into m1; time pass 1m`,
	"a late unit cannot lower the urgency": `a.duty event.register m1 urgency=urgent; a.duty dispatch m1 to=A.station; a.station sign m1
		time pass 100h; a.station amend m1 urgency=low`,
	"the desk acts for a unit and takes a matter back": `a.duty event.register m1 urgency=emergency; a.duty dispatch m1 to=A.station
		a.duty sign m1; a.duty take_back m1; a.duty dispatch m1 to=A.station; a.duty sign m1; a.duty arrive m1; a.duty resolve m1`,
	"a card gets its answer": `a.duty event.register m1; a.duty dispatch m1 to=A.station; a.leader card m1; time pass 100h
		a.station answer_card m1; office finish m1`,
	"an inspector orders their own finding": "a.station hazard.found m1; a.station order_own m1; office finish m1",
	"a response follows its warning after a unit has left": `weather warn county colour=yellow; a.duty respond county
		weather warn province; a.cadre assist_done county.incident; weather cancel province`,
	"a unit that leaves a response blocks nobody": `citizen report m1 cry=yes; a.duty respond m1
		a.cadre assist_done m1.incident; a.cadre note m1.incident; a.cadre arrive m1.incident`,
	"a recalled receipt keeps the answers of its errand": `citizen report m1; a.duty to_errand m1; a.duty lack m1.errand
		c.officer recall m1; time pass 1h`,
	"a recalled receipt keeps the answers of an errand alongside": `citizen report m1 cry=yes; a.duty to_errand m1
		a.duty lack m1.errand; c.officer recall m1; time pass 1h`,
	"a recalled receipt keeps the answers of its part": `citizen report m1; a.duty split m1; a.duty reply m1.event
		c.officer recall m1; time pass 1h`,
	"an erased matter does not quote its successor": `hotline ticket m1; a.duty to_petition m1; a.petition withdraw m1.petition
		a.leader erase m1; a.mayor agree_to_erase m1; time pass 192h`,
	"the desk withdraws the offer of its own accusation": `a.duty legal_aid.apply m1; a.duty offer m1
		a.duty amend m1 restricted=informer; office finish m1`,
	"the county numbers a recalled case of a township's committee": `a.station mediation.register m1; a.station mediation.register m2
		c.officer recall m2; a.mediator accept m1; c.justice accept m2`,
	"a project of the county is in an inbox": "c.leader project.plan m1; time pass 1h",
}

func TestRegressions(t *testing.T) {
	t.Parallel()
	for name, text := range regressions {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			expectNoFailure(t, text, append(routeSet{"listRegisterEntries"}, everydayRoutes...))
		})
	}
}

func TestAnEndedAccusationIsLentAndComesBack(t *testing.T) {
	t.Parallel()
	run(t, "lent", everydayRoutes, func(w *world) {
		w.playAll(t, endedAccusation)
		readers := func() []string { return w.matter("m1").record().List(domain.FieldAssigned) }
		own := readers()
		if w.playAll(t, "staff away a.duty; time pass 26h"); slices.Equal(readers(), own) {
			t.Error("nobody stands in")
		}
		if w.playAll(t, "time pass 192h; time pass 192h"); !slices.Equal(readers(), own) || !w.matter("m1.errand").isOpen() {
			t.Error("it has not come back while its errand is open")
		}
	})
}

func TestALentAccusationComesBackAfterItsComplaintHasEnded(t *testing.T) {
	t.Parallel()
	for _, ending := range []string{"staff back a.duty; time pass 1m", "a.duty2 correct m1; time pass 192h; time pass 192h"} {
		run(t, "lent", everydayRoutes, func(w *world) {
			w.playAll(t, endedAccusation+"; staff away a.duty days=14; time pass 1m; office finish m1.errand; time pass 1m")
			m, owner, standIn := w.matter("m1"), w.person("a.duty"), w.person("a.duty2")
			if w.matter("m1.errand").isOpen() || standIn.open(m).ID == "" {
				t.Fatal("the errand should have ended while the stand-in reads the accusation")
			}
			if w.playAll(t, ending); standIn.open(m).ID != "" || owner.open(m).ID == "" {
				t.Errorf("it has not come back after %q", ending)
			}
		})
	}
}

func TestAStandInReadsAnInheritedAccusationOnlyDuringTheAbsence(t *testing.T) {
	t.Parallel()
	run(t, "stand-in", everydayRoutes, func(w *world) {
		w.playAll(t, acceptedUnderAccusation)
		colleague, m := w.person("a.mediator").hireLike("a.colleague"), w.matter("m1.mediation")
		for _, ending := range []string{"staff back a.mediator", "time pass 192h"} {
			w.playAll(t, "staff away a.mediator days=3")
			standIn := w.person("a.mediator2")
			if standIn.open(m).ID == "" || colleague.open(m).ID != "" || w.person("a.justice").open(m).ID != "" {
				t.Error("the stand-in does not read the case, or others do too")
			}
			if !standIn.finds(m) || colleague.finds(m) {
				t.Error("the search does not follow the absence")
			}
			if w.playAll(t, ending); standIn.open(m).ID != "" || standIn.finds(m) {
				t.Errorf("the stand-in still reads the case after %q", ending)
			}
		}
	})
}

func TestThePlaceOfARestrictedEventIsForThoseWhoRespond(t *testing.T) {
	t.Parallel()
	o := run(t, "place", everydayRoutes, func(w *world) {
		w.playAll(t, "citizen report m1; a.duty amend m1 place=any; a.duty respond m1; a.duty amend m1 restricted=any")
		w.playAll(t, "a.leader phoned m1.incident")
		for who, want := range map[string]bool{"a.duty": true, "a.cadre": true, "a.grid": true, "c.officer": false, "c.petition": false} {
			page := w.person(who).must("GET", w.matter("m1.incident").path(""), nil, nil).Body.String()
			if got := slices.ContainsFunc(w.markersIn(page), func(k *marker) bool { return k.path == "place" }); got != want {
				t.Errorf("%s reads the place: %v", who, got)
			}
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestAnOfficeIsToldOfItsLostStepAfterARestriction(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `b.grid event.report m2; b.grid self_resolve m2; b.duty offer m2; line cut A
		b.duty amend m2 restricted=sexual; a.duty return_offer m2; b.duty withdraw_offer m2; line heal all`, routeSet{"listDecisions"})
}

func TestAnEndedAccusationIsHandedOverForGood(t *testing.T) {
	t.Parallel()
	o := run(t, "handed over", everydayRoutes, func(w *world) {
		w.playAll(t, endedAccusation+"; staff leave a.duty by=self")
		if readers := w.matter("m1").record().List(domain.FieldAssigned); !slices.Equal(readers, []string{w.person("a.duty").id}) {
			t.Errorf("its readers are %v", readers)
		}
		if w.playAll(t, "office finish m1.errand"); w.matter("m1.errand").isOpen() {
			t.Error("the successor cannot finish the errand")
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestAnEventSaysHowToCloseItWithoutItsAccusedHelper(t *testing.T) {
	t.Parallel()
	for accused, shutOut := range map[string]bool{"a.mediator": true, "a.mayor": false} {
		run(t, accused, everydayRoutes, func(w *world) {
			w.playAll(t, `a.duty event.register m1; a.duty assist m1; a.duty to_petition m1
				a.petition amend m1.petition class=accusation accused=`+accused+"; a.duty resolve m1; a.duty verify m1")
			m := w.matter("m1")
			says := func() bool {
				var page api.Record
				w.person("a.duty").must("GET", m.path(), nil, &page)
				return slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return n.ID == "helper_shut_out" })
			}
			if says() != shutOut {
				t.Errorf("with %s accused, the page says that the helper is shut out: %v", accused, !shutOut)
			}
			if w.playAll(t, "a.duty amend m1 restricted=informer accused="+accused); says() {
				t.Error("the page still asks for the amendment")
			}
			if w.playAll(t, "a.duty close m1"); m.isOpen() || len(w.failures) > 0 {
				t.Errorf("it does not close: %v", w.failures)
			}
		})
	}
}

func TestCorrectingTheSourceReleasesNoReporter(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, "hotline ticket m1; a.duty to_errand m1; a.duty amend m1 source=iot",
		append(routeSet{"getPaperFile", "search"}, everydayRoutes...))
}

func TestCorrectingTheSourceEndsNoHold(t *testing.T) {
	t.Parallel()
	const held = "citizen report m1 confidential=yes; "
	o := replay(t, parse(t, held+"a.duty amend m1 source=iot"), everydayRoutes)
	if len(o.failures) > 0 || !strings.Contains(o.refusal, "still_held") {
		t.Errorf("the correction should be refused: %s%v", o.refusal, o.failures)
	}
	expectNoFailure(t, held+"a.duty amend m1 restricted=informer accused=a.cadre source=iot; time pass 1m", everydayRoutes)
}

func TestACancelledCaseTakesNoMeeting(t *testing.T) {
	t.Parallel()
	const cancelled = "a.mediator mediation.register m1; a.justice cancel m1; "
	if o := replay(t, parse(t, cancelled+"a.justice correct m1 sessions=any"), everydayRoutes); !strings.Contains(o.refusal, "mistaken") {
		t.Errorf("the meeting should be refused: %s%v", o.refusal, o.failures)
	}
	expectNoFailure(t, cancelled+"a.justice correct m1", everydayRoutes)
}

func TestLeadersReadACaseWhoseOnlyHandlerIsAccused(t *testing.T) {
	t.Parallel()
	o := run(t, "accused", everydayRoutes, func(w *world) {
		w.playAll(t, `a.justice mediation.register m1; c.officer recall m1; c.justice accept m1; c.justice offer m1 to=B
			b.leader take_over m1; b.cadre event.register m2; b.cadre to_mediation m2; b.cadre resolve m2
			b.justice merge_into m2.mediation; b.duty amend m2 accused=b.justice restricted=informer`)
		asks := func(who, name string) bool {
			var page api.Record
			w.person(who).must("GET", w.matter(name).path(), nil, &page)
			return slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return n.Urgent && strings.Contains(n.Text, "都应当回避") })
		}
		if !asks("b.leader", "m1") || !asks("b.duty", "m2") {
			t.Error("the pages do not ask for another handler")
		}
		next := w.person("b.justice").hireLike("b.justice2")
		if w.settle(); len(next.offers(w.matter("m1"))) == 0 || w.person("b.leader").open(w.matter("m1")).ID != "" || asks("b.duty", "m2") {
			t.Error("the case has not gone from the leaders to the second justice officer")
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestAnAccusationStrandsNoOffer(t *testing.T) {
	t.Parallel()
	h := parse(t, "a.justice legal_aid.apply m1; a.duty offer m1; a.justice amend m1 restricted=informer; office finish m1")
	if o := replay(t, h, everydayRoutes); len(o.failures) > 0 || o.skipped.String() != h[2:3].String() {
		t.Errorf("only the restriction should be refused:\n%s%v", o.skipped, o.failures)
	}
}

func TestRecallOfAnAccusation(t *testing.T) {
	t.Parallel()
	histories := map[string]string{ // by the record that accuses
		"m1":       "c.officer event.register m1",
		"m1.event": "c.officer event.register m1; c.officer split m1",
	}
	for accusation, history := range histories {
		for accused, refusal := range map[string]string{"B": "", "A": "accused", "": "not_asked"} {
			name := accusation + " accuses " + accused
			o := run(t, name, noRoutes, func(w *world) {
				for _, m := range parse(t, history) {
					w.play(m)
				}
				m, officer := w.matter("m1"), w.person("c.officer")
				a, fields := w.matter(accusation), object{"restricted": "informer"}
				if accused != "" {
					fields["accused"] = []string{w.box(accused).code}
				}
				officer.must("POST", a.path("/steps/amend"), object{"seen": officer.open(a).Version, "note": "系举报", "fields": fields,
					"inputs": object{"reason": "supplement"}}, nil)
				w.settle()
				body := object{"seen": officer.open(m).Version, "note": "属地办理", "inputs": object{"to": w.box("A").code, "reason": "other"}}
				answer := officer.call("POST", m.path("/steps/recall"), body, nil).Body.String()
				w.settle()
				stays, handled := m.record().Custodian == w.box("C").code, w.person("a.duty").open(m).Sight == "team"
				if refused := refusal != ""; stays != refused || handled == refused || refused && !strings.Contains(answer, `"code":"`+refusal) {
					t.Errorf("%s: it stays: %t, the township's desk has it: %t\n%.500s", name, stays, handled, answer)
				}
			})
			if len(o.skipped)+len(o.failures) > 0 {
				t.Errorf("%s: %s%s%v", name, o.skipped, o.refusal, o.failures)
			}
		}
	}
}

func TestTheTimelineSaysWhyAStaleCardWasLifted(t *testing.T) {
	t.Parallel()
	o := run(t, "card", noRoutes, func(w *world) {
		for _, m := range parse(t, regressions["a card from behind a cut is lifted after a handover"]) {
			w.play(m)
		}
		w.settle()
		page := w.person("b.duty").call("GET", w.matter("m1").path(""), nil, nil).Body.String()
		if !strings.Contains(page, "断网期间此件不归发牌单位办理") || strings.Contains(page, "放假") {
			t.Error(page)
		}
	})
	if len(o.skipped)+len(o.failures) > 0 {
		t.Errorf("%s%s%v", o.skipped, o.refusal, o.failures)
	}
}

// TestARecalledReceiptGetsNoKeysOfARestrictedPart looks at the grants themselves, since no page shows which keys a box holds.
func TestARecalledReceiptGetsNoKeysOfARestrictedPart(t *testing.T) {
	t.Parallel()
	for ending, want := range map[string]bool{
		"a.duty reply m1.event": true,
		"a.duty dispatch m1.event to=A.station; a.duty amend m1.event restricted=minor; a.station reply m1.event": false,
	} {
		moves := parse(t, "citizen report m1; a.duty split m1; c.officer recall m1; "+ending)
		o := run(t, "keys", noRoutes, func(w *world) {
			for _, m := range moves {
				w.play(m)
			}
			isGrant := func(e domain.Entry) bool { return e.Effect == domain.GrantContent }
			if got := slices.ContainsFunc(w.matter("m1.event").record().Appended, isGrant); got != want {
				t.Errorf("%s: the keys were granted: %t, want %t", ending, got, want)
			}
		})
		if len(o.skipped)+len(o.failures) > 0 {
			t.Errorf("%s: %s%s%v", ending, o.skipped, o.refusal, o.failures)
		}
	}
}

// A box that restarts forgets which keys it owes, and 35a668dc never noted these.
func TestAForgottenKeyOfALateStepIsGranted(t *testing.T) {
	t.Parallel()
	o := run(t, "forgotten", everydayRoutes, func(w *world) {
		w.playAll(t, `b.station event.report m1; b.duty offer m1; line cut A; a.leader take_over m1; a.duty amend m1 note=yes
			c.officer recall m1`)
		a := w.box("A")
		a.cut = false
		w.replicate()
		debts := &a.Ledger.County.Debts
		if len(debts.List()) == 0 {
			t.Fatal("there is no debt to forget")
		}
		for _, debt := range debts.List() {
			debts.Settle(debt)
		}
		w.settle()
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestALostCorrectionReachesTheCustodianAndProtects(t *testing.T) {
	t.Parallel()
	o := run(t, "lost", everydayRoutes, func(w *world) {
		w.playAll(t, lostTakeover+"a.duty correct m1 restricted=informer accused=c.leader; line heal all")
		m := w.matter("m1")
		for _, name := range []string{"a.duty", "c.officer"} {
			cards := w.person(name).must("GET", "/decisions", nil, nil).Body.String()
			if !strings.Contains(cards, "办结后更正") {
				t.Errorf("%s is not shown the correction", name)
			}
		}
		if w.person("c.leader").open(m).ID != "" {
			t.Error("the accused reads the matter")
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestADuplicateOpensAgainWhenALateMergeIsDecided(t *testing.T) {
	t.Parallel()
	o := run(t, "duplicate", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty event.register m2; a.cadre event.record m3; a.duty reopen m3; a.duty merge_into m3; hotline ticket m5
			line cut A; a.duty merge_into m5; c.officer recall m2; a.duty unmerge_from m5; a.duty to_petition m5
			a.petition amend m5.petition class=any; line heal all`)
		if w.matter("m3").reader() != nil {
			t.Error("the duplicate is read while it may belong to an accusation")
		}
		if w.playAll(t, "c.officer decide m2; c.officer decide m2"); w.matter("m3").reader() == nil {
			t.Error("nobody reads the duplicate after the decision")
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestTheNumberOfADismissedStepFindsItsMatter(t *testing.T) {
	t.Parallel()
	o := run(t, "number", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty mediation.register m1; line cut A; c.officer recall m1 to=B; a.justice file m1; a.mediator accept m1
			line heal all; b.justice adopt m1; b.leader adopt m1 quote=dismiss`)
		m, p := w.matter("m1"), w.person("b.justice")
		w.check(p.box.index.CatchUp(t.Context(), indexing.Source(p.box.Inside())))
		if !strings.Contains(p.must("POST", "/search", object{"q": m.numbers[0]}, nil).Body.String(), m.id) {
			t.Errorf("a search for %s does not find the case", m.numbers[0])
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestAWrongClockDoesNotDecideWhichTextALateErasureDestroyed(t *testing.T) {
	t.Parallel()
	for _, ahead := range []string{"A", "C"} {
		o := run(t, ahead, noRoutes, func(w *world) {
			w.playAll(t, "a.mediator mediation.register m1; line cut A")
			w.box(ahead).Time.Add(time.Hour)
			w.playAll(t, `a.mediator note m1; a.mediator cancel m1; a.leader erase m1; a.justice agree_to_erase m1; c.officer recall m1
				c.justice note m1; time pass 192h; line heal all`)
			r, stranger := w.matter("m1").record(), w.box("B")
			notes := filter(r.Appended, func(e domain.Entry) bool { return e.Step == "note" && e.Actor.Organisation == r.Custodian })
			if stranger.Ledger.RequireKeys(r.ID, r.Sealed) != nil {
				t.Errorf("with the clock of %s ahead, a box waits for keys that are destroyed", ahead)
			}
			if err := stranger.Ledger.RequireKeys(r.ID, notes[len(notes)-1].Sealed); !fixture.RefusedAs(err, "key_awaited") {
				t.Errorf("with the clock of %s ahead, a box takes a later note for destroyed: %v", ahead, err)
			}
		})
		if len(o.failures) > 0 {
			t.Error(o.failures)
		}
	}
}

func TestACaseThatWasErasedLateCanBeWorkedOnAndErasedAgain(t *testing.T) {
	t.Parallel()
	o := run(t, "erased", everydayRoutes, func(w *world) {
		w.playAll(t, lateErasure)
		m, a := w.matter("m1"), w.person("a.leader").box
		w.storesAreWhole()
		w.custodianHasKeys(m)
		if cards := w.person("c.justice").must("GET", "/decisions", nil, nil).Body.String(); !strings.Contains(cards, "无法恢复") {
			t.Error("the card does not say that the erasure had an effect")
		}
		if r := m.record(); w.box(r.Custodian).Ledger.RequireKeys(r.ID, r.Sealed) != nil {
			t.Error("the county waits for keys that are destroyed")
		}
		w.playAll(t, "c.justice note m1")
		r, stranger := m.record(), w.person("b.duty").box
		note := first(r.Appended, func(e domain.Entry) bool { return e.Step == "note" && e.Actor.Organisation == r.Custodian }).Sealed
		if err := stranger.Ledger.RequireKeys(r.ID, slices.Concat(r.Sealed, note)); !fixture.RefusedAs(err, "key_awaited") {
			t.Errorf("a box without the key to a later note takes it for destroyed: %v", err)
		}
		w.playAll(t, "c.justice adopt m1; c.justice adopt m1; c.leader erase m1; c.justice agree_to_erase m1; time pass 192h")
		erasedAt := m.record().Steps[len(m.record().Steps)-1].At
		if at, done, err := a.Ledger.Store.Erased(m.record().ID); !m.at(a).Erased || !done || at < erasedAt {
			t.Errorf("the township did not destroy its keys again: %v", err)
		}
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}

func TestAnIssuedTypicalCaseIsForTheWall(t *testing.T) {
	t.Parallel()
	o := run(t, "issued", routeSet{"getWall"}, func(w *world) {
		w.playAll(t, `a.mediator mediation.register m1 assigned=a.mediator; a.mediator accept m1 violence_check=none
			a.justice draft_agreement m1; a.justice agree_written m1; a.mediator retell m1; a.leader issue m1.typical_case`)
		admin := w.box("A").person(domain.RoleSystemAdmin)
		var wall api.WallSnapshot
		admin.must("GET", "/wall/snapshot", nil, &wall) // A job prepares what a wall has asked for.
		w.playAll(t, "time pass 1m")
		if admin.must("GET", "/wall/snapshot", nil, &wall); wall.Outlook == nil || wall.Outlook.Example == nil {
			t.Errorf("the wall shows no typical case: %+v", wall.Outlook)
		}
	})
	for _, f := range o.failures {
		t.Errorf("rule %s: %s", f.name, f.detail)
	}
}
