# 值班日志: one entry of the log, also when nothing happened.
id: duty_log
version: 2
level: 1
title: {zh: 值班日志, en: Duty log}
family: duty

fields:
  - {key: kind, title: {zh: 类别, en: Kind}, type: code, table: duty_log_kind, required: true}
  - {key: happened_at, title: {zh: 时间, en: Time}, type: time}
  - {key: urgency, title: {zh: 紧急程度, en: Urgency}, type: code, table: duty_log_urgency, default: normal}
  - {key: shift, title: {zh: 班次, en: Shift}, type: code}
  - {key: from_unit, title: {zh: 来电（来访）单位, en: Unit}, type: text, sensitivity: team, max: 60}
  - {key: from_name, title: {zh: 来电（来访）人, en: Person}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: from_phone, title: {zh: 来电号码, en: Phone}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: content, title: {zh: 内容, en: Content}, type: text, sensitivity: team, required: true, max: 2000, lines: 4}
  - {key: action, title: {zh: 处理情况, en: Action}, type: text, sensitivity: team, max: 2000, lines: 3}
  - {key: village, title: {zh: 涉及村（社区）, en: Village}, type: org}

states:
  - {id: open, title: {zh: 待处理, en: Open}, tone: active}
  - {id: done, title: {zh: 已处理, en: Done}, closed: true, tone: good}

gates:
  - id: finishing
    rules:
      - {present: action, message: {zh: 请写明处理情况, en: Say what was done.}}

tables:
  - id: duty_log_urgency # the release's urgencies but for a promise that only events keep
    title: {zh: 紧急程度, en: Urgency}
    codes:
      - {code: normal, zh: 一般, en: Normal}
      - {code: urgent, zh: 紧急, en: Urgent}
      - {code: emergency, zh: 特急, en: Emergency}
      - {code: low, zh: 缓办, en: Low}
      - {code: online, zh: 网络问政, en: Online consultation, hidden: true}

steps:
  - id: log
    title: {zh: 记录待办, en: Log}
    effect: create
    to: open
    roles: [duty_officer, leader]
  - id: log_done
    title: {zh: 记录已办, en: Log as done}
    effect: create
    to: done
    roles: [duty_officer, leader]
  - id: act
    title: {zh: 处理, en: Act}
    effect: move
    from: [open]
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: action, required: true}]
    note: optional
  - id: finish
    title: {zh: 处理完毕, en: Finish}
    effect: move
    from: [open]
    to: done
    roles: [duty_officer, leader]
    where: [custodian]
    fields: [{key: action}]
    gate: finishing
  - id: reopen
    title: {zh: 重新处理, en: Reopen}
    effect: move
    from: [done]
    to: open
    roles: [duty_officer, leader]
    where: [custodian]
    note: required

generic:
  version: 1
  steps: [note, attach, instruct, link, copy, receipt, amend, adopt, restate, renumber, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: []
    all: [duty_officer, leader, station_officer]

papers:
  - {id: sheet, title: {zh: 值班日志, en: Duty log}, template: duty_sheet}

columns: [kind, content, state, created, urgency]
heading: [kind, urgency]
search:
  type: kind
  names: [from_name]
  hashes: [from_phone]
  text: [content, action, from_unit]
