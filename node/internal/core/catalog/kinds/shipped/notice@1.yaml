# 通知: one text to many, with receipts instead of paper (DOMAIN #139). The
# addressees are copies; who has read it stands in them.
id: notice
version: 1
level: 1
title: {zh: 通知, en: Notice}
family: notice
number: {step: issue, pattern: "{abbr}通〔{year}〕{seq:3}号", per: [year]}

fields:
  - {key: title, title: {zh: 标题, en: Title}, type: text, sensitivity: team, required: true, max: 80}
  - {key: class, title: {zh: 类别, en: Kind}, type: code, table: notice_class, required: true}
  - {key: urgency, title: {zh: 紧急程度, en: Urgency}, type: code, table: urgency, default: normal}
  - {key: content, title: {zh: 正文, en: Text}, type: text, sensitivity: team, required: true, max: 8000, lines: 10}
  - {key: answer_by, title: {zh: 反馈期限, en: Answer by}, type: date, future: true}
  - {key: needs_answer, title: {zh: 需要反馈, en: Answer needed}, type: bool}

states:
  - {id: draft, title: {zh: 待发布, en: Draft}, tone: neutral}
  - {id: issued, title: {zh: 已发布, en: Issued}, tone: active}
  - {id: closed, title: {zh: 已结束, en: Closed}, closed: true, tone: good}
  - {id: cancelled, title: {zh: 已撤回, en: Cancelled}, closed: true, tone: neutral}

clocks:
  - {id: read, title: {zh: 阅知, en: Reading}, profile: notice_read, urgency: urgency}
  - {id: answer, title: {zh: 反馈, en: Answer}, profile: notice_answer, until: answer_by, when: {any: [{present: answer_by}, {field: needs_answer, in: ["true"]}]}}

steps:
  - id: draft
    title: {zh: 起草, en: Draft}
    effect: create
    to: draft
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
  - id: amend
    title: {zh: 修改, en: Amend}
    effect: amend
    from: [draft]
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    where: [reporter, custodian]
    note: optional
  - id: issue
    title: {zh: 发布, en: Issue}
    effect: move
    from: [draft]
    to: issued
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    needs:
      - when: {field: needs_answer, in: ["true"]}
        present: answer_by
        message: {zh: 需要反馈的通知须写明反馈期限, en: A notice that wants an answer must say by when.}
    start: [read, answer]
    note: optional
  - id: answer
    title: {zh: 反馈, en: Answer}
    effect: note
    from: [issued]
    roles: [grid_member, village_cadre, mediator, station_officer, justice_officer, petition_officer, county_officer]
    where: [copied]
    note: required
  - id: close
    title: {zh: 结束, en: Close}
    effect: move
    from: [issued]
    to: closed
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    stop: [read, answer]
    note: optional
  - id: cancel
    title: {zh: 撤回, en: Cancel}
    effect: move
    from: [draft, issued]
    to: cancelled
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    stop: [read, answer]
    note: required

generic:
  version: 1
  steps: [note, attach, copy, receipt, urge, link, restate, renumber, erase]
  roles:
    desk: [duty_officer, county_officer]
    lead: [leader]
    hands: []
    all: [grid_member, village_cadre, mediator, station_officer, justice_officer, petition_officer, duty_officer, leader, county_officer]

papers:
  - {id: sheet, title: {zh: 通知, en: Notice}, template: notice_sheet}

columns: [number, title, class, state, created, due]
heading: [class, urgency]
search:
  type: class
  text: [title, content]
