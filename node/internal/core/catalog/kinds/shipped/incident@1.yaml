# 应急处置: one emergency under a plan: tasks with their time, resources,
# reports to the county, and a closing report.
id: incident
version: 1
level: 1
title: {zh: 应急处置, en: Incident}
family: event
number: {step: activate, pattern: "{abbr}急〔{year}〕{seq:3}号", per: [year]}

fields:
  - {key: title, title: {zh: 响应事项, en: Incident}, type: text, sensitivity: team, required: true, max: 60}
  - {key: plan, title: {zh: 应急预案, en: Plan}, type: code, table: incident_plan, required: true}
  - {key: level, title: {zh: 响应级别, en: Response level}, type: code, table: response_level, required: true}
  - {key: village, title: {zh: 发生村（社区）, en: Village}, type: org}
  - {key: content, title: {zh: 情况和影响范围, en: Situation and area}, type: text, sensitivity: team, max: 4000, lines: 4}
  - {key: expected, title: {zh: 预计期限, en: Expected to last}, type: text, sensitivity: team, max: 100}
  - key: tasks
    title: {zh: 任务, en: Task}
    type: group
    max: 60
    fields:
      - {key: task, title: {zh: 任务, en: Task}, type: text, sensitivity: team, required: true, max: 200}
      - {key: who, title: {zh: 责任岗位, en: Who}, type: text, sensitivity: team, max: 60}
      - {key: due_at, title: {zh: 完成时限, en: Due}, type: time, future: true}
      - {key: done_at, title: {zh: 完成时间, en: Done}, type: time}
  - key: resources
    title: {zh: 资源, en: Resource}
    type: group
    max: 60
    fields:
      - {key: kind, title: {zh: 类别, en: Kind}, type: code, table: resource_kind, required: true}
      - {key: name, title: {zh: 名称和数量, en: What and how much}, type: text, sensitivity: team, required: true, max: 100}
      - {key: place, title: {zh: 位置, en: Place}, type: text, sensitivity: team, max: 100}
      - {key: phone, title: {zh: 联系电话, en: Phone}, type: text, sensitivity: team, max: 40}
  - {key: result, title: {zh: 终止响应报告, en: Closing report}, type: text, sensitivity: team, max: 4000, lines: 5}

states:
  - {id: active, title: {zh: 响应中, en: Active}, tone: active}
  - {id: ended, title: {zh: 响应终止, en: Ended}, closed: true, tone: neutral}

clocks:
  - {id: first_report, title: {zh: 信息初报, en: First report}, profile: incident_first}
  - {id: follow_up, title: {zh: 信息续报, en: Next report}, profile: incident_follow}

steps:
  - id: activate
    title: {zh: 启动响应, en: Activate}
    effect: create
    to: active
    roles: [duty_officer, leader]
    start: [first_report]
  - id: report
    title: {zh: 信息报告, en: Report to the county}
    effect: move
    from: [active]
    roles: [duty_officer, leader]
    where: [custodian]
    inputs:
      - {key: kind, title: {zh: 报告种类, en: Kind of report}, type: code, table: incident_report, required: true}
    stop: [first_report, follow_up]
    start: [follow_up]
    note: required
  - id: tasks
    title: {zh: 任务进展, en: Tasks}
    effect: move
    from: [active]
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: tasks}]
    note: optional
  - id: resources
    title: {zh: 调用资源, en: Resources}
    effect: move
    from: [active]
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: resources}]
    note: optional
  - id: change_level
    title: {zh: 调整级别, en: Change the level}
    effect: move
    from: [active]
    roles: [leader]
    where: [custodian]
    fields: [{key: level, required: true}, {key: expected}]
    note: required
  - id: end
    title: {zh: 终止响应, en: End}
    effect: move
    from: [active]
    to: ended
    roles: [leader]
    where: [custodian]
    fields: [{key: result, required: true}]
    stop: [first_report, follow_up]
    note: optional

generic:
  version: 1
  steps: [note, attach, instruct, copy, receipt, assist, assist_done, link, amend, restate, renumber, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, village_cadre, grid_member]
    all: [duty_officer, leader, station_officer, village_cadre, grid_member, county_officer]

papers:
  - {id: sheet, title: {zh: 应急处置记录, en: Incident record}, template: incident_sheet}

columns: [number, title, plan, level, state, village, created]
heading: [plan, level, village]
search:
  type: plan
  text: [title, content, result]
