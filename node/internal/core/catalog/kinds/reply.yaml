# 事实回应: what people say in public about the township is checked, and answered by
# facts. Opinions are nobody's business here, and no account that voices one is noted.
id: reply
version: 1
level: 2
title: {zh: 事实回应, en: Factual reply}
family: event
number: {step: note_down, pattern: "{abbr}回〔{year}〕{seq:4}号", per: [year]}

tables:
  - id: reply_type
    title: {zh: 涉及什么, en: About}
    codes:
      - {code: event, zh: 突发事件, en: An incident}
      - {code: service, zh: 办事和服务, en: A service}
      - {code: building, zh: 工程和环境, en: Works and surroundings}
      - {code: money, zh: 资金和补助, en: Money and allowances}
      - {code: other, zh: 其他, en: Other}
  - id: reply_urgency
    title: {zh: 回应要求, en: Answer}
    codes:
      - {code: normal, zh: 48 小时内, en: Within 48 hours}
      - {code: emergency, zh: 5 小时内（突发事件）, en: Within 5 hours (incident)}

fields:
  - {key: title, title: {zh: 说的是什么事, en: What it is about}, type: text, sensitivity: team, max: 60, required: true}
  - {key: type, title: {zh: 涉及什么, en: About}, type: code, table: reply_type, required: true}
  - {key: urgency, title: {zh: 回应要求, en: Answer}, type: code, table: reply_urgency, default: normal}
  - {key: place, title: {zh: 在哪里看到, en: Seen at}, type: text, sensitivity: team, max: 200}
  - {key: village, title: {zh: 涉及村（社区）, en: Village}, type: org}
  - {key: content, title: {zh: 需要核实的事实, en: Facts to check}, type: text, sensitivity: team, max: 2000, lines: 4, required: true}
  - {key: finding, title: {zh: 核实结果, en: What was found}, type: text, sensitivity: team, max: 4000, lines: 5}
  - {key: reply, title: {zh: 回应内容, en: Reply}, type: text, sensitivity: team, max: 2000, lines: 5}
  - {key: told_at, title: {zh: 在哪里发布, en: Published at}, type: text, sensitivity: team, max: 200}

states:
  - {id: checking, title: {zh: 核实中, en: Being checked}, tone: active}
  - {id: checked, title: {zh: 待审定, en: To be approved}, tone: active}
  - {id: approved, title: {zh: 待发布, en: To be published}, tone: active}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: closed, title: {zh: 已回应, en: Answered}, closed: true, tone: good}
  - {id: needless, title: {zh: 无需回应, en: No reply needed}, closed: true, tone: neutral}

profiles:
  - id: reply_answer
    title: {zh: 公开回应, en: Public reply}
    source: 国办发〔2016〕61号
    rules:
      default: {limit: 48h, warn: 50%, yellow: 75%, red: 100%}
      emergency: {limit: 5h, warn: 50%, yellow: 75%, red: 100%}
clocks:
  - {id: answer, title: {zh: 公开回应, en: Public reply}, profile: reply_answer, urgency: urgency, cards: true, extensions: 1}

steps:
  - id: note_down
    title: {zh: 登记, en: Note down}
    effect: create
    to: checking
    roles: [duty_officer, leader]
    start: [answer]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: closed
    roles: [duty_officer, leader, technician, box]
  - id: ask
    title: {zh: 交单位核实, en: Have a unit check it}
    effect: move
    from: [checking]
    to: checking
    roles: [duty_officer, leader]
    where: [custodian]
    holder: to
    note: optional
  - id: find
    title: {zh: 报核实结果, en: Say what was found}
    effect: move
    from: [checking]
    to: checked
    roles: [station_officer, village_cadre, justice_officer, duty_officer]
    where: [holder, custodian]
    fields: [{key: finding, required: true}, {key: reply}]
    holder: custodian
    note: optional
  - id: approve
    title: {zh: 审定, en: Approve}
    effect: move
    from: [checked]
    to: approved
    roles: [leader]
    where: [custodian]
    fields: [{key: reply, required: true}]
    note: optional
  - id: back
    title: {zh: 再核实, en: Check it again}
    effect: move
    from: [checked]
    to: checking
    roles: [leader, duty_officer]
    where: [custodian]
    note: required
  - id: publish
    title: {zh: 已发布, en: Published}
    effect: move
    from: [approved]
    to: closed
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: told_at, required: true}]
    stop: [answer]
    note: optional
  - id: drop
    title: {zh: 无需回应, en: No reply needed}
    effect: move
    from: [checking, checked]
    to: needless
    roles: [leader]
    where: [custodian]
    stop: [answer]
    note: required

generic:
  version: 2
  start: checking
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, village_cadre, justice_officer]
    all: [station_officer, village_cadre, justice_officer, duty_officer, leader, county_officer]

papers:
  - {id: reply, title: {zh: 情况说明, en: Statement}, template: public_reply}

columns: [number, title, type, urgency, state, holder, created, due]
heading: [type, urgency]
search:
  type: type
  text: [title, content, finding, reply]
