# 辖区边界: outlines of villages and grids for the map of the large screen.
# The newest attachment is in force while the record is active; it holds
# codes and rings only (package geo).
id: outline
version: 1
level: 1
title: {zh: 辖区边界, en: Outlines}
family: settings

fields: []

states:
  - {id: active, title: {zh: 使用中, en: In force}, tone: good}
  - {id: withdrawn, title: {zh: 已停用, en: Withdrawn}, closed: true, tone: neutral}

steps:
  - id: create
    title: {zh: 启用边界, en: Put in force}
    effect: create
    to: active
    roles: [system_admin, technician]
  - id: attach
    title: {zh: 导入边界, en: Import}
    effect: attach
    from: ["*"]
    roles: [system_admin, technician]
  - id: withdraw
    title: {zh: 停用, en: Withdraw}
    effect: move
    from: [active]
    to: withdrawn
    roles: [system_admin, technician]
    note: optional
  - id: restore
    title: {zh: 恢复使用, en: Restore}
    effect: move
    from: [withdrawn]
    to: active
    roles: [system_admin, technician]
    note: optional

generic:
  version: 1
  steps: [note, restate]
  roles:
    all: [system_admin, security_admin]

columns: [state, created]
heading: []
search: {}
