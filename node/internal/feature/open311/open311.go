// Package open311 speaks GeoReport v2, with FixMyStreet's extension for updates. Whoever
// reaches the box reads what the office published, while some system is allowed Open311;
// a key brings reports, and reads how its own go.
package open311

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"errors"
	"net/http"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Publisher knows what two people approved for the public.
type Publisher interface {
	PublishedNews(tenant string) ([]wire.News, error)
}

// Open311 of a box.
type Open311 struct {
	app          *app.App
	integrations *integration.Service
	office       Publisher
	entering     sync.Mutex // so that a report which comes twice at once is seen to stand
}

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service, office Publisher) *Open311 {
	b := &Open311{app: a, integrations: integrations, office: office}
	for _, r := range []route.Route{
		{Method: route.Get, Path: "/open311/:resource", ID: "getOpen311",
			Summary: "GeoReport v2: discovery, services, requests or servicerequestupdates, with .xml or .json"},
		{Method: route.Get, Path: "/open311/:resource/:item", ID: "getOpen311Item", Summary: "GeoReport v2: one service or request"},
		{Method: route.Post, Path: "/open311/:resource", ID: "postOpen311", Repeat: route.ByContent,
			Accepts: "application/x-www-form-urlencoded", Summary: "GeoReport v2: a new request, or with servicerequestupdates more on one"},
	} {
		r.Permission, r.Answers = route.Key, "text/xml"
		reg.Routes(route.New(r, b.serve))
	}
	return b
}

// asking is one request; system is nil without a key.
type asking struct {
	*route.Call
	form   *http.Request
	system *integration.System
	tenant string
	item   string
}

// list is an answer: in JSON its items alone.
type list struct {
	name, item string
	items      any
}

func (l list) MarshalJSON() ([]byte, error) { return json.Marshal(l.items) }

func (l list) MarshalXML(e *xml.Encoder, _ xml.StartElement) error {
	outer := xml.StartElement{Name: xml.Name{Local: l.name}}
	return errors.Join(e.EncodeToken(outer), e.EncodeElement(l.items, xml.StartElement{Name: xml.Name{Local: l.item}}),
		e.EncodeToken(outer.End()))
}

type failure struct {
	Code        int    `xml:"code" json:"code"`
	Description string `xml:"description" json:"description"`
}

func wrong(zh, en string) error {
	return &route.TurnedAway{Status: http.StatusBadRequest, Code: "invalid_input", ZH: zh, EN: en}
}

var errNone = &route.TurnedAway{Status: http.StatusNotFound, Code: "not_found", ZH: "没有找到", EN: "Not found."}

func (b *Open311) serve(c *route.Call, r *http.Request) (out route.File, err error) {
	path, format, _ := strings.Cut(strings.TrimSuffix(c.Param("resource")+"/"+c.Param("item"), "/"), ".")
	a := &asking{Call: c, form: r, tenant: b.app.Node.Organisation()}
	path, a.item, _ = strings.Cut(path, "/")
	answer, err := b.answer(a, r.Method+" "+path)
	b.integrations.Used(a.system, c.Address(), integration.Open311, err)
	if errors.Is(err, errs.ErrNotFound) {
		err = errNone
	}
	var turned *route.TurnedAway
	if errors.As(err, &turned) {
		if out.Status = turned.Status; out.Status == http.StatusUnauthorized {
			out.Status = http.StatusForbidden // as the standard has it
		}
		answer, err = list{"errors", "error", []failure{{out.Status, turned.ZH + " / " + turned.EN}}}, nil
	}
	switch {
	case err != nil:
	case format == "json":
		out.Media = "application/json; charset=utf-8"
		out.Body, err = json.Marshal(answer)
	default:
		out.Body, err = xml.Marshal(answer)
		out.Body = append([]byte(xml.Header), out.Body...)
	}
	return out, err
}

func (b *Open311) answer(a *asking, what string) (any, error) {
	if err := b.admit(a); err != nil {
		return nil, err
	}
	switch what {
	case "GET discovery":
		return b.discovery(a), nil
	case "GET services":
		return b.services(a)
	case "GET requests":
		return b.requests(a)
	case "GET servicerequestupdates":
		return b.updates(a)
	case "POST requests":
		return b.report(a)
	case "POST servicerequestupdates":
		return b.add(a)
	}
	return nil, errNone
}

func (b *Open311) admit(a *asking) (err error) {
	if err := a.form.ParseMultipartForm(1 << 20); err != nil && !errors.Is(err, http.ErrNotMultipart) {
		return wrong("表单读不了，或超过 1 MB", "The form cannot be read, or exceeds 1 MB.")
	}
	key := cmp.Or(a.form.FormValue("api_key"), a.Credential())
	if key != "" || a.form.Method != http.MethodGet {
		if a.system, err = b.integrations.Admit(key, a.Address(), integration.Open311); err != nil {
			return err
		}
		if a.tenant = a.system.Tenant; a.form.Method == http.MethodGet {
			return b.integrations.HandsOut(a.system)
		}
		return nil
	}
	some, err := b.integrations.Working(func(s *integration.System) bool { return s.Tenant == a.tenant && s.Can(integration.Open311) })
	if err == nil && len(some) == 0 {
		return errNone
	}
	return err
}
