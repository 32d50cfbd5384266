# 事件: what grid members, villages, the public and sensors report, and how
# a township deals with it.
id: event
version: 9
level: 5
title: {zh: 事件, en: Event}
family: event
number: {step: report,
  also: [register, record, take_in,
    go_on_reported, go_on_accepted, go_on_dispatched, go_on_in_progress, go_on_resolved],
  pattern: "{abbr}事〔{year}〕{seq:5}号", per: [year]}

fields:
  - {key: title, title: {zh: 事件名称, en: Subject}, type: text, sensitivity: team, required: true, max: 60}
  - {key: type, title: {zh: 事件大类, en: Type}, type: code, table: event_type, required: true}
  # Only what a person chose. Without it, the topic follows from the words.
  - {key: topic, title: {zh: 事件小类, en: Topic}, type: code, table: event_topic}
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
  - {key: scale, title: {zh: 事件规模, en: Scale}, type: code, table: event_scale, default: "01"}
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
  - {key: accused, title: {zh: 被检举控告的本地单位和人员, en: Accused offices and colleagues here}, type: text, sensitivity: secret, max: 4000}
  - {key: assigned, title: {zh: 知悉和承办人员, en: Who may know and handles it}, type: codes, table: accounts, max: 10}
  - {key: warning, title: {zh: 预警等级, en: Warning level}, type: code, table: warning_level}
  - {key: method, title: {zh: 化解方式, en: Method}, type: code, table: resolution_method}
  - {key: solved, title: {zh: 是否化解, en: Solved}, type: bool}
  - {key: result, title: {zh: 办理结果, en: Result}, type: text, sensitivity: team, max: 2000, lines: 4}
  - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}
  - {key: rating_text, title: {zh: 评价意见, en: Remark on the rating}, type: text, sensitivity: team, max: 500}
  - {key: retention, title: {zh: 保管期限, en: Retention}, type: code, table: retention}
  - {key: followed, title: {zh: 群众可查进度, en: Followed by a citizen}, type: bool}
  - {key: receipt, title: {zh: 查询凭证, en: Receipt}, type: text, sensitivity: secret, max: 200}
  - {key: informed, title: {zh: 已把结果告知反映人, en: The citizen was told the result}, type: bool}
  - {key: forwarded_to, title: {zh: 转送到, en: Forwarded to}, type: code, table: event_discipline}
  - {key: external_due, title: {zh: 来源系统要求的期限, en: Deadline of the source}, type: time, future: true, not_before: [created-180d]}
  - key: advice
    title: {zh: 乡贤意见, en: Opinion of a notable}
    type: group
    max: 20
    fields:
      - {key: who, title: {zh: 请教哪位, en: Who is asked}, type: ref, from: [expert], sensitivity: team, max: 40, required: true,
          fills: {phone: phone}}
      - {key: phone, title: {zh: 电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: opinion, title: {zh: 意见（答复后再填）, en: Their opinion (once given)}, type: text, sensitivity: team, max: 1000, lines: 2}

states:
  - {id: reported, title: {zh: 待受理, en: Reported}, tone: active}
  - {id: accepted, title: {zh: 已受理, en: Accepted}, tone: active}
  - {id: dispatched, title: {zh: 已交办待签收, en: Dispatched}, tone: active}
  - {id: in_progress, title: {zh: 办理中, en: In progress}, tone: active}
  - {id: resolved, title: {zh: 办结待核实, en: Resolved}, tone: active}
  - {id: self_resolved, title: {zh: 当场办结, en: Resolved on the spot}, tone: active}
  - {id: verified, title: {zh: 核实通过, en: Verified}, tone: good}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: referred, title: {zh: 已转办, en: Converted}, tone: neutral}
  - {id: rejected, title: {zh: 不予受理, en: Rejected}, closed: true, tone: bad}
  - {id: filed_only, title: {zh: 备案, en: Filed only}, closed: true, tone: neutral}
  - {id: withdrawn, title: {zh: 已撤回, en: Withdrawn}, closed: true, tone: neutral}
  - {id: forwarded, title: {zh: 已转送纪检监察机关, en: Forwarded to discipline inspection}, closed: true, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: closed, title: {zh: 已结案, en: Closed}, closed: true, tone: good}
  - {id: archived, title: {zh: 已归档, en: Archived}, closed: true, tone: neutral}

clocks:
  - {id: accept, title: {zh: 受理, en: Acceptance}, profile: event_accept, urgency: urgency, cards: true,
      runs: [reported], rounds: [escalate]}
  - {id: sign, title: {zh: 签收, en: Sign for}, profile: event_accept, urgency: urgency, cards: true,
      runs: [dispatched], rounds: [dispatch], stopped_by: [told], paused_by: [suspend]}
  - {id: handle, title: {zh: 办理, en: Handling}, profile: event_handle, urgency: urgency, cards: true, extensions: 2,
      runs: [accepted, dispatched, in_progress], continues: [reported], rounds: [take_over], paused_by: [suspend]}
  - {id: feedback, title: {zh: 首次反馈, en: First feedback}, profile: event_feedback, when: {field: urgency, in: [emergency]}, cards: true,
      runs: [accepted, dispatched, in_progress], continues: [reported], rounds: [take_over], stopped_by: [feedback], paused_by: [suspend]}
  - {id: verify, title: {zh: 核实, en: Verification}, profile: event_verify, urgency: urgency, cards: true,
      runs: [resolved, self_resolved]}
  - {id: outer, title: {zh: 来源系统期限, en: Deadline of the source}, profile: event_handle, until: external_due, cards: true,
      when: {present: external_due},
      continues: [reported, accepted, dispatched, in_progress, resolved, self_resolved, verified, referred,
        rejected, filed_only, withdrawn, forwarded, closed, archived],
      rounds: [take_in, report, register, outer_due, outer_returned, outer_resumed], stopped_by: [outer_answered, outer_ended]}
  - {id: closing, title: {zh: 自动结案, en: Closes by itself}, profile: event_closing, then: close,
      runs: [verified]}

tables:
  - id: event_discipline # of the house that has the matter
    title: {zh: 纪检监察机关, en: Discipline inspection}
    codes:
      - {code: own, zh: 本级纪检监察机关, en: Of this level}
      - {code: above, zh: 上一级纪检监察机关, en: Of the level above}

gates:
  - id: graded
    rules:
      - when: {field: type, in: ["02", "07"]}
        present: scale
        message: {zh: 矛盾劝解和突发事件报告须填写事件规模, en: Disputes and emergencies need the scale.}
  - id: closing
    rules:
      - {rule: nothing_asked/1, message: {zh: 还有未答复的延期或中止申请，请先答复, en: A request for more time or a pause is open. Decide it first.}}
      - when: {not: {field: restricted, in: [informer]}} # A helper no longer reads an accusation, and so cannot answer.
        rule: no_open_assist/1
        message: {zh: 协办单位尚未反馈，请先催办或等待, en: A helping unit has not answered. Urge it or wait.}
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
  - id: register
    title: {zh: 登记并受理, en: Register and accept}
    effect: create
    to: accepted
    roles: [duty_officer, village_cadre, county_officer]
    holder: actor
    gate: graded
  - id: record
    title: {zh: 当场办结登记, en: Record as resolved on the spot}
    effect: create
    to: self_resolved
    roles: [grid_member, village_cadre, station_officer, duty_officer]
    holder: custodian
    needs:
      - {present: result, message: {zh: 请写明当场办理的结果, en: Say how it was resolved.}}

  # Taking it up.
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: archived
    roles: [duty_officer, leader, technician, box]
    fields:
      - {key: title}
      - {key: type}
      - {key: line}
      - {key: dispute_type}
      - {key: urgency}
      - {key: source}
      - {key: occurred_at}
      - {key: village}
      - {key: grid}
      - {key: place}
      - {key: point}
      - {key: people_count}
      - {key: scale}
      - {key: grade}
      - {key: nature}
      - {key: important}
      - {key: content}
      - {key: organisation_involved}
      - {key: people}
      - {key: reporter_name}
      - {key: reporter_phone}
      - {key: external_number}
      - {key: responsible}
      - {key: restricted}
      - {key: warning}
      - {key: method}
      - {key: solved}
      - {key: result}
      - {key: rating}
      - {key: rating_text}
      - {key: retention}
      - {key: assigned}

  # What was open in another system: an import files it like the rest, and the box
  # takes it up at the stage that its list names, with the clocks running.
  - {id: go_on_reported, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: reported, roles: [box],
      where: [box], holder: to}
  - {id: go_on_accepted, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: accepted, roles: [box],
      where: [box], holder: to}
  - {id: go_on_dispatched, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: dispatched, roles: [box],
      where: [box], holder: to}
  - {id: go_on_in_progress, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: in_progress,
      roles: [box], where: [box], holder: to}
  - {id: go_on_resolved, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: resolved, roles: [box],
      where: [box], holder: custodian}

  - id: accept
    title: {zh: 受理, en: Accept}
    effect: move
    from: [reported]
    to: accepted
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
    fields: [{key: urgency}, {key: line}, {key: dispute_type}, {key: grade}, {key: nature}, {key: scale}, {key: important},
      {key: warning}, {key: restricted}, {key: accused}, {key: assigned}]
    holder: actor
    gate: graded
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
    note: required
  - id: file_only
    title: {zh: 备案, en: File only}
    effect: move
    from: [reported, accepted]
    to: filed_only
    roles: [duty_officer, village_cadre, county_officer]
    where: [holder]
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
    note: optional

  - id: set_topic
    title: {zh: 更正小类, en: Correct the topic}
    effect: move
    from: ["*"]
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    needs: [{absent: restricted}]
    fields: [{key: topic, required: true}]

  # What an informer brought is seen by those whom this names, and by nobody else.
  - id: name
    title: {zh: 回避和知悉人员, en: "Who is accused, who may know"}
    effect: move
    from: ["*"]
    roles: [grid_member, village_cadre, station_officer, duty_officer, leader, county_officer, box]
    where: [assigned, reporter, custodian]
    needs: [{field: restricted, in: [informer]}]
    fields: [{key: accused}, {key: assigned}]
    note: optional
  - id: forward
    title: {zh: 转送纪检监察机关, en: Forward to discipline inspection}
    effect: move
    from: [reported, accepted, dispatched, in_progress, resolved, self_resolved]
    to: forwarded
    roles: [village_cadre, station_officer, duty_officer, leader, county_officer]
    where: [custodian, assigned]
    needs: [{field: restricted, in: [informer]}]
    fields: [{key: forwarded_to, required: true}]
    holder: custodian
    note: required

  # Moving it.
  - id: dispatch
    title: {zh: 交办, en: Dispatch}
    effect: move
    from: [accepted, in_progress, dispatched]
    to: dispatched
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    fields: [{key: urgency}, {key: line}, {key: responsible}, {key: assigned}]
    holder: to
    note: optional
  - id: dispatch_down
    title: {zh: 交网格办理, en: Pass to a grid}
    effect: move
    from: [accepted, in_progress]
    to: dispatched
    roles: [village_cadre]
    where: [holder]
    fields: [{key: assigned}]
    holder: to
    note: optional
  - id: told # the desk has reached the unit by telephone; it may sign for it later
    title: {zh: 已电话通知单位, en: Told by telephone}
    effect: move
    from: [dispatched, in_progress] # a redo needs another call
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    note: required # who took the call there
  - {id: replace_link, title: {zh: 更换回复链接, en: Replace the link}, effect: move, from: [dispatched, in_progress],
      roles: [duty_officer, leader, county_officer], where: [custodian]}
  # The desk takes sign, arrive and resolve for a unit that works by telephone.
  - id: sign
    title: {zh: 签收, en: Sign for}
    effect: move
    from: [dispatched]
    to: in_progress
    roles: [station_officer, village_cadre, grid_member, mediator, justice_officer, petition_officer, duty_officer, county_officer]
    where: [holder]
    note: optional
  - id: arrive
    title: {zh: 到达现场, en: On site}
    effect: move
    from: [dispatched, in_progress]
    roles: [station_officer, village_cadre, grid_member, mediator, justice_officer, petition_officer, duty_officer, county_officer]
    where: [holder, assist, assigned]
    note: optional
  - id: return
    title: {zh: 退回, en: Return}
    effect: move
    from: [dispatched, in_progress]
    to: accepted
    roles: [station_officer, village_cadre, grid_member, mediator, justice_officer, petition_officer]
    where: [holder]
    inputs:
      - {key: reason, title: {zh: 退回原因, en: Reason}, type: code, table: return_reason, required: true}
    holder: sender
    note: required
  - id: take_back
    title: {zh: 撤回交办, en: Take back from the unit}
    effect: move
    from: [accepted, dispatched, in_progress]
    to: accepted
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    holder: custodian
    note: required
  - id: escalate
    title: {zh: 上报上级, en: Escalate}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: reported
    roles: [village_cadre, grid_member]
    where: [holder]
    holder: parent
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
    roles: [station_officer, village_cadre, grid_member, duty_officer, county_officer, mediator, justice_officer, petition_officer]
    where: [holder, assist]
    note: required
  - id: ask_notable
    title: {zh: 征询乡贤意见, en: Ask a notable}
    effect: move
    from: [accepted, in_progress]
    where: [holder]
    needs: [{present: village}, {absent: restricted}]
    roles: [village_cadre, duty_officer, justice_officer]
    fields: [{key: advice, required: true}]

  # Who has a receipt reads the answers, and may add to the matter.
  - id: reply
    title: {zh: 答复群众, en: Answer the citizen}
    effect: move
    from: ["*"]
    roles: [station_officer, village_cadre, grid_member, duty_officer, leader, county_officer, mediator, justice_officer, petition_officer]
    where: [custodian, holder, assigned]
    needs: [{field: followed, in: ["true"]}]
    fields: [{key: informed, value: "true"}]
    note: required
  - id: told_more
    title: {zh: 群众补充, en: Added by the citizen}
    effect: note
    from: ["*"]
    roles: [box]
    note: required

  - id: give_receipt # to somebody who telephoned or came
    title: {zh: 给群众查询凭证, en: Give a receipt}
    effect: move
    from: ["*"]
    roles: [box]
    fields: [{key: followed, required: true}, {key: receipt, required: true}]

  # What other systems and devices bring.
  - id: take_in
    title: {zh: 外部系统转入, en: Brought by another system}
    effect: create
    to: reported
    roles: [box]
    holder: custodian
  - id: signal
    title: {zh: 外部系统补充, en: Added by another system}
    effect: note
    from: ["*"]
    roles: [box]
    note: required
  - id: outer_changed
    title: {zh: 外部系统更新, en: Changed by another system}
    effect: move
    roles: [box]
    fields: [{key: external_due}, {key: urgency}, {key: warning}]
    note: optional
  - {id: outer_due, title: {zh: 来源系统给出期限, en: Deadline set by the source}, effect: move, roles: [box],
      fields: [{key: external_due, required: true}]}
  - {id: outer_answered, title: {zh: 来源系统期限停止计时, en: The deadline of the source stops}, effect: move, from: ["*"], roles: [box]}
  - {id: outer_resumed, title: {zh: 答复还没有送出，来源系统期限照常计时, en: "No answer has left, so the deadline of the source runs"},
      effect: move, roles: [box]}
  - id: outer_ended
    title: {zh: 来源系统已办结, en: Finished at the source}
    effect: move
    from: [reported]
    to: filed_only
    roles: [box]
    where: [box]
    note: optional
  - id: outer_returned
    title: {zh: 来源系统退回重办, en: Sent back by the source}
    effect: move
    from: [resolved, self_resolved, verified, closed, rejected, filed_only]
    to: accepted
    roles: [box]
    where: [box]
    fields: [{key: external_due}, {key: urgency}]
    holder: custodian
    note: optional
  - id: pass_on
    title: {zh: 转属地办理, en: Offered to where it happened}
    effect: offer
    roles: [box]
    inputs:
      - {key: reason, title: {zh: 移交原因, en: Reason}, type: code, table: offer_reason, required: true}

  # Converting it. A matter of another kind does the work, and its outcome closes this one. The deadline of a
  # source system goes on running, because that system knows nothing of the conversion.
  - id: to_mediation
    title: {zh: 转为调解案件, en: Convert to a mediation case}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: referred
    roles: [duty_officer, leader, county_officer, village_cadre, mediator, justice_officer, station_officer]
    where: [custodian, holder]
    needs: [{not: {field: restricted, in: [informer]}}]
    holder: custodian
    note: optional
    opens:
      step: take_from
      relation: converted_from
      inverse: converted_to
      kind: mediation
      holder: committee
      likely: {any: [{field: type, in: ["02"]}, {field: line, in: [dispute]}]}
      values: {type: "99", source: application}
      copy: {type: dispute_type, source: source, village: village, scale: scale, people_count: people_count, warning: warning,
        followed: followed}
      codes:
        source: {police: police, department: government, superior: government, grid: initiative, campaign: initiative}
      carry: {title: title, facts: content, place: place, point: point}
      people: {group: parties, caller: {role: applicant}, others: {role: respondent}}
      outcomes:
        - {states: [agreed_written, agreed_oral], step: settle, values: {solved: "true", method: "01"}, text: "经{committee}调解，双方已达成协议。"}
        - {states: [failed, terminated], step: settle, values: {solved: "false"}, text: "经{committee}调解，未能达成协议，已告知其他解决途径。"}
        - {states: [withdrawn], step: settle, text: 当事人已撤回调解申请。}
        - {states: [rejected], step: come_back, text: "{committee}不予受理，请另行办理。"}
  - id: to_petition
    title: {zh: 转为信访事项, en: Convert to a petition}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: referred
    roles: [duty_officer, leader, county_officer, petition_officer, village_cadre]
    where: [custodian, holder]
    needs: [{not: {field: restricted, in: [informer]}}]
    holder: custodian
    note: optional
    opens:
      step: take_from
      relation: converted_from
      inverse: converted_to
      kind: petition
      values: {class: claim, channel: phone}
      copy: {type: dispute_type, channel: source, village: village, people_count: people_count, followed: followed}
      codes:
        channel: {hotline: hotline, window: visit, grid: visit, public: web, web: web}
      carry: {title: title, content: content|title, respondent: organisation_involved}
      people: {group: petitioners}
      outcomes:
        - {states: [replied], step: settle, values: {method: "07"}, text: "已作为信访事项办理并答复。{reply}"}
        - {states: [not_accepted], step: come_back, text: 信访不予受理，请另行办理。}
        - {states: [forwarded], step: settle, text: 已转送有关机关办理。}
        - {states: [withdrawn], step: settle, text: 信访人已撤回信访事项。}
        - {states: [cancelled], step: come_back, text: 信访登记已注销，请另行办理。}
  - id: to_legal_aid
    title: {zh: 转为法律援助, en: Convert to legal aid}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: referred
    roles: [duty_officer, leader, justice_officer]
    where: [custodian, holder]
    needs: [{not: {field: restricted, in: [informer]}}]
    holder: custodian
    note: optional
    opens:
      step: take_from
      relation: converted_from
      inverse: converted_to
      kind: legal_aid
      likely: {field: type, in: ["06"]}
      values: {type: other}
      copy: {village: village, followed: followed}
      carry: {title: title, content: content|title, reporter_name: reporter_name, reporter_phone: reporter_phone}
      outcomes:
        - {states: [granted], step: settle, text: 已给予法律援助，援助律师会与申请人联系。}
        - {states: [refused], step: come_back, text: 不符合法律援助条件，请另行办理。}
        - {states: [withdrawn], step: come_back, text: 法律援助申请已撤回，请办结或另行办理。}
  - id: to_errand
    title: {zh: 转为代办, en: Convert to an errand}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: referred
    roles: [duty_officer, leader, village_cadre, grid_member]
    where: [custodian, holder]
    needs: [{not: {field: restricted, in: [informer, minor, domestic_violence, sexual]}}]
    holder: custodian
    note: optional
    opens:
      step: take_from
      relation: converted_from
      inverse: converted_to
      kind: errand
      holder: village
      values: {type: other}
      copy: {village: village, followed: followed}
      carry: {title: title, content: content, reporter_name: reporter_name, reporter_phone: reporter_phone}
      outcomes:
        - {states: [done], step: settle, values: {solved: "true"}, text: "代办事项已办成。{result}"}
        - {states: [refused], step: come_back, text: 代办未能办成，请另行办理。}
  - id: join_other # the same complaint is a matter of one of those kinds already
    title: {zh: 并入另一件办理, en: Answer it with another matter}
    effect: move
    from: [reported, accepted, dispatched, in_progress]
    to: referred
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    needs: [{not: {field: restricted, in: [informer]}}]
    holder: custodian
    note: optional
  - id: settle
    title: {zh: 转办件已有结果, en: Closed by the outcome}
    effect: move
    from: [referred]
    to: closed
    roles: [box]
    fields: [{key: result, required: true}, {key: method}, {key: solved}]
    holder: custodian
  - id: unsettle
    title: {zh: 转办件的结果已撤销, en: The outcome was taken back}
    effect: move
    from: [closed]
    to: referred
    roles: [box]
  - {id: overturned, title: {zh: 原答复被新的意见取代, en: The answer was superseded}, effect: move, from: [closed], to: referred,
      roles: [box]}
  - id: come_back
    title: {zh: 收回自办, en: Take it back}
    effect: move
    from: [referred]
    to: accepted
    roles: [duty_officer, leader, county_officer, box]
    where: [custodian, box]
    holder: custodian
    note: required

  # Ending it.
  - id: resolve
    title: {zh: 办结, en: Resolve}
    effect: move
    from: [accepted, dispatched, in_progress]
    to: resolved
    roles: [station_officer, village_cadre, grid_member, duty_officer, county_officer, mediator, justice_officer, petition_officer]
    where: [holder]
    fields: [{key: result, required: true}, {key: method}, {key: informed}, {key: solved}, {key: people_count}, {key: scale}]
    holder: custodian
    note: optional
  - id: self_resolve
    title: {zh: 当场办结, en: Resolve on the spot}
    effect: move
    from: [reported, accepted]
    to: self_resolved
    roles: [grid_member, village_cadre]
    where: [holder, reporter]
    fields: [{key: result, required: true}, {key: method}, {key: informed}, {key: solved}]
    holder: custodian
    note: optional
  - id: verify
    title: {zh: 核实通过, en: Verify}
    effect: move
    from: [resolved, self_resolved]
    to: verified
    roles: [duty_officer, leader, grid_member, county_officer]
    where: [custodian, reporter]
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
    note: required
  # Who is called back after the end may say that nothing is settled.
  - id: call_back
    title: {zh: 回访未解决，重办, en: Called back and not settled}
    effect: move
    from: [closed]
    to: in_progress
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 重办原因, en: Reason}, type: code, table: reopen_reason, required: true}
    holder: sender
    note: required
  - id: rate
    title: {zh: 满意度评价, en: Rate}
    effect: rate
    from: [resolved, self_resolved, verified, closed]
    roles: [grid_member, village_cadre, duty_officer, county_officer, box]
    where: [reporter, custodian, box]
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
    note: optional
  - id: archive
    title: {zh: 归档, en: Archive}
    effect: move
    from: [closed, rejected, filed_only, withdrawn, forwarded]
    to: archived
    roles: [duty_officer, leader, county_officer]
    where: [custodian]
    fields: [{key: retention, required: true}]
    holder: custodian
    gate: archiving

  # Whoever works at the office where it lies works on it, and who reported it urges.
  - id: attach
    title: {zh: 添加附件, en: Attach}
    effect: attach
    from: ["*"]
    roles: [duty_officer, leader, county_officer, grid_member, village_cadre, station_officer, mediator, justice_officer, petition_officer,
      box]
  - id: urge
    title: {zh: 催办, en: Urge}
    effect: urge
    roles: [duty_officer, leader, county_officer, grid_member, village_cadre, station_officer, mediator, justice_officer, petition_officer]
    where: [custodian, reporter, above]
    note: optional
  - id: ask_extension
    title: {zh: 申请延期, en: Ask for more time}
    effect: ask_extension
    roles: [duty_officer, county_officer, grid_member, village_cadre, station_officer, mediator, justice_officer, petition_officer]
    where: [holder, assigned]
    inputs:
      - {key: reason, title: {zh: 延期原因, en: Reason}, type: code, table: extend_reason, required: true}
    note: optional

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
  # Whoever takes it over has the whole time from then on.
  - id: take_over
    title: {zh: 接收, en: Take over}
    effect: take_over
    to: accepted
    roles: [duty_officer, leader, county_officer]
    where: [offered]
    note: optional
  - {id: pass_to_successor, title: {zh: 单位撤并，转交接收单位, en: Passed to the closed unit's successor}, effect: move,
      roles: [box], where: [box], holder: to}

generic:
  version: 2
  start: accepted
  roles:
    desk: [duty_officer, county_officer]
    lead: [leader]
    hands: [grid_member, village_cadre, station_officer]
    all: [grid_member, village_cadre, station_officer, mediator, justice_officer, petition_officer, duty_officer, leader, county_officer]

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
  - {step: take_in, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}}
  - {step: register, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}}
  - {step: return, reason: difficult, level: 3, when: {rule: returned_often/1}}
  - {step: reopen, reason: difficult, level: 3, when: {rule: returned_often/1}}
  - {step: call_back, reason: difficult, level: 3, when: {rule: returned_often/1}}
