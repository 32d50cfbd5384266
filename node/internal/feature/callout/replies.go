package callout

import (
	"cmp"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// CalloutReply is what somebody wrote or pressed on their telephone, such as "48213 1": a reply code, and the answer.
type CalloutReply struct {
	Phone string `json:"phone" required:"true" maxLength:"30"`
	Text  string `json:"text" required:"true" maxLength:"2000"`
	// Call is the id of the voice call during which a key was pressed.
	Call string `json:"call,omitempty" maxLength:"200"`
}

// CalloutReplied says how many call-outs or tasks a reply answered. The desk reads one that answered none.
type CalloutReplied struct {
	Answered int `json:"answered"`
}

func (b *Callouts) replyRoutes() []route.Route {
	byAddress := integration.Route(b.integrations, integration.Calls, route.Route{Method: route.Get, Path: "/door/replies",
		ID: "replyToCalloutByAddress", Summary: "The same for a SIM gateway, which can only call an address",
		Query: []route.Param{
			{Name: "phone", Kind: route.Text, Max: 30}, {Name: "text", Kind: route.Text, Max: longestReply},
			{Name: "call", Kind: route.Text, Max: 200}, {Name: "key", Kind: route.Text, Max: 200},
		}},
		func(c integration.Call, _ route.None) (CalloutReplied, error) {
			if c.Query("phone") == "" {
				return CalloutReplied{}, errs.Wrong("phone", "required", "缺少回复人的号码", "The sender's number is missing.")
			}
			return b.reply(c, CalloutReply{Phone: c.Query("phone"), Text: c.Query("text"), Call: c.Query("call")})
		})
	take := byAddress.Take
	byAddress.Take = func(c *route.Call, body func(any) error) (any, error) {
		keyed := *c
		keyed.Request = keyInAddress{c.Request}
		return take(&keyed, body)
	}
	return []route.Route{
		integration.Route(b.integrations, integration.Calls, route.Route{Method: route.Post, Path: "/door/replies", ID: "replyToCallout",
			Summary: "What somebody replied to the message or the call of a call-out, or to the text about a task"}, b.reply),
		byAddress,
	}
}

// keyInAddress is a request of a gateway that can set no header.
type keyInAddress struct{ route.Request }

func (r keyInAddress) Credential() string { return cmp.Or(r.Request.Credential(), r.Query("key")) }

// samePhone: gateways write a number with the country before it.
func samePhone(known, told string) bool {
	known, told = strings.TrimLeft(dialled(known), "0"), strings.TrimLeft(strings.Map(digit, norm.NFKC.String(told)), "0")
	return known != "" && (told == known || told == "86"+known)
}
