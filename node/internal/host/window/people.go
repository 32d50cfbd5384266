package window

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

//go:embed pages
var pages embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"day":   func(at int64) string { return time.UnixMilli(at).In(beijing).Format("2006-01-02") },
	"clock": func(at int64) string { return time.UnixMilli(at).In(beijing).Format("01-02 15:04") },
	"deadline": func(at int64) string { // Midnight is the end of the day before.
		if last := time.UnixMilli(at - 1).In(beijing); last.Format("15:04") == "23:59" {
			return last.Format("01-02")
		}
		return time.UnixMilli(at).In(beijing).Format("01-02 15:04")
	},
	"inc":    func(n int) int { return n + 1 },
	"assets": func() string { return assetVersion },
	"apart": func(number string) string {
		if len(number) != 12 {
			return number
		}
		return number[:4] + " " + number[4:8] + " " + number[8:]
	},
}).ParseFS(pages, "pages/*.html"))

var beijing = time.FixedZone("UTC+8", 8*3600)

// page is what every template has.
type page struct {
	Lang, Name string // of the template
	Big        bool
	Here       string // path without its query
	Code       string // of the organisation, "" where none is chosen
	Town       *wire.Site
	Title      string
	Fault      string
	Mistakes   mistakes // the fields that the fault is about
	Done       string   // confirms what was just sent
	Ticket     string
	Values     map[string]string
	Data       any
	Filing     filing
	Demo       bool
	Now        int64 // Unix ms

	Kept      string // token of the pictures of a form that came back
	KeptNames []string
	NotKept   bool // there was no room for them
	sent      *sent
	returning returning

	outOfContact bool
}

// T says one of two languages.
func (p *page) T(zh, en string) string {
	if p.Lang == "en" {
		return en
	}
	return zh
}

// In reads a text of both.
func (p *page) In(t domain.Text) string { return t.In(p.Lang) }

func (w *Window) people() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", w.show(w.towns))
	mux.HandleFunc("GET /{town}", w.show(w.home))
	mux.HandleFunc("GET /{town}/apply", w.show(w.apply))
	mux.HandleFunc("GET /{town}/receipt", w.show(w.ask))
	mux.HandleFunc("GET /{town}/send", w.show(w.form))
	mux.HandleFunc("POST /{town}/send", w.show(w.take))
	mux.HandleFunc("GET /{town}/news/{id}", w.show(w.news))
	mux.HandleFunc("POST /{town}/news/{id}", w.show(w.answered))
	mux.HandleFunc("GET /{town}/data", w.show(w.about))
	mux.HandleFunc("GET /{town}/phones", w.show(w.phones))
	mux.HandleFunc("GET /{town}/services", w.show(w.services))
	mux.HandleFunc("GET /{town}/services/{id}", w.show(w.service))
	mux.HandleFunc("GET /{town}/reading", w.show(w.reading))
	mux.HandleFunc("GET /receipt", w.show(w.askOrReopen))
	mux.HandleFunc("POST /receipt", w.show(w.receipt))
	mux.HandleFunc("GET /task", w.show(w.openTask))
	mux.HandleFunc("POST /task", w.show(w.task))
	w.addMonitors(mux)
	for _, name := range []string{"window.css", "window.js"} {
		mux.HandleFunc("GET /"+name, asset(name))
	}
	return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		h := out.Header()
		h.Set("Content-Security-Policy", "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' blob: data:; "+
			"form-action 'self'; base-uri 'none'; frame-ancestors 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		mux.ServeHTTP(out, r)
	})
}

func asset(name string) http.HandlerFunc {
	body, err := pages.ReadFile("pages/" + name)
	if err != nil {
		panic(err) // built without it
	}
	media := map[string]string{".css": "text/css", ".js": "text/javascript"}[path.Ext(name)]
	return func(out http.ResponseWriter, r *http.Request) {
		out.Header().Set("Cache-Control", "max-age=3600")
		out.Header().Set("Content-Type", media+"; charset=utf-8")
		_ = deliver(out, r, http.StatusOK, body, false)
	}
}

// errNoPage: the address names nothing.
var errNoPage = errors.New("window: no such page")

// errOutdated answers a form that the page no longer offers.
var errOutdated = &fault{"情况已有变化，这一项现在不能再提交；以前提交的仍然有效",
	"Things have changed, and this can no longer be sent. What you sent earlier still counts."}

// show answers a request with the page of a handler, or with a redirect to it if the request sent a form.
func (w *Window) show(do func(*page, *http.Request) error) http.HandlerFunc {
	return func(out http.ResponseWriter, r *http.Request) {
		browser, keepsCookies := browserKey(out, r)
		p := &page{Lang: choice(out, r, "lang", "zh", "en"), Big: choice(out, r, "big", "0", "1") == "1", Here: r.URL.Path,
			Ticket: w.newTicket(), Values: map[string]string{}, Filing: w.filing, Demo: w.demo, Now: w.now().UnixMilli(),
			returning: w.returningOf(r, browser)}
		r.Body = &patient{http.MaxBytesReader(out, r.Body, maxBody), http.NewResponseController(out)}
		var address string
		var err error
		answer, waits := w.waiting.take(p.returning.Page, browser, w.now())
		if !waits {
			answer, err = w.write(p, r, do)
		}
		if err == nil && r.Method == http.MethodPost && keepsCookies {
			address, err = w.redirect(p, r, browser, answer)
		}
		out.Header().Set("Cache-Control", "no-store")
		switch {
		case err != nil:
			w.log.Error("a page cannot be written", "page", p.Name, "err", err)
			http.Error(out, "", http.StatusInternalServerError)
		case address != "":
			http.Redirect(out, r, address, http.StatusSeeOther)
		default:
			out.Header().Set("Content-Type", "text/html; charset=utf-8")
			_ = deliver(out, r, answer.status, answer.body, answer.closed) // whoever went away asks again
		}
	}
}

// write runs a handler and writes its page; a fault stands on the page where it arose.
func (w *Window) write(p *page, r *http.Request, do func(*page, *http.Request) error) (written, error) {
	status := http.StatusOK
	err := w.enter(p, r)
	if err == nil {
		err = do(p, r)
	}
	var wrong *fault
	switch {
	case errors.As(err, &wrong):
		status, p.Fault = http.StatusUnprocessableEntity, p.T(wrong.zh, wrong.en)
		errors.As(err, &p.Mistakes)
		w.keepPictures(p)
	case errors.Is(err, errNoPage):
		status, p.Name, p.Title = http.StatusNotFound, "lost", p.T("没有这个页面", "There is no such page")
	case err != nil:
		w.log.Error("a page failed", "path", r.URL.Path, "err", err)
		status, p.Name, p.Title = http.StatusInternalServerError, "failed", p.T("没有发送成功", "It was not sent")
	}
	if p.sent != nil {
		p.sent.close()
	}
	var body bytes.Buffer
	err = templates.ExecuteTemplate(&body, "page", p)
	return written{status, body.Bytes(), p.isClosed()}, err
}

// Body gives the inner part of a page.
func (p *page) Body() (template.HTML, error) {
	var b bytes.Buffer
	err := templates.ExecuteTemplate(&b, p.Name, p)
	return template.HTML(b.String()), err // a template of this package
}

const aYear = 365 * 24 * 3600 // seconds

// choice is what the address asks for, and later pages remember.
func choice(out http.ResponseWriter, r *http.Request, name string, usual, other string) string {
	value := r.URL.Query().Get(name)
	if value == usual || value == other {
		http.SetCookie(out, &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: aYear, SameSite: http.SameSiteLaxMode, HttpOnly: true})
		return value
	}
	if c, err := r.Cookie(name); err == nil && (c.Value == usual || c.Value == other) {
		return c.Value
	}
	if name == "lang" {
		return browserLanguage(r.Header.Get("Accept-Language"))
	}
	return usual
}

// browserLanguage is the first of Chinese and English that a browser lists, and Chinese if it lists neither.
func browserLanguage(accept string) string {
	for wish := range strings.SplitSeq(strings.ToLower(accept), ",") {
		if wish = strings.TrimSpace(wish); strings.HasPrefix(wish, "zh") || strings.HasPrefix(wish, "en") {
			return wish[:2]
		}
	}
	return "zh"
}

// patient lets a slow line take its time, as long as something comes.
type patient struct {
	io.ReadCloser
	limit *http.ResponseController
}

const silence = 2 * time.Minute

func (p *patient) Read(b []byte) (int, error) {
	if err := p.limit.SetReadDeadline(time.Now().Add(silence)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return 0, err
	}
	return p.ReadCloser.Read(b)
}

// enter finds the organisation of the address.
func (w *Window) enter(p *page, r *http.Request) error {
	p.Code = r.PathValue("town")
	if p.Code == "" {
		return nil
	}
	all, err := w.store.tenants()
	if err != nil {
		return err
	}
	t, ok := all[p.Code]
	for code, other := range all {
		if slices.ContainsFunc(other.Site.Villages, func(v wire.Village) bool { return v.Code == p.Code }) {
			p.Values["village"], p.Code, t, ok = p.Code, code, other, true
		}
	}
	if !ok || t.Site.Name == "" {
		p.Code = ""
		return errNoPage
	}
	p.Town, p.outOfContact = &t.Site, w.contact.lost(p.Code, w.now())
	return nil
}

// Village is the name of the one that is chosen, "" where none is.
func (p *page) Village() string {
	for _, v := range p.Town.Villages {
		if v.Code == p.Values["village"] {
			return v.Name
		}
	}
	return ""
}

// towns lets people choose; where there is one they are there.
func (w *Window) towns(p *page, r *http.Request) error {
	all, err := w.store.tenants()
	if err != nil {
		return err
	}
	type town struct{ Code, Name string }
	var list []town
	for code, t := range all {
		if t.Site.Name != "" {
			list = append(list, town{code, t.Site.Name})
		}
	}
	slices.SortFunc(list, func(a, b town) int { return strings.Compare(a.Code, b.Code) })
	if len(list) == 1 {
		r.SetPathValue("town", list[0].Code)
		if err := w.enter(p, r); err != nil {
			return err
		}
		return w.home(p, r)
	}
	p.Name, p.Title, p.Data = "towns", p.T("群众窗口", "Portal"), list
	return nil
}

func (w *Window) home(p *page, _ *http.Request) error {
	p.Name, p.Title = "home", p.Town.Name+p.T("群众窗口", " · Portal")
	return nil
}

func (w *Window) about(p *page, _ *http.Request) error {
	p.Name, p.Title = "data", p.T("个人信息怎么用", "What happens to your data")
	return nil
}

func (w *Window) phones(p *page, _ *http.Request) error {
	p.Name, p.Title = "phones", p.T("找单位、打电话", "Offices and telephones")
	return nil
}

func (w *Window) form(p *page, r *http.Request) error {
	q := r.URL.Query()
	p.Values["wish"], p.Values["village"], p.Values["service"] = q.Get("wish"), q.Get("village"), q.Get("service")
	p.asForm()
	return nil
}

func (p *page) asForm() {
	wish, ok := wire.WishOf(p.Values["wish"])
	if !ok {
		wish.Hint = domain.Text{ZH: "例如：老桥东头的路灯三天不亮了", EN: "For example: the lamp at the old bridge has been out for three days"}
	}
	p.Name, p.Title, p.Data = "form", p.T("反映问题", "Report a problem"), wish
	if p.Applies() {
		p.Title = p.In(wish.Name)
	}
	if service := p.Service(); service != nil {
		p.Title = p.T("申请：", "Apply: ") + service.Title
	}
}

// take is a form that somebody sent.
func (w *Window) take(p *page, r *http.Request) error {
	s, err := w.open(p, r)
	p.asForm()
	if err != nil {
		return err
	}
	m, err := w.report(p, s)
	if err != nil {
		return err
	}
	return w.begin(p, r, s, m)
}

// open reads a body into the page, which closes what it holds.
func (w *Window) open(p *page, r *http.Request) (*sent, error) {
	if !w.limits.beginReading(addressOf(r)) {
		return nil, &fault{"现在提交的人太多，请过一会儿再试，或直接打电话", "Too many people are sending now. Try again shortly, or telephone."}
	}
	defer w.limits.endReading(addressOf(r))
	if !w.limits.take("send ", addressOf(r), perHour, w.now()) {
		return nil, &fault{"这个网络今天提交得太多，请过一小时再试，或直接打电话", "Too much was sent from this network. Try again in an hour, or telephone."}
	}
	if err := w.space.Take(maxBody); err != nil {
		w.log.Error("the disk of the portal is nearly full", "err", err)
		return nil, &fault{"网站暂时收不下新的内容，请直接打电话", "This site can take nothing new for now. Please telephone."}
	}
	parts, err := r.MultipartReader()
	if err != nil {
		return nil, errNoPage
	}
	s, err := w.receive(parts)
	p.sent, p.Values = s, s.fields
	var large *http.MaxBytesError
	if errors.As(err, &large) {
		err = &fault{"照片和视频合计超过 200 MB，请少选几张，其余可以稍后补充", "The pictures are larger than 200 MB together. Choose fewer."}
	} else if errors.Is(err, errBrokenForm) {
		err = &fault{"内容没有传完整，还没有提交成功，请再按一次“提交”", "The form did not arrive whole, so nothing was sent. Press “Send” once more."}
	}
	return s, err
}

// ticketOf refuses what no person sends: a form that this window never showed, one that
// was filled in no time, or one with the line filled that nobody sees.
func (w *Window) ticketOf(p *page, r *http.Request, s *sent) (ticket, error) {
	form, open := w.readTicket(s.fields["form"])
	least := quickest
	if w.limits.reached("send ", addressOf(r), crowded, w.now()) && !s.cries() {
		least = unhurried
	}
	if form != nil && open < least {
		p.Ticket = s.fields["form"] // which is older when it comes again
	}
	if form == nil || open < least || s.fields["website"] != "" {
		return nil, &fault{"请稍等几秒，再按一次“提交”", "Please wait some seconds and press “Send” once more."}
	}
	return form.withWords(s), nil
}

var (
	wordsOfText  = fault{"内容", "The text"}
	wordsOfPlace = fault{"地点", "The place"}
	wordsOfName  = fault{"姓名", "The name"}
	wordsOfPhone = fault{"电话", "The telephone number"}
)

func (w *Window) report(p *page, s *sent) (m *wire.Message, err error) {
	m = &wire.Message{Act: wire.ActReport, Wish: s.fields["wish"], Lang: p.Lang, Point: pointOf(s.fields["point"]),
		Confidential: s.fields["confidential"] != "", Notify: p.Town.Texts && s.fields["notify"] != "", Priority: s.fields["priority"] != ""}
	for _, f := range []struct {
		into  *string
		name  string
		limit int
		title fault
	}{
		{&m.Text, "text", maxText, wordsOfText},
		{&m.Place, "place", maxShort, wordsOfPlace},
		{&m.Other, "other", 60, fault{"对方的姓名", "The other party's name"}},
		{&m.Name, "name", 40, wordsOfName},
		{&m.Phone, "phone", 30, wordsOfPhone},
	} {
		if *f.into, err = s.text(f.name, f.limit, f.title); err != nil {
			return nil, err
		}
	}
	if service := p.Service(); service != nil {
		m.Text = strings.TrimSpace("申请办理：" + service.Title + "\n" + m.Text)
	}
	if slices.ContainsFunc(p.Town.Villages, func(v wire.Village) bool { return v.Code == s.fields["village"] }) {
		m.Village = s.fields["village"]
	}
	m.Text, m.Phone = s.withAnswer(m.Text), cmp.Or(wire.Mobile(m.Phone), m.Phone)
	// A cry for help is not sent back over a detail. The box keeps a value that fits no field as text.
	if wrong := p.checkReport(s, m); len(wrong) > 0 && !s.cries() {
		return nil, wrong
	}
	m.Notify = m.Notify && wire.IsMobile(m.Phone)
	return m, nil
}

func (p *page) checkReport(s *sent, m *wire.Message) (wrong mistakes) {
	if m.Text == "" {
		wrong.add("text", "请写一句话说明情况", "Say in a sentence what it is about.")
	}
	p.application(s, m, &wrong)
	if m.Notify && !wire.IsMobile(m.Phone) {
		wrong.add("phone", "要短信提醒，请留一个手机号", "Leave a mobile number to get a text message.")
	}
	if m.Phone != "" && !domain.ValidPhone(domain.NormalPhone(m.Phone)) {
		wrong.add("phone", "电话号码好像不对，请核对位数", "The telephone number looks wrong. Check its digits.")
	}
	return wrong
}

// held is a receipt whose words fit.
type held struct {
	wire.Receipt
	wire.Answer
	key seal.Key
	of  receipt
}

// part returns the matter that a form names, or nil. A form that names none is about the first.
func (h *held) part(matter string) *wire.Answer {
	for _, a := range h.Matters() {
		if matter == "" || a.Matter == matter {
			return a
		}
	}
	return nil
}

// reads notes that the owner has read a notice; false for one that does not wait for it.
func (h *held) reads(notice string) bool {
	i := slices.IndexFunc(h.Lines, func(l wire.Line) bool { return notice != "" && l.Read == notice })
	if i >= 0 {
		h.Lines[i].Read = ""
	}
	return i >= 0
}

func (w *Window) ask(p *page, r *http.Request) error {
	if p.Town == nil { // The page names the only township, or lists all for somebody who has lost their receipt.
		if err := w.towns(p, r); err != nil {
			return err
		}
	}
	p.Name, p.Title = "ask", p.T("查进度", "Follow your matter")
	return nil
}

// askOrReopen shows a receipt again whose page was reloaded, and otherwise asks for one.
func (w *Window) askOrReopen(p *page, r *http.Request) error {
	h, opens, err := w.reopen(p.returning)
	if err != nil || !opens {
		return cmp.Or(err, w.ask(p, r))
	}
	return w.showReceipt(p, r, &sent{}, &h, nil)
}

// receipt shows how far a matter got, and takes what its owner adds.
func (w *Window) receipt(p *page, r *http.Request) error {
	if err := w.ask(p, r); err != nil {
		return err
	}
	s, refused := w.open(p, r)
	if refused != nil && (s == nil || s.fields["act"] == "" || !errors.As(refused, new(*fault))) {
		return refused
	}
	h, err := w.find(p, r, s)
	if err != nil {
		return err
	}
	return w.showReceipt(p, r, s, &h, refused)
}

func (w *Window) showReceipt(p *page, r *http.Request, s *sent, h *held, refused error) error {
	if h.isTask() {
		return errNoPage
	}
	p.Town = nil
	r.SetPathValue("town", h.of.Tenant)
	if err := w.enter(p, r); err != nil && !errors.Is(err, errNoPage) { // it may have left
		return err
	}
	p.Name, p.Title, p.Data = "progress", h.Title, h
	if _, other := otherPages[h.State]; other {
		return w.otherPage(p, r, s, h, refused)
	}
	if len(h.Parts) > 0 {
		p.Title = fmt.Sprintf(p.T("您反映的 %d 件事", "Your %d matters"), len(h.Parts)+1)
	}
	if h.State == wire.StateNotices {
		p.Name = "notices"
	}
	if act := s.fields["act"]; act != "" && refused == nil {
		return w.act(p, r, s, act, h)
	}
	return refused
}

// find opens a receipt. A wrong number and wrong words are answered alike, and take as
// long.
func (w *Window) find(p *page, r *http.Request, s *sent) (h held, err error) {
	if token := s.fields["link"]; token != "" {
		return w.openLink(p, token)
	}
	lost := &fault{"没有找到。请核对 12 位编号和四个词，写同音字也可以",
		"It was not found. Check the 12 digits and the four words; Latin letters will do."}
	var wrong mistakes
	if h.Number = numberOf(s.fields["number"]); h.Number == "" {
		wrong.add("number", "没有找到这个编号，请核对 12 位数字", "This number was not found. Check its 12 digits.")
	}
	if h.Words = wire.Heard(s.fields["words"]); h.Words == "" {
		wrong.add("words", "请核对四个词，一共八个字，写同音字也可以", "Check the four words. They are eight characters; pinyin will do.")
	}
	if len(wrong) > 0 {
		return h, wrong
	}
	if w.limits.reached("number ", h.Number, guessesOfNumber, w.now()) {
		return h, &fault{"这个编号查询错的次数太多，请过一小时再试，或直接打电话", "Too many wrong tries for this number. Try again in an hour, or telephone."}
	}
	address := addressOf(r)
	if w.limits.reached("guess ", address, guesses, w.now()) { // a whole village may share it, so it is only slowed
		select {
		case <-time.After(slowAnswer):
		case <-r.Context().Done():
			return h, lost
		}
	}
	h.key = h.Receipt.Key(passwords.Key)
	if opens, err := w.unseal(&h); err != nil || opens {
		return h, err
	}
	w.limits.take("guess ", address, guesses, w.now())
	w.limits.take("number ", h.Number, guessesOfNumber, w.now())
	return h, inField("words", lost)
}

// act is what somebody adds to a matter of their own.
func (w *Window) act(p *page, r *http.Request, s *sent, act string, h *held) error {
	form, err := w.ticketOf(p, r, s)
	if err != nil {
		return err
	}
	again, err := w.dropSentPictures(form, s)
	if err == nil && (!again || len(s.pictures) > 0) {
		var m *wire.Message
		if m, err = h.take(p, s, act); m == nil {
			return err
		}
		again, err = w.send(h.of.Tenant, form, m, s.pictures, h)
	}
	if p.Done = p.T("已提交", "Sent"); again {
		p.Done = p.T("这一条此前已提交过，这次没有再提交", "You sent this before, so it was not sent again")
	}
	return err
}

// take makes a message of a form, and enters it in the answer that the receipt shows. It returns nil if there is none to send.
func (h *held) take(p *page, s *sent, act string) (m *wire.Message, err error) {
	about := h.part(s.fields["part"])
	if about == nil && act == wire.ActMore { // The part was merged back meanwhile.
		about = &h.Answer
	} else if about == nil {
		return nil, errOutdated
	}
	m = &wire.Message{Act: act, Number: h.Number, Matter: about.Matter, Lang: p.Lang, Confidential: s.fields["confidential"] != ""}
	if m.Text, err = s.text("text", maxText, wordsOfText); err != nil {
		return nil, err
	}
	m.Text = s.withAnswer(m.Text)
	line := wire.Line{At: p.Now, Said: m.Text}
	switch {
	case act == wire.ActMore && (m.Text != "" || len(s.pictures) > 0):
		line.What = domain.Text{ZH: "您补充了情况", EN: "You added something"}
	case act == wire.ActMore:
		return nil, wrongField("text", "请写一句话，或选一张照片", "Write a sentence, or choose a picture.")
	case act == wire.ActWithdraw && about.State != wire.StateDone:
		line.What = domain.Text{ZH: "您请求撤回", EN: "You asked to withdraw it"}
	case act == wire.ActRate && about.Rates && s.has("rating", "satisfied", "fair", "dissatisfied"):
		m.Rating, about.Rated, about.Rates = s.fields["rating"], s.fields["rating"], false
		line.What = domain.Text{ZH: "您作了评价", EN: "You rated it"}
	case act == wire.ActRate && about.Rates:
		return nil, &fault{"请选择是否满意", "Choose whether you are satisfied."}
	case act == wire.ActRate, act == wire.ActWithdraw:
		return nil, errOutdated
	case act == wire.ActRead && h.reads(s.fields["notice"]):
		m.Notice = s.fields["notice"]
		return m, nil
	case act == wire.ActRead: // Somebody else of the firm has read it.
		return nil, nil
	case act == wire.ActFixed:
		return h.fixes(s, m)
	case act == wire.ActCheck:
		return h.checks(s, m)
	default:
		return nil, errNoPage
	}
	about.Lines, about.Files = append(about.Lines, line), about.Files+len(s.pictures)
	return m, nil
}
