# 工作日历: public holidays and make-up workdays （调休） of one year.
id: calendar
version: 1
level: 1
title: {zh: 工作日历, en: Work calendar}
family: settings

fields:
  - {key: year, title: {zh: 年份, en: Year}, type: int, min: 2000, max: 2100, required: true}
  - {key: days, title: {zh: 放假与调休日, en: Days off and make-up days}, type: labels, max: 200}
  - {key: papers, title: {zh: 依据文件, en: Papers}, type: labels, max: 20}

states:
  - {id: active, title: {zh: 使用中, en: In force}, tone: good}
  - {id: withdrawn, title: {zh: 已停用, en: Withdrawn}, closed: true, tone: neutral}

steps:
  - id: create
    title: {zh: 导入年度日历, en: Import a year}
    effect: create
    to: active
    roles: [system_admin, technician, box]
  - id: amend
    title: {zh: 更新日历, en: Update}
    effect: amend
    roles: [system_admin, technician, box]
    note: optional
  - id: withdraw
    title: {zh: 停用, en: Withdraw}
    effect: move
    from: [active]
    to: withdrawn
    roles: [system_admin, technician]
    note: required

generic:
  version: 1
  steps: [note, restate]
  roles:
    all: [system_admin, security_admin]

columns: [year, state, created]
heading: [year]
search: {}
