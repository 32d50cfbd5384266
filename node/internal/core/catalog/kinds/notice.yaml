# 通知: one text to many, with receipts instead of paper. The
# addressees are copies; who has read it stands in them.
id: notice
version: 3
level: 3
title: {zh: 通知, en: Notice}
family: notice
number: {step: issue, also: [publish], pattern: "{abbr}通〔{year}〕{seq:3}号", per: [year]}

fields:
  - {key: title, title: {zh: 标题, en: Title}, type: text, sensitivity: team, required: true, max: 80}
  - {key: class, title: {zh: 类别, en: Kind}, type: code, table: notice_class, required: true}
  - {key: urgency, title: {zh: 紧急程度, en: Urgency}, type: code, table: notice_urgency, default: normal}
  - {key: content, title: {zh: 正文, en: Text}, type: text, sensitivity: team, required: true, max: 8000, lines: 10}
  - {key: answer_by, title: {zh: 反馈期限, en: Answer by}, type: date, future: true}
  - {key: needs_answer, title: {zh: 需要反馈, en: Answer needed}, type: bool}
  - {key: made_from, title: {zh: 来源案件, en: Made from}, type: text, sensitivity: secret, max: 40}
  - {key: stage, title: {zh: 对外公开的阶段, en: Stage for the public}, type: code, table: notice_stage}
  - {key: public, title: {zh: 对群众, en: To the public}, type: code, table: notice_public}
  - {key: sites, title: {zh: 发给企业和重点场所, en: Enterprises and key sites}, type: codes, table: notice_sites, max: 6}
  - {key: firm, title: {zh: 只发给这一家企业, en: To this firm alone}, type: ref, from: [site], sensitivity: team, max: 100}
  - {key: green_until, title: {zh: 开通绿色通道到, en: The green channel is open until}, type: date, future: true}
  - {key: opinions_until, title: {zh: 向群众征求意见到, en: Opinions are asked for until}, type: date, future: true}
  - {key: outcome, title: {zh: 意见采纳情况, en: What came of the opinions}, type: text, sensitivity: team, max: 4000, lines: 6}

states:
  - {id: draft, title: {zh: 待发布, en: Draft}, tone: neutral}
  - {id: issued, title: {zh: 已发布, en: Issued}, tone: active}
  - {id: closed, title: {zh: 已结束, en: Closed}, closed: true, tone: good}
  - {id: cancelled, title: {zh: 已撤回, en: Cancelled}, closed: true, tone: neutral}

clocks:
  - {id: read, title: {zh: 阅知, en: Reading}, profile: notice_read, urgency: urgency}
  - {id: answer, title: {zh: 反馈, en: Answer}, profile: notice_answer, until: answer_by,
      when: {any: [{present: answer_by}, {field: needs_answer, in: ["true"]}]}}

tables:
  - id: notice_urgency # the release's urgencies but for a promise that only events keep
    title: {zh: 紧急程度, en: Urgency}
    codes:
      - {code: normal, zh: 一般, en: Normal}
      - {code: urgent, zh: 紧急, en: Urgent}
      - {code: emergency, zh: 特急, en: Emergency}
      - {code: low, zh: 缓办, en: Low}
      - {code: online, zh: 网络问政, en: Online consultation, hidden: true}

  - id: notice_sites # "all", or the main risk of an entry of the register
    title: {zh: 发给企业和重点场所, en: Enterprises and key sites}
    codes:
      - {code: all, zh: 全部, en: All}
      - {code: fire, zh: 有火灾风险的, en: Risk of fire}
      - {code: chemical, zh: 有危险化学品的, en: Chemicals}
      - {code: dust, zh: 有粉尘的, en: Dust}
      - {code: crowd, zh: 人员密集的, en: Crowds}
      - {code: machine, zh: 有机械作业的, en: Machines}

  - id: notice_public
    title: {zh: 对群众, en: To the public}
    codes:
      - {code: asked, zh: 待批准公开, en: To be approved}
      - {code: shown, zh: 已公开, en: Published}
      - {code: withheld, zh: 已停止公开, en: Taken back}

  - id: notice_stage
    title: {zh: 对外公开的阶段, en: Stage for the public}
    codes:
      - {code: plan, zh: 事前公告, en: Planned}
      - {code: warning, zh: 预警提示, en: Warning}
      - {code: progress, zh: 动态信息, en: Progress}

steps:
  - id: draft
    title: {zh: 起草, en: Draft}
    effect: create
    to: draft
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
  - id: announce
    title: {zh: 起草并申请向群众公开, en: Draft for the public}
    effect: create
    to: draft
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    fields: [{key: title}, {key: class}, {key: urgency}, {key: content}, {key: stage, required: true}, {key: sites},
      {key: opinions_until}, {key: green_until}, {key: public, value: asked}]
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
      # Whoever approves what the public shall read must not take this for it.
      - any: [{absent: public}, {field: public, in: [shown, withheld]}]
    inputs: # beside those who have it as a copy already
      - {key: units, title: {zh: 发给, en: Send to}, type: orgs, max: 200}
      - {key: people, title: {zh: 发给个人, en: Send to people}, type: codes, table: accounts, max: 200}
    start: [read, answer]
    note: optional
  # What citizens read at the window: one asks for it, another person approves.
  - id: ask_public
    title: {zh: 申请向群众公开, en: Ask to publish to the public}
    effect: move
    from: [draft, issued]
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    where: [reporter, custodian]
    fields: [{key: stage, required: true}, {key: opinions_until}, {key: green_until}, {key: public, value: asked}]
    note: optional
  - id: publish
    title: {zh: 批准向群众公开, en: Publish to the public}
    effect: move
    from: [draft, issued]
    to: issued
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    needs: [{field: public, in: [asked, shown]}]
    fields: [{key: public, value: shown}]
    note: optional
  - id: site_read # by an enterprise, with its receipt
    title: {zh: 企业已阅知, en: Read by an enterprise}
    effect: note
    from: [issued, closed]
    roles: [box]
    note: required
  - id: opinion # of a citizen, at the window
    title: {zh: 群众意见, en: Opinion}
    effect: note
    from: [issued]
    roles: [box]
    note: required
  - id: conclude
    title: {zh: 公布意见采纳情况, en: Say what came of the opinions}
    effect: move
    from: [issued]
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    where: [reporter, custodian]
    needs: [{present: opinions_until}]
    fields: [{key: outcome, required: true}, {key: public, value: asked}]
    note: optional
  - id: withhold
    title: {zh: 停止向群众公开, en: Take back from the public}
    effect: move
    from: [draft, issued, closed]
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    needs: [{field: public, in: [asked, shown, withheld]}]
    fields: [{key: public, value: withheld}]
    note: optional
  - id: answer
    title: {zh: 反馈, en: Answer}
    effect: note
    from: [issued]
    roles: [grid_member, village_cadre, mediator, station_officer, justice_officer, petition_officer, duty_officer, leader, county_officer]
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
  steps: [note, attach, copy, receipt, urge, link, adopt, restate, renumber, erase]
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
