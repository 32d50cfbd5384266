# 转移名单: the households of one danger zone in one response, and who ticked them off. Only its own routes show it,
# and the box erases it 30 days after the response. A tick holds a line number and a count, and no name.
id: evacuation
version: 1
level: 3
title: {zh: 转移名单, en: Evacuation list}
family: register

tables:
  - id: evacuation_tick
    title: {zh: 情况, en: State}
    codes:
      - {code: moved, zh: 已转移, en: Evacuated}
      - {code: away, zh: 不在家, en: Not at home}
      - {code: refused, zh: 不肯走, en: Refuses to leave}
      - {code: open, zh: 未转移, en: Not yet}

fields:
  - {key: title, title: {zh: 危险区名称, en: Zone}, type: text, sensitivity: secret, max: 40, required: true}
  - {key: village, title: {zh: 所在村（社区）, en: Village}, type: org, required: true}
  - {key: shelter, title: {zh: 转移到哪里, en: Where people go}, type: text, sensitivity: secret, max: 80}
  - {key: households, title: {zh: 住户, en: Households}, type: text, sensitivity: secret, max: 8000, lines: 10, required: true}

states:
  - {id: active, title: {zh: 转移中, en: In progress}, tone: active}
  - {id: purged, title: {zh: 已清除, en: Purged}, closed: true, tone: neutral}

steps:
  - {id: begin, title: {zh: 组织转移, en: Begin}, effect: create, to: active, roles: [box]}
  - id: tick
    title: {zh: 勾选, en: Tick}
    effect: note
    from: ["*"]
    roles: [box]
    inputs:
      - {key: line, title: {zh: 第几户, en: Household}, type: int, min: 0, max: 9999, required: true}
      - {key: state, title: {zh: 情况, en: State}, type: code, table: evacuation_tick, required: true}
      - {key: people, title: {zh: 人数, en: People}, type: int, min: 0, max: 9999}
      - {key: who, title: {zh: 勾选人, en: Ticked by}, type: account, required: true}
  - {id: end, title: {zh: 到期, en: End}, effect: move, from: [active], to: purged, roles: [box]}
  - id: erase
    title: {zh: 清除个人信息, en: Erase}
    effect: erase
    from: ["*"]
    roles: [box]
    inputs:
      - {key: reason, title: {zh: 清除原因, en: Reason}, type: code, table: erase_reason, required: true}

generic:
  version: 2
  steps: [restate]

heading: []
search: {}
