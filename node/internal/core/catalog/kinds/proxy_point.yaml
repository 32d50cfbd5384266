# 代办点: where people of a village hand in what somebody else carries for them, and
# who does. A petition by proxy takes the agent from here.
id: proxy_point
version: 1
level: 2
title: {zh: 代办点和代办员, en: Proxy points}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, village]

fields:
  - {key: title, title: {zh: 代办点, en: Point}, type: text, sensitivity: team, max: 60, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org, required: true}
  - {key: contact, title: {zh: 代办员, en: Agent}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: account, title: {zh: 本系统账号, en: Account here}, type: account}
  - {key: services, title: {zh: 代办什么, en: Carries}, type: codes, table: proxy_service, max: 5, required: true}
  - {key: hours, title: {zh: 开放时间, en: Open}, type: text, sensitivity: team, max: 60}
  - {key: place, title: {zh: 地址, en: Address}, type: text, sensitivity: team, max: 120}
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
clocks:
  - {id: look, title: {zh: 核对, en: Look again}, profile: look}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, village_cadre, petition_officer]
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
    roles: [duty_officer, leader, village_cadre, petition_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, village_cadre, petition_officer]
    stop: [look]
    start: [look]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, village_cadre, petition_officer]
    stop: [look]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, village_cadre, petition_officer]
    start: [look]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [village_cadre, petition_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, village, contact, phone, services, hours]
heading: [village]
search:
  text: [title, hours, place, remark]
  names: [contact]
  hashes: [phone]
