# 网格事项准入: what departments may have grid members do. Whoever wants something of
# them asks; what was admitted is listed for all, and ends by itself.
id: grid_work
version: 1
level: 2
title: {zh: 网格事项准入, en: Work admitted to grids}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, unit]

tables:
  - id: admission_decision
    title: {zh: 审核结果, en: Decision}
    codes:
      - {code: admitted, zh: 准入, en: Admitted}
      - {code: limited, zh: 限定后准入, en: Admitted within limits}
      - {code: refused, zh: 不予准入, en: Refused}

fields:
  - {key: title, title: {zh: 要网格员做什么, en: What grid members are to do}, type: text, sensitivity: team, max: 60, required: true}
  - {key: unit, title: {zh: 申请单位, en: Asked for by}, type: org, required: true}
  - {key: reason, title: {zh: 事由和依据, en: Reason}, type: text, sensitivity: team, max: 1000, lines: 3, required: true}
  - {key: grids, title: {zh: 涉及村（社区），不填为全部, en: "Villages, none for all"}, type: orgs, max: 60}
  - {key: times, title: {zh: 每月几次, en: Times a month}, type: int, min: 1, max: 100, required: true}
  - {key: minutes, title: {zh: 每次约多少分钟, en: Minutes each time}, type: int, min: 1, max: 1000, required: true}
  - {key: support, title: {zh: 经费、补贴和培训, en: "Money, allowance, training"}, type: text, sensitivity: team, max: 200}
  - {key: until, title: {zh: 期限至, en: Until}, type: date, future: true, required: true}
  - {key: decision, title: {zh: 审核结果, en: Decision}, type: code, table: admission_decision}
  - {key: limits, title: {zh: 限定, en: Limits}, type: text, sensitivity: team, max: 500, lines: 2}

states:
  - {id: asked, title: {zh: 待审核, en: To be decided}, tone: active}
  - {id: active, title: {zh: 已准入, en: Admitted}, tone: good}
  - {id: refused, title: {zh: 不予准入, en: Refused}, closed: true, tone: bad}
  - {id: closed, title: {zh: 已到期, en: Over}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: admission_decide
    title: {zh: 审核, en: Decide}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 5wd, warn: 60%, yellow: 100%, red: +2wd}
  - id: admission_run
    title: {zh: 准入期限, en: Admitted until}
    source: 准入决定
    rules:
      default: {limit: 365d, warn: 90%, yellow: 100%, red: +1d}
clocks:
  - {id: decide, title: {zh: 审核, en: Decide}, profile: admission_decide}
  - {id: run, title: {zh: 准入期限, en: Admitted until}, profile: admission_run, until: until, then: lapse}

steps:
  - id: ask
    title: {zh: 申请准入, en: Ask}
    effect: create
    to: asked
    roles: [station_officer, justice_officer, petition_officer, duty_officer, leader]
    fields: [{key: title}, {key: unit}, {key: reason}, {key: grids}, {key: times}, {key: minutes}, {key: support}, {key: until}]
    start: [decide]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
    start: [run]
  - id: admit
    title: {zh: 准入, en: Admit}
    effect: move
    from: [asked]
    to: active
    roles: [duty_officer, leader]
    fields: [{key: until, required: true}, {key: decision, value: admitted}]
    stop: [decide]
    start: [run]
    note: optional
  - id: limit
    title: {zh: 限定后准入, en: Admit within limits}
    effect: move
    from: [asked]
    to: active
    roles: [duty_officer, leader]
    fields: [{key: limits, required: true}, {key: grids}, {key: times}, {key: minutes}, {key: until, required: true},
      {key: decision, value: limited}]
    stop: [decide]
    start: [run]
    note: optional
  - id: refuse
    title: {zh: 不予准入, en: Refuse}
    effect: move
    from: [asked]
    to: refused
    roles: [duty_officer, leader]
    fields: [{key: decision, value: refused}]
    stop: [decide]
    note: required
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [asked]
    roles: [station_officer, justice_officer, petition_officer, duty_officer, leader]
    note: optional
  - id: close
    title: {zh: 提前结束, en: End it now}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader]
    stop: [run]
    note: required
  - id: lapse
    title: {zh: 到期结束, en: Over}
    effect: move
    from: [active]
    to: closed
    roles: [box]
    where: [box]
    stop: [run]

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, justice_officer, petition_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

papers:
  - {id: sheet, title: {zh: 网格事项准入通知单, en: Admission}, template: admission_sheet}

columns: [title, unit, decision, times, minutes, until]
heading: [unit]
search:
  text: [title, reason, limits]
