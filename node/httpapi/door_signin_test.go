package httpapi_test

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
)

// serveDirectory lets everybody in whose password is "of-the-directory".
func serveDirectory(l net.Listener) {
	for {
		line, err := l.Accept()
		if err != nil {
			return
		}
		request := make([]byte, 512)
		if n, _ := line.Read(request); n > 5 {
			result := map[bool]byte{true: 0, false: 49}[bytes.Contains(request, []byte("dc=zhuji\x80\x10of-the-directory"))]
			line.Write([]byte{0x30, 12, 2, 1, request[4], 0x61, 7, 0x0a, 1, result, 4, 0, 4, 0})
		}
		line.Close()
	}
}

// directory: its passwords open the accounts of staff, and own ones work while it is away.
func (d doorway) directory() {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		d.Fatal(err)
	}
	defer l.Close()
	go serveDirectory(l)
	ways := values{"directory": "ldap://" + l.Addr().String(), "entry": "uid={name},dc=zhuji"}
	d.clients[security].want(200, "PUT", "/sign-in", ways, nil)
	tries := func(status int, name, secret string) {
		d.Helper()
		c := &client{T: d.T, server: d.server, http: d.server.Client()}
		c.want(status, "POST", "/session", values{"username": name, "password": secret}, nil)
	}
	tries(200, cadre, "of-the-directory")
	tries(401, cadre, "another")
	tries(401, "nobody", "of-the-directory")
	tries(401, system, "of-the-directory")
	l.Close()
	tries(401, cadre, "of-the-directory")
	tries(200, cadre, password)
	d.clients[security].want(422, "PUT", "/sign-in", ways, nil)
	d.clients[security].want(200, "PUT", "/sign-in", values{}, nil)
}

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
	d.clients[security].want(200, "PUT", "/sign-in", values{"provider": "浙政钉", "issuer": server.URL, "client": "box"}, nil)
	comesTo := func(want string, status int) {
		d.Helper()
		cookies, _ := cookiejar.New(nil)
		c := &client{T: d.T, server: d.server, http: &http.Client{Jar: cookies}}
		end := c.send("GET", "/session/provider?page=m", nil, nil)
		if end.Body.Close(); end.Request.URL.RequestURI() != want {
			d.Errorf("%s comes to %s", name, end.Request.URL)
		}
		c.want(status, "GET", "/session", nil, nil)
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
	server.Close()
	comesTo("/m?provider=away", 401)
	d.signIn(cadre)
}
