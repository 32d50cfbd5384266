package httpapi

import (
	"context"
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// gatewayKey holds the address of the gateway in the context of a request whose sender it named.
type gatewayKey struct{}

// behindGateways makes the client that a trusted TLS gateway names the request's sender. Otherwise everybody behind the
// gateway would share one address in the audit, in the sign-in limits and in the binding of displays.
func behindGateways(gateways []netip.Addr, next http.Handler) http.Handler {
	if len(gateways) == 0 {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		peer, err := netip.ParseAddrPort(r.RemoteAddr)
		if err == nil && slices.Contains(gateways, peer.Addr().Unmap().WithZone("")) {
			if client, named := forwardedClient(r.Header); named {
				r = r.WithContext(context.WithValue(r.Context(), gatewayKey{}, r.RemoteAddr))
				r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
			}
		}
		next.ServeHTTP(w, r)
	})
}

// forwardedClient returns the last entry of X-Forwarded-For. The gateway wrote that one; the client may have sent the others.
func forwardedClient(h http.Header) (netip.Addr, bool) {
	all := strings.Join(h.Values("X-Forwarded-For"), ",")
	last := strings.TrimSpace(all[strings.LastIndex(all, ",")+1:])
	if withPort, err := netip.ParseAddrPort(last); err == nil {
		return withPort.Addr(), true
	}
	client, err := netip.ParseAddr(last)
	return client, err == nil
}
