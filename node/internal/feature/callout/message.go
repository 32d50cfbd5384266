package callout

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

var mobileWithCountry = regexp.MustCompile(`^(?:00)?86(1\d{10})$`)

// dialled is a number as providers take it: digits alone, and a mobile number without the country.
func dialled(phone string) string {
	return mobileWithCountry.ReplaceAllString(strings.Map(digit, phone), "$1")
}

// messageText is all that a Message accepts.
type messageText = released.Text[released.Message]

var fixed = released.Constant[released.Message]

func (b *Callouts) messageFrom(tenant string) Message {
	p := b.app.Node.Policy()
	return Message{Organisation: released.Organisation[released.Message](p, tenant), DutyPhone: released.Phone[released.Message](p, tenant)}
}

// signed puts the sender before a text.
func (m Message) signed(text messageText) messageText {
	return released.Format("【%s】%s", m.Organisation, text)
}

// withDutyPhone ends a text with the number to call, if there is one.
func (m Message) withDutyPhone(text messageText) messageText {
	if m.DutyPhone.IsEmpty() {
		return text
	}
	return released.Format("%s值班电话 %s。", text, m.DutyPhone)
}

// needsWords reports whether somebody has to get the title of a call-out in the message. Colleagues read the desk's words on their
// page, and messages pass through other people's machines. A title that the box wrote, such as an order to evacuate, names nobody.
func (s *standing) needsWords(hasLogin bool) bool {
	return !hasLogin || s.record.Author().Role == domain.RoleBox && s.rank == rankPeople && !forTasks(s.record)
}

// keepsWords reports whether the title must stay in the box, because its matter is restricted.
func (b *Callouts) keepsWords(about *domain.Record) bool {
	if about == nil {
		return false
	}
	def, _ := b.app.Node.Policy().Definition(about.Definition)
	return released.Withheld(def, about)
}

// wordsOutside implements matter.Copy: what a team was sent cannot be taken back.
func (b *Callouts) wordsOutside(about *domain.Record) (out []domain.Text, err error) {
	err = b.app.Records.Each(matter.MadeFromKey(about.ID), 0, math.MaxInt64, func(r *domain.Record) error {
		if r.Definition.ID == muster.Kind && slices.ContainsFunc(muster.Of(r).People, func(p *muster.Person) bool {
			return p.Left() > 0 && !b.hasLogin(p.ID)
		}) {
			out = []domain.Text{{ZH: "召集时发给联系人、队伍、志愿者和专家的短信无法收回",
				EN: "Messages that called out contacts, teams, volunteers or experts cannot be taken back."}}
		}
		return nil
	})
	return out, err
}

// calloutMessage returns a message that has a call-out's village and reason, and no text yet.
func (b *Callouts) calloutMessage(r *domain.Record) Message {
	v, m := b.app.Views.For(b.app.Commands.OwnCaller()), b.messageFrom(r.Custodian)
	def, _ := v.Policy.Definition(r.Definition)
	m.Village = released.Organisation[released.Message](v.Policy, r.Text(domain.FieldVillage))
	m.Reason = released.Field[released.Message](v, def, r, "type")
	return m
}

// message returns what a call-out says. After an error it lacks the title, and is still worth sending.
func (b *Callouts) message(s *standing, hasLogin, takesReplies bool, code messageText) (_ Message, err error) {
	r := s.record
	m := b.calloutMessage(r)
	call := released.Format("紧急召集：%s%s", m.Village, m.Reason)
	if r.Open["drill"] == true {
		call, m.Reason = released.Format("这是演练。%s", call), released.Format("%s演练", m.Reason)
	}
	var title messageText
	if s.needsWords(hasLogin) && !b.keepsWords(s.about) {
		title, err = b.titleOf(r)
	}
	answer := fixed("请回电告知能否到场")
	if hasLogin {
		answer = fixed("请打开枫桥手机页应答")
	}
	if takesReplies {
		answer = released.Format("%s，或回复 1 马上到、2 已到、3 去不了", answer)
	}
	if !code.IsEmpty() {
		answer = released.Format("%s，前面写上 %s", answer, code)
	}
	m.Text = m.signed(m.withDutyPhone(released.Format("%s。", released.Join("。", call, title, answer))))
	return m, err
}

// titleOf returns the words that were written for those who are called out.
func (b *Callouts) titleOf(r *domain.Record) (messageText, error) {
	values, err := b.app.Records.Carry(r, b.toTelephones).Values(domain.FieldTitle)
	title := strings.TrimRight(records.Text(values[domain.FieldTitle]), "。")
	title = strings.NewReplacer("【", "（", "】", "）").Replace(title) // Operators take these brackets for a signature.
	return released.Confirmed[released.Message](title), err
}
