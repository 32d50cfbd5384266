// Package conversation is the page of a matter on which people write to one another: messages with mentions, each person's unread news,
// the telephones of those who take part, and each office's reply templates.
package conversation

import (
	"embed"
	"errors"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

type conversations struct {
	app       *app.App
	read      *facts.Set   // when a person read a message that mentions them
	began     atomic.Int64 // when this box began to keep unread marks, in Unix ms
	summaries view.Memo[summary]
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &conversations{app: a, read: reg.Facts("mentions_read", nil)}
	reg.Routes(
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/conversation", ID: "getConversation",
			Query:   []route.Param{{Name: "unseen", Kind: route.Text, Max: 5}},
			Summary: "A matter as its page shows it, with full values for whoever holds it; its news is then read, unless unseen is true"},
			route.About(b.open)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/records/:id/messages", ID: "postMessage",
			Repeat: route.Operation, Summary: "Write on a matter, and alert those of the mentioned who may read it"}, route.About(b.post)),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/phrases", ID: "listPhrases",
			Summary: "The reply templates of one's own office"}, b.phrases),
	)
	reg.Consumer(jobs.Consumer{Name: "conversation.mentions", InTrial: true, Handle: b.listMentions})
	reg.StepHook(app.StepHook{Validate: guardMentions})
	reg.RowSection(b.markRow)
	reg.Inbox(view.InboxSource{ID: "mentions", Title: domain.Text{ZH: "新消息", EN: "News"}, Who: route.Matters.Who,
		Read: b.inboxRows, Annotate: b.showNews})
	reg.OnOpen(b.beginMarks)
}

func (b *conversations) open(c *route.Call, id envelope.RecordID, _ route.None) (out api.Conversation, err error) {
	v := b.app.Views.For(c.Caller)
	f, page, err := v.Conversation(id)
	if err != nil {
		return out, err
	}
	out = api.Conversation{Record: page, Mentionable: b.mentionable(v, f), Phones: b.phones(v, f)}
	if out.Earlier, err = earlier(v, f); err != nil {
		return out, err
	}
	if c.Query("unseen") != "true" {
		if err := errors.Join(b.markRead(c.Context, v, f), b.markNewsRead(v, f)); err != nil {
			return out, err
		}
	}
	return out, b.showMentions(v, f, out.Timeline)
}
