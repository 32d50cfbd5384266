package telephone

import (
	"net/url"
	"regexp"
	"strings"

	"github.com/emiago/sipgo/sip"
)

// shortestSubscriber is the length of the shortest number that is neither an extension nor a service such as 110.
const shortestSubscriber = 7

var (
	// headerValue matches one value of a header that lists several. Commas in quotes and angle brackets do not separate.
	headerValue = regexp.MustCompile(`(?:"(?:[^"\\]|\\.)*"|<[^>]*>|[^,])+`)
	dialled     = regexp.MustCompile(`^\+?[0-9]{2,20}$`)
	mobile      = regexp.MustCompile(`^0?(1[1-9][0-9]{9})$`)
	amongWords  = regexp.MustCompile(`\+?[0-9][0-9 -]{5,}[0-9]`)
	separators  = strings.NewReplacer(" ", "", "-", "", ".", "", "(", "", ")", "")
)

// callerOf returns the number of whoever sent an INVITE, or "" if it is withheld. What the exchange asserts (RFC 3325)
// comes before From, where a trunk often puts its own name. A caller who asked for privacy is read from From alone.
func callerOf(r *sip.Request) string {
	headers := []string{"P-Asserted-Identity", "Remote-Party-ID", "From"}
	if asksForPrivacy(r) {
		headers = []string{"From"}
	}
	for _, name := range headers {
		for _, h := range r.GetHeaders(name) {
			for _, value := range headerValue.FindAllString(h.Value(), -1) {
				if number := numberInAddress(value); number != "" {
					return number
				}
			}
		}
	}
	return ""
}

func asksForPrivacy(r *sip.Request) bool {
	for _, h := range r.GetHeaders("Privacy") {
		for wish := range strings.SplitSeq(strings.ToLower(h.Value()), ";") {
			if wish = strings.TrimSpace(wish); wish == "id" || wish == "user" || wish == "header" {
				return true
			}
		}
	}
	return false
}

// numberInAddress reads one value such as `"Name" <sip:number@host>;party=calling`.
func numberInAddress(value string) string {
	name, address, parameters := "", strings.TrimSpace(value), ""
	if opens := strings.LastIndex(address, "<"); opens >= 0 {
		name = strings.Trim(address[:opens], `" `)
		address, parameters, _ = strings.Cut(address[opens+1:], ">")
	}
	for parameter := range strings.SplitSeq(strings.ToLower(parameters), ";") { // These belong to Remote-Party-ID.
		key, word, _ := strings.Cut(strings.TrimSpace(parameter), "=")
		if key == "party" && word != "calling" || key == "privacy" && word != "off" && word != "name" {
			return ""
		}
	}
	// A gateway for analogue lines calls under its own account, and gives the caller as the display name.
	number, shown := numberInURI(address), nationalForm(name)
	if len(number) < shortestSubscriber && len(shown) >= shortestSubscriber {
		return shown
	}
	return number
}

// numberInURI reads a sip:, sips: or tel: address, or a bare number.
func numberInURI(address string) string {
	user, _, hasHost := strings.Cut(address, "@")
	if scheme, rest, found := strings.Cut(user, ":"); found {
		if !hasHost && !strings.EqualFold(scheme, "tel") {
			return "" // It names only a host.
		}
		user = rest
	}
	if plain, err := url.PathUnescape(user); err == nil {
		user = plain
	}
	number, parameters, _ := strings.Cut(separators.Replace(user), ";")
	// A local number may come with its area code as the context (RFC 3966, 5.1.5).
	if _, area, found := strings.Cut(parameters, "phonecontext=+"); found && (len(number) == 7 || len(number) == 8) && number[0] > '1' {
		if area, _, _ = strings.Cut(area, ";"); len(area) > len("86") {
			number = "+" + area + number
		}
	}
	return nationalForm(number)
}

// phoneOf reads what a gateway sends as the caller: a number, an address, or a number beside a name.
func phoneOf(from string) string {
	if number := numberInAddress(from); number != "" || strings.Contains(from, "@") {
		return number
	}
	return nationalForm(amongWords.FindString(from))
}

// nationalForm writes a number as people in China do, and returns "" for what is no number. Exchanges add the
// country code, or a zero before a mobile number from another area.
func nationalForm(text string) string {
	number := separators.Replace(text)
	if !dialled.MatchString(number) {
		return ""
	}
	for _, country := range []string{"+86", "0086", "86"} {
		rest, cut := strings.CutPrefix(number, country)
		if !cut || country == "86" && len(rest) < 10 { // A local number may begin with 86.
			continue
		}
		number = strings.TrimPrefix(rest, "0")
		if len(number) > 8 && !strings.HasPrefix(number, "400") && !strings.HasPrefix(number, "800") {
			number = "0" + number // It begins with an area code.
		}
		break
	}
	if found := mobile.FindStringSubmatch(number); found != nil {
		return found[1]
	}
	return number
}
