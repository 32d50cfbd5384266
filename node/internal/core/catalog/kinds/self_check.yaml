# 中心自查: whether the command centre has its four haves （四有）: a place, a screen,
# people of its own, and rules that are kept. What lacks becomes somebody's task.
id: self_check
version: 1
level: 2
title: {zh: 中心自查, en: Self-check}
family: event
number: {step: check, pattern: "{abbr}查〔{year}〕{seq:3}号", per: [year]}

tables:
  - id: have
    title: {zh: 有没有, en: Is it there}
    codes:
      - {code: "yes", zh: 有, en: "Yes"}
      - {code: partly, zh: 不全, en: Partly}
      - {code: "no", zh: 没有, en: "No"}

fields:
  - {key: title, title: {zh: 自查名称, en: Check}, type: text, sensitivity: team, max: 60, required: true}
  - {key: room, title: {zh: 有场地：独立、全天能用, en: "A place: of its own, usable day and night"}, type: code, table: have, required: true}
  - {key: desks, title: {zh: 有场地：接待、调解、值班分开, en: "A place: reception, mediation and duty apart"}, type: code, table: have, required: true}
  - {key: screen, title: {zh: 有大屏：正常显示、数据是新的, en: "A screen: it works and is up to date"}, type: code, table: have, required: true}
  - {key: power, title: {zh: 有大屏：停电断网有备用, en: "A screen: spare power and line"}, type: code, table: have, required: true}
  - {key: staff, title: {zh: 有专职人员：名单、分工、电话, en: "People: names, tasks, telephones"}, type: code, table: have, required: true}
  - {key: nights, title: {zh: 有专职人员：夜间和节假日有人值班, en: "People: on duty at night and on holidays"}, type: code, table: have, required: true}
  - {key: rules, title: {zh: 有运行机制：值班、交办、督办制度, en: "Rules: duty, dispatch, supervision"}, type: code, table: have, required: true}
  - {key: drill, title: {zh: 有运行机制：半年内演练过预案, en: "Rules: a plan was practised within half a year"}, type: code, table: have, required: true}
  - {key: content, title: {zh: 说明, en: Remarks}, type: text, sensitivity: team, max: 2000, lines: 3}
  - key: milestones
    title: {zh: 补齐任务, en: Task}
    type: group
    max: 20
    fields:
      - {key: name, title: {zh: 补齐什么, en: What is to be done}, type: text, sensitivity: team, max: 100, required: true}
      - {key: due_on, title: {zh: 完成期限, en: By}, type: date, future: true, required: true}
      - {key: who, title: {zh: 负责人, en: Who}, type: account}
      - {key: done_on, title: {zh: 完成日期, en: Done on}, type: date}
  - {key: next_on, title: {zh: 下一项期限, en: Next task}, type: date, future: true}
  - {key: assigned, title: {zh: 下一项负责人, en: In charge of it}, type: codes, table: accounts, max: 5}

states:
  - {id: checked, title: {zh: 待安排, en: Checked}, tone: active}
  - {id: running, title: {zh: 补齐中, en: Being put right}, tone: active}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: closed, title: {zh: 四有齐全, en: All there}, closed: true, tone: good}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}

profiles:
  - id: self_check_plan
    title: {zh: 安排补齐, en: Say who does what}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 5wd, warn: 60%, yellow: 100%, red: +5wd}
  - id: self_check_task
    title: {zh: 补齐, en: Put right}
    source: 自查安排
    rules:
      default: {limit: 30d, warn: 80%, yellow: 100%, red: +5wd}
clocks:
  - {id: plan, title: {zh: 安排补齐, en: Say who does what}, profile: self_check_plan, cards: true}
  - {id: task, title: {zh: 补齐, en: Put right}, profile: self_check_task, until: next_on, cards: true, extensions: 3,
      when: {present: next_on}}

gates:
  - id: planned
    rules:
      - {items: milestones, message: {zh: 请写明补齐什么、由谁、何时, en: "Enter what is to be done, by whom and when."}}
      - when: {not: {every: milestones, pass: {present: done_on}}}
        present: next_on
        message: {zh: 请填写下一项的期限, en: Enter when the next task is due.}
  - id: whole
    rules:
      - {every: milestones, pass: {present: done_on}, message: {zh: 还有任务没有完成, en: A task is not done.}}
      - when: {absent: milestones/0/name}
        all: [{field: room, in: ["yes"]}, {field: desks, in: ["yes"]}, {field: screen, in: ["yes"]}, {field: power, in: ["yes"]},
          {field: staff, in: ["yes"]}, {field: nights, in: ["yes"]}, {field: rules, in: ["yes"]}, {field: drill, in: ["yes"]}]
        message: {zh: 有不全或没有的，请先安排补齐, en: Something lacks. Say first who puts it right.}

steps:
  - id: check
    title: {zh: 自查, en: Check}
    effect: create
    to: checked
    roles: [duty_officer, leader]
    holder: custodian
    start: [plan]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: closed
    roles: [duty_officer, leader, technician, box]
  - id: assign
    title: {zh: 安排补齐, en: Say who does what}
    effect: move
    from: [checked]
    to: running
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: milestones, required: true}, {key: next_on}, {key: assigned}]
    gate: planned
    stop: [plan]
    start: [task]
    note: optional
  - id: advance
    title: {zh: 完成一项, en: Task done}
    effect: move
    from: [running]
    roles: [duty_officer, leader, station_officer, justice_officer, village_cadre, grid_member, mediator, petition_officer]
    where: [holder, assigned, custodian]
    fields: [{key: milestones, required: true}, {key: next_on}, {key: assigned}]
    gate: planned
    stop: [task]
    start: [task]
    note: optional
  - id: finish
    title: {zh: 四有齐全，结束, en: All there}
    effect: move
    from: [checked, running]
    to: closed
    roles: [duty_officer, leader]
    where: [custodian]
    gate: whole
    stop: [plan, task]
    note: optional

generic:
  version: 2
  start: checked
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: [station_officer, justice_officer, village_cadre]
    all: [grid_member, village_cadre, mediator, station_officer, justice_officer, petition_officer, duty_officer, leader, county_officer]

papers:
  - {id: sheet, title: {zh: 中心“四有”自查表, en: Self-check of the centre}, template: self_check_sheet}

columns: [number, title, state, next_on, created, due]
search:
  text: [title, content]
