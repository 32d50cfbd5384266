# 志愿者: members of associations who agreed to be listed and called. A response offers
# them beside its teams.
id: volunteer
version: 1
level: 2
title: {zh: 志愿者, en: Volunteers}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, phone]
beside: force

fields:
  - {key: title, title: {zh: 姓名, en: Name}, type: text, sensitivity: team, max: 40, required: true}
  - {key: association, title: {zh: 所属组织, en: Association}, type: ref, from: [association], sensitivity: team, max: 80}
  - {key: phone, title: {zh: 联系电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20, required: true}
  - {key: can, title: {zh: 能做什么, en: What they can do}, type: text, sensitivity: team, max: 300, lines: 2}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - {key: agreed_on, title: {zh: 本人同意登记的日期, en: Agreed to be listed on}, type: date, required: true}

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

columns: [title, association, can, phone, village]
heading: [village]
search:
  text: [title, association, can]
