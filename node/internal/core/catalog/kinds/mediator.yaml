# 调解员: who mediates which disputes. A case proposes those who fit it, and who of
# them has least in hand.
id: mediator
version: 2
level: 3
title: {zh: 调解员, en: Mediators}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer, county_officer]
shared: [active]
unique: [title, phone]
proposes: {assigned: account}

tables:
  - id: mediator_ground
    title: {zh: 登记依据, en: Ground}
    codes:
      - {code: appointed, zh: 调委会聘任, en: Appointed by a committee}
      - {code: elected, zh: 推选产生, en: Elected}
      - {code: consent, zh: 本人同意, en: Consent}

fields:
  - {key: title, title: {zh: 姓名, en: Name}, type: text, sensitivity: team, max: 40, required: true}
  - {key: committee, title: {zh: 调解委员会, en: Committee}, type: org, required: true}
  - {key: disputes, title: {zh: 擅长纠纷类别, en: Kinds of dispute}, type: codes, table: dispute_type, max: 20}
  - {key: skills, title: {zh: 专长和经历, en: Skills}, type: text, sensitivity: team, max: 200}
  - {key: account, title: {zh: 本系统账号, en: Account here}, type: account}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: ground, title: {zh: 登记依据, en: Ground}, type: code, table: mediator_ground, required: true}
  - {key: until, title: {zh: 聘期至, en: Until}, type: date, future: true}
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
    title: {zh: 聘期, en: Term}
    source: 聘任决定
    rules:
      default: {limit: 365d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}
  - {id: term, title: {zh: 聘期届满, en: The term ends}, profile: term, until: until, when: {present: until}}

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

columns: [title, committee, disputes, skills, phone, village]
heading: [committee]
search:
  text: [title, skills, remark]
  names: [title]
  hashes: [phone]
