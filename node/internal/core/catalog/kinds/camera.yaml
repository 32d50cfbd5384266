# 公共视频点位: where a camera stands and whose it is. Its picture is opened for a
# matter, and the opening is written down; nothing is kept or recognised here.
id: camera
version: 2
level: 3
title: {zh: 公共视频点位, en: Public cameras}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, village]

tables:
  - id: camera_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: road, zh: 道路和路口, en: Road}
      - {code: water, zh: 河道水库, en: Water}
      - {code: forest, zh: 山林, en: Forest}
      - {code: public, zh: 广场和市场, en: Square or market}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 点位名称, en: Name}, type: text, sensitivity: team, max: 80, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: camera_type, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org, required: true}
  - {key: place, title: {zh: 地址, en: Address}, type: text, sensitivity: team, max: 120}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
  - {key: unit, title: {zh: 管理单位, en: Run by}, type: text, sensitivity: team, max: 80, required: true}
  - {key: phone, title: {zh: 管理单位电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: link, title: {zh: 画面地址（http 开头）, en: Address of the picture}, type: text, sensitivity: secret, max: 500}
  - {key: snapshot, title: {zh: 抓图地址（供大屏显示）, en: Snapshot address for the wall}, type: text, sensitivity: secret, max: 500}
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

columns: [title, type, village, place, unit, phone]
heading: [type]
search:
  text: [title, place, unit, remark]
  hashes: [phone]
