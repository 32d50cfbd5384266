# 值班班次: planned, on duty, handed over with both signatures.
id: shift
version: 1
level: 1
title: {zh: 值班班次, en: Shift}
family: duty

fields:
  - {key: date, title: {zh: 日期, en: Date}, type: date, required: true, future: true}
  - {key: slot, title: {zh: 班次, en: Slot}, type: code, table: shift_slot, required: true}
  - {key: start, title: {zh: 开始, en: Start}, type: time, required: true, future: true}
  - {key: end, title: {zh: 结束, en: End}, type: time, required: true, future: true}
  - {key: leader, title: {zh: 带班领导, en: Duty leader}, type: account, required: true}
  - {key: assigned, title: {zh: 值班人员, en: Staff}, type: codes, table: accounts, max: 10, required: true}
  - {key: phone, title: {zh: 值班电话, en: Duty phone}, type: text, sensitivity: team, max: 20}
  - {key: successor, title: {zh: 接班班次, en: Next shift}, type: code}
  - {key: equipment_ok, title: {zh: 设备正常, en: Equipment in order}, type: bool}
  - {key: open_items, title: {zh: 移交事项数, en: Items handed over}, type: int, min: 0, max: 10000}
  - {key: open_alarms, title: {zh: 未确认告警数, en: Alarms not acknowledged}, type: int, min: 0, max: 10000}
  - {key: summary, title: {zh: 交班情况, en: Handover summary}, type: text, sensitivity: team, max: 4000, lines: 5}
  - {key: check_result, title: {zh: 查岗结果, en: Result of the check}, type: code, table: duty_check_result}

states:
  - {id: planned, title: {zh: 待上岗, en: Planned}, tone: neutral}
  - {id: on, title: {zh: 在岗, en: "On duty"}, tone: active}
  - {id: handing_over, title: {zh: 交班待接, en: Handing over}, tone: active}
  - {id: handed_over, title: {zh: 已交接, en: Handed over}, closed: true, tone: good}
  - {id: cancelled, title: {zh: 已取消, en: Cancelled}, closed: true, tone: neutral}

clocks:
  - {id: hand_over, title: {zh: 接班, en: Take over}, profile: shift_hand_over}

gates:
  - id: handing_over
    rules:
      - {field: open_alarms, in: ["", "0"], message: {zh: 还有未确认的告警，确认后才能交班, en: An alarm is not acknowledged. Acknowledge it before handing over.}}
      - {present: open_items, message: {zh: 请列出移交事项（没有则为 0）, en: "List the items handed over (0 if there are none)."}}

steps:
  - id: plan
    title: {zh: 排班, en: Plan}
    effect: create
    to: planned
    roles: [duty_officer, leader]
  - id: amend
    title: {zh: 调整排班, en: Change the plan}
    effect: amend
    from: [planned]
    roles: [duty_officer, leader]
    where: [custodian]
    note: optional
  - id: swap
    title: {zh: 调班, en: Swap}
    effect: move
    from: [planned, "on"]
    roles: [leader]
    where: [custodian]
    fields: [{key: assigned}, {key: leader}]
    inputs:
      - {key: reason, title: {zh: 调班原因, en: Reason}, type: code, table: swap_reason, required: true}
    note: optional
  - id: go_on
    title: {zh: 上岗, en: Go on duty}
    effect: move
    from: [planned]
    to: "on"
    roles: [duty_officer, leader]
    where: [assigned, custodian]
    note: optional
  - id: check
    title: {zh: 查岗, en: Check the post}
    effect: move
    from: ["on"]
    roles: [leader, county_officer]
    where: [custodian]
    fields: [{key: check_result, required: true}]
    note: optional
  - id: hand_over
    title: {zh: 交班, en: Hand over}
    effect: move
    from: ["on"]
    to: handing_over
    roles: [duty_officer, leader]
    where: [assigned, custodian]
    fields: [{key: open_items, required: true}, {key: open_alarms, required: true}, {key: equipment_ok, required: true}, {key: summary, required: true}, {key: successor}]
    inputs:
      - {key: items, title: {zh: 移交的事项编号, en: Records handed over}, type: codes, max: 500}
    gate: handing_over
    start: [hand_over]
    note: optional
  - id: take_over
    title: {zh: 接班签收, en: Take over}
    effect: move
    from: [handing_over]
    to: handed_over
    roles: [duty_officer, leader]
    where: [custodian]
    inputs:
      - {key: equipment_ok, title: {zh: 设备已核对, en: Equipment checked}, type: bool, required: true}
    stop: [hand_over]
    note: optional
  - id: take_back
    title: {zh: 退回交班, en: Send the handover back}
    effect: move
    from: [handing_over]
    to: "on"
    roles: [duty_officer, leader]
    where: [custodian]
    stop: [hand_over]
    note: required
  - id: cancel
    title: {zh: 取消班次, en: Cancel}
    effect: move
    from: [planned]
    to: cancelled
    roles: [duty_officer, leader]
    where: [custodian]
    note: required

generic:
  version: 1
  steps: [note, attach, instruct, link, restate, erase]
  roles:
    desk: [duty_officer]
    lead: [leader]
    hands: []
    all: [duty_officer, leader]

papers:
  - {id: handover, title: {zh: 值班交接记录, en: Handover record}, template: handover_sheet}

columns: [date, slot, leader, assigned, state]
heading: [date, slot]
search:
  type: slot
  text: [summary]
