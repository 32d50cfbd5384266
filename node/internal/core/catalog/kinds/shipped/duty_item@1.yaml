# 权责清单: which unit leads and which assist, for each thing that people report.
# An event proposes where it goes.
id: duty_item
version: 1
level: 2
title: {zh: 权责清单, en: Who answers for what}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title]
proposes: {to: lead, targets: assists}

fields:
  - {key: title, title: {zh: 事项, en: Item}, type: text, sensitivity: team, max: 60, required: true}
  - {key: types, title: {zh: 事件大类, en: Event types}, type: codes, table: event_type, max: 8, required: true}
  - {key: words, title: {zh: 群众怎么说（用顿号隔开）, en: What people call it}, type: text, sensitivity: team, max: 300, lines: 2}
  - {key: lead, title: {zh: 牵头单位, en: Leads}, type: org, required: true}
  - {key: assists, title: {zh: 协助单位, en: Assist}, type: orgs, max: 10}
  - {key: basis, title: {zh: 依据, en: Basis}, type: text, sensitivity: team, max: 200}
  - {key: remark, title: {zh: 备注, en: Remark}, type: text, sensitivity: team, max: 500, lines: 3}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: look
    title: {zh: 定期核对, en: Look again}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 365d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader]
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
    roles: [duty_officer, leader]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: []
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, types, words, lead, assists]
heading: [lead]
search:
  text: [title, words, basis, remark]
