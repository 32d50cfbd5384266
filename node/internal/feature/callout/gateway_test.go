package callout

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestStoredSample: a gateway as it stands in journals keeps every name.
func TestStoredSample(t *testing.T) {
	const stored = `{"sms":{"address":"smtp://example.org","template":"{to}@example.org"},"voice":{"address":"https://example.org"},` +
		`"user":"box","secret":"s","from":"box@example.org","success":"OK","replies":true,"root":"PEM"}`
	var g Gateway
	if err := json.Unmarshal([]byte(stored), &g); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(g); err != nil || string(again) != stored {
		t.Errorf("%s, %v", again, err)
	}
}

func TestWordsStayWords(t *testing.T) {
	for template, want := range map[string]string{
		`{"t":"{text}"}`: `{"t":"\"\u003c\u0026{to}"}`, `<t>{text}</t>`: `<t>&#34;&lt;&amp;{to}</t>`, `t={text}`: `t=%22%3C%26%7Bto%7D`,
	} {
		if _, got := (carrier{GatewayProvider: GatewayProvider{Template: template}}).body(Message{To: "1", Text: fixed(`"<&{to}`)}); got != want {
			t.Errorf("%s: %s", template, got)
		}
	}
}

const storedProviders = `{"sms":{"provider":{"preset":"mas","address":"https://example.org/sms/submit","account":"a","secret":"s",` +
	`"company":"c","sign":"S","callout":{"code":"T1","text":"${why}","variables":[{"name":"why","means":"reason"}]},` +
	`"citizen":{"code":"T2"}}},` +
	`"voice":{"provider":{"preset":"post","address":"https://example.org/{to}","template":"{reason}","from":"f","success":"OK",` +
	`"slots":"1,2","caller":"0575"}},"group":{"preset":"dingtalk","address":"https://example.org/robot/send","secret":"SEC","token":"t"}}`

func TestStoredSampleOfProviders(t *testing.T) {
	for stored, into := range map[string]any{storedProviders: new(Gateway), `{"at":1798400000000,"people":[0,2]}`: new(groupPost),
		`{"n":1,"first":2,"at":3,"state":"refused","why":"dropped","code":"X","route":"ab","reference":"1^0","people":[0]}`: new(delivery)} {
		if err := json.Unmarshal([]byte(stored), into); err != nil {
			t.Fatal(err)
		}
		if again, err := json.Marshal(into); err != nil || string(again) != stored {
			t.Errorf("%s, %v", again, err)
		}
	}
	for _, name := range strings.Fields("yeastar openvox kannel mas aliyun get post mail dingtalk wecom") {
		if presets[name].send == nil {
			t.Errorf("the preset %s is gone", name)
		}
	}
}

func settings(t *testing.T, text string) (g Gateway) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &g); err != nil {
		t.Fatal(err)
	}
	return g
}

// saved does to a request what the route does.
func saved(t *testing.T, was Gateway, request string) (Gateway, error) {
	t.Helper()
	g := settings(t, request)
	if err := g.keepSecrets(was); err != nil {
		return g, err
	}
	return g.stored(), g.check()
}

// TestPlainFormIsUsedWhereItFits reads the settings as a program does that knows only the plain form.
func TestPlainFormIsUsedWhereItFits(t *testing.T) {
	type way struct{ Address, Template string }
	type plain struct {
		SMS, Voice   way
		User, Secret string
	}
	for request, want := range map[string]plain{
		storedProviders: {},
		`{"sms":{"provider":{"preset":"kannel","address":"http://k","account":"u","secret":"s"}}}`: {},
		`{"sms":{"provider":{"preset":"get","address":"http://g/?n={to}&t={text}"}}}`:              {},
		`{"sms":{"address":"http://a/{to}"},"secret":"s"}`:                                         {},
		`{"sms":{"address":"http://a","template":"n={to}&t={text}&p={secret}"},"secret":"s"}`:      {},
		`{"sms":{"provider":{"preset":"post","address":"http://a","template":"n={to}&t={text}","account":"u","secret":"s"}}}`: {
			SMS: way{"http://a", "n={to}&t={text}"}, User: "u", Secret: "s"},
		`{"sms":{"provider":{"preset":"post","address":"http://a","secret":"s"}},` +
			`"voice":{"provider":{"preset":"post","address":"http://b","secret":"other"}}}`: {SMS: way{Address: "http://a"}, Secret: "s"},
	} {
		g, err := saved(t, Gateway{}, request)
		text, _ := json.Marshal(g)
		var got plain
		if err = errors.Join(err, json.Unmarshal(text, &got)); err != nil || got != want {
			t.Errorf("%s: %+v, %v", request, got, err)
		}
		if asked := settings(t, request); len(g.allWays()) != len(asked.allWays()) || g.provider("sms").Secret != asked.provider("sms").Secret {
			t.Errorf("%s is stored as %s", request, text)
		}
	}
}

func TestSecretsStayWithTheirServer(t *testing.T) {
	was, err := saved(t, Gateway{}, `{"sms":{"address":"http://a/sms"},"user":"u","secret":"word-1",`+
		`"group":{"preset":"dingtalk","address":" https://d/robot/send?access_token=word-2 ","secret":"word-3"}}`)
	shown, _ := json.Marshal(was.shown())
	if err != nil || strings.Contains(string(shown), "word-") || strings.Count(string(shown), `"has_secret":true`) != 2 {
		t.Fatalf("%s, %v", shown, err)
	}
	if g, err := saved(t, was, string(shown)); err != nil || g.Secret != "word-1" || g.Group.Token != "word-2" || g.Group.Secret != "word-3" {
		t.Errorf("saving what was shown: %+v, %v", g, err)
	}
	g, err := saved(t, was, `{"sms":{"provider":{"preset":"post","address":"http://a/other","account":"u"}},`+
		`"voice":{"provider":{"preset":"post","address":"http://b"}},"group":{"preset":"dingtalk","address":"https://d/s?access_token=new"}}`)
	if err != nil || g.provider("sms").Secret != "word-1" || g.provider("voice").Secret != "" || g.Group.Secret != "" {
		t.Errorf("%+v, %v", g, err)
	}
	for moved, refusal := range map[string]string{
		`{"sms":{"provider":{"preset":"post","address":"http://b","account":"u"}}}`:   "sms/provider/secret: required",
		`{"sms":{"provider":{"preset":"kannel","address":"http://a","account":"u"}}}`: "sms/provider/secret: invalid",
		`{"group":{"preset":"dingtalk","address":"https://elsewhere/robot/send"}}`:    "group/address: invalid",
	} {
		if _, err := saved(t, was, moved); !fixture.RefusedAs(err, refusal) {
			t.Errorf("%s was taken without its secret: %v", moved, err)
		}
	}
}

func TestWrongSettingsNameTheirField(t *testing.T) {
	const account = `"address":"https://a/sms/submit","account":"u","secret":"s"`
	const aliyun = `"preset":"aliyun","sign":"S",` + account
	for provider, field := range map[string]string{
		`"preset":"dingtalk",` + account:                                                                 "preset",
		`"preset":"kannel","address":"192.168.1.9","account":"u","secret":"s"`:                           "address",
		`"preset":"yeastar","slots":"一",` + account:                                                      "slots",
		`"preset":"get","address":"http://a/?n={to}"`:                                                    "address",
		`"preset":"get","address":"http://{to}/?t={text}"`:                                               "address",
		`"preset":"get","address":"http://a/?n={to}&t={text}&p={pasword}"`:                               "address",
		`"preset":"get","address":"http://a/?n={to}&t={text}&p={secret}"`:                                "secret",
		`"preset":"mas","sign":"S",` + account:                                                           "company",
		aliyun:                                                                                           "callout/code",
		aliyun + `,"callout":{"code":"T","text":"请到场"}`:                                                  "callout/variables",
		aliyun + `,"callout":{"code":"T","text":"${a}${b}","variables":[{"name":"a","means":"reason"}]}`: "callout/variables",
	} {
		var wrong *errs.InputError
		_, err := saved(t, Gateway{}, `{"sms":{"provider":{`+provider+`}}}`)
		if !errors.As(err, &wrong) || len(wrong.Fields) != 1 || wrong.Fields[0].Path != "sms/provider/"+field {
			t.Errorf("%s: %v", provider, err)
		}
	}
}
