# 调解委员会: where disputes are mediated, of which kinds, for which villages. A case
# proposes those that fit it.
id: committee
version: 2
level: 3
title: {zh: 调解委员会, en: Committees}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer, county_officer]
shared: [active]
unique: [title]
proposes: {committee: office}

tables:
  - id: committee_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: village, zh: 村（社区）调委会, en: Of a village}
      - {code: town, zh: 乡镇调委会, en: Of the township}
      - {code: trade, zh: 行业性、专业性调委会, en: Of a trade}
      - {code: enterprise, zh: 企事业单位调委会, en: Of an enterprise}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 60, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: committee_type, required: true}
  - {key: office, title: {zh: 本系统中的机构, en: Its unit here}, type: org, required: true}
  - {key: disputes, title: {zh: 受理纠纷类别, en: Kinds of dispute}, type: codes, table: dispute_type, max: 20}
  - {key: villages, title: {zh: 服务村（社区）, en: Villages}, type: orgs, max: 60}
  - {key: contact, title: {zh: 主任, en: Chair}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: place, title: {zh: 地址, en: Address}, type: text, sensitivity: team, max: 120}
  - {key: until, title: {zh: 任期至, en: Until}, type: date, future: true}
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
      default: {limit: 180d, warn: 90%, yellow: 100%, red: +30d}
  - id: term
    title: {zh: 任期, en: Term}
    source: 聘任决定
    rules:
      default: {limit: 365d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}
  - {id: term, title: {zh: 任期届满, en: The term ends}, profile: term, until: until, when: {present: until}}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, justice_officer]
    start: [look, term]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
    start: [look, term]
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [active]
    roles: [duty_officer, leader, justice_officer]
    stop: [look, term]
    start: [look, term]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, justice_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, justice_officer]
    stop: [look, term]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, justice_officer]
    start: [look, term]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [justice_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, disputes, contact, phone, villages]
heading: [type]
search:
  type: type
  text: [title, place, remark]
  names: [contact]
  hashes: [phone]
