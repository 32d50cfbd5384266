package wall

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// wallTopics adds topics to the rows of a snapshot. It runs after the lists are cut, so that it reads few texts.
func (v *wallView) wallTopics(w *api.WallSnapshot) error {
	wanted := map[string][]*string{}
	want := func(id string, into *string) { wanted[id] = append(wanted[id], into) }
	for i, e := range w.Live {
		want(e.ID, &w.Live[i].Topic)
	}
	for _, s := range w.Sections {
		for i, row := range s.Overdue {
			want(row.ID, &s.Overdue[i].Topic)
		}
	}
	if w.Incident != nil {
		want(w.Incident.ID, &w.Incident.Topic)
	}
	for key, rows := range wanted {
		id, err := envelope.ParseRecordID(key)
		if err != nil {
			return err
		}
		found, err := v.topicOf(id)
		if err != nil {
			return err
		}
		for _, into := range rows {
			*into = v.view.Label(topic.Table, found)
		}
	}
	return nil
}

// topicOf returns the code of an event's public topic, or "" where the type says more. The wall is stricter than other readers:
// it names no topic for words that may accuse a colleague, or for an emergency whose scene is kept off the wall.
func (v *wallView) topicOf(id envelope.RecordID) (string, error) {
	r, err := v.app.Records.Record(id)
	if err != nil {
		return "", err
	}
	def, known := v.view.Policy.Definition(r.Definition)
	if mark, _ := deskWord(r); !known || mark == marks.OffWall || records.IsEmergency(r) && !fieldConfirmed(r, domain.FieldTitle) {
		return "", nil
	}
	topics, err := v.app.Records.TopicsOf(def, r)
	if err != nil || topics.Public == "" || topics.Public == topic.Other {
		return "", err
	}
	values, err := v.app.Records.Inspect(r).Values(domain.FieldTitle, "content")
	if err != nil {
		return "", err
	}
	text := records.Text(values[domain.FieldTitle]) + "\n" + records.Text(values["content"])
	if cued, err := v.app.Records.HasCue(r, text); err != nil || cued {
		return "", err
	}
	return topics.Public, nil
}
