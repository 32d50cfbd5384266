package httpapi_test

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

// provider: who it vouches for, in answer to this very browser, is signed in.
func (d doorway) provider() {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		d.Fatal(err)
	}
	var name, nonce, forged string
	var asked url.Values
	authTime := func(ago time.Duration) string { return fmt.Sprintf(`,"auth_time":%d`, time.Now().Add(-ago).Unix()) }
	signedIn := authTime(0)
	keys, pages := &oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "1",
		Algorithm: oidc.RS256}}}, http.NewServeMux()
	server := httptest.NewServer(pages)
	defer server.Close()
	keys.SetIssuer(server.URL)
	pages.Handle("/", keys)
	pages.HandleFunc("/auth", func(w http.ResponseWriter, r *http.Request) {
		asked = r.URL.Query()
		http.Redirect(w, r, asked.Get("redirect_uri")+"?code=c&state="+asked.Get("state")+forged, http.StatusFound)
	})
	pages.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) {

		sum := sha256.Sum256([]byte(r.FormValue("code_verifier")))
		if base64.RawURLEncoding.EncodeToString(sum[:]) != asked.Get("code_challenge") {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		claims := fmt.Sprintf(`{"iss":%q,"aud":"box","sub":"1","exp":%d,"nonce":%q,"preferred_username":%q,"iat":%d%s}`, server.URL,
			time.Now().Add(time.Hour).Unix(), asked.Get("nonce")+nonce, name, time.Now().Unix(), signedIn)
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(values{"access_token": "a", "id_token": oidctest.SignIDToken(key, "1", oidc.RS256, claims)})
	})
	ways := values{"provider": "政务账号", "issuer": server.URL, "client": "box"}
	d.clients[security].want(200, "PUT", "/sign-in", ways, nil)
	comesTo := func(want string, status int) *client {
		d.Helper()
		cookies, _ := cookiejar.New(nil)
		c := &client{T: d.T, server: d.server, http: &http.Client{Jar: cookies}}
		end := c.send("GET", "/session/provider?page=m", nil, nil)
		if end.Body.Close(); end.Request.URL.RequestURI() != want {
			d.Errorf("%s comes to %s", name, end.Request.URL)
		}
		c.want(status, "GET", "/session", nil, nil)
		return c
	}
	name = "Village_Cadre"
	comesTo("/m", 200)
	if asked.Get("prompt") != "login" || asked.Get("max_age") != "0" {
		d.Errorf("the provider is not told to ask again: %v", asked)
	}
	for _, signedIn = range []string{authTime(10 * time.Minute), ""} { // it did not ask, or does not say when
		comesTo("/m?provider=refused", 401)
	}
	nonce, signedIn = "of another", authTime(0)
	comesTo("/m?provider=refused", 401)
	nonce, forged = "", "x"
	comesTo("/m?provider=refused", 401)
	forged, name = "", security
	comesTo("/m?provider=no_account", 401)
	name = mediator // The provider does not replace a second factor.
	now, _ := assembly.Of(d.node.Box).Ledger.Clock.Now()
	_, recovery := d.signIn(mediator).enrol(time.UnixMilli(now))
	awaited := comesTo("/m?provider=code_required", 401)
	d.browser().refused(403, "sign_in_again", "POST", "/session/provider/code", values{"code": recovery[0]})
	awaited.refused(403, "bad_code", "POST", "/session/provider/code", values{"code": "a wrong one"})
	awaited.want(200, "POST", "/session/provider/code", values{"code": recovery[0]}, nil)
	awaited.want(200, "GET", "/records", nil, nil)
	awaited.refused(403, "sign_in_again", "POST", "/session/provider/code", values{"code": recovery[1]})
	d.clients[security].want(200, "POST", "/accounts/"+d.clients[mediator].user+"/reset-second-factor", nil, nil)
	d.signIn(mediator)
	ways["claim"] = "email"
	d.clients[security].want(422, "PUT", "/sign-in", ways, nil) // No address would fit without the domain.
	ways["domain"] = "@Zhuji.example"
	d.clients[security].want(200, "PUT", "/sign-in", ways, nil)
	signedIn = authTime(0) + `,"email":"village_cadre@zhuji.example"`
	if comesTo("/m", 200); asked.Get("scope") != "openid profile email" {
		d.Errorf("the scope is %q", asked.Get("scope"))
	}
	signedIn = authTime(0) + `,"email":"village_cadre@other.example"`
	comesTo("/m?provider=refused", 401)
	server.Close()
	comesTo("/m?provider=away", 401)
	d.signIn(cadre)
}
