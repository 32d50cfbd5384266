package simulation

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
)

// operation is one of the OpenAPI document. Its requests are made up from what the document says, so nobody has to list it.
type operation struct {
	ID         string `json:"operationId"`
	Permission string `json:"x-permission"`
	Parameters []struct {
		Name, In string
		Required bool
		Schema   *schema
	}
	RequestBody struct {
		Content map[string]struct{ Schema *schema }
	}
	Responses map[string]struct{ Content map[string]json.RawMessage }

	method, path string
	pattern      *regexp.Regexp
	schemas      map[string]*schema
}

type schema struct {
	Ref        string `json:"$ref"`
	Type       any
	Enum       []any
	Minimum    int
	Required   []string
	Properties map[string]*schema
}

func (o *office) readDocument() (all []*operation) {
	var document struct {
		Components struct{ Schemas map[string]*schema }
		Paths      map[string]map[string]*operation
	}
	o.check(json.Unmarshal(o.fetch("/openapi.json").Body.Bytes(), &document))
	for _, path := range slices.Sorted(maps.Keys(document.Paths)) { // A literal part sorts before a parameter.
		for _, method := range slices.Backward(slices.Sorted(maps.Keys(document.Paths[path]))) { // Deleting comes last.
			op := document.Paths[path][method]
			op.schemas = document.Components.Schemas
			all = append(all, op.at(strings.ToUpper(method), path))
		}
	}
	return all
}

func (op *operation) at(method, path string) *operation {
	op.method, op.path = method, path
	op.pattern = regexp.MustCompile("^" + parameter.ReplaceAllString(path, `[^/?]+`) + `(\?|$)`)
	return op
}

func (o *office) operationAt(method, path string) *operation {
	op := first(o.operations, func(op *operation) bool {
		literal, _, _ := strings.Cut(op.path, "{")
		return op.method == method && strings.HasPrefix(path, literal) && op.pattern.MatchString(path)
	})
	if op == nil {
		o.t.Fatalf("the document has no %s %s", method, path)
	}
	return op
}

// bodies are those of the operations that read by POST. Any other operation but a GET counts as a write.
func (o *office) bodies(op *operation, m *matter) []object {
	everything := object{"filter": object{"town": "all"}}
	var ids []string
	for _, m := range o.matters {
		ids = append(ids, m.id)
	}
	switch op.ID {
	case "reveal":
		var all []object
		for _, path := range []string{"reporter_name", "reporter_phone", "place", "petitioners/0/name", "petitioners/0/phone",
			"parties/0/name", "parties/0/phone"} {
			if _, has := m.kind.FieldAt(path); has {
				all = append(all, object{"path": path, "reason": "contact"})
			}
		}
		return all
	case "listMatters":
		return []object{everything, {"filter": object{"queue": "mine"}, "places": true}, {"sort": "title"}}
	case "listMatterRows":
		return []object{{"ids": ids}}
	case "countLists":
		return []object{{"filters": []object{{"town": "all"}, {"village": o.village}, {"kind": "petition"}}}}
	case "exportList":
		return []object{{"title": "台账", "query": everything}}
	case "searchAudit", "exportAudit":
		return []object{{}}
	}
	return nil
}

// probes are the requests by which an operation looks for a text: any that takes q, and those that take a draft's fields.
func (o *office) probes(op *operation, text string) (address string, bodies []any) {
	draft := func(field string) object {
		return object{"kind": "event", "fields": object{"village": o.village, field: text}}
	}
	switch body := op.body(); {
	case strings.Contains(op.path, "{"):
	case op.takes("q") && op.method == "GET":
		return o.addresses(op, nil, map[string][]string{"q": {text}})[0], []any{nil}
	case body == nil:
	case body.Properties["q"] != nil:
		return op.path, []any{object{"q": text}}
	case op.ID == "listMatters":
		return op.path, []any{object{"filter": object{"town": "all", "q": text}}}
	case oneOf(op.ID, "findSimilar", "proposeForDraft", "proposeWording"):
		return op.path, []any{draft("reporter_name"), draft("reporter_phone"), draft("content")}
	}
	return "", nil
}

func (op *operation) takes(name string) bool {
	for _, p := range op.Parameters {
		if p.Name == name {
			return true
		}
	}
	return false
}

func (op *operation) answers(media string) bool { return op.Responses["200"].Content[media] != nil }

func (op *operation) resolve(s *schema) *schema {
	if s != nil && s.Ref != "" {
		return op.schemas[strings.TrimPrefix(s.Ref, "#/components/schemas/")]
	}
	return s
}

func (op *operation) body() *schema {
	return op.resolve(op.RequestBody.Content["application/json"].Schema)
}

// invent makes up the least value that a schema allows.
func (op *operation) invent(s *schema) any {
	switch s = op.resolve(s); {
	case len(s.Enum) > 0:
		return s.Enum[len(s.Enum)-1]
	case s.Type == "object":
		value := object{}
		for _, name := range s.Required {
			value[name] = op.invent(s.Properties[name])
		}
		return value
	case s.Type == "array":
		return []any{}
	case s.Type == "integer":
		return max(s.Minimum, 1)
	case s.Type == "boolean":
		return false
	}
	return topic
}

// values returns what is tried for a parameter. m is nil unless the operation is about a matter.
func (o *office) values(op *operation, name string, s *schema, m *matter) []string {
	listed, _, _ := strings.Cut(op.path, "/{"+name+"}")
	switch {
	case o.things[listed] != nil && listed != op.path:
		return o.things[listed]
	case m != nil && oneOf(name, "id", "record", "entry"):
		return []string{m.id}
	case m != nil && name == "hash":
		if r := m.record(); r != nil && len(r.Files) > 0 {
			return []string{fmt.Sprintf("%x", r.Files[0].Hash[:])}
		}
		return []string{strings.Repeat("0", 64)}
	case m != nil && name == "paper":
		var papers []string
		for _, paper := range m.kind.Papers {
			papers = append(papers, paper.ID)
		}
		return papers
	case m != nil && name == "since":
		return []string{cmp.Or(m.firstVersion, "x")}
	case len(s.Enum) > 0:
		return strings.Fields(strings.Trim(fmt.Sprint(s.Enum), "[]"))
	case s.Type == "boolean":
		return []string{"true"}
	case s.Type == "integer":
		return map[string][]string{"at": {fmt.Sprint(o.now().UnixMilli())}, "from": {fmt.Sprint(start.UnixMilli())}}[name]
	}
	if values, special := parameterValues[op.ID+" "+name]; special {
		return values
	}
	return map[string][]string{"month": {start.Format("2006-01")}, "unit": {o.village, o.station}, "place": {o.village}, "q": {topic},
		"kind": {"event", "petition"}, "type": {"01"}, "register": {"typical_case"}, "figure": {"reported"}, "period": {"week", "month"},
		"step": {"dispatch"}, "asks": {"to"}, "origin": {"https://box.invalid"}}[name]
}

var parameterValues = map[string][]string{
	"takeStep step": {"note"}, "listStepChoices step": {"dispatch", "link", "merge_into"}, "listStepChoices input": {"to", "record"},
	"listRegisterChoices from": {"expert"}, "listReportCases column": {"total"}, "getBriefRemarks period": {"2026-03"},
	"getOpen311 resource": {"requests.json", "servicerequestupdates.json"}, "postOpen311 resource": {"requests.json"},
	"getOpen311Item resource": {"requests"},
}

// addresses returns an operation's address with each value of what it requires, and once more with each optional value.
func (o *office) addresses(op *operation, m *matter, given map[string][]string) []string {
	all, optional := []string{op.path + "?"}, []string{""}
	for _, p := range op.Parameters {
		if p.In == "header" || p.Name == "lang" {
			continue
		}
		values, isGiven := given[p.Name]
		if !isGiven {
			values = o.values(op, p.Name, p.Schema, m)
		}
		var filled []string
		for _, value := range values {
			query := p.Name + "=" + url.QueryEscape(value) + "&"
			for _, address := range all {
				filled = append(filled, map[string]string{"path": strings.Replace(address, "{"+p.Name+"}", url.PathEscape(value), 1),
					"query": address + query}[p.In])
			}
			if !p.Required && !isGiven && p.Name != "record" && op.method == "GET" && (m == nil || slices.Contains(o.tried, m)) {
				optional = append(optional, query)
			}
		}
		if p.Required || isGiven || p.Name == "record" && m != nil {
			all = filled
		}
	}
	var addresses []string
	for _, address := range all {
		for _, query := range optional {
			addresses = append(addresses, strings.TrimRight(address+query, "?&"))
		}
	}
	return addresses
}

// subjects returns the matters about which an operation can be asked, with nil for asking about none.
func (o *office) subjects(op *operation, among []*matter) []*matter {
	listed, _, named := strings.Cut(op.path, "/{id}")
	if named && o.things[listed] == nil || op.takes("record") || op.takes("entry") {
		return append([]*matter{nil}, among...)
	}
	return []*matter{nil}
}

// callers returns those who have the sort of credential that an operation takes.
func callers(op *operation, among []*person) []*person {
	return filter(among, func(p *person) bool { return (p.id == "") == (op.Permission == "key") })
}

// visitReads calls every operation that reads, as each of some people or keys.
func (o *office) visitReads(among []*person) {
	for _, op := range filter(o.visited, func(op *operation) bool { return excuse(neverCalled, op) == "" }) {
		about := o.matters
		if op.answers("application/pdf") || strings.HasPrefix(op.path, "/duty/timeline") { // These are slow.
			about = o.tried
		}
		for _, m := range o.subjects(op, about) {
			for _, address := range o.addresses(op, m, nil) {
				for _, p := range callers(op, among) {
					if op.answers("text/event-stream") {
						o.listen(p, address)
					} else if op.method == "GET" {
						p.ask("GET", address, nil)
					}
					for _, body := range o.bodies(op, m) {
						p.ask(op.method, address, body)
					}
				}
			}
		}
	}
}

// visitNextMonth reads what is only drawn up once a month is over.
func (o *office) visitNextMonth(among []*person) {
	o.pass(start.AddDate(0, 1, 0).Sub(o.now()))
	o.rest()
	o.desk.must("POST", "/reports/"+start.Format("2006-01"), nil, nil)
	o.rest()
	all := o.visited
	o.visited = filter(all, func(op *operation) bool { return op.takes("month") })
	o.visitReads(among)
	o.visitWrites(among)
	o.visited = all
}

// visitWrites calls every other operation, with the least body that it allows. A refusal is an answer too.
func (o *office) visitWrites(among []*person) {
	for _, op := range filter(o.visited, func(op *operation) bool { return op.method != "GET" && excuse(neverCalled, op) == "" }) {
		var body any
		if op.body() != nil {
			body = op.invent(op.body())
		} else if len(op.RequestBody.Content) > 0 {
			body = []byte(topic)
		}
		for _, m := range o.subjects(op, o.tried) {
			for _, address := range o.addresses(op, m, nil) {
				for _, p := range callers(op, among) {
					o.pass(time.Millisecond)
					p.ask(op.method, address, body)
				}
			}
		}
	}
}

// probe looks for a text by every operation that searches, and returns the answers by operation.
func (o *office) probe(p *person, text string) map[string]string {
	answers := map[string]string{}
	for _, op := range filter(o.visited, func(op *operation) bool { return len(callers(op, []*person{p})) > 0 }) {
		address, bodies := o.probes(op, text)
		for _, body := range bodies {
			answers[op.ID] += p.ask(op.method, address, body).Body.String()
		}
	}
	return answers
}

// ask is call with a search index that is current. It waits out the limit on a session's writes, which runs on the real clock.
func (p *person) ask(method, path string, body any) response {
	b := p.box
	b.w.check(b.Ledger.Sync(b.w.t.Context()))
	head, err := b.Ledger.Store.Head()
	if b.w.check(err); b.index.Status().IndexedTo < head {
		b.w.check(b.index.CatchUp(b.w.t.Context(), indexing.Source(b.Inside())))
	}
	for {
		if r := p.call(method, path, body, nil); r.ok() || r.problem.Code != "too_many_writes" {
			return r
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// listen reads what a stream has sent since the history began.
func (o *office) listen(p *person, address string) {
	ctx, hangUp := context.WithCancel(o.t.Context())
	defer hangUp()
	request := httptest.NewRequestWithContext(ctx, "GET", "/api/v1"+address, nil)
	request.Header = p.header.Clone()
	request.Header.Set("Last-Event-ID", "1")
	answer := listener{httptest.NewRecorder(), hangUp}
	p.box.handler.ServeHTTP(answer, request)
	r := response{ResponseRecorder: answer.ResponseRecorder}
	if answer.Code != http.StatusOK {
		o.check(json.Unmarshal(answer.Body.Bytes(), &r.problem))
	}
	o.overheard(p, "GET", address, nil, r)
}

// listener hangs up at the first event. The stream sends all missed ones before it notices.
type listener struct {
	*httptest.ResponseRecorder
	hangUp func()
}

func (l listener) Flush()                         { l.hangUp() }
func (listener) SetWriteDeadline(time.Time) error { return nil }

// readable returns an answer's text with the name of its file. It unpacks archives and reads the text of a PDF.
func (o *office) readable(answer *httptest.ResponseRecorder) string {
	name, err := url.PathUnescape(answer.Header().Get("Content-Disposition"))
	o.check(err)
	body := answer.Body.Bytes()
	if !bytes.HasPrefix(body, []byte("%PDF")) {
		return name + html.UnescapeString(o.unpack(body))
	}
	return name + o.pdfText(body)
}

var (
	pdfStream = regexp.MustCompile(`(?s)/FlateDecode[^>]*>>\s*stream\n(.*?)\nendstream`)
	pdfString = regexp.MustCompile(`(?s)Td \((.*?)\) Tj`)
	unescape  = strings.NewReplacer(`\\`, `\`, `\(`, `(`, `\)`, `)`, `\r`, "\r")
)

// pdfText reads what lib/pdf has set, whose codes are those of the characters. A real reader takes seconds for each file.
func (o *office) pdfText(file []byte) string {
	var text []rune
	for _, stream := range pdfStream.FindAllSubmatch(file, -1) {
		packed, err := zlib.NewReader(bytes.NewReader(stream[1]))
		o.check(err)
		page, err := io.ReadAll(packed)
		o.check(err)
		for _, set := range pdfString.FindAllSubmatch(page, -1) {
			for pair := range slices.Chunk([]byte(unescape.Replace(string(set[1]))), 2) {
				text = append(text, rune(binary.BigEndian.Uint16(pair)))
			}
		}
	}
	if !strings.Contains(string(text), "卷内目录") {
		o.t.Errorf("a PDF file cannot be read: %.100q", string(text))
	}
	return string(text)
}

// excuses are the ids of operations, by the reason.
type excuses map[string]string

func excuse(from excuses, op *operation) string {
	for reason, ids := range from {
		if slices.Contains(strings.Fields(ids), op.ID) {
			return reason
		}
	}
	return ""
}

// judgeCoverage fails for an operation that answered nobody and has no excuse, and for an excuse that is not needed.
func (o *office) judgeCoverage() (problems []string) {
	fonts := pdf.SystemFonts()
	defer func() { o.check(fonts.Close()) }()
	for _, op := range o.visited {
		excused := cmp.Or(excuse(neverCalled, op), excuse(onlyRefused, op)) != "" || op.answers("application/pdf") && fonts.Missing() != nil
		if !o.succeeded[op] && !excused {
			problems = append(problems, op.ID+" answered nobody. Give it what it needs, or say in onlyRefused why it shows no report")
		} else if o.succeeded[op] && excuse(onlyRefused, op) != "" {
			problems = append(problems, op.ID+" needs no excuse")
		}
	}
	for _, ids := range slices.Concat(slices.Collect(maps.Values(neverCalled)), slices.Collect(maps.Values(onlyRefused))) {
		for id := range strings.FieldsSeq(ids) {
			if !slices.ContainsFunc(o.operations, func(op *operation) bool { return op.ID == id }) {
				problems = append(problems, id+" is excused, and does not exist")
			}
		}
	}
	for _, outlet := range filter(otherOutlets, func(outlet string) bool { return !o.reached[outlet] }) {
		problems = append(problems, "nothing left as "+outlet)
	}
	for _, role := range domain.Roles() {
		if !slices.ContainsFunc(o.viewers(), func(p *person) bool { return p.role == role }) {
			problems = append(problems, "nobody has the role "+role)
		}
	}
	return problems
}

// viewers are everybody at A, its keys, the county's desk and its leader, and the desk of another township.
func (o *office) viewers() []*person {
	return slices.Concat(o.keys, filter(o.people, func(p *person) bool {
		return p.box == o.a || oneOf(p.name, "c.officer", "c.leader", "b.duty")
	}))
}

// neverCalled are the operations that the proofs leave alone, unless their history needs one.
var neverCalled = excuses{
	"It needs a real cluster, and is about boxes.": `
		getCounty foundCounty transferCountyLead removeCountyBox moveCountySeat setCountyVote createCountyCode joinCounty raiseLevel
		postponeLevel createCountyToken settleLostDecision getUpgrade installUpgrade stageUpgrade endUpgradePlan planUpgrade`,
	"It needs a real cluster, and carries operations as they are stored, with encrypted texts.": `
		getStick putStick`,
	"It needs a real cluster. The log that it draws on is searched whole.": `
		getSupportBundle getCountySupportBundle`,
	"It would make the box use a made-up address or folder.": `
		putSyslog setClock probeClock tryToken checkSetup trySignIn putSignInWays putGateway tryGateway pairWindow setNightly
		hurryNightly createSystem changeSystem`,
	"It works in the background, on what its caller has uploaded.": `
		checkMoveIn commitMoveIn chooseMoveInList`,
	"It would close an outlet that is still to be visited.": `
		signOut signIn breakGlass lockSession changePassword signOutElsewhere putSignInRules revokeSystemKey renewSystemKey
		approveSystem endWindow switchModule rebuildIndex`,
}

// onlyRefused are the operations that are called and refuse everybody. Their refusals are searched.
var onlyRefused = excuses{
	"It manages accounts or signing in.": `
		createAccount disableAccount enableAccount setGrants passwordAccount resetSecondFactor signOutAccount unlockAccount
		giveCodeAfterProvider confirmSecondFactor renewRecoveryCodes reviewAuditWeek`,
	"It sets a box up, or moves an encrypted file.": `
		found findBackups restoreBackup uploadBackup getBackupCopy answerRestoreReview readWindowStick`,
	"It is about a setting, a register or a map, which holds no report.": `
		setBaseMap removeBaseMap readBaseMap readMapBase getMapOutlines getWallOutlines importOutlines removeOutlines importCalendar
		readHolidayNotice adoptShippedHolidays setDeadlines importDivisions createOrganisation adoptFigures switchShippedDuty
		exportRegister putRegisterForm openArchive changeDisplay deleteDisplay switchDisplay muteDisplay tryDisplay pairDisplay
		setWallEmblem getWallEmblem setLayouts`,
	"It needs a camera, a sensor, a warning, a plan of rounds or a list of households.": `
		tryCamera openPicture listWallCameras getWallStill signal takeWarning getSensorState draftWarning reportVisit beginEvacuation
		tickHousehold`,
	"It is about a mediation case, whose parties are not reporters.": `
		requestFile decideFileRequest readLentFile readLentScan acceptMediation draftMediationAgreement closeMediation
		decideMediationCorrection endMediation recordMediationPayment recordMediationSession releaseDigest draftExample
		addWaitingDossiers confirmWaitingDossier getWaitingDossierPage getHandoffPackage getEncryptedHandoffPackage enterHandoffReceipt
		sendHandoffReceipt stepRewards getRewardSheet recordMediationWaiver`,
	"It needs a picture or a lost file. No marker can be read in a picture; getFile shows who gets an attachment.": `
		getSmallPicture showScanPage getWallPicture declareFileLost`,
	"It takes its caller's own table or reply, as an operation does that is visited.": `
		beginImport putImportFiles mapImport undoImport bringTicketFile tryWaitingTickets dropWaitingTickets replyToCalloutByAddress`,
	"It needs a choice that cannot be made up, and answers with what a visited GET shows.": `
		makeTask enterInAssessment createDecision setBriefRemarks putOffInboxRows announceReport signReport handOver`,
	"It lists the steps of a unit after an assessment was frozen.": `
		listAssessmentChanges`,
	"It answers a request for personal data to the person, with what getDataReview shows.": `
		reviewDataRequest getDataAnswer`,
}
