# 企业和重点场所: who answers for a place that is inspected, or where something
# happens.
id: site
version: 1
level: 2
title: {zh: 企业和重点场所, en: Enterprises and key sites}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, village]

tables:
  - id: site_risk
    title: {zh: 主要风险, en: Main risk}
    codes:
      - {code: fire, zh: 火灾, en: Fire}
      - {code: chemical, zh: 危险化学品, en: Chemicals}
      - {code: dust, zh: 粉尘, en: Dust}
      - {code: crowd, zh: 人员密集, en: Crowds}
      - {code: machine, zh: 机械作业, en: Machines}
      - {code: none, zh: 一般, en: Ordinary}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 100, required: true}
  - {key: type, title: {zh: 场所类别, en: Kind of place}, type: code, table: place_type, required: true}
  - {key: credit, title: {zh: 统一社会信用代码, en: Credit code}, type: text, sensitivity: team, max: 18}
  - {key: risk, title: {zh: 主要风险, en: Main risk}, type: code, table: site_risk}
  - {key: contact, title: {zh: 负责人, en: In charge}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: workers, title: {zh: 从业人数, en: Workers}, type: int, min: 0, max: 1000000}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org, required: true}
  - {key: place, title: {zh: 地址, en: Address}, type: text, sensitivity: team, max: 120}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
  - {key: receipt, title: {zh: 查询凭证, en: Receipt}, type: text, sensitivity: secret, max: 200}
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
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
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
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    start: [look]
    note: optional
  - id: give_receipt # with which the enterprise reads its notices
    title: {zh: 给企业查询凭证, en: Give a receipt}
    effect: move
    from: [active]
    roles: [box]
    fields: [{key: receipt, required: true}]
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer, village_cadre, grid_member]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, village_cadre, grid_member]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, risk, contact, phone, village]
heading: [type]
search:
  type: type
  text: [title, credit, place, remark]
  names: [contact]
  hashes: [phone]
