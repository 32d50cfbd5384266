package api

// StoredBackup is an archive as its unsealed header describes it.
type StoredBackup struct {
	ID               string `json:"id"` // names it in a later request
	Organisation     string `json:"organisation"`
	OrganisationName string `json:"organisation_name,omitempty"`
	CreatedAt        int64  `json:"created_at"`
	Size             int64  `json:"size"`
}
