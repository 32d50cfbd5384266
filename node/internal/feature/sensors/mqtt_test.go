package sensors_test

import (
	"encoding/json"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/eclipse/paho.mqtt.golang/packets"
)

// broker is the other end of a platform's MQTT connection.
type broker struct {
	*platform
	listener *net.TCPListener
	conn     net.Conn
	sent     uint16
}

func (b *broker) check(err error) {
	b.T.Helper()
	if err != nil {
		b.T.Fatal(err)
	}
}

func newBroker(t *testing.T) *broker {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	b := &broker{platform: newPlatform(t, members{"type": "button"}), listener: listener}
	b.check(err)
	t.Cleanup(func() { listener.Close() })
	b.settings["mqtt_topics"] = []string{"up", "secret"}
	b.change("mqtt_address", "mqtt://"+listener.Addr().String())
	b.accept()
	b.grant()
	return b
}

func (b *broker) read() packets.ControlPacket {
	b.T.Helper()
	packet, err := packets.ReadPacket(b.conn)
	b.check(err)
	return packet
}

func (b *broker) accept() {
	b.check(b.listener.SetDeadline(time.Now().Add(time.Minute)))
	conn, err := b.listener.Accept()
	b.check(err)
	b.T.Cleanup(func() { conn.Close() })
	b.check(conn.SetDeadline(time.Now().Add(time.Minute)))
	b.conn = conn
	b.read()
}

// grant returns once the box has seen the answer to its subscription.
func (b *broker) grant() {
	b.check(packets.NewControlPacket(packets.Connack).Write(b.conn))
	b.check((&packets.SubackPacket{FixedHeader: packets.FixedHeader{MessageType: packets.Suback},
		MessageID: b.read().Details().MessageID, ReturnCodes: []byte{1, 1}}).Write(b.conn))
	for b.flush(); b.troubled("连不上"); {
		b.flush()
	}
}

func (b *broker) flush() { b.publish("unwanted", 1, false, nil) }

// publish returns once the box has acted on the message.
func (b *broker) publish(topic string, qos byte, retained bool, message members) {
	b.T.Helper()
	payload, err := json.Marshal(message)
	b.check(err)
	b.sent++
	b.check((&packets.PublishPacket{FixedHeader: packets.FixedHeader{MessageType: packets.Publish, Qos: qos, Retain: retained},
		TopicName: topic, MessageID: b.sent, Payload: payload}).Write(b.conn))
	if qos == 0 {
		b.flush()
	} else if got := b.read(); got.Details().MessageID != b.sent {
		b.T.Fatalf("the box answers %v", got)
	}
}

func (b *broker) pressed(ago time.Duration) members {
	return members{"device": "D1", "alarm": true, "at": b.Time.Millis() - ago.Milliseconds()}
}

func TestLostBrokerIsToldAndItsRetainedAlarmCountsOnce(t *testing.T) {
	b := newBroker(t)
	b.publish("up", 1, true, b.pressed(48*time.Hour))
	b.expectAlarms(0, "emergency", "")
	b.publish("up", 1, true, members{"device": "D1", "alarm": true})
	b.expectAlarms(1, "sensor_maybe_alarm", "")

	b.check(b.conn.Close())
	b.accept()
	b.Advance(3 * time.Hour)
	b.expectAlarms(1, "sensors_deaf", "09:00 起")
	b.grant()
	call := b.pressed(2 * time.Hour)
	b.publish("up", 1, true, call)
	heard := b.row().HeardAt
	b.Advance(20 * time.Second)
	b.expectAlarms(1, "emergency", "")
	b.expectAlarms(0, "sensors_deaf", "")
	b.expectAlarms(1, "sensors_gap", "约 3 小时")

	b.restart(time.Second)
	b.accept()
	b.grant()
	if b.publish("up", 1, true, call); b.row().HeardAt != heard || !b.troubled("连接中断过") {
		t.Errorf("after a restart the retained alarm counts again, or the gap is forgotten: %+v", b.row())
	}
}

func TestQuietTopicsQoS0AndOversizedMessagesAreNamed(t *testing.T) {
	b := newBroker(t)
	normal := uplink(members{"alarm": false})
	if b.publish("up", 0, false, normal); !b.troubled("主题 up 的消息按 QoS 0") || !b.troubled("主题 secret 近两天") {
		t.Error("QoS 0, or a topic without messages, is not named")
	}
	if b.publish("up", 1, false, normal); b.troubled("QoS 0") {
		t.Error("the warning outlasts QoS 0")
	}
	if b.publish("up", 1, false, members{"log": strings.Repeat("x", 17<<20)}); !b.troubled("1 MB") {
		t.Error("an oversized message is not named")
	}
	b.publish("up", 1, false, b.pressed(0))
	b.expectAlarms(1, "emergency", "")
}

func TestPanicInMQTTIsReportedAndBlocksNothing(t *testing.T) {
	b := newBroker(t)
	b.Time.PanicIn("(*Sensors).judge") // It holds the sensor's lock.
	b.publish("up", 1, false, b.pressed(0))
	b.expectAlarms(1, "signal_lost", "")

	b.Time.PanicIn("(*brokerConn).Read") // It runs in a goroutine of the library.
	b.check(packets.NewControlPacket(packets.Pingresp).Write(b.conn))
	b.accept()
	b.grant()
	b.publish("up", 1, false, b.pressed(0))
	b.expectAlarms(1, "emergency", "")
	health, err := b.Health("en")
	if err != nil || !strings.Contains(fmt.Sprint(health), "sensors.mqtt, sensors.signal met a program error") {
		t.Errorf("health says %v, %v", health, err)
	}
}
