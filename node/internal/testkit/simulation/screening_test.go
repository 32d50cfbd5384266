package simulation

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	pipeline "github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// These tests write a cry and an accusation into text inputs without marking them. They take the inputs from the catalogue and
// from the OpenAPI document, so a new step or route is covered, or fails here until somebody says why it need not be.

const (
	probeCry        = "救命，有人被困"
	probeAccusation = "举报镇长受贿"
)

// textInputs returns, for each text that a step takes, a function that makes an input with only that text.
func textInputs(kind *domain.Definition, step *domain.Step) map[string]func(string) pipeline.Input {
	all := map[string]func(string) pipeline.Input{}
	isProse := func(f domain.Field) bool {
		return f.Type == domain.TypeText && f.Sensitivity != domain.SenseSecret && (f.Max == 0 || f.Max >= 10) &&
			!oneOf(f.Mask, domain.MaskPhone, domain.MaskIDCard)
	}
	var add func(prefix string, fields []domain.Field)
	add = func(prefix string, fields []domain.Field) {
		for _, f := range fields {
			if add(prefix+f.Key+"/0/", f.Fields); isProse(f) {
				all[prefix+f.Key] = func(text string) pipeline.Input { return pipeline.Input{Fields: object{prefix + f.Key: text}} }
			}
		}
	}
	add("", filter(kind.Fields, func(f domain.Field) bool { return step.Takes(f.Key) || step.Effect == domain.Amend }))
	for _, document := range kind.Documents {
		if step.Effect == domain.FileDocument {
			add("documents/"+document.ID+"/0/", document.Fields)
		}
	}
	for _, f := range filter(step.Inputs, isProse) {
		all["_"+f.Key] = func(text string) pipeline.Input { return pipeline.Input{Inputs: object{f.Key: text}} }
	}
	if step.Note != "" {
		all["note"] = func(text string) pipeline.Input { return pipeline.Input{Note: text} }
	}
	return all
}

// TestEveryTextOfTheCatalogueIsScreened submits each text of each step by itself, and looks at what the pipeline would write.
// Nothing is committed, so no matter has to be in the right state; TestScreeningInHistories covers the rest of the way.
//
//test:long
func TestEveryTextOfTheCatalogueIsScreened(t *testing.T) {
	t.Parallel()
	b := newWorld(t, envelope.Level).box("A")
	user, err := envelope.ParseRecordID(b.person("station").id)
	b.w.check(err)
	p, m := b.Ledger.Policy.Load(), b.Matters
	author := policy.Caller{Subject: domain.Subject{User: user, Grants: p.Accounts[user].Grants}}
	var written []*pipeline.Draft
	screen, seen := m.StepHooks.Screen, errors.New("screened")
	m.StepHooks.Screen = func(message pipeline.Message) (pipeline.FollowUp, error) {
		followUp, err := screen(message)
		if written = message.Drafts; followUp != nil && err == nil {
			var found []*pipeline.Draft
			found, err = followUp(message.Drafts)
			written = slices.Concat(written, found)
		}
		b.w.check(err)
		return nil, seen
	}
	tried := 0
	for _, kind := range p.Kinds() {
		_, ref, _ := p.Kind(kind.ID)
		for i := range kind.Steps {
			step := &kind.Steps[i]
			byPeople := slices.ContainsFunc(step.Roles, func(role string) bool { return oneOf(role, domain.Roles()...) })
			if !byPeople || intake.Of(m).Exempt(kind, step) != "" {
				continue
			}
			for path, input := range textInputs(kind, step) {
				submit := func(text string) {
					d := &pipeline.Draft{Caller: author, Def: kind, Ref: ref, Step: step, Record: pipeline.NewRecordID()}
					in := input(text)
					if step.Note == "required" && in.Note == "" {
						in.Note = topic
					}
					written = nil
					if err := m.Parse(p, d, nil, in); err != nil {
						t.Fatalf("%s.%s %s: %v", kind.ID, step.ID, path, err)
					}
					if _, err := m.Submit(t.Context(), d); !errors.Is(err, seen) {
						t.Fatalf("%s.%s %s: the screening did not see it: %v", kind.ID, step.ID, path, err)
					}
				}
				tried++
				if submit(probeCry); !slices.ContainsFunc(written, func(d *pipeline.Draft) bool { return d.Def.ID == records.KindAlarm }) {
					t.Errorf("%s.%s %s: a cry does not ring", kind.ID, step.ID, path)
				}
				submit(probeAccusation)
				keepers := filter(written, func(d *pipeline.Draft) bool { return strings.Contains(fmt.Sprint(d.Values.Text), probeAccusation) })
				if len(keepers) != 1 || keepers[0] != written[0] {
					t.Errorf("%s.%s %s: an accusation does not stay whole where it was written", kind.ID, step.ID, path)
				} else if step.Effect == domain.Create && oneOf(kind.ID, records.KindEvent, records.KindPetition) && !keepers[0].Held {
					t.Errorf("%s.%s %s: an accusation is not held", kind.ID, step.ID, path)
				}
			}
		}
	}
	if t.Logf("%d text inputs", tried); tried < 500 {
		t.Errorf("only %d text inputs were found", tried)
	}
}

// probe adds a cry or an accusation to one text of a request, and judges what became of it.
type probe struct {
	done  map[string]bool // by route, text and what was added
	words int
}

var typedText = regexp.MustCompile(`"([^"]+)":"` + topic + `[^"]*`)

// insert returns the body with the added words, and what judges the write once it has succeeded.
func (q *probe) insert(p *person, path string, body []byte) (_ []byte, judge func()) {
	var named struct{ Kind, Step string }
	p.box.w.check(json.Unmarshal(body, &named))
	for _, at := range typedText.FindAllSubmatchIndex(body, -1) {
		for _, words := range []string{probeCry, probeAccusation} {
			key := strings.Join([]string{randomPart.ReplaceAllString(path, "/{id}"), named.Kind, named.Step, string(body[at[2]:at[3]]), words}, " ")
			isForAll := string(body[at[2]:at[3]]) == "wording" && words == probeAccusation // Even the mentioned read it.
			if q.done[key] || isForAll || named.Step == "import" ||
				words == probeCry && oneOf(p.role, domain.RoleDutyOfficer, domain.RoleCountyOfficer) {
				continue
			}
			q.words++
			added, rang := fmt.Sprint(words, q.words, "次"), q.alarms(p.box)
			return slices.Concat(body[:at[1]], []byte("。"+added), body[at[1]:]), func() {
				q.done[key] = true
				q.judge(p, key, added, rang)
			}
		}
	}
	return body, func() {}
}

func (q *probe) each(b *box, kind string, visit func(*domain.Record)) {
	b.w.check(b.Ledger.Refresh())
	b.w.check(b.Ledger.EachBetween(records.KeyOf("k", kind), 0, math.MaxInt64, func(r *domain.Record) error { visit(r); return nil }))
}

func (q *probe) alarms(b *box) (n int) {
	q.each(b, records.KindAlarm, func(r *domain.Record) {
		if oneOf(marks.AlarmReason(r), records.ReasonDanger, "emergency") {
			n++
		}
	})
	return n
}

func (q *probe) judge(p *person, key, added string, rang int) {
	b, rules := p.box, p.box.Ledger.Policy.Load()
	var keepers []*domain.Record
	exempt, directs := false, false
	for _, kind := range rules.Kinds() {
		q.each(b, kind.ID, func(r *domain.Record) {
			sealed := slices.Clone(r.Sealed)
			for _, e := range slices.Concat(r.Steps, r.Appended) {
				sealed = append(sealed, e.Sealed...)
			}
			if slices.ContainsFunc(sealed, func(f envelope.SealedField) bool {
				text, err := b.Ledger.Open(r, f)
				return err == nil && strings.Contains(text, added)
			}) {
				keepers, exempt = append(keepers, r), exempt || intake.Of(b.Matters).Exempt(kind, &domain.Step{}) != ""
				directs = directs || p.role == domain.RoleLeader && (status.Runs(kind, r) || records.IsEmergency(r) || kind.ID == records.KindIncident)
			}
		})
	}
	switch {
	case exempt:
	case len(keepers) == 0:
		b.w.t.Logf("%s: the route keeps no such text", key)
	case strings.HasPrefix(added, probeCry):
		if q.alarms(b) == rang && !directs {
			b.w.t.Errorf("%s: a cry does not ring, after:\n%s", key, b.w.history)
		}
	default:
		mayor := b.person("mayor")
		if mayor == nil || mayor == p {
			return
		}
		addresses := []string{"/inbox", "/callouts", "/duty/timeline"}
		for _, r := range keepers {
			addresses = append(addresses, "/records/"+r.ID.String(), "/records/"+r.ID.String()+"/conversation")
		}
		for _, address := range addresses {
			if strings.Contains(mayor.call("GET", address, nil, nil).Body.String(), added) {
				b.w.t.Errorf("%s: the mayor reads an accusation against them at %s, after:\n%s", key, address, b.w.history)
			}
		}
	}
}

// unprobed are the routes with free text that TestScreeningInHistories does not reach.
var unprobed = map[string]string{
	"acceptMediation draftMediationAgreement closeMediation decideMediationCorrection endMediation recordMediationPayment " +
		"recordMediationSession recordMediationWaiver": "Forms of several steps; TestCryInAMediation has one.",
	"addCall":     "Its fields are those of a new event of the catalogue.",
	"reportVisit": "TestCryInAPatrol has it.",
	"requestFile decideFileRequest handOff enterHandoffReceipt reviewDataRequest decideRetention enterInAssessment stepRewards " +
		"announceRecord releaseDigest callOut confirmWaitingDossier": "The text is a field or the note of a step of the catalogue.",
	"previewHouseholds proposeForDraft findSimilar searchFor showScanPage screenTexts countLists listMatters listMatterRows exportList " +
		"proposeWording saveView askForFullExport openPicture getEncryptedHandoffPackage": "It stores no text on a record.",
}

// TestScreeningInHistories plays random histories in which staff add a cry or an accusation to each text that they come upon.
// The other rules do not expect such words, and are not judged.
//
//test:long
func TestScreeningInHistories(t *testing.T) {
	t.Parallel()
	q := &probe{done: map[string]bool{}}
	for seed := uint64(1); seed <= max(*seeds/4, 1); seed++ {
		o := run(t, fmt.Sprint("seed ", seed), noRoutes, func(w *world) {
			w.probe, w.mix = q, &mix{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed, taken: map[string]int{}}
			for range movesPerHistory {
				m := w.nextMove()
				w.mix.taken[m.verb+m.matter]++
				w.play(m)
			}
		})
		for _, f := range filter(o.failures, func(f failure) bool { return strings.HasPrefix(f.name, "0 ") }) {
			t.Errorf("rule %s\n%s\n%s", f.name, f.detail, f.history)
		}
	}
	t.Logf("%d texts were probed", len(q.done))
	for path, id := range routesWithText(t) {
		probed := slices.ContainsFunc(slices.Collect(maps.Keys(q.done)), func(key string) bool {
			return strings.HasPrefix(key, strings.TrimSuffix(path, "{step}")) && (strings.HasSuffix(path, "}") || strings.HasPrefix(key, path+" "))
		})
		listed := slices.ContainsFunc(slices.Collect(maps.Keys(unprobed)), func(ids string) bool { return oneOf(id, strings.Fields(ids)...) })
		if !probed && !listed {
			t.Errorf("%s (%s) takes free text. Have the simulation write one there, or say in unprobed why it need not", id, path)
		}
	}
}

// routesWithText returns the ids of the routes by which staff send free text, by path.
func routesWithText(t *testing.T) map[string]string {
	type schema struct {
		Ref        string `json:"$ref"`
		Properties map[string]struct{ MaxLength int }
	}
	var document struct {
		Components struct{ Schemas map[string]schema }
		Paths      map[string]map[string]struct {
			OperationID string
			RequestBody struct {
				Content map[string]struct{ Schema schema }
			}
			Permission string `json:"x-permission"`
		}
	}
	text, err := os.ReadFile("../../host/httpapi/openapi.json")
	if err == nil {
		err = json.Unmarshal(text, &document)
	}
	if err != nil {
		t.Fatal(err)
	}
	routes := map[string]string{}
	for path, methods := range document.Paths {
		for _, op := range methods {
			byStaff := !oneOf(op.Permission, "system", "accounts", "audit", "session", "key", "none")
			body := document.Components.Schemas[strings.TrimPrefix(op.RequestBody.Content["application/json"].Schema.Ref, "#/components/schemas/")]
			for name, property := range body.Properties {
				if byStaff && (name == "fields" || property.MaxLength >= 200 && !oneOf(name, "seen", "version", "path")) {
					routes[path] = op.OperationID
				}
			}
		}
	}
	return routes
}
