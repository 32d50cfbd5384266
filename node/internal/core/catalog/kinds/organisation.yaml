# 机构: county, townships, villages, grids, stations and mediation
# committees. Names are public. A committee is an organisation of level
# committee with an abbreviation for its case numbers; its mediators are
# accounts with a grant for it.
id: organisation
version: 1
level: 1
title: {zh: 机构, en: Organisation}
family: master

fields:
  - {key: code, title: {zh: 机构代码, en: Code}, type: label, required: true, max: 24}
  - {key: name, title: {zh: 名称, en: Name}, type: label, required: true}
  - {key: level, title: {zh: 层级, en: Level}, type: code, table: organisation_level, required: true}
  - {key: parent, title: {zh: 上级机构, en: Parent}, type: label, max: 24}
  - {key: abbr, title: {zh: 简称, en: Abbreviation}, type: label, max: 12}
  - {key: point, title: {zh: 位置, en: Position}, type: point}
  - {key: aliases, title: {zh: 曾用名, en: Former names}, type: labels, max: 20}
  - {key: grid_kind, title: {zh: 网格类型, en: Kind of grid}, type: code, table: grid_kind}
  - {key: households, title: {zh: 户数, en: Households}, type: int, min: 0, max: 1000000}
  - {key: population, title: {zh: 常住人口, en: Population}, type: int, min: 0, max: 10000000}
  - {key: specialities, title: {zh: 擅长纠纷类别, en: Specialities}, type: codes, table: dispute_type, max: 30}
  - {key: phone, title: {zh: 公开电话, en: Public phone}, type: label, max: 20}
  - {key: valid_from, title: {zh: 启用日期, en: Valid from}, type: date, future: true}
  - {key: valid_to, title: {zh: 停用日期, en: Valid to}, type: date, future: true}
  - {key: predecessor, title: {zh: 前身机构, en: Predecessor}, type: label, max: 24}

states:
  - {id: active, title: {zh: 使用中, en: Active}, tone: good}
  - {id: retired, title: {zh: 已撤销, en: Retired}, closed: true, tone: neutral}

clocks:
  - {id: report, title: {zh: 报备调委会组成变动, en: Report the change of a committee}, profile: committee_report}

gates:
  - id: numbered
    rules:
      - when: {field: level, in: [committee]}
        present: abbr
        message: {zh: 调解委员会须有简称，用于案件编号, en: A committee needs an abbreviation for its case numbers.}
      - when: {not: {field: level, in: [county]}}
        present: parent
        message: {zh: 请选择上级机构, en: Choose the parent.}

steps:
  - id: create
    title: {zh: 新建机构, en: Create}
    effect: create
    to: active
    roles: [system_admin, technician, box]
    gate: numbered
  - id: amend
    title: {zh: 修改机构, en: Amend}
    effect: amend
    roles: [system_admin, technician, box]
    inputs:
      - {key: reason, title: {zh: 变更原因, en: Reason}, type: code, table: organisation_reason}
    gate: numbered
    note: optional
  - id: change_members
    title: {zh: 调委会组成变动, en: Members of the committee changed}
    effect: move
    from: [active]
    roles: [system_admin]
    needs:
      - {field: level, in: [committee], message: {zh: 只用于人民调解委员会, en: Only for mediation committees.}}
    start: [report]
    note: optional
  - id: report_members
    title: {zh: 已报县司法局, en: Reported to the justice bureau}
    effect: move
    from: [active]
    roles: [system_admin]
    stop: [report]
    note: optional
  - id: retire
    title: {zh: 撤销机构, en: Retire}
    effect: move
    from: [active]
    to: retired
    roles: [system_admin, technician, box]
    fields: [{key: valid_to}]
    inputs:
      - {key: reason, title: {zh: 变更原因, en: Reason}, type: code, table: organisation_reason, required: true}
    note: optional
  - id: restore
    title: {zh: 恢复机构, en: Restore}
    effect: move
    from: [retired]
    to: active
    roles: [system_admin, technician, box]
    inputs:
      - {key: reason, title: {zh: 变更原因, en: Reason}, type: code, table: organisation_reason, required: true}
    note: optional

generic:
  version: 1
  steps: [note, restate]
  roles:
    all: [system_admin, security_admin]

columns: [code, name, level, parent, state]
heading: [name, level]
search: {type: level}
