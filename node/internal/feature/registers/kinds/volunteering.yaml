# 志愿服务活动: what an association did, and who took part. Their pages add the hours up;
# nobody is ranked by them.
id: volunteering
version: 1
level: 2
title: {zh: 志愿服务活动, en: Activities of volunteers}
family: register
readers: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]
unique: [title, held_on, association]

fields:
  - {key: title, title: {zh: 活动名称, en: Activity}, type: text, sensitivity: team, max: 80, required: true}
  - {key: association, title: {zh: 组织, en: Association}, type: ref, from: [association], sensitivity: team, max: 80, required: true}
  - {key: held_on, title: {zh: 日期, en: Day}, type: date, required: true}
  - {key: hours, title: {zh: 时长（小时）, en: Hours}, type: int, min: 1, max: 240, required: true}
  - {key: people, title: {zh: 参加人数, en: How many took part}, type: int, min: 1, max: 100000}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org}
  - key: helpers
    title: {zh: 参加的志愿者, en: Who took part}
    type: group
    max: 100
    fields:
      - {key: name, title: {zh: 姓名, en: Name}, type: ref, from: [volunteer], sensitivity: team, max: 40, required: true}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, station_officer]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [active]
    roles: [duty_officer, leader, station_officer]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, station_officer]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, station_officer]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer]
    all: [grid_member, village_cadre, mediator, station_officer, duty_officer, leader, justice_officer, petition_officer]

columns: [title, association, held_on, hours, people, village]
heading: [held_on]
search:
  text: [title, association]
