# 避灾安置场所: where people go when they are evacuated, how many there is room for,
# and who opens the door at night.
id: shelter
version: 1
level: 2
title: {zh: 避灾安置场所, en: Shelters}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, village]

tables:
  - id: shelter_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: hall, zh: 文化礼堂, en: Village hall}
      - {code: school, zh: 学校, en: School}
      - {code: office, zh: 村委办公楼, en: Village office}
      - {code: station, zh: 专用避灾点, en: Shelter}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 名称, en: Name}, type: text, sensitivity: team, max: 80, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: shelter_type, required: true}
  - {key: room, title: {zh: 可容纳人数, en: Room for}, type: int, min: 1, max: 100000, required: true}
  - {key: contact, title: {zh: 管理员, en: Who has the key}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: has, title: {zh: 床铺、饮水、供电, en: "Beds, water, power"}, type: text, sensitivity: team, max: 200}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org, required: true}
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
      default: {limit: 90d, warn: 90%, yellow: 100%, red: +30d}
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, station_officer, village_cadre]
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
    roles: [duty_officer, leader, station_officer, village_cadre]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, station_officer, village_cadre]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer, village_cadre]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer, village_cadre]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, village_cadre]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, type, room, contact, phone, village]
heading: [type]
search:
  type: type
  text: [title, has, place, remark]
  names: [contact]
  hashes: [phone]
