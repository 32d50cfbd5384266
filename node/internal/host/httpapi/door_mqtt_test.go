package httpapi_test

import (
	"bytes"
	"maps"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"

	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// brokerSide is the broker's end of one connection. `make judges` tries the box against mosquitto.
type brokerSide struct {
	*testing.T
	net.Conn
	hello *packets.ConnectPacket
	sent  uint16
}

func listenAsBroker(t *testing.T) (*net.TCPListener, string) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l, "mqtt://" + l.Addr().String()
}

func acceptBox(t *testing.T, l *net.TCPListener, answer byte) *brokerSide {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	if err := l.SetDeadline(deadline); err != nil {
		t.Fatal(err)
	}
	conn, err := l.Accept()
	if err == nil {
		t.Cleanup(func() { conn.Close() })
		err = conn.SetDeadline(deadline)
	}
	if err != nil {
		t.Fatal(err)
	}
	b := &brokerSide{T: t, Conn: conn}
	b.hello = expect[*packets.ConnectPacket](b)
	b.send(&packets.ConnackPacket{FixedHeader: packets.FixedHeader{MessageType: packets.Connack}, ReturnCode: answer})
	return b
}

func expect[P packets.ControlPacket](b *brokerSide) P {
	b.Helper()
	got, err := packets.ReadPacket(b.Conn)
	packet, is := got.(P)
	if !is {
		b.Fatalf("the box sent %v, not %T: %v", got, packet, err)
	}
	return packet
}

func (b *brokerSide) send(packet packets.ControlPacket) {
	b.Helper()
	if err := packet.Write(b.Conn); err != nil {
		b.Fatal(err)
	}
}

// grant answers the subscription, and refuses the topic "secret".
func (b *brokerSide) grant() {
	b.Helper()
	asked := expect[*packets.SubscribePacket](b)
	if slices.Min(asked.Qoss) != 1 {
		b.Errorf("the box subscribes with QoS %v", asked.Qoss)
	}
	if at := slices.Index(asked.Topics, "secret"); at >= 0 {
		asked.Qoss[at] = 0x80
	}
	b.send(&packets.SubackPacket{FixedHeader: packets.FixedHeader{MessageType: packets.Suback}, MessageID: asked.MessageID,
		ReturnCodes: asked.Qoss})
}

// publish returns once the box has acknowledged the message.
func (b *brokerSide) publish(topic, payload string, retained bool) {
	b.Helper()
	b.sent++
	b.send(&packets.PublishPacket{FixedHeader: packets.FixedHeader{MessageType: packets.Publish, Qos: 1, Retain: retained},
		TopicName: topic, MessageID: b.sent, Payload: []byte(payload)})
	if ack := expect[*packets.PubackPacket](b); ack.MessageID != b.sent {
		b.Fatalf("message %d is acknowledged, not %d", ack.MessageID, b.sent)
	}
}

func (d doorway) brokerSettings() {
	_, address := listenAsBroker(d.T)
	_, other := listenAsBroker(d.T)
	m := d.connect(values{"may": []string{"alarms"}, "mqtt_address": address, "mqtt_topics": []string{"a/#"},
		"mqtt_user": "box", "mqtt_password": "open-sesame"})
	defer d.clients[system].want(200, "DELETE", "/systems/"+m.ID+"/key", nil, nil)
	if _, body := d.clients[system].do("GET", "/systems", nil); bytes.Contains(body, []byte("open-sesame")) {
		d.Error("the password is shown again")
	}
	delete(m.settings, "mqtt_password")
	for _, c := range []struct {
		field  string
		change values
	}{
		{"mqtt_password", values{"mqtt_address": other}},
		{"mqtt_password", values{"mqtt_user": "another"}},
		{"mqtt_address", values{"mqtt_address": "http" + address[4:], "mqtt_password": "x"}},
		{"mqtt_address", values{"mqtt_address": "mqtt://box:x@" + address[7:], "mqtt_password": "x"}},
		{"mqtt_topics", values{"mqtt_topics": []string{}}},
		{"mqtt_topics", values{"mqtt_topics": []string{"a/#/b"}}},
		{"mqtt_topics", values{"mqtt_topics": []string{"a+/b"}}},
		{"mqtt_root", values{"mqtt_root": "no certificate"}},
	} {
		settings := maps.Clone(m.settings)
		maps.Copy(settings, c.change)
		if status, body := d.clients[system].do("PUT", "/systems/"+m.ID, settings); status != 422 || !bytes.Contains(body, []byte(c.field)) {
			d.Errorf("%v: %d %s", c.change, status, body)
		}
	}
}

func (d doorway) broker() {
	l, address := listenAsBroker(d.T)
	entry := d.sensor("M-1", "water", values{"red": "13"})
	m := d.connect(values{"may": []string{"alarms"}, "mqtt_address": address, "mqtt_topics": []string{"river/+/level", "secret"},
		"mqtt_user": "box", "mqtt_password": "open-sesame"})
	refused := acceptBox(d.T, l, packets.ErrRefusedNotAuthorised)
	fixture.Until(d.T, "a refused password is not shown", func() bool { return d.troubled(m, "不接受用户名或密码") })

	b := acceptBox(d.T, l, packets.Accepted)
	if h := b.hello; h.ProtocolVersion != 4 || h.CleanSession || h.ClientIdentifier != refused.hello.ClientIdentifier ||
		len(h.ClientIdentifier) > 23 || h.Username != "box" || string(h.Password) != "open-sesame" {
		d.Errorf("it connects with %v", h)
	}
	b.grant()
	fixture.Until(d.T, "a refused topic is not shown", func() bool { return d.troubled(m, "不允许订阅 secret") })
	b.publish("river/M-1/level", "14", true)
	paths := []string{"topic#2=device", "payload=value"}
	if got := d.previewSignals(m, paths...).Signals; !slices.Equal(got, []string{"设备 M-1 · 读数 14"}) {
		d.Errorf("the preview is %q", got)
	}
	d.change(m, values{"signal_paths": paths, "mqtt_password": ""}) // The connection stays.
	b.publish("river/M-1/level", "14", true)
	b.publish("river/M-1/level/old", "14", false)
	if state := d.sensorState(entry); state.Reading != "" {
		d.Errorf("a retained message, or one of another topic, counts: %+v", state)
	}
	for _, unreadable := range []string{"\x7e\x7e\xff\x00", `{"payload": 1`} {
		if b.publish("river/M-1/level", unreadable, false); !d.troubled(m, "读不懂") {
			d.Errorf("%q leaves %q", unreadable, d.shown(m).Troubles)
		}
		b.publish("river/M-1/level", "9", false)
	}
	b.publish("river/M-2/level", "14", false)
	if b.publish("river/M-1/level", "13.5", false); d.sensorState(entry).Reading != "13.5" || !d.troubled(m, "M-2") {
		d.Errorf("after the acknowledgement there is %+v, with %q", d.sensorState(entry), d.shown(m).Troubles)
	}
	m.signals("grouped", values{"device": "M-1", "value": 13.6}) // The message made the event.

	d.change(m, values{"mqtt_topics": []string{"river/#"}})
	expect[*packets.DisconnectPacket](b)
	if b = acceptBox(d.T, l, packets.Accepted); string(b.hello.Password) != "open-sesame" {
		d.Error("an empty field has erased the password")
	}
	b.grant()
	b.publish("river/M-1/level/new", "9", false)
	d.clients[system].want(200, "DELETE", "/systems/"+m.ID+"/key", nil, nil)
	expect[*packets.DisconnectPacket](b)
}
