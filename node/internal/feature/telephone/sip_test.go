package telephone_test

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func TestPanicInACallLeavesTheExtensionWorking(t *testing.T) {
	listen := func() net.PacketConn {
		socket, err := net.ListenPacket("udp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		return socket
	}
	b, exchange, extension := apptest.New(t), listen(), listen()
	defer exchange.Close()
	extension.Close() // The box takes its port.
	b.Staff.People = maps.Clone(b.Staff.People)
	b.Staff.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	apptest.Call[any](b, "admin", "createSystem", "", map[string]any{"name": "电话", "may": []string{"calls"}, "pace": 600,
		"until": "2026-09-01", "sip_listen": extension.LocalAddr().String(), "from": []string{"127.0.0.1"}})
	b.RunUntilIdle()
	b.Time.PanicIn("(*Telephone).invited")
	for _, call := range []string{"first", "second"} {
		invite := fmt.Appendf(nil, "INVITE sip:desk@%[1]s SIP/2.0\r\nVia: SIP/2.0/UDP %[2]s;branch=z9hG4bK%[3]s\r\n"+
			"From: <sip:13800001234@%[2]s>;tag=1\r\nTo: <sip:desk@%[1]s>\r\nCall-ID: %[3]s\r\nCSeq: 1 INVITE\r\nContent-Length: 0\r\n\r\n",
			extension.LocalAddr(), exchange.LocalAddr(), call)
		for attempt, answer := 0, make([]byte, 2000); ; attempt++ { // An exchange repeats its request until it is answered.
			_, err := exchange.WriteTo(invite, extension.LocalAddr())
			if err = errors.Join(err, exchange.SetReadDeadline(time.Now().Add(200*time.Millisecond))); err != nil || attempt == 300 {
				t.Fatalf("the %s call is not answered: %v", call, err)
			}
			n, _, err := exchange.ReadFrom(answer)
			if said := string(answer[:n]); err == nil && strings.HasPrefix(said, "SIP/2.0 486") && strings.Contains(said, call) {
				break
			}
		}
	}
	if got := b.Ledger.Added.Jobs.Panicked(); !slices.Equal(got, []string{"telephone.sip"}) {
		t.Errorf("the panic is reported as %v", got)
	}
}
