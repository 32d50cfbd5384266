package topic

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestOf(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ title, description, want string }{
		{"张建国家门口的路灯不亮", "", "路灯"},
		{"袜厂拖欠三个月工资", "", "欠薪"},
		{"咨询最低工资", "", "劳动用工"},
		{"下水管堵了", "", "排水排污"},
		{"水管爆裂", "", "供水"},
		{"仓库有火灾隐患", "", "消防安全"},
		{"村道边垃圾没人清", "", "垃圾"},
		{"红绿灯不亮", "", "交通安全"},
		{"群众来电", "路灯旁边有人摆摊", "占道经营"},
		{"垃圾房着火了", "垃圾很多", "火情"},
		{"去县城的车能不能在路口停一下，现在要走二十分钟才有站", "", "公交出行"}, // by the examples alone
		{"黄狗岭村来电", "", "其他"},
		{"火锅店", "", "其他"},
		{"", "", "其他"},
	} {
		if got := Of(c.title, c.description, "黄狗岭村").ZH; got != c.want {
			t.Errorf("%s (%s): got %q, want %q", c.title, c.description, got, c.want)
		}
	}
}

// A word that another topic always takes would never count.
func TestEveryTellingWordGivesItsTopic(t *testing.T) {
	t.Parallel()
	for _, topic := range All() {
		for word := range strings.FieldsSeq(topic.Tells) {
			if got := Of(word, "", ""); !strings.Contains(word, "+") && got.Topic != topic {
				t.Errorf("%s gives %s, want %s", word, got.ZH, topic.ZH)
			}
		}
		if IsPrivate(topic.ZH) {
			t.Errorf("the name %s is private", topic.ZH)
		}
		for _, office := range topic.Offices {
			if office != Village && len(OfficeNames(office)) == 0 {
				t.Errorf("%s has the unknown office %s", topic.ZH, office)
			}
		}
	}
}

func TestEveryExampleHasATopic(t *testing.T) {
	t.Parallel()
	for code := range embedded[map[string]string](exampleFile)() {
		if ByCode(code) == nil {
			t.Errorf("examples.yaml has the unknown topic %s", code)
		}
	}
}

func TestTheReasonIsTakenFromTheText(t *testing.T) {
	t.Parallel()
	random, letters := rand.New(rand.NewPCG(1, 2)), []rune("路灯水电不没坏了堵树倒，欠工资旁边a")
	for range 2000 {
		text := make([]rune, random.IntN(30))
		for i := range text {
			text[i] = letters[random.IntN(len(letters))]
		}
		got := Of("", string(text), "")
		for part := range strings.SplitSeq(got.Words, "…") {
			if !strings.Contains(string(text), part) || part != "" && got.Code == Other {
				t.Fatalf("%s gives %s for %q", string(text), got.ZH, got.Words)
			}
		}
	}
}
