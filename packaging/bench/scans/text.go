package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Everything here is invented. The names include rare characters, some of which the recogniser does not know.
const (
	surnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许邓冯韩曹曾彭萧蔡潘田董袁于余叶蒋杜苏魏程吕丁沈任姚卢傅钟姜崔谭廖范汪陆" +
		"金石戴贾韦夏邱方侯邹熊孟秦白江阎薛尹段雷黎史龙陶贺顾毛郝龚邵万钱严赖覃洪武莫孔骆楼宣寿斯俞郦裘"
	givenNames = "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平刚桂英华玉萍红玲芬燕彬鹏辉建国志文永春林海波宁贵福生龙元全胜学祥才发新利清飞富顺信" +
		"昌成康星光天达安岩中茂进有坚和彪博诚先敬震振壮会思群豪心邦承乐绍功松善厚庆民友裕河哲江浩亮政谦亨奇固翰朗伯宏鸣朋斌梁栋维启克伦翔旭" +
		"泽晨辰士以家致树炎德时泰盛雄琛钧冠策腾楠榕航弘淑惠珠翠雅芝娥彩菊兰凤洁梅琳素云莲环雪荣妹香莺媛瑞佳嘉琼勤珍贞莉娣璐琦晶妍茜珊鑫淼燊赟旻"
)

var (
	villages = strings.Fields("枫源村 杜黄桥村 栎桥村 钟瑛村 霞朗桥村 阳春村 新择湖村 大悟村 屠家坞村 永宁村 东溪村 梅苑社区")
	disputes = strings.Fields("宅基地界址 相邻排水 劳务报酬 民间借贷 土地流转 山林权属 房屋租赁 赡养 交通事故赔偿 装修合同 噪声扰民 婚约财产")
	// A and B stand for the parties, C for a witness, V for a village, D for a date, M for a sum and T for a telephone number.
	facts = []string{
		"D，A在V翻建围墙，B认为墙基占用了两家共用的通道，双方发生口角。",
		"B雇请A修剪香榧树并搬运毛竹，约定工钱M元，完工后一直没有结清。",
		"连日暴雨，屋后排水沟堵塞，积水渗入A家的厨房，橱柜和粮食受潮霉变。",
		"A称B于D向其借款M元，写有借条，到期后多次催讨未果。",
		"B驾驶电动三轮车途经V路口时，与骑自行车的A相撞，致其左膝擦伤。",
		"经网格员C现场查看，争议地块东至溪沟，西至机耕路，现种有茶叶和蔬菜。",
		"租赁期满后，A以墙面污损、热水器损坏为由，拒绝退还押金M元。",
		"B经营的袜机作坊夜间运转，声响影响邻居休息，村干部曾两次上门劝说。",
		"老人年逾八旬，患有高血压和糖尿病，子女对医药费如何分担意见不一。",
		"证人C证实，当天下午双方均有过激言语，但没有动手，也无人受伤。",
		"调解员查阅了承包合同和原始台账，并邀请驻村律师讲解民法典的有关规定。",
		"A饲养的山羊啃食了B的果苗，经清点共计三十七株，评估损失M元。",
	}
	terms = []string{
		"B自愿一次性补偿A人民币M元，于D前付清。",
		"A在十五日内拆除超出界线的部分，清理堆放的砖瓦杂物，恢复道路畅通。",
		"双方共同出资疏通沟渠，所需费用M元各承担一半，由C监督施工。",
		"余款M元分三期支付，逾期未付的，A可以就全部欠款申请强制执行。",
		"B当面赔礼道歉，A表示谅解，今后互谅互让，不得再因此事挑起争端。",
		"履行中如有疑问，可拨打调解员C的电话T，或到V便民服务中心反映。",
		"本协议一式三份，当事人各执一份，人民调解委员会留存一份，签名后生效。",
		"双方可以自协议生效之日起三十日内，共同向人民法院申请司法确认。",
	}
)

// story makes up the people and figures of one page, and remembers those that a clerk would search for.
type story struct {
	*rand.Rand
	names, numbers []string
}

func newStory(random *rand.Rand) *story {
	s := &story{Rand: random}
	for len(s.names) < 4 {
		name := string(pick(random, []rune(surnames))) + string(pick(random, []rune(givenNames)))
		if s.IntN(4) > 0 {
			name += string(pick(random, []rune(givenNames)))
		}
		s.names = append(s.names, name)
	}
	return s
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

func (s *story) number(format string, values ...any) string {
	s.numbers = append(s.numbers, fmt.Sprintf(format, values...))
	return s.numbers[len(s.numbers)-1]
}

// fill replaces the capital letters of a template. Besides those above, E is the mediator,
// I an identity number (of a region that does not exist), K the kind of dispute and N the number of the case.
func (s *story) fill(template string) string {
	var text strings.Builder
	for _, r := range template {
		switch r {
		case 'A', 'B', 'C':
			text.WriteString(s.names[r-'A'])
		case 'E':
			text.WriteString(s.names[3])
		case 'V':
			text.WriteString(pick(s.Rand, villages))
		case 'K':
			text.WriteString(pick(s.Rand, disputes))
		case 'D':
			fmt.Fprintf(&text, "%d年%d月%d日", 2012+s.IntN(14), 1+s.IntN(12), 1+s.IntN(28))
		case 'M':
			text.WriteString(s.number("%d", 1000+10*s.IntN(9000)))
		case 'T':
			text.WriteString(s.number("1%d%09d", 3+s.IntN(7), s.IntN(1e9)))
		case 'I':
			born := fmt.Sprintf("%d%02d%02d", 1945+s.IntN(55), 1+s.IntN(12), 1+s.IntN(28))
			text.WriteString(s.number("990681%s%03d%c", born, s.IntN(1000), "0123456789X"[s.IntN(11)]))
		case 'N':
			fmt.Fprintf(&text, "枫调〔%d〕%d号", 2012+s.IntN(14), 1+s.IntN(400))
		default:
			text.WriteRune(r)
		}
	}
	return text.String()
}

// some fills different templates.
func (s *story) some(templates []string, count int) (filled []string) {
	for _, i := range s.Perm(len(templates))[:count] {
		filled = append(filled, s.fill(templates[i]))
	}
	return filled
}
