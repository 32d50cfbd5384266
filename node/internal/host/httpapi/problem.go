package httpapi

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"syscall"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// problem is an error with its answer.
type problem struct {
	status  int
	code    string
	zh, en  string
	fields  []api.FieldProblem
	changes *api.Changes
	retry   int
}

func (p problem) Error() string { return "httpapi: " + p.code }

func say(lang, zh, en string) string { return domain.Text{ZH: zh, EN: en}.In(lang) }

// plain are errors that always get the same answer.
var plain = []struct {
	err    error
	status int
	code   string
	zh, en string
	retry  int
}{
	{
		errs.ErrNotFound,
		http.StatusNotFound,
		"not_found",
		"没有找到，可能已移走或您没有查看权限",
		"Not found. It may have moved, or you may not see it.",
		0,
	},
	{errs.ErrUnknownKind, http.StatusNotFound, "unknown_kind", "没有这种事项", "There is no such kind.", 0},
	{
		errs.ErrForbidden,
		http.StatusForbidden,
		"forbidden",
		"您的角色不能这样做，如确需办理请联系安全管理员授权",
		"Your role does not allow this. Ask the security administrator.",
		0,
	},
	{
		errs.ErrBehind,
		http.StatusServiceUnavailable,
		"catching_up",
		"系统正在处理大量数据，请过几秒再试",
		"The box is catching up. Try again in a few seconds.",
		3,
	},
	{
		errs.ErrIndex,
		http.StatusServiceUnavailable,
		"index_failing",
		"检索索引出错，正在自动修复，请过一会儿再搜",
		"The search index failed and is repairing itself. Search again in a moment.",
		10,
	},
	{
		errs.ErrKeyReused,
		http.StatusUnprocessableEntity,
		"idempotency_mismatch",
		"同一个提交编号（Idempotency-Key）已用于别的内容；请换一个，在浏览器里请刷新页面后重新提交",
		"This Idempotency-Key was used for other content. Choose a new one, or in a browser, reload and submit again.",
		0,
	},
	{errs.ErrErased, http.StatusGone, "erased", "内容已依规销毁", "The content was erased.", 0},
	{
		errs.ErrNotGranted,
		http.StatusForbidden,
		"not_granted",
		"这一内容由其他单位保管，尚未授权给本单位；如需查看请该单位移交或由县里收回",
		"This belongs to another organisation, which has not granted it. Ask it to hand the matter over, or the county to recall it.",
		0,
	},
	{
		errs.ErrCramped,
		http.StatusConflict,
		"file_no_room",
		"本机磁盘空间不足，没有保存这份附件，现在又连不上存有它的设备。请系统管理员腾出空间，或等线路恢复后再打开",
		"This box's disk has no room for the file, and no box that has it can be reached now. " +
			"Ask the system administrator to free space, or open it when the line is up.",
		30,
	},
	{
		errs.ErrArriving,
		http.StatusConflict,
		"file_arriving",
		"附件还在从其他设备取回，线路畅通时自动完成，请稍后再打开",
		"The file is still on its way from another box. It comes by itself when the line is up; open it later.",
		30,
	},
	{
		errs.ErrNoCopy,
		http.StatusGone,
		"file_missing",
		"所有设备上都没有这份附件了，请查找原件重新上传",
		"No box has this file any more. Find the original and attach it again.",
		0,
	},
	{
		errs.ErrNotLost,
		http.StatusConflict,
		"file_not_lost",
		"其他设备可能还有这份附件，请等线路恢复后再看",
		"Another box may still have the file. Look again when the line is back.",
		0,
	},
	{
		errs.ErrNeedsCounty,
		http.StatusConflict,
		"needs_county",
		"这一步须由县里共同决定，本机不能单独办理",
		"Only the county agrees on this step; this box cannot take it alone.",
		0,
	},
	{
		errs.ErrNoQuorum,
		http.StatusServiceUnavailable,
		"no_quorum",
		"县里暂时无法达成一致，没有做任何改动；线路恢复后再试",
		"The county cannot agree at the moment. Nothing was changed; try again when the line is back.",
		10,
	},
	{
		errs.ErrNotOrdered,
		http.StatusServiceUnavailable,
		"not_ordered",
		"这一件刚刚传来，县里还没有排定，没有做任何改动；请稍后再试",
		"The matter has only just come, and the county has not ordered it yet. Nothing was changed; try again in a moment.",
		5,
	},
	{
		errs.ErrUnknownOutcome,
		http.StatusServiceUnavailable,
		"unknown_outcome",
		"结果未知：可能已经办成，请用同一请求再试一次",
		"The outcome is not known yet. Repeat the same request; it is done once.",
		5,
	},
	{
		errs.ErrNotAgreed,
		http.StatusConflict,
		"not_agreed",
		"这一步由本机直接办理，不需要县里决定",
		"The box takes this step by itself; nothing is to be agreed on.",
		0,
	},
	{errs.ErrNoCounty, http.StatusConflict, "no_county", "本机还没有加入县级网络", "The box has not joined a county.", 0},
	{
		errs.ErrHistoryFirst,
		http.StatusConflict,
		"history_first",
		"这一件内容很多，请等本机的旧记录送达县里后再办理",
		"The matter is large: work on it when the box's earlier records have reached the county.",
		60,
	},
	{
		errs.ErrNotSetUp,
		http.StatusServiceUnavailable,
		"not_set_up",
		"本机还没有初始化，请先打开 /setup 完成设置",
		"The box is not set up. Open /setup first.",
		0,
	},
	{
		errs.ErrSession,
		http.StatusUnauthorized,
		"session_expired",
		"登录已过期，请重新登录；已填写的内容不会丢失",
		"Your session has ended. Sign in again; nothing typed is lost.",
		0,
	},
	{
		errs.ErrAsleep,
		http.StatusUnauthorized,
		"session_locked",
		"工作台已锁定，请用 PIN 或密码打开",
		"The console is locked. Open it with your PIN or password.",
		0,
	},
	{
		errs.ErrPIN,
		http.StatusUnauthorized,
		"bad_pin",
		"PIN 不正确，输错 3 次后只能用密码打开",
		"The PIN is wrong. After 3 tries only the password opens.",
		0,
	},
	{errs.ErrPINSpent, http.StatusUnauthorized, "pin_spent", "请用密码打开", "Open it with your password.", 0},
	{
		errs.ErrCountersign,
		http.StatusForbidden,
		"countersign",
		"须由另一位安全管理员用自己的用户名和密码同意；一人管理时由领导同意",
		"A security administrator other than you agrees, with their own name and password. Beside a sole administrator, a leader does.",
		0,
	},
	{
		errs.ErrDirectory,
		http.StatusUnauthorized,
		"bad_credentials",
		"统一账号（LDAP）现在无法核对密码。请改用本机密码，并告诉安全管理员",
		"The directory (LDAP) cannot check passwords now. Use your password of this box, and tell the security administrator.",
		0,
	},
	{
		errs.ErrCatchingUp,
		http.StatusUnauthorized,
		"bad_credentials",
		"本机还在同步数据，账号或新密码可能还没有同步过来。如果没有输错，请过几分钟再登录",
		"The box is still catching up and may not have your account or new password yet. If you typed them right, try again in a few minutes.",
		0,
	},
	{errs.ErrCredentials, http.StatusUnauthorized, "bad_credentials", "用户名或密码不正确", "User name or password is wrong.", 0},
	{
		errs.ErrTooFast,
		http.StatusTooManyRequests,
		"too_fast",
		"这台电脑登录过于频繁，请一分钟后再试",
		"Too many attempts from this address. Try again in a minute.",
		60,
	},
	{errs.ErrBusy, http.StatusServiceUnavailable, "busy", "同时登录的人太多，请过几秒再试", "Too many are signing in. Try again in a few seconds.", 3},
	{
		errs.ErrOldPassword,
		http.StatusUnprocessableEntity,
		"bad_password",
		"原密码不正确，请重新输入",
		"The old password is wrong. Type it again.",
		0,
	},
	{
		errs.ErrSetupCode,
		http.StatusForbidden,
		"bad_setup_code",
		"设置码不正确或已失效。请看本机终端；输错 5 次或超过 30 分钟后，重启服务会显示新的设置码",
		"The setup code is wrong or used up. Look at the terminal; after 5 tries or 30 minutes a restart shows a new one.",
		0,
	},
	{errs.ErrInProgress, http.StatusConflict, "in_progress", "同一请求正在办理，请稍候", "The same request is being done. Wait a moment.", 2},
	{
		errs.ErrTooMany,
		http.StatusTooManyRequests,
		"too_many_streams",
		"打开的页面太多，请关闭几个后重试",
		"Too many pages are open. Close some and try again.",
		30,
	},
	{
		errs.ErrStopping,
		http.StatusServiceUnavailable,
		"stopping",
		"系统正在重启，请过几秒再试；已填写的内容不会丢失",
		"The box is restarting. Try again in a few seconds; nothing typed is lost.",
		5,
	},
	{
		syscall.ENOSPC,
		http.StatusInsufficientStorage,
		"disk_full",
		"磁盘已满，暂时不能保存；请系统管理员清理后重试，已填写的内容不会丢失",
		"The disk is full. Nothing can be saved until the system administrator frees space; nothing typed is lost.",
		60,
	},
	{
		io.ErrUnexpectedEOF,
		http.StatusBadRequest,
		"body_cut",
		"内容没有传完，请检查网络后重试",
		"The content did not arrive whole. Check the line and try again.",
		0,
	},
	{
		os.ErrDeadlineExceeded,
		http.StatusRequestTimeout,
		"too_slow",
		"网络太慢，内容没有传完，请重试",
		"The line is too slow and the content did not arrive whole. Try again.",
		0,
	},
	{
		errs.ErrLocked,
		http.StatusTooManyRequests,
		"locked",
		"尝试次数过多，请 15 分钟后再试，或请安全管理员解锁",
		"Too many attempts. Try again in 15 minutes or ask the security administrator.",
		900,
	},
	{
		errs.ErrDisabled,
		http.StatusForbidden,
		"account_disabled",
		"账号已停用，请联系安全管理员",
		"The account is disabled. Ask the security administrator.",
		0,
	},
	{
		errs.ErrPasswordPolicy,
		http.StatusUnprocessableEntity,
		"weak_password",
		"新密码至少 8 位，不能是常见密码、日期、手机号或地名加数字，不含用户名，且不同于旧密码。几个不相干的词连起来就很好",
		"The new password needs 8 characters, must differ from the old one and must not contain the user name. Common passwords, " +
			"dates, mobile numbers and places with a few digits are refused. Several unrelated words make a good one.",
		0,
	},
	{
		errs.ErrFull,
		http.StatusInsufficientStorage,
		"disk_full",
		"磁盘已满，暂时不能保存；请系统管理员清理后重试，已填写的内容不会丢失",
		"The disk is full. Nothing can be saved until the system administrator frees space; nothing typed is lost.",
		60,
	},
	{errs.ErrState, http.StatusConflict, "wrong_state", "现在不能这样做", "This is not possible now.", 0},
}

// verdicts says why an operation would not apply.
var verdicts = map[string]domain.Text{
	domain.ReasonState:      {ZH: "事项已不在可以这样办理的环节，请刷新后查看", EN: "The matter has left the state for this step. Reload and look."},
	domain.ReasonCondition:  {ZH: "还有条件没有满足", EN: "A condition is not met."},
	domain.ReasonMissing:    {ZH: "还有必填内容没有填写", EN: "A required value is missing."},
	domain.ReasonPermission: {ZH: "您的角色不能办理这一步", EN: "Your role does not allow this step."},
	domain.ReasonDuties: {
		ZH: "三员分立：不能兼任，不能改变自己的权限，只能在本单位范围内授权",
		EN: "Duties are separate: administrators hold no other role, " +
			"nobody changes their own rights, and rights are given inside one's own organisation.",
	},
	domain.ReasonAuthority: {ZH: "您的授权已变更，请重新登录", EN: "Your authority has changed. Sign in again."},
	domain.ReasonErased:    {ZH: "事项已销毁，不能再办理", EN: "The matter was erased."},
	domain.ReasonMerged:    {ZH: "事项已归并，请到主事项办理", EN: "The matter was merged. Work on the main one."},
	domain.ReasonOrder:     {ZH: "其他人刚刚办理过，请查看变化后再提交", EN: "Somebody has just acted. Look at the change and submit again."},
	domain.ReasonInput:     {ZH: "填写的内容不符合要求", EN: "A value is not valid."},
	domain.ReasonField:     {ZH: "这一步不能修改该字段", EN: "This step cannot set the field."},
	domain.ReasonOwnRequest: {
		ZH: "申请须由他人批准，请由其他有权人员答复",
		EN: "A request is approved by somebody else than the one who asked. Let another person decide.",
	},
	domain.ReasonTooLong: {
		ZH: "超过这一时限允许延长的最长期限，请缩短并使用同一单位（如 30d）",
		EN: "That is more than one extension may give. Ask for less, in the same unit (such as 30d).",
	},
	domain.ReasonTooMany: {ZH: "已达到允许的次数或数量", EN: "The allowed number is reached."},
	domain.ReasonNothing: {ZH: "没有需要办理的内容", EN: "There is nothing to do."},
	domain.ReasonSeat: {
		ZH: "这一件由其他单位的系统办理，本机不能办这一步",
		EN: "The box of another organisation works on this matter; this one cannot take the step.",
	},
	domain.ReasonTerm:       {ZH: "办理席位已移到另一台机器，本机的办理来迟", EN: "The seat has moved to another box; what this one did came late."},
	domain.ReasonEpoch:      {ZH: "这一件已改由其他单位办理", EN: "Another organisation has the matter now."},
	domain.ReasonHalf:       {ZH: "同时办理的另一件没有成功，两件都不生效", EN: "What belongs to it on the other matter did not count, so neither does."},
	domain.ReasonDependency: {ZH: "所依据的一步还没有到达，或没有生效", EN: "A step that it was made on has not arrived, or does not count."},
	domain.ReasonLost:       {ZH: "所依据的一步已宣告丢失", EN: "A step that it was made on was declared lost."},
	domain.ReasonRevoked:    {ZH: "这台机器已因故移出，之后的办理不生效", EN: "The box was removed for cause; what it did afterwards does not count."},
	domain.ReasonOfferOpen:  {ZH: "移交尚未答复，请先撤回移交", EN: "An offer is open. Withdraw it first."},
	domain.ReasonNoOffer:    {ZH: "没有对应的移交", EN: "There is no such offer."},
}

// answer turns any error into a problem. Unknown ones are logged under the
// request's number and show no detail.
func (c *call) answer(err error) problem {
	var p problem
	if errors.As(err, &p) {
		return p
	}
	var wrong *errs.InputError
	if errors.As(err, &wrong) {
		p = problem{
			status: http.StatusUnprocessableEntity,
			code:   "invalid_input",
			zh:     "有内容不符合要求，请按提示修改",
			en:     "Some values are not valid. Correct them as shown.",
		}
		for _, f := range wrong.Fields {
			p.fields = append(
				p.fields,
				api.FieldProblem{Field: f.Path, Pointer: bodyPointer(c.route, f.Path), Code: f.Code, Message: f.Message.In(c.lang())},
			)
		}
		return p
	}
	var turned *route.TurnedAway
	if errors.As(err, &turned) {
		if turned.Status == http.StatusUnauthorized {
			c.Header("WWW-Authenticate", `Basic realm="fengqiao"`)
		}
		return problem{status: turned.Status, code: turned.Code, zh: turned.ZH, en: turned.EN, retry: turned.Retry}
	}
	var refusal *errs.Refusal
	if errors.As(err, &refusal) {
		return c.refused(refusal)
	}
	var county *policy.CountyError
	if errors.As(err, &county) {
		return problem{status: http.StatusConflict, code: county.Code, zh: county.Text.ZH, en: county.Text.EN}
	}
	var changed *errs.Changed
	if errors.As(err, &changed) {
		return c.changed(changed)
	}
	if errors.Is(err, context.Canceled) { // who went away reads no answer: the box is stopping
		err = errs.ErrStopping
	}
	for _, known := range plain {
		if errors.Is(err, known.err) {
			return problem{status: known.status, code: known.code, zh: known.zh, en: known.en, retry: known.retry}
		}
	}
	c.server.log.Error("request failed", "id", c.requestID, "route", c.route.ID, "err", err)
	return errInternal
}

var errInternal = problem{status: http.StatusInternalServerError, code: "internal",
	zh: "系统出错了，您填写的内容还在。请稍后再试；若仍不行，请把追踪号告诉系统管理员",
	en: "Something failed; what you typed is still there. Try again, or tell the system administrator the request number."}

// why says a verdict's reason in words.
func why(reason string) domain.Text {
	if text, ok := verdicts[reason]; ok {
		return text
	}
	return domain.Text{ZH: "这一步现在不能办理", EN: "This step is not possible now."}
}

func (c *call) refused(r *errs.Refusal) problem {
	text := why(r.Verdict.Reason)
	p := problem{status: http.StatusConflict, code: r.Verdict.Reason, zh: text.ZH, en: text.EN}
	switch {
	case r.Verdict.Code == envelope.Unauthorised:
		p.status = http.StatusForbidden
	case r.Verdict.Reason == domain.ReasonMissing || r.Verdict.Reason == domain.ReasonCondition ||
		r.Verdict.Reason == domain.ReasonInput || r.Verdict.Reason == domain.ReasonField:
		p.status = http.StatusUnprocessableEntity
	}
	for _, f := range r.Failed {
		if msg := f.Condition.Message.In(c.lang()); msg != "" {
			p.fields = append(p.fields, api.FieldProblem{Field: f.Path, Pointer: bodyPointer(c.route, f.Path), Code: "condition", Message: msg})
		}
	}
	return p
}

// changed tells the second officer what the first one did.
func (c *call) changed(e *errs.Changed) problem {
	if e.Record == nil {
		return problem{status: http.StatusConflict, code: "changed_meanwhile", changes: &api.Changes{Version: e.Version},
			zh: "这里刚被其他人改过，本次没有保存。请查看现在的内容，再决定是否重新提交",
			en: "Somebody else has just changed this, so nothing was saved. Look at it as it is now, then decide whether to submit again."}
	}
	p := problem{status: http.StatusConflict, code: "changed_meanwhile",
		zh: "这件事刚被其他人办理过。请查看变化，再决定是否重新提交",
		en: "Somebody else has just worked on this. Look at the change, then decide whether to submit again."}
	if changes, err := c.server.box.Features.Duty.ChangesSince(c.caller, e.Record.ID, domain.OpText(e.Since)); err == nil {
		p.changes = &changes
	}
	return p
}

// fail writes a problem.
func (c *call) fail(err error) {
	p := c.answer(err)
	c.auditRefusal(p)
	body := api.Problem{
		Type:       "/problems/" + p.code,
		Code:       p.code,
		Title:      say(c.lang(), p.zh, p.en),
		Detail:     say(c.lang(), p.zh, p.en),
		Status:     p.status,
		Instance:   c.Request.URL.Path,
		RequestID:  c.requestID,
		Errors:     p.fields,
		RetryAfter: p.retry,
	}
	if p.changes != nil {
		body.Changes, body.Version = p.changes.Changes, p.changes.Version
	}
	if p.retry > 0 {
		c.Header("Retry-After", itoa(p.retry))
	}
	c.Header("Content-Type", "application/problem+json")
	c.JSON(p.status, body)
	c.Abort()
}
