package demo

import (
	_ "embed"
	"encoding/json"
	"fmt"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/service"
)

//go:embed data/staff.json
var staffFile []byte

// staffNames holds the display names by the code of the place and the username.
var staffNames = embedded[map[string]map[string]string](staffFile)

// embedded decodes a JSON file that is built into the program, so that an error in it is a bug.
func embedded[T any](file []byte) (v T) {
	if err := json.Unmarshal(file, &v); err != nil {
		panic(fmt.Errorf("demo: embedded %T: %w", v, err))
	}
	return v
}

// name is the display name of an account of the box.
func (s *seeder) name(username string) string { return staffNames[s.box.Organisation()][username] }

// post is a demo account. One without a title is not among the logins that visitors are offered.
type post struct{ username, title, role, organisation string }

func (p post) login() Login {
	l := Login{Title: p.title, Username: p.username, Password: Password, Page: "/app"}
	if p.role == domain.RoleGridMember || p.role == domain.RoleVillageCadre {
		l.Page = "/m"
	}
	return l
}

// posts are the accounts of the place apart from its administrators.
func (s *seeder) posts() []post {
	code := s.place.Code
	duty, night := post{"duty", "值班员", domain.RoleDutyOfficer, code}, post{"duty2", "值班员（夜班）", domain.RoleDutyOfficer, code}
	leader := post{"leader", "分管领导", domain.RoleLeader, code}
	if s.place == County {
		return []post{duty, night, leader, {"officer", "县中心", domain.RoleCountyOfficer, code}}
	}
	mediator := post{"mediator", "调解员", domain.RoleMediator, code + "-C01"}
	justice := post{"justice", "司法所", domain.RoleJusticeOfficer, code + "-S03"}
	petition := post{"petition", "信访专员", domain.RolePetitionOfficer, code}
	at := func(unit, username, title string) post {
		return post{username, title, domain.RoleStationOfficer, code + unit}
	}
	village := s.villages[0].Code
	posts := []post{duty, night, leader, {"grid", "网格员", domain.RoleGridMember, village}, mediator, justice, petition}
	if code == Township {
		posts = []post{{"grid", "网格员", domain.RoleGridMember, village + "001"}, {"village", "村干部", domain.RoleVillageCadre, village},
			duty, night, at("-S01", "station", "站所人员"), at("-S04", "police", "派出所"), at("-S02", "safety", "应急站"), mediator, leader,
			{"mayor", "镇长", domain.RoleLeader, code}, justice, at("-S07", "judge", "法庭"), petition}
	} else if s.full {
		posts = append(posts, at("-S01", "station", ""), at("-S04", "police", ""), at("-S02", "safety", ""))
	}
	if s.full {
		posts = append(posts, at("-S05", "market", ""), at("-S06", "farming", ""), at("-S08", "service", ""), at("-S09", "works", ""))
	}
	return posts
}

// found sets the box up and creates its accounts.
func (s *seeder) found() error {
	admins := []post{
		{"sysadmin", "系统管理员", domain.RoleSystemAdmin, s.place.Code},
		{"secadmin", "安全管理员", domain.RoleSecurityAdmin, s.place.Code},
		{"auditor", "审计管理员", domain.RoleAuditAdmin, s.place.Code},
	}
	if err := s.foundWithDemoPassword(admins); err != nil {
		return err
	}
	staff := s.posts()
	for _, p := range staff {
		account := s.account(p)
		r, _, err := s.box.CreateAccount(s.ctx, s.box.Technician(), account)
		if err != nil {
			return err
		}
		if err := assembly.Of(s.box).System.People.KeepPassword(s.ctx, r.ID); err != nil {
			return err
		}
		assembly.Of(s.box).Ledger.NoteAttendance(r.ID)
		s.people[p.username] = service.Caller{Subject: domain.Subject{User: r.ID, Grants: account.Grants}}
	}
	listed := append(admins, staff...)
	if s.place.Code == Township {
		listed = append(staff, admins...)
	}
	for _, p := range listed {
		if p.title != "" {
			s.logins = append(s.logins, p.login())
		}
	}
	return nil
}

// foundWithDemoPassword gives the administrators the demo's password afterwards, because founding refuses one so easy to guess.
func (s *seeder) foundWithDemoPassword(admins []post) error {
	f := service.Founding{Code: s.box.SetupCode(), Organisation: s.place.Code, Recipient: "demo", Director: policy.NobodyDirects}
	for _, p := range admins {
		account := s.account(p)
		account.Password = "a passphrase for founding only"
		f.Admins = append(f.Admins, account)
	}
	if _, err := s.box.Found(s.ctx, f); err != nil {
		return err
	}
	for _, admin := range f.Admins {
		id, _ := assembly.Of(s.box).System.People.AccountByName(admin.Username)
		if err := assembly.Of(s.box).System.People.SetPassword(s.ctx, id, Password, false); err != nil {
			return err
		}
	}
	return nil
}

func (s *seeder) account(p post) service.NewAccount {
	s.colleagues++
	return service.NewAccount{
		Username: p.username,
		Name:     staffNames[s.place.Code][p.username],
		Password: Password,
		Phone:    fmt.Sprintf("1380001%04d", s.colleagues),
		Grants:   []domain.Grant{{Role: p.role, Organisation: p.organisation}},
	}
}
