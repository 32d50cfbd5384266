# 事件: what grid members, villages, the public and sensors report, and how
# a township deals with it.
id: event
version: 1
level: 1
title: {zh: 事件, en: Event}
family: event
number: {step: report, also: [report_village, register, record], pattern: "{abbr}事〔{year}〕{seq:5}号", per: [year]}

fields:
  - {key: title, title: {zh: 事件名称, en: Subject}, type: text, sensitivity: team, required: true, max: 60}
  - {key: type, title: {zh: 事件大类, en: Type}, type: code, table: event_type, required: true}
  - {key: line, title: {zh: 业务条线, en: Business line}, type: code, table: business_line}
  - {key: dispute_type, title: {zh: 矛盾纠纷类别, en: Dispute type}, type: code, table: dispute_type}
  - {key: urgency, title: {zh: 紧急程度, en: Urgency}, type: code, table: urgency, default: normal}
  - {key: source, title: {zh: 来源, en: Source}, type: code, table: event_source}
  - {key: occurred_at, title: {zh: 发生时间, en: Occurred at}, type: time}
  - {key: village, title: {zh: 发生村（社区）, en: Village}, type: org}
  - {key: grid, title: {zh: 所属网格, en: Grid}, type: org}
  - {key: place, title: {zh: 发生地点, en: Place}, type: text, sensitivity: team, mask: address, max: 120}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
  - {key: people_count, title: {zh: 涉及人数, en: People concerned}, type: int, min: 0, max: 999999}
  - {key: scale, title: {zh: 事件规模, en: Scale}, type: code, table: event_scale}
  - {key: grade, title: {zh: 事件级别, en: Grade}, type: code, table: event_grade}
  - {key: nature, title: {zh: 事件性质, en: Nature}, type: code, table: event_nature}
  - {key: important, title: {zh: 重点事项, en: Important}, type: bool}
  - {key: content, title: {zh: 事件简述, en: What happened}, type: text, sensitivity: team, max: 2000, lines: 4}
  - {key: organisation_involved, title: {zh: 涉及单位, en: Organisation concerned}, type: text, sensitivity: team, max: 100}
  - key: people
    title: {zh: 相关人员, en: People}
    type: group
    max: 20
    fields:
      - {key: name, title: {zh: 姓名, en: Name}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: phone, title: {zh: 电话, en: Phone}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: idcard, title: {zh: 身份证号, en: ID card}, type: text, sensitivity: identity, mask: idcard, max: 18}
      - {key: address, title: {zh: 住址, en: Address}, type: text, sensitivity: identity, mask: address, max: 120}
      - {key: remark, title: {zh: 备注, en: Remark}, type: text, sensitivity: team, max: 200}
  - {key: reporter_name, title: {zh: 反映人, en: Reported by}, type: text, sensitivity: identity, mask: name, max: 40}
  - {key: reporter_phone, title: {zh: 反映人电话, en: Phone of the reporter}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: external_number, title: {zh: 来源单号（12345、110）, en: Ticket of the source}, type: text, sensitivity: team, max: 60}
  - {key: responsible, title: {zh: 包案领导, en: Responsible leader}, type: codes, table: accounts, max: 3}
  - {key: restricted, title: {zh: 限制知悉, en: Restricted}, type: code, table: restricted_reason}
  - {key: warning, title: {zh: 预警等级, en: Warning level}, type: code, table: warning_level}
  - {key: method, title: {zh: 化解方式, en: Method}, type: code, table: resolution_method}
  - {key: solved, title: {zh: 是否化解, en: Solved}, type: bool}
  - {key: result, title: {zh: 办理结果, en: Result}, type: text, sensitivity: team, max: 2000, lines: 4}
  - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}
  - {key: rating_text, title: {zh: 评价意见, en: Remark on the rating}, type: text, sensitivity: team, max: 500}
  - {key: retention, title: {zh: 保管期限, en: Retention}, type: code, table: retention}

states:
  - {id: reported, title: {zh: 待受理, en: Reported}, tone: active}
  - {id: accepted, title: {zh: 已受理, en: Accepted}, tone: active}
  - {id: dispatched, title: {zh: 已交办待签收, en: Dispatched}, tone: active}
  - {id: in_progress, title: {zh: 办理中, en: In progress}, tone: active}
  - {id: resolved, title: {zh: 办结待核实, en: Resolved}, tone: active}
  - {id: self_resolved, title: {zh: 当场办结, en: Resolved on the spot}, tone: active}
  - {id: verified, title: {zh: 核实通过, en: Verified}, tone: good}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: rejected, title: {zh: 不予受理, en: Rejected}, closed: true, tone: bad}
  - {id: filed_only, title: {zh: 备案, en: Filed only}, closed: true, tone: neutral}
  - {id: withdrawn, title: {zh: 已撤回, en: Withdrawn}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: closed, title: {zh: 已结案, en: Closed}, closed: true, tone: good}
  - {id: archived, title: {zh: 已归档, en: Archived}, closed: true, tone: neutral}

clocks:
  - {id: accept, title: {zh: 受理, en: Acceptance}, profile: event_accept, urgency: urgency, cards: true}
  - {id: sign, title: {zh: 签收, en: Sign for}, profile: event_accept, urgency: urgency, cards: true}
  - {id: handle, title: {zh: 办理, en: Handling}, profile: event_handle, urgency: urgency, cards: true, extensions: 2}
  - {id: feedback, title: {zh: 首次反馈, en: First feedback}, profile: event_feedback, when: {field: urgency, in: [emergency]}, cards: true}
  - {id: verify, title: {zh: 核实, en: Verification}, profile: event_verify, urgency: urgency, cards: true}
  - {id: closing, title: {zh: 自动结案, en: Closes by itself}, profile: event_closing, then: close}

gates:
  - id: graded
    rules:
      - when: {field: type, in: ["02", "07"]}
        present: scale
        message: {zh: 矛盾劝解和突发事件报告须填写事件规模, en: Disputes and emergencies need the scale.}
  - id: closing
    rules:
      - {rule: nothing_asked/1, message: {zh: 还有未答复的延期或中止申请，请先答复, en: A request for more time or a pause is open. Decide it first.}}
      - {rule: no_open_assist/1, message: {zh: 协办单位尚未反馈，请先催办或等待, en: A helping unit has not answered. Urge it or wait.}}
      - {rule: no_open_offer/1, message: {zh: 移交尚未答复，请先撤回移交, en: An offer is open. Withdraw it first.}}
      - {present: result, message: {zh: 缺少办理结果, en: The result is missing.}}
  - id: archiving
    rules:
      - {present: retention, message: {zh: 请选择保管期限, en: Choose the retention.}}

steps:
  # Reporting.
  - id: report
    title: {zh: 上报指挥室, en: Report to the centre}
    effect: create
    to: reported
    roles: [grid_member, village_cadre, station_officer, mediator, justice_officer, petition_officer, duty_officer, leader, box]
    holder: custodian
    gate: graded
    start: [accept]
  - id: report_village
    title: {zh: 上报本村, en: Report to the village}
    effect: create
    to: reported
    roles: [grid_member]
    holder: parent
    gate: graded
    start: [accept]
  - id: register
    title: {zh: 登记并受理, en: Register and accept}
    effect: create
    to: accepted
    roles: [duty_officer, village_cadre, county_officer]
    holder: actor
    gate: graded
    start: [handle, feedback]
  - id: record
    title: {zh: 当场办结登记, en: Record as resolved on the spot}
    effect: create
    to: self_resolved
    roles: [grid_member, village_cadre, station_officer, duty_officer]
    holder: custodian
    needs:
      - {present: result, message: {zh: 请写明当场办理的结果, en: Say how it was resolved.}}
    start: [verify]

  # Taking it up.
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: archived
    roles: [duty_officer, leader, technician, box]
  - id: accept
    title: {zh: 受理, en: Accept}
    effect: move
    from: [reported]
    to: accepted
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
    fields: [{key: urgency}, {key: line}, {key: dispute_type}, {key: grade}, {key: nature}, {key: scale}, {key: important}, {key: warning}, {key: restricted}]
    holder: actor
    gate: graded
    stop: [accept]
    start: [handle, feedback]
    note: optional
  - id: reject
    title: {zh: 不予受理, en: Reject}
    effect: move
    from: [reported, accepted]
    to: rejected
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
    inputs:
      - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: reject_reason, required: true}
    stop: [accept, handle, feedback]
    note: required
  - id: file_only
    title: {zh: 备案, en: File only}
    effect: move
    from: [reported, accepted]
    to: filed_only
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
    stop: [accept, handle, feedback]
    note: optional
  - id: withdraw
    title: {zh: 撤回上报, en: Withdraw}
    effect: move
    from: [reported]
    to: withdrawn
    roles: [grid_member, village_cadre, station_officer, duty_officer]
    where: [reporter]
    inputs:
      - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: withdraw_reason, required: true}
    stop: [accept]
    note: optional

  # Moving it.
  - id: dispatch
    title: {zh: 交办, en: Dispatch}
    effect: move
    from: [accepted, in_progress, dispatched]
    to: dispatched
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    fields: [{key: urgency}, {key: line}, {key: responsible}]
    holder: to
    stop: [sign]
    start: [sign]
    note: optional
  - id: dispatch_down
    title: {zh: 交网格办理, en: Pass to a grid}
    effect: move
    from: [accepted, in_progress]
    to: dispatched
    roles: [village_cadre]
    where: [holder]
    holder: to
    start: [sign]
    note: optional
  - id: sign
    title: {zh: 签收, en: Sign for}
    effect: move
    from: [dispatched]
    to: in_progress
    roles: [station_officer, village_cadre, grid_member]
    where: [holder]
    stop: [sign]
    note: optional
  - id: return
    title: {zh: 退回, en: Return}
    effect: move
    from: [dispatched, in_progress]
    to: accepted
    roles: [station_officer, village_cadre, grid_member]
    where: [holder]
    inputs:
      - {key: reason, title: {zh: 退回原因, en: Reason}, type: code, table: return_reason, required: true}
    holder: sender
    stop: [sign]
    note: required
  - id: escalate
    title: {zh: 上报上级, en: Escalate}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: reported
    roles: [village_cadre, grid_member]
    where: [holder]
    holder: parent
    stop: [sign, handle, feedback]
    start: [accept]
    note: required
  - id: start
    title: {zh: 本级办理, en: Handle here}
    effect: move
    from: [accepted]
    to: in_progress
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
    holder: actor
    note: optional
  - id: feedback
    title: {zh: 反馈进展, en: Feedback}
    effect: move
    from: [accepted, dispatched, in_progress]
    roles: [station_officer, village_cadre, grid_member, duty_officer, county_officer]
    where: [holder, assist]
    stop: [feedback]
    note: required

  # Ending it.
  - id: resolve
    title: {zh: 办结, en: Resolve}
    effect: move
    from: [accepted, in_progress]
    to: resolved
    roles: [station_officer, village_cadre, grid_member, duty_officer, county_officer]
    where: [holder]
    fields: [{key: result, required: true}, {key: method}, {key: solved}, {key: people_count}, {key: scale}]
    holder: custodian
    stop: [handle, feedback]
    start: [verify]
    note: optional
  - id: self_resolve
    title: {zh: 当场办结, en: Resolve on the spot}
    effect: move
    from: [reported, accepted]
    to: self_resolved
    roles: [grid_member, village_cadre]
    where: [holder, reporter]
    fields: [{key: result, required: true}, {key: method}, {key: solved}]
    holder: custodian
    stop: [accept, handle, feedback]
    start: [verify]
    note: optional
  - id: verify
    title: {zh: 核实通过, en: Verify}
    effect: move
    from: [resolved, self_resolved]
    to: verified
    roles: [duty_officer, leader, grid_member, county_officer]
    where: [custodian, reporter]
    stop: [verify]
    start: [closing]
    note: optional
  - id: reopen
    title: {zh: 核实不通过，重办, en: Verification failed}
    effect: move
    from: [resolved, self_resolved, verified]
    to: in_progress
    roles: [duty_officer, leader, grid_member, county_officer]
    where: [custodian, reporter]
    inputs:
      - {key: reason, title: {zh: 重办原因, en: Reason}, type: code, table: reopen_reason, required: true}
    holder: sender
    stop: [verify, closing]
    start: [handle]
    note: required
  - id: rate
    title: {zh: 满意度评价, en: Rate}
    effect: rate
    from: [resolved, self_resolved, verified, closed]
    roles: [grid_member, village_cadre, duty_officer, county_officer]
    where: [reporter, custodian]
    fields: [{key: rating, required: true}, {key: rating_text}]
  - id: close
    title: {zh: 结案, en: Close}
    effect: move
    from: [verified]
    to: closed
    roles: [duty_officer, leader, county_officer, box]
    where: [custodian, box]
    fields: [{key: retention}]
    holder: custodian
    gate: closing
    stop: [accept, sign, handle, feedback, verify, closing]
    note: optional
  - id: archive
    title: {zh: 归档, en: Archive}
    effect: move
    from: [closed, rejected, filed_only, withdrawn]
    to: archived
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    fields: [{key: retention, required: true}]
    holder: custodian
    gate: archiving

  # Suspended matters keep their place; merging needs a matter that runs.
  - id: merge_into
    title: {zh: 归并到另一件, en: Merge into another}
    effect: merge_into
    from: [reported, accepted, dispatched, in_progress]
    to: merged
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 归并原因, en: Reason}, type: code, table: merge_reason, required: true}
    note: optional
  - id: suspend
    title: {zh: 批准中止, en: Approve the pause}
    effect: suspend
    from: [accepted, dispatched, in_progress]
    to: suspended
    roles: [leader, county_officer]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 中止原因, en: Reason}, type: code, table: suspend_reason, required: true}
    note: optional

generic:
  version: 1
  start: accepted
  roles:
    desk: [duty_officer, county_officer]
    lead: [leader]
    hands: [grid_member, village_cadre, station_officer]
    all: [grid_member, village_cadre, station_officer, duty_officer, leader, county_officer]

papers:
  - {id: sheet, title: {zh: 事件处理单, en: Event sheet}, template: event_sheet}
  - {id: order, title: {zh: 交办单, en: Dispatch order}, template: dispatch_order, states: [dispatched, in_progress]}
  - {id: supervision, title: {zh: 督办通知书, en: Supervision notice}, template: supervision_notice}

columns: [number, title, type, urgency, state, holder, village, created, due, card]
heading: [type, urgency, village, scale]
search:
  type: type
  outcome: method
  names: [people/*/name, reporter_name]
  hashes: [people/*/idcard, people/*/phone, reporter_phone]
  text: [title, content, place, organisation_involved, result, external_number]
restricted: {field: restricted, in: [minor, domestic_violence, sexual, informer]}
alarms:
  - {step: report, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}}
  - {step: report_village, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}}
  - {step: register, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}}
  - {step: return, reason: difficult, level: 3, when: {rule: returned_often/1}}
  - {step: reopen, reason: difficult, level: 3, when: {rule: returned_often/1}}
