# 网格和组团: who looks after a grid, and the team behind them. An event of its village
# is proposed to it, and open matters go to the next grid member with it.
id: grid_team
version: 1
level: 2
title: {zh: 网格和组团, en: Grids and their teams}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [grid]
proposes: {to: grid}

tables:
  - id: team_ground
    title: {zh: 登记依据, en: Ground}
    codes:
      - {code: office, zh: 按岗位职责, en: By their office}
      - {code: consent, zh: 本人同意, en: Consent}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 60, required: true}
  - {key: grid, title: {zh: 网格, en: Grid}, type: org, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: account, title: {zh: 网格员, en: Grid member}, type: account}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: words, title: {zh: 管哪些路、小区、自然村（用顿号隔开）, en: Its streets and hamlets}, type: text, sensitivity: team, max: 300, lines: 2}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
  - key: team
    title: {zh: 组团成员, en: Team}
    type: group
    max: 20
    fields:
      - {key: name, title: {zh: 姓名, en: Name}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: post, title: {zh: 分工（网格长、民警、医生等）, en: "Part (head, police, doctor)"}, type: text, sensitivity: team, max: 40}
      - {key: phone, title: {zh: 电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: ground, title: {zh: 登记依据, en: Ground}, type: code, table: team_ground, required: true, default: office}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: look
    title: {zh: 定期核对, en: Look again}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 180d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, village_cadre]
    start: [look]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
    start: [look]
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [active]
    roles: [duty_officer, leader, village_cadre]
    stop: [look]
    start: [look]
    note: optional
  - id: hand_over
    title: {zh: 移交网格, en: Hand the grid over}
    effect: move
    from: [active]
    roles: [duty_officer, leader, village_cadre]
    fields: [{key: account, required: true}, {key: phone, required: true}]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, village_cadre]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, village_cadre]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, village_cadre]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [village_cadre]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, grid, account, phone, words]
heading: [grid]
search:
  text: [title, words]
