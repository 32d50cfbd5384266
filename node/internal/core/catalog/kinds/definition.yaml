# 事项定义: a kind of matter as a record. Its lines are public YAML text.
id: definition
version: 1
level: 1
title: {zh: 事项定义, en: Definition}
family: settings

fields:
  - {key: kind, title: {zh: 种类编号, en: Kind}, type: label, required: true}
  - {key: version, title: {zh: 版本, en: Version}, type: int, min: 1, max: 1000000}
  - {key: lines, title: {zh: 定义内容, en: Text}, type: labels, required: true, max: 1024}

states:
  - {id: active, title: {zh: 生效, en: In force}, tone: good}
  - {id: retired, title: {zh: 不再新建, en: No longer for new matters}, closed: true, tone: neutral}

steps:
  - id: create
    title: {zh: 启用定义, en: Put in force}
    effect: create
    to: active
    roles: [system_admin, technician, box]
  - id: retire
    title: {zh: 停止新建, en: Retire}
    effect: move
    from: [active]
    to: retired
    roles: [system_admin, technician, box]
    note: optional
  - id: restore
    title: {zh: 恢复使用, en: Restore}
    effect: move
    from: [retired]
    to: active
    roles: [system_admin, technician]
    note: optional

generic:
  version: 1
  steps: [note]
  roles:
    all: [system_admin, security_admin]

columns: [kind, version, state, created]
heading: [kind, version]
search: {}
