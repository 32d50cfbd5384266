# 项目: what the township set out to do, who leads it, what it may cost, and the
# milestones by which it gets there. The next one is somebody's task.
id: project
version: 1
level: 2
title: {zh: 项目, en: Project}
family: event
number: {step: plan, pattern: "{abbr}项〔{year}〕{seq:3}号", per: [year]}

tables:
  - id: project_type
    title: {zh: 类别, en: Kind}
    codes:
      - {code: centre, zh: 中心和平台建设, en: Centre and platform}
      - {code: dispute, zh: 矛盾化解, en: Disputes}
      - {code: safety, zh: 公共安全, en: Public safety}
      - {code: service, zh: 公共服务, en: Public services}
      - {code: grid, zh: 网格和自治, en: Grids and villages}
      - {code: other, zh: 其他, en: Other}

fields:
  - {key: title, title: {zh: 项目名称, en: Project}, type: text, sensitivity: team, max: 60, required: true}
  - {key: type, title: {zh: 类别, en: Kind}, type: code, table: project_type, required: true}
  - {key: village, title: {zh: 实施村（社区）, en: Village}, type: org}
  - {key: content, title: {zh: 要做到什么, en: What is to be reached}, type: text, sensitivity: team, max: 2000, lines: 4, required: true}
  - {key: budget, title: {zh: 预算, en: Budget}, type: money, min: 0, max: 100000000000000}
  - {key: funds, title: {zh: 资金来源, en: Paid from}, type: text, sensitivity: team, max: 100}
  - {key: staff, title: {zh: 参加人员, en: Staff}, type: text, sensitivity: team, max: 300, lines: 2}
  - key: milestones
    title: {zh: 节点, en: Milestone}
    type: group
    max: 40
    fields:
      - {key: name, title: {zh: 做完什么, en: What is done}, type: text, sensitivity: team, max: 100, required: true}
      - {key: due_on, title: {zh: 完成期限, en: By}, type: date, future: true, required: true}
      - {key: who, title: {zh: 负责人, en: Who}, type: account}
      - {key: done_on, title: {zh: 完成日期, en: Done on}, type: date}
  - {key: next_on, title: {zh: 下一节点期限, en: Next milestone}, type: date, future: true}
  - {key: assigned, title: {zh: 下一节点负责人, en: In charge of it}, type: codes, table: accounts, max: 5}
  - {key: spent, title: {zh: 实际支出, en: Spent}, type: money, min: 0, max: 100000000000000}
  - {key: result, title: {zh: 完成情况, en: Result}, type: text, sensitivity: team, max: 2000, lines: 4}

states:
  - {id: planned, title: {zh: 待启动, en: Planned}, tone: active}
  - {id: running, title: {zh: 实施中, en: Under way}, tone: active}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: closed, title: {zh: 已完成, en: Completed}, closed: true, tone: good}
  - {id: dropped, title: {zh: 不再实施, en: Dropped}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: project_begin
    title: {zh: 启动, en: Begin}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 10wd, warn: 60%, yellow: 100%, red: +5wd}
  - id: project_milestone
    title: {zh: 下一节点, en: Next milestone}
    source: 项目计划
    rules:
      default: {limit: 30d, warn: 80%, yellow: 100%, red: +5wd}
clocks:
  - {id: begin, title: {zh: 启动, en: Begin}, profile: project_begin, cards: true}
  - {id: milestone, title: {zh: 下一节点, en: Next milestone}, profile: project_milestone, until: next_on, cards: true, extensions: 3,
      when: {present: next_on}}

gates:
  - id: planned
    rules:
      - {items: milestones, message: {zh: 请至少写一个节点, en: Enter a milestone.}}
      - when: {not: {every: milestones, pass: {present: done_on}}}
        present: next_on
        message: {zh: 请填写下一节点的期限, en: Enter when the next milestone is due.}
  - id: reached
    rules:
      - {every: milestones, pass: {present: done_on}, message: {zh: 还有节点没有完成, en: A milestone is not reached.}}

steps:
  - id: plan
    title: {zh: 立项, en: Plan}
    effect: create
    to: planned
    roles: [duty_officer, leader, station_officer, justice_officer]
    holder: custodian
    start: [begin]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: closed
    roles: [duty_officer, leader, technician, box]
  - id: begin
    title: {zh: 启动，交牵头单位, en: Begin}
    effect: move
    from: [planned]
    to: running
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: milestones}, {key: next_on}, {key: assigned}]
    gate: planned
    holder: to
    stop: [begin]
    start: [milestone]
    note: optional
  - id: advance
    title: {zh: 节点完成或调整, en: Milestone}
    effect: move
    from: [running]
    roles: [duty_officer, leader, station_officer, justice_officer, village_cadre, grid_member, mediator, petition_officer]
    where: [holder, assigned, custodian]
    fields: [{key: milestones, required: true}, {key: next_on}, {key: assigned}, {key: spent}]
    gate: planned
    stop: [milestone]
    start: [milestone]
    note: optional
  - id: finish
    title: {zh: 完成项目, en: Complete it}
    effect: move
    from: [running]
    to: closed
    roles: [duty_officer, leader, station_officer, justice_officer, village_cadre]
    where: [holder, custodian]
    fields: [{key: result, required: true}, {key: spent}]
    gate: reached
    stop: [milestone]
    note: optional
  - id: drop
    title: {zh: 不再实施, en: Drop it}
    effect: move
    from: [planned, running]
    to: dropped
    roles: [leader]
    where: [custodian]
    stop: [begin, milestone]
    note: required

generic:
  version: 2
  start: planned
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, justice_officer, village_cadre]
    all: [grid_member, village_cadre, mediator, station_officer, justice_officer, petition_officer, duty_officer, leader, county_officer]

papers:
  - {id: sheet, title: {zh: 项目任务书, en: Project sheet}, template: project_sheet}

columns: [number, title, type, state, holder, budget, next_on, created, due]
heading: [type, village]
search:
  type: type
  text: [title, content, staff, result]
