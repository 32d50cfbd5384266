# 代办: somebody of the village carries people's papers to the window, and brings
# back papers and answer.
id: errand
version: 1
level: 2
title: {zh: 代办, en: Errand}
family: event
number: {step: receive, pattern: "{abbr}代〔{year}〕{seq:4}号", per: [year]}

fields:
  - {key: title, title: {zh: 代办事项, en: What is wanted}, type: text, sensitivity: team, max: 60, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: proxy_service, required: true}
  - {key: reporter_name, title: {zh: 申请人, en: Applicant}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
  - {key: reporter_phone, title: {zh: 申请人电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: proxy_point, title: {zh: 代办点, en: Proxy point}, type: ref, from: [proxy_point], sensitivity: team, max: 60,
      fills: {agent: contact, agent_phone: phone, village: village}}
  - {key: agent, title: {zh: 代办员, en: Who carries it}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: agent_phone, title: {zh: 代办员电话, en: Telephone of the agent}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: content, title: {zh: 具体情况, en: Details}, type: text, sensitivity: team, max: 1000, lines: 3}
  - key: papers
    title: {zh: 收到的原件, en: Originals handed over}
    type: group
    max: 20
    fields:
      - {key: name, title: {zh: 材料名称, en: Paper}, type: text, sensitivity: team, max: 60, required: true}
      - {key: back, title: {zh: 已交还, en: Given back}, type: bool}
  - {key: window, title: {zh: 送到哪个窗口, en: Window}, type: text, sensitivity: team, max: 60}
  - {key: promised, title: {zh: 窗口答复的办结日期, en: Promised for}, type: date, future: true}
  - {key: result, title: {zh: 办理结果, en: Result}, type: text, sensitivity: team, max: 500, lines: 2}
  - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}

states:
  - {id: lacking, title: {zh: 待补材料, en: Papers are lacking}, tone: active}
  - {id: received, title: {zh: 已收件, en: Received}, tone: active}
  - {id: carried, title: {zh: 已送窗口, en: At the window}, tone: active}
  - {id: done, title: {zh: 待交还, en: To be handed back}, tone: good}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: refused, title: {zh: 未办成, en: Not possible}, closed: true, tone: bad}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: closed, title: {zh: 已交还, en: Handed back}, closed: true, tone: good}

profiles:
  - id: errand_carry
    title: {zh: 送到窗口, en: Carry it}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 2wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: errand_finish
    title: {zh: 窗口办结, en: The window answers}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 10wd, warn: 80%, yellow: 100%, red: +5wd}
  - id: errand_hand
    title: {zh: 交还群众, en: Hand it back}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 2wd, warn: 60%, yellow: 100%, red: +1wd}
clocks:
  - {id: carry, title: {zh: 送到窗口, en: Carry it}, profile: errand_carry, cards: true}
  - {id: finish, title: {zh: 窗口办结, en: The window answers}, profile: errand_finish, until: promised, cards: true, extensions: 2}
  - {id: hand, title: {zh: 交还群众, en: Hand it back}, profile: errand_hand, cards: true}

gates:
  - id: handing
    rules:
      - {every: papers, pass: {field: back, in: ["true"]},
          message: {zh: 还有原件没有交还，请逐件勾选“已交还”, en: An original was not given back. Tick each one.}}

steps:
  - id: receive
    title: {zh: 收件, en: Receive}
    effect: create
    to: received
    roles: [village_cadre, grid_member, duty_officer]
    holder: actor
    start: [carry]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: closed
    roles: [duty_officer, leader, technician, box]
  - id: carry
    title: {zh: 送到窗口, en: Carry it to the window}
    effect: move
    from: [received, lacking]
    to: carried
    roles: [village_cadre, grid_member, duty_officer]
    where: [holder, reporter, custodian]
    fields: [{key: window, required: true}, {key: promised}]
    stop: [carry]
    start: [finish]
    note: optional
  - id: lack
    title: {zh: 通知补材料, en: Ask for papers}
    effect: move
    from: [received, carried]
    to: lacking
    roles: [village_cadre, grid_member, duty_officer]
    where: [holder, reporter, custodian]
    stop: [carry, finish]
    note: required
  - id: finish
    title: {zh: 已办成, en: Done}
    effect: move
    from: [carried]
    to: done
    roles: [village_cadre, grid_member, duty_officer]
    where: [holder, reporter, custodian]
    fields: [{key: result, required: true}]
    stop: [finish]
    start: [hand]
    note: optional
  - id: hand_back
    title: {zh: 交还群众, en: Hand it back}
    effect: move
    from: [done]
    to: closed
    roles: [village_cadre, grid_member, duty_officer]
    where: [holder, reporter, custodian]
    fields: [{key: papers}, {key: rating}]
    gate: handing
    stop: [hand]
    note: optional
  - id: refuse
    title: {zh: 办不了，退回, en: Not possible}
    effect: move
    from: [received, lacking, carried]
    to: refused
    roles: [village_cadre, grid_member, duty_officer]
    where: [holder, reporter, custodian]
    fields: [{key: papers}]
    gate: handing
    stop: [carry, finish]
    note: required

generic:
  version: 2
  start: received
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [grid_member, village_cadre]
    all: [grid_member, village_cadre, duty_officer, leader, county_officer]

papers:
  - {id: receipt, title: {zh: 代办收件回执, en: Receipt}, template: errand_receipt}

columns: [number, title, type, state, holder, village, created, due]
heading: [type, village]
search:
  type: type
  names: [reporter_name]
  hashes: [reporter_phone]
  text: [title, content, window, result]
