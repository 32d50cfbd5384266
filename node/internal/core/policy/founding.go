package policy

import "github.com/fengqiao/fengqiao/node/api"

// Founding is what the first-run wizard gives.
type Founding struct {
	Code         string // of the terminal
	Organisation string // township (or county) code
	Name         string
	CountyName   string
	Recipient    string // public half of the emergency key
	Admins       []NewAccount
	Clock        api.ClockInput // zero: not chosen
	OlderCounty  bool           // it will join a county whose boxes have an earlier release
	SecondFactor bool           // the administrators must have one
	Director     string         // one of the following, or else the box asks later
}

// What the wizard can be told of the centre's director.
const (
	AdminDirects  = "admin" // the sole administrator, who must also work the desk
	NobodyDirects = "nobody"
)
