package api

// Upgrade is how a box stands with upgrade files, and on the county's box how the others do.
type Upgrade struct {
	Running string `json:"running"`           // version
	Key     string `json:"key,omitempty"`     // fingerprint of the publisher's key; absent if none is pinned
	Staged  string `json:"staged,omitempty"`  // version of the file that is on this box
	Install bool   `json:"install"`           // that file can be installed here now
	Busy    bool   `json:"busy"`              // an upgrade of this box is under way
	Trouble bool   `json:"trouble"`           // the message needs somebody's attention
	Message string `json:"message,omitempty"` // how the newest upgrade went, or why none is possible
	At      int64  `json:"at,omitempty"`      // of the message
	// Boxes are listed on the county's box alone.
	Boxes []UpgradeBox `json:"boxes"`
	Plan  *UpgradePlan `json:"plan,omitempty"`
	// Progress says in words what the plan waits for.
	Progress string `json:"progress,omitempty"`
	Halted   bool   `json:"halted"` // the first box did not take the upgrade
}

// UpgradePlan says in which order a county's boxes install the staged file.
type UpgradePlan struct {
	First string `json:"first" maxLength:"128"` // a box's origin
	// Hour is when the others follow, in Beijing time. Without it they follow as soon as the first is healthy.
	Hour *int `json:"hour,omitempty" minimum:"0" maximum:"23"`
}

// UpgradeBox is how far one box of the county is.
type UpgradeBox struct {
	Origin  string `json:"origin"`
	Name    string `json:"name"`
	Self    bool   `json:"self"`
	Running string `json:"running"`
	Stage   string `json:"stage" enum:"unknown,away,by_hand,receiving,ready,installing,done,stopped"`
	Percent int    `json:"percent"` // of the program that has arrived
	Message string `json:"message,omitempty"`
}
