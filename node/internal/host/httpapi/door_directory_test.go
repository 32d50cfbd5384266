package httpapi_test

import (
	"encoding/json"
	"maps"
	"net"
	"strings"
	"sync/atomic"

	ber "github.com/go-asn1-ber/asn1-ber"
	"github.com/go-ldap/ldap/v3"
)

const (
	directoryPassword = "of-the-directory"
	searchAccount     = "cn=box,dc=zhuji"
	cadreEntry        = "uid=" + cadre + ",ou=villages,dc=zhuji"
)

// ldapServer has the same password for everybody under dc=zhuji. Only its search account may search.
type ldapServer struct {
	net.Listener
	refuses atomic.Int64 // if set, the result of every bind
}

func (d doorway) serveDirectory() *ldapServer {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		d.Fatal(err)
	}
	d.Cleanup(func() { l.Close() })
	s := &ldapServer{Listener: l}
	go func() {
		for line, err := l.Accept(); err == nil; line, err = l.Accept() {
			go s.talk(line)
		}
	}()
	return s
}

func (s *ldapServer) talk(line net.Conn) {
	defer line.Close()
	text := func(value string) *ber.Packet {
		return ber.NewString(ber.ClassUniversal, ber.TypePrimitive, ber.TagOctetString, value, "")
	}
	bound := ""
	for request, err := ber.ReadPacket(line); err == nil; request, err = ber.ReadPacket(line) {
		send := func(kind ber.Tag, parts ...*ber.Packet) {
			message, answer := ber.NewSequence(""), ber.Encode(ber.ClassApplication, ber.TypeConstructed, kind, nil, "")
			for _, part := range parts {
				answer.AppendChild(part)
			}
			message.AppendChild(request.Children[0])
			message.AppendChild(answer)
			line.Write(message.Bytes())
		}
		asked, result := request.Children[1], int64(0)
		switch asked.Tag {
		case ldap.ApplicationBindRequest:
			name := asked.Children[1].Data.String()
			if result = s.bind(name, asked.Children[2].Data.String()); result == 0 {
				bound = name
			}
		case ldap.ApplicationSearchRequest:
			filter, _ := ldap.DecompileFilter(asked.Children[6])
			var entries []string
			entries, result = searchDirectory(bound, asked.Children[0].Data.String(), filter)
			for _, entry := range entries {
				send(ldap.ApplicationSearchResultEntry, text(entry), ber.NewSequence(""))
			}
		default:
			return
		}
		kind := map[ber.Tag]ber.Tag{ldap.ApplicationBindRequest: ldap.ApplicationBindResponse,
			ldap.ApplicationSearchRequest: ldap.ApplicationSearchResultDone}[asked.Tag]
		send(kind, ber.NewInteger(ber.ClassUniversal, ber.TypePrimitive, ber.TagEnumerated, result, ""), text(""), text(""))
	}
}

func (s *ldapServer) bind(name, secret string) int64 {
	switch {
	case s.refuses.Load() != 0:
		return s.refuses.Load()
	case !strings.Contains(name, "="):
		return ldap.LDAPResultInvalidDNSyntax
	case strings.HasSuffix(name, "dc=open") || strings.HasSuffix(name, "dc=zhuji") && secret == directoryPassword:
		return ldap.LDAPResultSuccess
	}
	return ldap.LDAPResultInvalidCredentials
}

func searchDirectory(bound, base, filter string) ([]string, int64) {
	switch {
	case bound != searchAccount:
		return nil, ldap.LDAPResultInsufficientAccessRights
	case base != "dc=zhuji":
		return nil, ldap.LDAPResultNoSuchObject
	case strings.Contains(filter, "(uid="+cadre+")") || strings.Contains(filter, "(ou=villages)"):
		return []string{cadreEntry}, 0
	case strings.Contains(filter, "(uid=twin)"):
		return []string{"uid=twin,ou=a,dc=zhuji", "uid=twin,ou=b,dc=zhuji"}, 0
	}
	return nil, 0
}

// says wants a status, and an answer that contains some words.
func (c *client) says(status int, words, method, path string, body any) {
	c.Helper()
	got, answer := c.with(method, path, body, map[string]string{"Accept-Language": "en"})
	if got != status || !strings.Contains(string(answer), words) {
		c.Fatalf("%s %s %v: %d %s, want %d with %s", method, path, body, got, answer, status, words)
	}
}

func (d doorway) triesPassword(status int, words, name, secret string) {
	d.Helper()
	c := &client{T: d.T, server: d.server, http: d.server.Client()}
	c.says(status, words, "POST", "/session", values{"username": name, "password": secret})
}

func changedBy(ways, changes values) values {
	out := maps.Clone(ways)
	maps.Copy(out, changes)
	return out
}

// directory: its passwords open the accounts of staff, and own ones work while it is away or set up wrongly.
func (d doorway) directory() {
	const wrong, unjudged = "password is wrong", "cannot check passwords"
	server, admin := d.serveDirectory(), d.clients[security]
	ways := values{"directory": "ldap://" + server.Addr().String(), "entry": "uid={name},dc=zhuji"}
	admin.says(422, "how a person's entry is written", "PUT", "/sign-in", changedBy(ways, values{"entry": "{name}@zhuji"}))
	admin.says(422, "made up", "PUT", "/sign-in", changedBy(ways, values{"entry": "uid={name},dc=open"}))
	admin.want(200, "PUT", "/sign-in", ways, nil)
	admin.says(200, `"directory":"refused"`, "POST", "/sign-in/trial", values{"ways": ways, "username": cadre, "password": "another"})
	d.triesPassword(200, "", cadre, directoryPassword)
	d.triesPassword(401, wrong, cadre, "another")
	d.triesPassword(401, wrong, "nobody", directoryPassword)
	d.triesPassword(401, wrong, system, directoryPassword)

	server.refuses.Store(ldap.LDAPResultInvalidDNSyntax)
	for range 6 { // one more than closes a place after wrong passwords
		d.triesPassword(401, unjudged, cadre, directoryPassword)
	}
	d.triesPassword(200, "", cadre, password)
	d.clients[system].says(200, "how a person's entry is written", "GET", "/health", nil)
	for range 20 {
		d.triesPassword(401, unjudged, "guessed", "another")
	}
	d.triesPassword(429, "", "guessed", "another")
	server.refuses.Store(0)
	d.triesPassword(200, "", cadre, directoryPassword)
	if _, health := d.clients[system].with("GET", "/health", nil, nil); strings.Contains(string(health), "LDAP") {
		d.Errorf("health still names the directory: %s", health)
	}

	server.Close()
	d.triesPassword(401, unjudged, cadre, directoryPassword)
	d.triesPassword(200, "", cadre, password)
	admin.says(422, "does not answer", "PUT", "/sign-in", ways)
	admin.want(200, "PUT", "/sign-in", values{}, nil)
}

// directorySearch: people are found wherever their entries lie, and a trial says which part does not fit.
func (d doorway) directorySearch() {
	server, admin := d.serveDirectory(), d.clients[security]
	ways := values{"directory": "ldap://" + server.Addr().String(), "base": "dc=zhuji", "reader": searchAccount,
		"reader_password": directoryPassword}
	for field, changes := range map[string][]values{
		"base":            {{"base": "dc=other"}, {"base": "zhuji"}},
		"reader":          {{"reader": ""}},
		"reader_password": {{"reader_password": "another"}, {"reader_password": ""}},
		"filter":          {{"filter": "(uid=a)"}, {"filter": "(&(uid={name})"}, {"filter": "(|(uid={name})(ou=villages))"}},
	} {
		for _, change := range changes {
			admin.says(422, `"field":"`+field+`"`, "PUT", "/sign-in", changedBy(ways, change))
		}
	}
	var saved, shown json.RawMessage
	admin.want(200, "PUT", "/sign-in", ways, &saved)
	admin.want(200, "GET", "/sign-in", nil, &shown)
	if strings.Contains(string(saved)+string(shown), directoryPassword) {
		d.Errorf("the search account's password is shown: %s %s", saved, shown)
	}
	delete(ways, "reader_password") // It is kept, but goes to no other server.
	admin.want(200, "PUT", "/sign-in", changedBy(ways, values{"filter": "uid={name}"}), nil)
	elsewhere := changedBy(ways, values{"directory": "ldap://" + d.serveDirectory().Addr().String()})
	admin.says(422, `"field":"reader_password"`, "POST", "/sign-in/trial", values{"ways": elsewhere, "username": cadre})
	d.triesPassword(200, "", cadre, directoryPassword)
	d.triesPassword(401, "password is wrong", leader, directoryPassword)

	trial := func(status int, words, name, secret string) {
		d.Helper()
		admin.says(status, words, "POST", "/sign-in/trial", values{"ways": ways, "username": name, "password": secret})
	}
	trial(200, `{"directory":"accepted","entry":"`+cadreEntry+`","account":"ready"}`, cadre, directoryPassword)
	trial(200, `"directory":"found"`, cadre, "")
	trial(200, `{"directory":"not_found","account":"missing"}`, "nobody", "another")
	trial(200, `"account":"own_password_only"`, system, "")
	trial(422, "several entries", "twin", "")
	trial(422, `"field":"username"`, "*", "")
	for range 5 {
		trial(200, `"directory":"wrong_password"`, cadre, "another")
	}
	trial(429, "", cadre, "another")
	d.triesPassword(200, "", cadre, directoryPassword)
	admin.want(200, "PUT", "/sign-in", values{}, nil)
}
