# 材料移送: that the papers of a matter went to another authority, and its receipt. The
# box takes the steps for the case team, and shows it beside the matter alone.
id: handoff
version: 1
level: 2
title: {zh: 材料移送, en: Hand-off}
family: register

tables:
  - id: handoff_to
    title: {zh: 移送给, en: To}
    codes:
      - {code: court, zh: 人民法院, en: Court}
      - {code: police, zh: 公安机关, en: Police}
      - {code: procuratorate, zh: 人民检察院, en: Procuratorate}
      - {code: legal_aid, zh: 法律援助机构, en: Legal aid}

fields:
  - {key: title, title: {zh: 接收单位, en: Office}, type: text, sensitivity: team, max: 60, required: true}
  - {key: to, title: {zh: 移送给, en: To}, type: code, table: handoff_to, required: true}
  - {key: digests, title: {zh: 校验码, en: Digests of its packages}, type: text, sensitivity: team, max: 4000}
  - {key: receipt, title: {zh: 回执编号, en: Number of the receipt}, type: text, sensitivity: team, max: 60}

states:
  - {id: sent, title: {zh: 等回执, en: Waits for its receipt}, tone: active}
  - {id: received, title: {zh: 对方已收, en: Received}, closed: true, tone: good}
  - {id: returned, title: {zh: 对方退回, en: Returned}, closed: true, tone: bad}
  - {id: void, title: {zh: 已作废, en: Void}, closed: true, tone: neutral}

steps:
  - {id: create, title: {zh: 移送, en: Hand off}, effect: create, to: sent, roles: [box]}
  - {id: packed, title: {zh: 生成材料包, en: Packed}, effect: move, roles: [box], fields: [{key: digests, required: true}]}
  - {id: received, title: {zh: 对方已收, en: Received}, effect: move, to: received, roles: [box], fields: [{key: receipt}]}
  - {id: returned, title: {zh: 对方退回, en: Returned}, effect: move, to: returned, roles: [box], fields: [{key: receipt}]}
  - {id: void, title: {zh: 作废, en: Void}, effect: move, to: void, roles: [box], fields: [{key: receipt}]}

generic:
  version: 1
  steps: [restate]

heading: [to]
search: {}
