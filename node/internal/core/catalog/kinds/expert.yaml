# 专家、顾问和乡贤: whom a mediation, a matter or a response asks for advice.
# They agreed to stand here, or do so by their office.
id: expert
version: 2
level: 3
title: {zh: 专家、顾问和乡贤, en: Experts and advisers}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer, county_officer]
shared: [active]
unique: [title, phone]

tables:
  - id: expert_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: expert, zh: 专业专家, en: Expert}
      - {code: lawyer, zh: 法律顾问, en: Legal adviser}
      - {code: notable, zh: 乡贤, en: Village notable}
      - {code: psychologist, zh: 心理咨询师, en: Psychologist}
      - {code: other, zh: 其他, en: Other}
  - id: ground
    title: {zh: 登记依据, en: Ground}
    codes:
      - {code: consent, zh: 本人同意, en: Consent}
      - {code: contract, zh: 聘任或协议, en: Contract}
      - {code: duty, zh: 本职工作, en: "Their office"}

fields:
  - {key: title, title: {zh: 姓名, en: Name}, type: text, sensitivity: team, max: 40, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: expert_type, required: true}
  - {key: disputes, title: {zh: 擅长纠纷类别, en: Kinds of dispute}, type: codes, table: dispute_type, max: 20}
  - {key: hazards, title: {zh: 擅长的灾害和事故, en: Kinds of emergency}, type: codes, table: incident_plan, max: 20}
  - {key: skills, title: {zh: 专长, en: Skills}, type: text, sensitivity: team, max: 200}
  - {key: unit, title: {zh: 单位, en: Works at}, type: text, sensitivity: team, max: 80}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: ground, title: {zh: 登记依据, en: Ground}, type: code, table: ground, required: true}
  - {key: agreed_on, title: {zh: 同意或聘任日期, en: Agreed on}, type: date}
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
    roles: [duty_officer, leader, station_officer, justice_officer]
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
    roles: [duty_officer, leader, station_officer, justice_officer]
    stop: [look, term]
    start: [look, term]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer, justice_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer, justice_officer]
    stop: [look, term]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer, justice_officer]
    start: [look, term]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, justice_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, disputes, skills, unit, phone, village]
heading: [type]
search:
  type: type
  text: [title, skills, unit, remark]
  names: [title]
  hashes: [phone]
