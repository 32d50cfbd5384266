package certs

import (
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"strings"
)

// privateNames and privateNets are all that the signer may vouch for, besides
// the host's own names and addresses (RFC 1918, 4193, 6761, 6762, 8375).
var (
	privateNames = []string{"localhost", "local", "lan", "internal", "home.arpa"}
	privateNets  = []string{
		"10.0.0.0/8",
		"172.16.0.0/12",
		"192.168.0.0/16",
		"100.64.0.0/10",
		"127.0.0.0/8",
		"169.254.0.0/16",
		"fc00::/7",
		"fe80::/10",
		"::1/128",
	}
)

// hostName ends in a label with a letter; what does not is a mistyped address.
var hostName = regexp.MustCompile(`^([a-z0-9_]([a-z0-9_-]*[a-z0-9_])?\.)*([a-z0-9_][a-z0-9_-]*)?[a-z]([a-z0-9_-]*[a-z0-9_])?$`)

// hostError names what is neither a host name nor an address.
type hostError string

func (e hostError) Error() string { return e.In("zh") + " / " + e.In("en") }

// In words the error in one language.
func (e hostError) In(lang string) string {
	if lang == "zh" {
		return fmt.Sprintf("“%s”不是主机名或地址，应如 box.zz.gov.cn 或 59.202.10.5", string(e))
	}
	return fmt.Sprintf("%q is neither a name nor an address of a host, such as box.zz.gov.cn or 59.202.10.5", string(e))
}

// take parts names from addresses.
func (a *Authority) take(hosts []string) error {
	for _, h := range hosts {
		name := strings.ToLower(strings.TrimSuffix(h, "."))
		if ip := net.ParseIP(name); ip != nil {
			a.hosts = append(a.hosts, ip)
		} else if hostName.MatchString(name) {
			a.names = append(a.names, name)
		} else {
			return hostError(h)
		}
	}
	return nil
}

// subjects are the names and addresses under which the LAN reaches the box.
// Missing are those for which the signer may not vouch.
func (a *Authority) subjects() (names []string, ips []net.IP, missing []string) {
	may := a.signer.chain[0]
	for _, n := range append([]string{"localhost"}, a.names...) {
		if below(may.PermittedDNSDomains, n) {
			names = append(names, n)
		} else {
			missing = append(missing, n)
		}
	}
	if own := machineName(); own != "" && below(may.PermittedDNSDomains, own) {
		names = append(names, own)
	}
	slices.Sort(names)
	for _, ip := range a.addresses() {
		if within(may.PermittedIPRanges, ip) {
			ips = append(ips, ip)
		} else {
			missing = append(missing, ip.String())
		}
	}
	return slices.Compact(names), ips, missing
}

func below(domains []string, name string) bool {
	return slices.ContainsFunc(domains, func(d string) bool { return strings.HasSuffix("."+name, "."+strings.ToLower(d)) })
}

func within(nets []*net.IPNet, ip net.IP) bool {
	return slices.ContainsFunc(nets, func(n *net.IPNet) bool { return n.Contains(ip) })
}

// addresses are those under which people reach the box. Public ones of IPv6
// change by themselves, so that only --host names one that stays.
func (a *Authority) addresses() []net.IP {
	ips := slices.Clone(a.hosts)
	for _, ip := range interfaces() {
		public := ip.IsGlobalUnicast() && !ip.IsPrivate()
		if !slices.ContainsFunc(ips, ip.Equal) && (ip.To4() != nil || !public) {
			ips = append(ips, ip)
		}
	}
	return ips
}

// machineName is the host's own, "" where it has none that a certificate takes.
func machineName() string {
	name, err := os.Hostname()
	if name = strings.ToLower(name); err != nil || !hostName.MatchString(name) {
		return ""
	}
	return name
}

func interfaces() (ips []net.IP) {
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return nil // the names are left
	}
	for _, address := range addresses {
		if n, ok := address.(*net.IPNet); ok {
			ips = append(ips, n.IP)
		}
	}
	return ips
}

// alone is the network of one address.
func alone(ip net.IP) *net.IPNet {
	if four := ip.To4(); four != nil {
		ip = four
	}
	return &net.IPNet{IP: ip, Mask: net.CIDRMask(8*len(ip), 8*len(ip))}
}
