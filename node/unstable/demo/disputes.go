package demo

import (
	"bytes"
	"embed"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
)

//go:embed data/disputes
var disputeFiles embed.FS

// dispute is an invented case. In its texts 甲 stands for the applicant and 乙 for the respondent.
type dispute struct {
	Type, Title     string
	Parties         [2]string // 男 or 女 for a person, whose name is drawn, or the name of a firm
	Facts, Claim    string
	Claimed, Agreed int64  // in yuan
	Outcome         string // Only a row of a ledger has one.
	Terms           string // The clauses are parted by ；. A row of a ledger that failed has the reason here.
}

// livingCase is a dispute that is taken step by step up to a stage.
type livingCase struct {
	Dispute          dispute `yaml:",inline"`
	Stage            string  // See course.reach.
	DaysAgo          int     `yaml:"days_ago"`
	Sessions         []string
	Question, Advice string // between the mediator and a colleague
	Note             string // of the step that interrupts or ends the case
	Visit            string // what the follow-up visit found
}

func readLivingCases() (cases []livingCase, err error) {
	file, err := disputeFiles.ReadFile("data/disputes/cases.yaml")
	if err == nil {
		err = yaml.UnmarshalWithOptions(file, &cases, yaml.Strict())
	}
	return cases, err
}

// readDisputes returns the rows of the tables that match a pattern.
func readDisputes(pattern string) (all []dispute, err error) {
	names, err := fs.Glob(disputeFiles, "data/disputes/"+pattern)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		file, err := disputeFiles.ReadFile(name)
		if err != nil {
			return nil, err
		}
		rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
		if err != nil {
			return nil, fmt.Errorf("demo: %s: %w", name, err)
		}
		for _, r := range rows[1:] {
			claimed, badClaim := strconv.ParseInt(r[6], 10, 64)
			agreed, badSum := strconv.ParseInt(r[7], 10, 64)
			if err := errors.Join(badClaim, badSum); err != nil {
				return nil, fmt.Errorf("demo: %s: %w", name, err)
			}
			all = append(all, dispute{Type: r[0], Title: r[1], Parties: [2]string{r[2], r[3]}, Facts: r[4], Claim: r[5],
				Claimed: claimed, Agreed: agreed, Outcome: r[8], Terms: r[9]})
		}
	}
	return all, nil
}

var (
	partySurnames = strings.Fields("陈 楼 骆 何 王 周 赵 郭 俞 杨 蒋 魏 徐 吴 冯 孟 郑 袁 傅 姚 葛 汤 蔡 潘")
	partyNames    = map[string][]string{
		"男": strings.Fields("建平 国强 志刚 伟东 永祥 海峰 立军 文忠 炳坤 仲良 校军 铁锋 汉江 柏松 兴荣 焕章 卫民 德昌 培根 绍华 锦堂 振岳"),
		"女": strings.Fields("秀英 丽萍 雅琴 美娟 彩凤 月芳 亚芬 惠君 海燕 幼珍 玲娣 爱莲 晓红 雪梅 菊香 淑云 佩华 巧玲 婉青 素贞"),
	}
	sexCodes = map[string]string{"男": "1", "女": "2"}
)

// caseFields places a dispute in a village and names its parties. It returns the fields that every case has, apart from
// its sums, and a function that puts the names into a text.
func (s *seeder) caseFields(d dispute) (fields object, named func(string) string) {
	village, names := pick(s, s.villages), d.Parties
	fields = object{"title": d.Title, "type": d.Type, "source": s.caseSource(d), "committee": committeeOf(s.place),
		"village": village.Code, "people_count": int64(2), "violence_check": "none"}
	surname, given := pick(s, partySurnames), s.dice.IntN(1000)
	for i, role := range []string{"applicant", "respondent"} {
		at := fmt.Sprintf("parties/%d/", i)
		fields[at+"kind"] = "company"
		if choice, isPerson := partyNames[d.Parties[i]]; isPerson {
			names[i] = surname + choice[(given+i)%len(choice)]
			fields[at+"kind"], fields[at+"sex"], fields[at+"address"] = "person", sexCodes[d.Parties[i]], s.place.Name+village.Name
		}
		fields[at+"name"], fields[at+"role"], fields[at+"consent"], fields[at+"phone"] = names[i], role, "given", s.phone()
		if kin := d.Type == "0102" || d.Type == "0103" || d.Type == "0199"; !kin {
			surname = pick(s, partySurnames)
		}
	}
	named = strings.NewReplacer("甲", names[0], "乙", names[1]).Replace
	fields["facts"], fields["claims"] = named(d.Facts), named(d.Claim)
	return fields, named
}

// caseSource draws a way in that suits the type of dispute.
func (s *seeder) caseSource(d dispute) string {
	other := "application"
	switch class := d.Type[:2]; {
	case d.Type == "0303" || d.Type == "0503":
		return "police"
	case class == "07" || d.Type == "0601":
		other = "government"
	case class == "11" || d.Type == "0504" || d.Type == "0402":
		other = "petition"
	case slices.Contains([]string{"01", "02", "09"}, class) && d.Outcome != "": // The other cases file an application.
		other = "initiative"
	}
	return pick(s, []string{"application", other})
}

// remedies are where the parties are sent when mediation fails.
func (d dispute) remedies() []string {
	switch {
	case strings.HasPrefix(d.Type, "07"):
		return []string{"arbitration", "administrative"}
	case d.Type == "0902" || d.Type == "0903":
		return []string{"administrative"}
	}
	return []string{"lawsuit"}
}
