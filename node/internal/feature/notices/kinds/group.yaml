# 通知分组: offices and people who get the same notices, such as all village secretaries or the party members of a village.
id: group
version: 1
level: 2
title: {zh: 通知分组, en: Groups for notices}
family: register
unique: [title]

fields:
  - {key: title, title: {zh: 分组名称, en: Name}, type: text, sensitivity: team, max: 40, required: true}
  - {key: units, title: {zh: 单位, en: Offices}, type: orgs, max: 200}
  - {key: people, title: {zh: 有账号的人, en: People with an account}, type: codes, table: accounts, max: 200}
  - {key: others, title: {zh: 没有账号的人，一行一人, en: "People without an account, one a line"}, type: text, sensitivity: team, max: 4000, lines: 5}

states:
  - {id: active, title: {zh: 在用, en: In use}, tone: good}
  - {id: closed, title: {zh: 停用, en: Closed}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

steps:
  - id: add
    title: {zh: 新增, en: Add}
    effect: create
    to: active
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
  - id: import
    title: {zh: 导入, en: Import}
    effect: create
    to: active
    roles: [duty_officer, leader, technician, box]
  - id: amend
    title: {zh: 修改, en: Change}
    effect: amend
    from: [active]
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    note: optional
  - id: confirm
    title: {zh: 仍然属实, en: Still right}
    effect: move
    from: [active]
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    note: optional
  - id: close
    title: {zh: 停用, en: Close}
    effect: move
    from: [active]
    to: closed
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    note: optional
  - id: reopen
    title: {zh: 恢复使用, en: Use again}
    effect: move
    from: [closed]
    to: active
    roles: [duty_officer, leader, justice_officer, petition_officer, county_officer]
    note: optional

generic:
  version: 2
  steps: [note, attach, merge_into, merge_from, unmerge_from, unmerge_child, adopt, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [justice_officer, petition_officer, county_officer]
    all: [duty_officer, leader, justice_officer, petition_officer, county_officer]

columns: [title, units, people]
heading: []
search:
  text: [title]
