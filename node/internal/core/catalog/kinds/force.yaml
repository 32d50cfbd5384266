# 应急力量: teams, vehicles, stores and hospitals that a response calls.
id: force
version: 1
level: 2
title: {zh: 应急队伍和物资, en: Teams and stores}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title]

tables:
  - id: force_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: team, zh: 救援队伍, en: Team}
      - {code: vehicle, zh: 车辆装备, en: Vehicle or equipment}
      - {code: store, zh: 物资仓库, en: Store}
      - {code: medical, zh: 医疗点, en: Medical}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 80, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: force_type, required: true}
  - {key: people, title: {zh: 人数, en: People}, type: int, min: 0, max: 10000}
  - {key: has, title: {zh: 装备和物资, en: Equipment}, type: text, sensitivity: team, max: 500, lines: 3}
  - {key: contact, title: {zh: 联系人, en: Contact}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: key, title: {zh: 钥匙在谁处, en: Who has the key}, type: text, sensitivity: team, max: 60}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: place, title: {zh: 地址, en: Address}, type: text, sensitivity: team, max: 120}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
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
      store: {limit: 30d, warn: 90%, yellow: 100%, red: +30d}
      default: {limit: 90d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look, urgency: type}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, station_officer]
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
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, people, has, contact, phone, village]
heading: [type]
search:
  type: type
  text: [title, has, place, remark]
  names: [contact]
  hashes: [phone]
