package tour

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
)

// link sends a matter to a village whose cadre has no account, answers it through its link, and closes it.
// A second matter is left open for the visitor to answer.
func (p *play) link() error {
	if !p.HasPortal {
		return failure{ZH: "这次演示的群众窗口没有打开，所以没有链接。", EN: "The portal of this demo is not open, so there are no links."}
	}
	duty, sample := p.as(p.Home, "duty"), samples.Link
	first, err := p.sendOut(duty, sample.Played)
	if err != nil {
		return err
	}
	p.say("值班员把“%s”交给%s，得到一段可以粘贴到微信群的消息：\n%s",
		"The duty officer dispatches %s to %s, and gets this message to paste into its chat group:\n%s",
		glossed(sample.Played.Title), named(first.UnitTask.Unit), first.UnitTask.Message)
	if err := p.answer(duty, first, "received", "", "in_progress"); err != nil {
		return err
	}
	p.say("村干部%s没有账号，点开链接按了“收到”。", "%s, a village cadre without an account, opens the link and confirms it.", glossed(sample.Cadre))
	if err := p.answer(duty, first, "done", sample.Result.ZH, "resolved"); err != nil {
		return err
	}
	p.say("办完后，在同一个链接里按“已办好”：“%s”", "Later the cadre reports through the same link: “%s”", sample.Result)
	if err := duty.step(first.ID, "verify", api.StepInput{Inputs: object{"then": "close"}}); err != nil {
		return err
	}
	p.say("值班员核实并办结，一个字也不用再打。", "The officer checks and closes the matter without typing a word of it again.")
	second, err := p.sendOut(duty, sample.Left)
	if err != nil {
		return err
	}
	p.say("又交办了一件“%s”，请您来当村干部。", "A second matter, %s, is dispatched. Now you are the cadre.", glossed(sample.Left.Title))
	p.show("自己回复一件", "Answer the link yourself", second.link)
	p.show("看值班员这边", "Watch it at the desk", p.Home+"/app/r/"+second.ID+p.login("duty"))
	p.show("看办完的那一件", "See the closed matter", p.Home+"/app/r/"+first.ID+p.login("duty"))
	return nil
}

// sentOut is a matter whose link opens.
type sentOut struct {
	api.Record
	link, round string
}

var (
	linkInMessage = regexp.MustCompile(`https?://\S+`)
	roundInPage   = regexp.MustCompile(`name="round" value="(\d+)"`)
)

// sendOut registers a call and dispatches it to its village.
func (p *play) sendOut(duty *client, call sampleCall) (out sentOut, err error) {
	event, err := duty.create("event", "register", call.fields())
	if err != nil {
		return out, err
	}
	if err := duty.step(event.ID, "dispatch", api.StepInput{Inputs: object{"to": call.Village}, Wording: call.Title.ZH}); err != nil {
		return out, err
	}
	err = p.wait("等机器连上群众窗口。", "Waiting for the box to reach the portal.", func() (bool, error) {
		out.Record = api.Record{}
		if err := duty.get("/records/"+event.ID, &out.Record); err != nil {
			return false, err
		}
		switch {
		case out.UnitTask == nil:
			return false, failure{ZH: "这件事已经不在村里手上。", EN: "The village no longer has this matter."}
		case out.UnitTask.NoLink != "":
			return false, errors.New(out.UnitTask.NoLink)
		}
		return out.UnitTask.HasLink, nil
	})
	if err != nil {
		return out, err
	}
	out.link = linkInMessage.FindString(out.UnitTask.Message)
	err = p.wait("等链接生效。", "Waiting for the link to work.", func() (bool, error) {
		page, err := p.submit(out.link, nil)
		if found := roundInPage.FindSubmatch(page); found != nil {
			out.round = string(found[1])
		}
		return out.round != "", err
	})
	return out, err
}

// answer presses a button of a task's page, and waits until that has brought the matter to a state.
func (p *play) answer(duty *client, task sentOut, reply, text, state string) error {
	page, err := p.submit(task.link, map[string]string{"round": task.round, "name": samples.Link.Cadre.ZH, "reply": reply, "text": text})
	if err != nil || !bytes.Contains(page, []byte("data-sent")) {
		return cmp.Or(err, error(failure{ZH: "群众窗口没有收下这条回复。", EN: "The portal did not take the answer."}))
	}
	return p.wait("等回复送到值班室。", "Waiting for the answer to reach the desk.", func() (bool, error) {
		var now api.RecordRow
		err := duty.get("/records/"+task.ID, &now)
		return now.State == state, err
	})
}

// submit sends the form of a link's page as a browser does, and returns the next page. That may be a refusal of the portal.
func (p *play) submit(link string, fields map[string]string) ([]byte, error) {
	address, token, _ := strings.Cut(link, "#")
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	err := form.WriteField("link", token)
	for name, value := range fields {
		err = errors.Join(err, form.WriteField(name, value))
	}
	if err := errors.Join(err, form.Close()); err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(p.ctx, http.MethodPost, address, &body)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	answer, err := direct.Do(r)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	return io.ReadAll(answer.Body)
}
