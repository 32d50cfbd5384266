package simulation

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
)

// fates are what the failing gateway does with a message. "hangs" takes it and never answers; it closes the line instead of
// waiting out the box's patience.
var fates = []string{"delivers", "drops", "says nothing", "hangs", "is busy", "bars the number"}

// failingGateway imitates Aliyun's texts and calls on loopback. Its maps go by way and number.
type failingGateway struct {
	sync.Mutex
	next     map[string]string // the fate of the next message
	final    map[string]string // the fate after which no other message may come
	outIDs   map[string]string
	receipts map[string]bool // that said "delivered"
	repeated []string
}

func (g *failingGateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.Lock()
	defer g.Unlock()
	q, answer := r.URL.Query(), object{"Code": "OK"}
	key := "sms" + q.Get("PhoneNumbers") + q.Get("PhoneNumber")
	if q.Has("CalledNumber") || q.Has("CallId") {
		key = "voice" + q.Get("CalledNumber") + q.Get("CallId")
	}
	switch fate := g.final[key]; {
	case q.Has("PhoneNumber") || q.Has("CallId"):
		status := map[string]int{"delivers": 3, "hangs": 3, "drops": 2, "says nothing": 1}[fate]
		g.receipts[key] = status == 3
		answer["SmsSendDetailDTOs"] = object{"SmsSendDetailDTO": []object{{"SendStatus": 3, "OutId": "another"},
			{"SendStatus": status, "OutId": g.outIDs[key]}}[len(q["BizId"]):]}
		answer["Data"] = map[int]string{3: `{"state":"200000"}`, 2: `{"state":"200003"}`}[status]
	case fate != "":
		g.repeated = append(g.repeated, key+" after the gateway "+fate)
	case g.next[key] == "is busy":
		answer["Code"] = "isv.BUSINESS_LIMIT_CONTROL"
	default:
		g.final[key], g.outIDs[key] = g.next[key], q.Get("OutId")
		answer["BizId"] = q.Get("PhoneNumbers")
		answer["CallId"] = q.Get("CalledNumber")
		if g.next[key] == "bars the number" {
			answer["Code"] = "isv.MOBILE_NUMBER_ILLEGAL"
		} else if g.next[key] == "hangs" {
			panic(http.ErrAbortHandler)
		}
	}
	_ = json.NewEncoder(w).Encode(answer) // The box reports an answer that does not arrive.
}

// messagesTellTheTruth compares what the desk sees with what the gateway did.
func (w *world) messagesTellTheTruth(g *failingGateway, c callout.Callout) {
	g.Lock()
	defer g.Unlock()
	if len(g.repeated) > 0 {
		w.fail("a message is sent twice", "%q", g.repeated)
	}
	for _, p := range c.People {
		onItsWay := false
		for _, m := range p.Messages {
			fate := g.final[m.Way+p.Phone]
			w.reached[m.State], onItsWay = true, onItsWay || oneOf(m.State, "handed_over", "delivered")
			if (m.State == "delivered") != g.receipts[m.Way+p.Phone] || !slices.Contains(map[string][]string{
				"waiting": {""}, "handed_over": {"delivers", "drops", "says nothing"}, "delivered": {"delivers", "hangs"},
				"unknown": {"hangs"}, "refused": {"", "drops", "bars the number"}}[m.State], fate) {
				w.fail("a message is shown in a wrong state", "%+v, and the gateway %s", m, fate)
			}
		}
		if p.CalledAt > 0 && p.Answer == "" && !onItsWay && !(p.Telephone && p.Unreached) {
			w.fail("the desk is not told to telephone", "%+v", p)
		}
	}
}

// callThroughFailingGateway plays one call-out. Fates are drawn between the moves, so the order of requests decides nothing.
func (w *world) callThroughFailingGateway(random *rand.Rand) {
	g := &failingGateway{next: map[string]string{}, final: map[string]string{}, outIDs: map[string]string{}, receipts: map[string]bool{}}
	server := httptest.NewServer(g)
	w.t.Cleanup(server.Close)
	b := w.box("A")
	way := object{"provider": object{"preset": "aliyun", "address": server.URL, "account": "id", "secret": "invented", "sign": "枫桥",
		"callout": object{"code": "T", "variables": []object{{"name": "why", "means": "reason"}}}}}
	b.person(domain.RoleSystemAdmin).must("PUT", "/gateway", object{"sms": way, "voice": way}, nil)
	var people []string
	for _, p := range w.staff(b) {
		people = append(people, p.id)
	}
	var c callout.Callout
	desk, began := b.person("duty"), w.now()
	desk.must("POST", "/callouts", object{"title": "进水", "reason": "flood", "people": people, "needed": 3, "minutes": 1}, &c)
	for w.now().Sub(began) < 12*time.Minute {
		g.Lock()
		for _, p := range c.People {
			g.next["sms"+p.Phone], g.next["voice"+p.Phone] = fates[random.IntN(len(fates))], fates[random.IntN(len(fates))]
		}
		g.Unlock()
		switch random.IntN(6) {
		case 0:
			desk.must("POST", "/callouts/"+c.ID+"/answer", object{"who": people[random.IntN(len(people))], "answer": "cannot"}, nil)
		case 1:
			b.cut = !b.cut
		}
		w.pass(time.Duration(5+random.IntN(80)) * time.Second)
		w.settle()
		var list callout.CalloutList
		desk.must("GET", "/callouts", nil, &list)
		c = list.Items[0]
		w.messagesTellTheTruth(g, c)
	}
	if slices.ContainsFunc(c.People, func(p callout.Called) bool { return p.CalledAt == 0 && p.Answer == "" }) {
		w.fail("the gateway stalls the list", "%+v", c.People)
	}
}

//test:long
func TestSimulationOfAFailingGateway(t *testing.T) {
	t.Parallel()
	if *toReplay != "" {
		t.Skip("a written history is replayed")
	}
	from, n := max(*firstSeed, 1), uint64(3)
	if *duration > 0 {
		from, n = max(from, rand.Uint64N(1e9)), 30
	}
	missing := []string{"waiting", "handed_over", "delivered", "unknown", "refused"}
	for seed := from; seed < from+n; seed++ {
		o := run(t, fmt.Sprint("seed ", seed), noRoutes, func(w *world) { w.callThroughFailingGateway(rand.New(rand.NewPCG(seed, 0))) })
		for _, f := range o.failures {
			t.Errorf("seed %d: %s\n%s", seed, f.name, f.detail)
		}
		missing = filter(missing, func(state string) bool { return !o.reached[state] })
	}
	if len(missing) > 0 {
		t.Errorf("no message was ever %v", missing)
	}
}
