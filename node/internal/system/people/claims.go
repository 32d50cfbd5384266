package people

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
)

// claims are what a provider says of a person. They stay raw, so that a long number keeps its digits.
type claims map[string]json.RawMessage

var (
	wholeNumber   = regexp.MustCompile(`^[0-9]+$`)
	chineseMobile = regexp.MustCompile(`^(?:\+86|0086|86)?(1[0-9]{10})$`)
)

func (w *SignInWays) claim() string { return cmp.Or(w.Claim, "preferred_username") }

// scopes asks for no more than the claim needs (OpenID Connect Core 5.4).
func (w *SignInWays) scopes() []string {
	scopes := []string{oidc.ScopeOpenID, "profile"}
	switch w.Claim {
	case "email":
		return append(scopes, "email")
	case "phone_number":
		return append(scopes, "phone")
	}
	return scopes
}

// text is a claim that is a string or a whole number, and "" for any other.
func (c claims) text(name string) string {
	var text string
	if json.Unmarshal(c[name], &text) != nil && wholeNumber.Match(c[name]) {
		return string(c[name])
	}
	return text
}

// usernameIn reads the name of an account from claims. Errors name no person, because they are logged.
func (w *SignInWays) usernameIn(c claims) (string, error) {
	name := plainName(c.text(w.claim()))
	if name == "" {
		return "", fmt.Errorf("the provider gave no claim %q that is a text or a number", w.claim())
	}
	if strings.Trim(string(c[w.claim()+"_verified"]), `"`) == "false" {
		return "", fmt.Errorf("the provider has not verified the claim %q", w.claim())
	}
	if w.Claim == "phone_number" {
		if found := chineseMobile.FindStringSubmatch(strings.NewReplacer(" ", "", "-", "", "(", "", ")", "").Replace(name)); found != nil {
			return found[1], nil
		}
	}
	// Only the organisation's own domain is dropped: the same name at another domain is another person.
	local, domain, found := strings.Cut(name, "@")
	if found && (w.Domain == "" || domain != w.Domain) {
		return "", fmt.Errorf("the claim %q has another domain than the one that is set", w.claim())
	}
	return local, nil
}
