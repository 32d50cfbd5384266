# 调解案件: people's mediation from registration to archive (人民调解法).
# Thirteen places of the dossier; place 1 has two forms,
# place 8 three: written, oral, or the notice that mediation has ended.
id: mediation
version: 9
level: 5
title: {zh: 调解案件, en: Mediation case}
family: mediation
number: {step: accept, also: [go_on_accepted, go_on_mediating, go_on_agreed_written, go_on_performing],
  pattern: "{abbr}人调〔{year}〕{seq:4}号", per: [committee, year]}

fields:
  - {key: title, title: {zh: 案件名称, en: Case}, type: text, sensitivity: team, required: true, max: 60}
  - {key: type, title: {zh: 纠纷类别, en: Dispute type}, type: code, table: dispute_type, required: true}
  - {key: moj_type, title: {zh: 统计类别, en: Statistics type}, type: code, table: dispute_type_moj}
  - {key: source, title: {zh: 案件来源, en: Source}, type: code, table: mediation_source, required: true}
  - {key: committee, title: {zh: 调解委员会, en: Committee}, type: org, required: true}
  - {key: assigned, title: {zh: 调解员, en: Mediators}, type: codes, table: accounts, max: 5}
  - {key: village, title: {zh: 发生村（社区）, en: Village}, type: org}
  - {key: occurred_on, title: {zh: 发生日期, en: Occurred on}, type: date}
  - {key: place, title: {zh: 发生地点, en: Place}, type: text, sensitivity: team, mask: address, max: 120}
  - {key: point, title: {zh: 位置, en: Position}, type: point, sensitivity: team}
  - {key: facts, title: {zh: 纠纷事实, en: Facts}, type: text, sensitivity: team, max: 4000, lines: 5}
  - {key: claims, title: {zh: 申请事项, en: Claims}, type: text, sensitivity: team, max: 2000, lines: 3}
  - {key: scale, title: {zh: 事件规模, en: Scale}, type: code, table: event_scale}
  - {key: difficulty, title: {zh: 难易程度, en: Difficulty}, type: code, table: mediation_difficulty, default: ordinary}
  - {key: people_count, title: {zh: 涉及人数, en: People concerned}, type: int, min: 0, max: 999999}
  - {key: amount, title: {zh: 涉及金额, en: Amount in dispute}, type: money, min: 0, max: 100000000000000}
  - {key: entrustment, title: {zh: 委托调解函号, en: Letter of entrustment}, type: text, sensitivity: team, max: 60}
  - {key: written_asked, title: {zh: 当事人要求书面协议, en: A party asks for a written agreement}, type: bool}
  - {key: violence_check, title: {zh: 家庭暴力核查, en: Domestic violence check}, type: code, table: violence_check}
  - {key: violence_reported, title: {zh: 已告知求助途径或已报案, en: Help named or reported to the police}, type: bool}
  - {key: restricted, title: {zh: 限制知悉, en: Restricted}, type: code, table: restricted_reason}
  - {key: warning, title: {zh: 预警等级, en: Warning level}, type: code, table: warning_level}
  - {key: escalated, title: {zh: 已报公安, en: Reported to the police}, type: bool}
  - key: parties
    title: {zh: 当事人, en: Parties}
    type: group
    max: 50
    fields:
      - {key: name, title: {zh: 姓名或名称, en: Name}, type: text, sensitivity: identity, mask: name, max: 60, required: true}
      - {key: role, title: {zh: 地位, en: Role}, type: code, table: party_role, required: true}
      - {key: kind, title: {zh: 类型, en: Kind}, type: code, table: party_kind, default: person}
      - {key: sex, title: {zh: 性别, en: Sex}, type: code, table: sex}
      - {key: idcard, title: {zh: 身份证号, en: ID card}, type: text, sensitivity: identity, mask: idcard, max: 18}
      - {key: phone, title: {zh: 电话, en: Phone}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: address, title: {zh: 住址, en: Address}, type: text, sensitivity: identity, mask: address, max: 120}
      - {key: ethnicity, title: {zh: 民族, en: Ethnicity}, type: text, sensitivity: team, max: 20}
      - {key: occupation, title: {zh: 职业或职务, en: Occupation}, type: text, sensitivity: team, max: 60}
      - {key: representative, title: {zh: 推选代表, en: Elected representative}, type: bool}
      - {key: agent, title: {zh: 代理人, en: Agent}, type: text, sensitivity: identity, mask: name, max: 40}
      - {key: agent_phone, title: {zh: 代理人电话, en: Phone of the agent}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: consent, title: {zh: 调解意愿, en: Consent}, type: code, table: consent, default: asked}
      - {key: signed, title: {zh: 已在协议上签字, en: Signed the agreement}, type: bool}
      - {key: legal_rep, title: {zh: 法定代表人或负责人, en: Legal representative}, type: text, sensitivity: identity, mask: name, max: 40}
      - {key: amount, title: {zh: 各人金额, en: Own sum}, type: money, min: 0, max: 100000000000000}
      - {key: represented, title: {zh: 由代表人代签, en: The representatives sign for them}, type: bool}
  - key: sessions
    title: {zh: 调解经过, en: Sessions}
    type: group
    max: 60
    fields:
      - {key: held_at, title: {zh: 时间, en: Time}, type: time, required: true, not_before: [occurred_on, created-180d]}
      - {key: form, title: {zh: 方式, en: Form}, type: code, table: session_kind}
      - {key: place, title: {zh: 地点, en: Place}, type: text, sensitivity: team, max: 100}
      - {key: participants, title: {zh: 参加人, en: Participants}, type: text, sensitivity: team, max: 300}
      - {key: invited, title: {zh: 邀请参与人（亲友、乡贤、专家）, en: "Invited (relatives, worthies, experts)"},
          type: ref, from: [expert, association], sensitivity: team, max: 200}
      - {key: invited_consent, title: {zh: 当事人同意邀请, en: The parties consent to them}, type: bool}
      - {key: content, title: {zh: 调解情况, en: Course}, type: text, sensitivity: team, max: 4000, lines: 5}
      - {key: result, title: {zh: 本次结果, en: Result}, type: code, table: session_result, required: true}
  - {key: outcome, title: {zh: 调解结果, en: Outcome}, type: code, table: mediation_outcome}
  - {key: agreed_on, title: {zh: 协议日期, en: Agreed on}, type: date, not_before: [occurred_on, accepted_on, created-180d]}
  - {key: performance_kind, title: {zh: 履行方式, en: Manner of performance}, type: code, table: performance_kind}
  - {key: perform_by, title: {zh: 履行期限, en: Perform by}, type: date, future: true,
      not_before: [agreed_on, documents/agreement/0/signed_on, created-180d]}
  - key: instalments
    title: {zh: 分期履行计划, en: Instalments}
    type: group
    max: 60
    fields:
      - {key: due_on, title: {zh: 应履行日期, en: Due on}, type: date, future: true, required: true,
          not_before: [agreed_on, documents/agreement/0/signed_on, created-180d]}
      - {key: amount, title: {zh: 金额, en: Amount}, type: money, min: 0, max: 100000000000000}
      - {key: paid_on, title: {zh: 实际履行日期, en: Performed on}, type: date, not_before: [agreed_on, created-180d]}
      - {key: remark, title: {zh: 内容或备注, en: Content or remark}, type: text, sensitivity: team, max: 200}
  - {key: agreed_amount, title: {zh: 协议金额, en: Agreed amount}, type: money, min: 0, max: 100000000000000}
  - {key: mediator_signed, title: {zh: 调解员已签名, en: Mediator signed}, type: bool}
  - {key: stamped, title: {zh: 已加盖调委会印章, en: Committee seal affixed}, type: bool}
  - {key: performed_on, title: {zh: 履行完毕日期, en: Performed on}, type: date, not_before: [agreed_on, created-180d]}
  - {key: end_reason, title: {zh: 终止原因, en: Reason to end}, type: code, table: mediation_end_reason}
  - {key: remedies, title: {zh: 已告知的救济途径, en: Remedies named}, type: codes, table: remedy, max: 4}
  - {key: confirmation_scope, title: {zh: 已核对不属于不能确认的情形, en: Checked that a court may confirm it}, type: bool}
  - {key: court_accepted_on, title: {zh: 法院受理日期, en: Accepted by the court on}, type: date,
      not_before: [confirmation_applied_on, created-180d]}
  - {key: court_decide_by, title: {zh: 法院延长审查至, en: The court decides by}, type: date, future: true,
      not_before: [court_accepted_on, created-180d]}
  - {key: confirmed_on, title: {zh: 裁定送达日期, en: Ruling served on}, type: date,
      not_before: [confirmation_applied_on, court_accepted_on, created-180d]}
  - {key: confirmation_applied_on, title: {zh: 申请司法确认日期, en: Confirmation applied for on}, type: date,
      not_before: [agreed_on, created-180d]}
  - {key: confirmation_result, title: {zh: 司法确认结果, en: Result of confirmation}, type: code, table: confirmation_result}
  - {key: confirmation_refusal, title: {zh: 不予确认原因, en: Ground of refusal}, type: code, table: confirmation_refusal}
  - {key: confirmation_number, title: {zh: 法院案号, en: Court case number}, type: text, sensitivity: team, max: 60}
  - {key: prevented, title: {zh: 防止民转刑或群体性事件, en: Prevented a crime or group incident}, type: bool}
  - {key: typical, title: {zh: 典型案例, en: Typical case}, type: bool}
  - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}
  - {key: retention, title: {zh: 保管期限, en: Retention}, type: code, table: retention}
  # Of experts who have no account here: what they said by telephone or on the spot.
  - key: opinions
    title: {zh: 专家意见, en: Opinions of experts}
    type: group
    max: 60
    fields:
      - {key: adviser, title: {zh: 专家或顾问, en: Expert or adviser}, type: ref, from: [expert], sensitivity: team, max: 200, required: true}
      - {key: said_on, title: {zh: 日期, en: Date}, type: date, not_before: [created-180d]}
      - {key: question, title: {zh: 问的问题, en: Question}, type: text, sensitivity: team, max: 1000, lines: 2}
      - {key: answer, title: {zh: 意见, en: Opinion}, type: text, sensitivity: team, max: 4000, lines: 4, required: true}
  # Of old registers; a case that people accept here has its step.
  - {key: accepted_on, title: {zh: 受理日期, en: Accepted on}, type: date, not_before: [occurred_on, created-180d]}
  # What prevented says in general, as the monthly table parts it.
  - {key: prevented_crime, title: {zh: 防止民转刑, en: Prevented a crime}, type: bool}
  - {key: prevented_petition, title: {zh: 防止群体性上访, en: Prevented a group petition}, type: bool}
  # Of old registers: who mediated then and has no account here.
  - {key: former_mediators, title: {zh: 调解员（无账号）, en: Mediators without an account}, type: text, sensitivity: team, max: 200}
  # Of old registers: the day of a mediation that came to no agreement.
  - {key: mediated_on, title: {zh: 调解日期, en: Mediated on}, type: date, not_before: [accepted_on, created-180d]}
  - {key: screened, title: {zh: 排查发现, en: Found by screening}, type: bool}
  - {key: meet_place, title: {zh: 调解地点, en: Place of the meeting}, type: text, sensitivity: team, max: 100}
  - {key: followed, title: {zh: 群众可查进度, en: Followed by a citizen}, type: bool}
  - {key: authority_signed, title: {zh: 推选书已由全体推选人签名, en: All members signed the authority}, type: bool}
  - {key: receipt, title: {zh: 查询凭证, en: Receipt}, type: text, sensitivity: secret, max: 200}

tables: # The table of the catalogue is frozen without the code "absent".
  - id: mediation_end_reason
    title: {zh: 终止原因, en: Reason to end}
    codes:
      - {code: refuse, zh: 一方明确拒绝调解, en: A party clearly refuses}
      - {code: absent, zh: 当事人经通知不到场, en: A party did not come}
      - {code: unreachable, zh: 当事人无法联系, en: A party cannot be reached}
      - {code: difference, zh: 分歧较大，无法达成协议, en: The parties are too far apart}
      - {code: period, zh: 调解期限届满, en: The period is over}
      - {code: unsigned, zh: 达成协议后拒绝签字, en: Refuses to sign}
      - {code: impossible, zh: 调委会认为无法达成协议, en: The committee sees no agreement possible}
      - {code: criminal, zh: 涉嫌犯罪或治安案件，移送公安, en: Offence; handed to the police}
      - {code: not_mediable, zh: 依法不得调解, en: Mediation is not allowed by law}
      - {code: other, zh: 其他, en: Other}

states:
  - {id: registered, title: {zh: 待受理, en: Registered}, tone: active}
  - {id: accepted, title: {zh: 已受理, en: Accepted}, tone: active}
  - {id: assigned, title: {zh: 已指派, en: Assigned}, tone: active}
  - {id: mediating, title: {zh: 调解中, en: Being mediated}, tone: active}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: agreed_written, title: {zh: 达成书面协议, en: Agreed in writing}, tone: good}
  - {id: agreed_oral, title: {zh: 达成口头协议, en: Agreed orally}, tone: good}
  - {id: confirmation_pending, title: {zh: 司法确认中, en: Before the court}, tone: active}
  - {id: confirmed, title: {zh: 司法确认有效, en: Confirmed}, tone: good}
  - {id: confirmation_refused, title: {zh: 未获司法确认, en: Not confirmed}, tone: bad}
  - {id: performing, title: {zh: 履行中, en: Being performed}, tone: active}
  - {id: performed, title: {zh: 已履行, en: Performed}, tone: good}
  - {id: breached, title: {zh: 未履行, en: Breached}, tone: bad}
  - {id: failed, title: {zh: 调解不成, en: Failed}, tone: bad}
  - {id: terminated, title: {zh: 终止调解, en: Terminated}, tone: bad}
  - {id: withdrawn, title: {zh: 当事人撤回, en: Withdrawn}, tone: neutral}
  - {id: rejected, title: {zh: 不予受理, en: Not accepted}, tone: bad}
  - {id: closed, title: {zh: 已结案待归档, en: "Closed, to be filed"}, tone: neutral}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: archived, title: {zh: 已归档, en: Archived}, closed: true, tone: neutral}
  - {id: sent_back, title: {zh: 已退回, en: Sent back}, closed: true, tone: neutral}
  - {id: cancelled, title: {zh: 误登记，已撤销, en: Cancelled as a mistake}, closed: true, tone: neutral}

clocks:
  - {id: accept, title: {zh: 受理决定, en: Decision to accept}, profile: mediation_accept, cards: true,
      runs: [registered]}
  - {id: mediate, title: {zh: 调解期限, en: Period of mediation}, profile: mediation_period, cards: true, extensions: 3,
      runs: [accepted, assigned, mediating], paused_by: [suspend]}
  - {id: consent, title: {zh: 征求对方意见, en: Ask the other party}, profile: mediation_consent,
      runs: [registered]}
  - {id: confirmation, title: {zh: 申请司法确认, en: Apply for confirmation}, profile: mediation_confirmation, since: agreed_on,
      runs: [agreed_written], continues: [performing, performed, breached], stopped_by: [waive_confirmation]}
  - {id: court_accept, title: {zh: 法院受理, en: The court accepts}, profile: court_accept, since: confirmation_applied_on,
      runs: [confirmation_pending], stopped_by: [court_accepted]}
  - {id: court_decide, title: {zh: 法院审查, en: The court decides}, profile: court_decide, since: court_accepted_on, until: court_decide_by,
      continues: [confirmation_pending], rounds: [court_accepted]}
  - {id: objection, title: {zh: 当事人对裁定的异议期, en: Objection to the ruling}, profile: confirmation_object, since: confirmed_on,
      runs: [confirmed], continues: [performing, performed, breached, confirmation_pending]}
  - {id: enforcement, title: {zh: 申请强制执行期限, en: Apply for enforcement}, profile: enforcement, since: confirmed_on,
      runs: [confirmed], continues: [performing, performed, breached, confirmation_pending, confirmation_refused, closed]}
  - {id: perform, title: {zh: 履行期限, en: Performance}, profile: mediation_perform, since: agreed_on, until: perform_by,
      runs: [agreed_written, agreed_oral, performing], continues: [confirmation_pending, confirmed, confirmation_refused]}
  - {id: visit, title: {zh: 协议后回访, en: Visit after the agreement}, profile: mediation_visit, since: agreed_on, cards: true,
      runs: [agreed_written, agreed_oral],
      continues: [confirmation_pending, confirmed, confirmation_refused, performing, breached, closed], rounds: [go_on_performing],
      stopped_by: [follow_up]}
  - {id: follow_up, title: {zh: 履行后回访, en: Visit after performance}, profile: mediation_follow_up, since: performed_on, cards: true,
      runs: [performed], continues: [closed], stopped_by: [follow_up]}
  - {id: archive, title: {zh: 立卷归档, en: Filing}, profile: mediation_archive, cards: true,
      runs: [closed]}

documents:
  - id: application
    no: 1
    title: {zh: 人民调解申请书, en: Application for mediation}
    paper: mediation_application
    scan: true
    fields:
      - {key: facts, title: {zh: 纠纷简要情况, en: Facts}, type: text, sensitivity: team, max: 4000, lines: 6, required: true}
      - {key: claims, title: {zh: 申请事项, en: Claims}, type: text, sensitivity: team, max: 2000, lines: 3, required: true}
      - {key: voluntary, title: {zh: 自愿接受调解, en: Voluntary}, type: bool, required: true}
      - {key: applied_on, title: {zh: 申请日期, en: Date}, type: date, required: true, not_before: [created-180d]}
  - id: acceptance_form
    no: 1
    title: {zh: 人民调解受理登记表, en: Acceptance form}
    paper: mediation_acceptance
    scan: true
    fields:
      - {key: facts, title: {zh: 纠纷简要情况, en: Facts}, type: text, sensitivity: team, max: 4000, lines: 6, required: true}
      - {key: registrar, title: {zh: 登记人, en: Registrar}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: registered_on, title: {zh: 登记日期, en: Date}, type: date, required: true, not_before: [created-180d]}
  - id: rights_notice
    no: 2
    title: {zh: 当事人权利义务告知书, en: Notice of rights and duties}
    paper: mediation_rights
    many: true
    scan: true
    fields:
      - {key: signed_by, title: {zh: 被告知人, en: Signed by}, type: text, sensitivity: identity, mask: name, max: 60, required: true}
      - {key: given_on, title: {zh: 告知日期, en: Date}, type: date, required: true, not_before: [created-180d]}
  - id: identity_proof
    no: 3
    title: {zh: 当事人身份证明, en: Proof of identity}
    paper: mediation_identity
    many: true
    scan: true
    fields:
      - {key: of, title: {zh: 当事人, en: Of}, type: text, sensitivity: identity, mask: name, max: 60, required: true}
      - {key: checked_on, title: {zh: 核对日期, en: Checked on}, type: date, required: true, not_before: [created-180d]}
  - id: power_of_attorney
    no: 4
    title: {zh: 授权委托书, en: Power of attorney}
    paper: mediation_power
    many: true
    scan: true
    fields:
      - {key: principal, title: {zh: 委托人, en: Principal}, type: text, sensitivity: identity, mask: name, max: 60, required: true}
      - {key: agent, title: {zh: 受委托人, en: Agent}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: agent_phone, title: {zh: 受委托人电话, en: Phone}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: scope, title: {zh: 委托事项和权限, en: Scope}, type: text, sensitivity: team, max: 500, lines: 3, required: true}
      - {key: signed_on, title: {zh: 日期, en: Date}, type: date, required: true}
  - id: authority
    no: 4
    title: {zh: 代表人推选书, en: Authority of the representatives}
    paper: mediation_authority
    many: true
    scan: true
    fields:
      - {key: side, title: {zh: 推选的一方, en: Side}, type: code, table: party_role, required: true}
      - {key: signed_on, title: {zh: 日期, en: Date}, type: date, required: true}
  - id: investigation_record
    no: 5
    title: {zh: 人民调解调查记录, en: Investigation record}
    paper: mediation_investigation
    many: true
    scan: true
    fields:
      - {key: held_at, title: {zh: 时间, en: Time}, type: time, required: true, not_before: [occurred_on, created-180d]}
      - {key: place, title: {zh: 地点, en: Place}, type: text, sensitivity: team, max: 100}
      - {key: person, title: {zh: 被调查人, en: Person asked}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: content, title: {zh: 记录, en: Record}, type: text, sensitivity: team, max: 8000, lines: 10, required: true}
      - {key: investigators, title: {zh: 调查人, en: Investigators}, type: text, sensitivity: identity, mask: name, max: 80}
  - id: evidence
    no: 6
    title: {zh: 证据材料, en: Evidence}
    paper: mediation_evidence
    many: true
    scan: true
    fields:
      - {key: name, title: {zh: 证据名称, en: Evidence}, type: text, sensitivity: team, max: 100, required: true}
      - {key: from, title: {zh: 提供人, en: Given by}, type: text, sensitivity: identity, mask: name, max: 60}
      - {key: proves, title: {zh: 证明内容, en: What it proves}, type: text, sensitivity: team, max: 500, lines: 2}
      - {key: pages, title: {zh: 页数, en: Pages}, type: int, min: 1, max: 10000}
  - id: mediation_record
    no: 7
    title: {zh: 人民调解记录, en: Mediation record}
    paper: mediation_record
    many: true
    scan: true
    fields:
      - {key: held_at, title: {zh: 时间, en: Time}, type: time, required: true, not_before: [occurred_on, created-180d]}
      - {key: place, title: {zh: 地点, en: Place}, type: text, sensitivity: team, max: 100, required: true}
      - {key: participants, title: {zh: 参加人, en: Participants}, type: text, sensitivity: team, max: 300}
      - {key: content, title: {zh: 调解记录, en: Record}, type: text, sensitivity: team, max: 8000, lines: 12, required: true}
      - {key: result, title: {zh: 调解结果, en: Result}, type: code, table: session_result, required: true}
      - {key: recorder, title: {zh: 记录人, en: Recorder}, type: text, sensitivity: identity, mask: name, max: 40}
  - id: agreement
    no: 8
    title: {zh: 人民调解协议书, en: Mediation agreement}
    paper: mediation_agreement
    scan: true
    fields:
      - {key: facts, title: {zh: 纠纷主要事实和争议事项, en: Facts and disputed items}, type: text, sensitivity: team, max: 4000,
          lines: 6, required: true}
      - {key: responsibilities, title: {zh: 各方责任, en: Responsibilities}, type: text, sensitivity: team, max: 2000, lines: 3}
      - {key: terms, title: {zh: 协议内容, en: Terms}, type: text, sensitivity: team, max: 8000, lines: 8, required: true}
      - {key: manner, title: {zh: 履行方式和期限, en: Manner and time of performance}, type: text, sensitivity: team, max: 1000,
          lines: 3, required: true}
      - {key: copies, title: {zh: 份数, en: Copies}, type: int, min: 2, max: 100, required: true}
      - {key: signed_on, title: {zh: 签订日期, en: Signed on}, type: date, required: true, not_before: [occurred_on, created-180d]}
  - id: oral_agreement_form
    no: 8
    title: {zh: 人民调解口头协议登记表, en: Oral agreement form}
    paper: mediation_oral
    scan: true
    fields:
      - {key: facts, title: {zh: 纠纷主要事实, en: Facts}, type: text, sensitivity: team, max: 4000, lines: 5, required: true}
      - {key: terms, title: {zh: 协议内容, en: Terms}, type: text, sensitivity: team, max: 4000, lines: 5, required: true}
      - {key: reached_on, title: {zh: 达成日期, en: Reached on}, type: date, required: true, not_before: [occurred_on, created-180d]}
  - id: performance_proof
    no: 9
    title: {zh: 履行凭证, en: Proof of performance}
    paper: mediation_performance
    many: true
    scan: true
    fields:
      - {key: kind, title: {zh: 凭证名称, en: Proof}, type: text, sensitivity: team, max: 60, required: true}
      - {key: amount, title: {zh: 金额, en: Amount}, type: money, min: 0, max: 100000000000000}
      - {key: performed_on, title: {zh: 履行日期, en: Date}, type: date, required: true, not_before: [agreed_on, created-180d]}
      - {key: payer, title: {zh: 付款人, en: Paid by}, type: text, sensitivity: identity, mask: name, max: 60}
      - {key: payee, title: {zh: 收款人, en: Paid to}, type: text, sensitivity: identity, mask: name, max: 60}
      - {key: remark, title: {zh: 备注, en: Remark}, type: text, sensitivity: team, max: 200}
  - id: follow_up
    no: 10
    title: {zh: 人民调解回访记录, en: Return visit record}
    paper: mediation_follow_up
    many: true
    scan: true
    fields:
      - {key: visited_on, title: {zh: 回访日期, en: Visited on}, type: date, required: true, not_before: [agreed_on, created-180d]}
      - {key: visitor, title: {zh: 回访人, en: Visitor}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: result, title: {zh: 履行情况, en: Performance}, type: code, table: follow_up_result, required: true}
      - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}
      - {key: content, title: {zh: 回访情况, en: Findings}, type: text, sensitivity: team, max: 2000, lines: 4, required: true}
  - id: judicial_confirmation
    no: 11
    title: {zh: 司法确认有关材料, en: Judicial confirmation}
    paper: mediation_confirmation
    many: true
    scan: true
    fields:
      - {key: court, title: {zh: 法院, en: Court}, type: text, sensitivity: team, max: 60, required: true}
      - {key: applied_on, title: {zh: 申请日期, en: Applied on}, type: date, required: true, not_before: [agreed_on, created-180d]}
      - {key: request, title: {zh: 请求事项, en: Request}, type: text, sensitivity: team, max: 2000, lines: 4}
  - id: dossier_note
    no: 12
    title: {zh: 卷宗情况说明, en: Dossier note}
    paper: mediation_note
    fields:
      - {key: content, title: {zh: 说明, en: Note}, type: text, sensitivity: team, max: 4000, lines: 5, required: true}
  - id: back_cover
    no: 13
    title: {zh: 封底, en: Back cover}
    paper: mediation_back
    fields:
      - {key: compiled_by, title: {zh: 立卷人, en: Compiled by}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: compiled_on, title: {zh: 立卷日期, en: Compiled on}, type: date, required: true, not_before: [agreed_on, created-180d]}
      - {key: pages, title: {zh: 总页数, en: Pages}, type: int, min: 1, max: 100000} # the bound dossier counts them
  - id: end_notice
    no: 8
    title: {zh: 终止调解通知书, en: Notice of termination}
    paper: mediation_end
    scan: true
    fields:
      - {key: reason, title: {zh: 终止原因, en: Reason}, type: code, table: mediation_end_reason, required: true}
      - {key: remedies, title: {zh: 告知的其他途径, en: Remedies named}, type: codes, table: remedy, max: 4, required: true}
      - {key: given_on, title: {zh: 通知日期, en: Date}, type: date, required: true, not_before: [created-180d]}

gates:
  - id: accepting
    rules:
      - {items: parties, pass: {field: role, in: [applicant]},
          message: {zh: 请登记申请人（主动调解的，登记一方当事人）, en: "Enter the applicant (on own initiative, one side)."}}
      - {items: parties, pass: {field: role, in: [respondent]}, message: {zh: 请登记被申请人, en: Enter the respondent.}}
      - {items: parties, pass: {field: representative, in: ["true"]}, at_most: 5,
          message: {zh: 一案推选的代表不得超过 5 人, en: At most five representatives.}}
      - when: {field: source, in: [court]}
        present: entrustment
        message: {zh: 法院委托的案件须有委托调解函, en: A case entrusted by a court needs the letter.}
      - {present: violence_check, message: {zh: 请先完成家庭暴力核查, en: Do the domestic violence check first.}}
      - when: {field: violence_check, in: [suspected, confirmed]}
        field: violence_reported
        in: ["true"]
        message: {zh: 发现（疑似）家庭暴力：应告知求助途径，受害人无或限制民事行为能力的须立即报案，完成后勾选,
          en: "Domestic violence is suspected: name where help is; where the victim lacks capacity, report to the police.
            Then tick the box."}
      - not: {field: type, in: ["14", "1401", "1402", "1403", "1404", "15", "1501", "1502", "1599"]}
        message: {zh: 涉法涉诉、涉组织纪检事项不属于人民调解范围，请转法定途径,
          en: Matters of courts or party discipline are not for mediation. Refer them to the lawful route.}
      - any:
          - {every: parties, pass: {field: consent, in: [given]}}
          - all:
              - {field: source, in: [initiative]}
              - {every: parties, pass: {field: consent, in: [given, silent]}}
        message: {zh: 需各方当事人同意调解；主动调解的，不得有当事人拒绝, en: "Every party must consent; on the committee's own initiative, none may have refused."}
  - id: written
    rules:
      - {document: agreement, message: {zh: 请先制作或上传调解协议书, en: Make or upload the agreement first.}}
      - when: {items: parties, pass: {all: [{field: represented, in: ["true"]}, {not: {field: signed, in: ["true"]}}]}}
        all:
          - {field: authority_signed, in: ["true"]}
          - {document: authority}
          - {items: parties, pass: {field: representative, in: ["true"]}}
        message: {zh: 代表人代签的，须有全体推选人签名的推选书, en: Representatives sign only under an authority that all members have signed.}
      - {every: parties,
          pass: {when: {any: [{not: {field: represented, in: ["true"]}}, {field: representative, in: ["true"]}]},
            field: signed, in: ["true"]},
          message: {zh: 还有当事人未在协议上签字、盖章或按指印, en: "A party has not signed, stamped or fingerprinted the agreement."}}
      - {field: mediator_signed, in: ["true"], message: {zh: 调解员尚未签名, en: The mediator has not signed.}}
      - {field: stamped, in: ["true"], message: {zh: 尚未加盖调解委员会印章, en: The committee's seal is missing.}}
      - {present: agreed_on, message: {zh: 请填写协议日期, en: Give the date of the agreement.}}
      - {present: performance_kind, message: {zh: 请选择履行方式, en: Choose the manner of performance.}}
      - when: {field: performance_kind, in: [dated, instalments]}
        present: perform_by
        message: {zh: 请填写（首期）履行期限, en: Give the date of the (first) performance.}
      - when: {field: performance_kind, in: [instalments]}
        items: instalments
        count: 2
        message: {zh: 分期履行的请列出各期, en: List the instalments.}
  - id: oral
    rules:
      - {document: oral_agreement_form, message: {zh: 请先填写口头协议登记表, en: Fill in the oral agreement form first.}}
      - not: {field: written_asked, in: ["true"]}
        message: {zh: 当事人要求书面协议的应订立书面协议, en: A party asked for a written agreement.}
      - not: {field: difficulty, in: [difficult, major]}
        message: {zh: 疑难、重大案件应订立书面协议, en: A difficult or major case needs a written agreement.}
      - {field: performance_kind, in: [immediate],
          message: {zh: 不能即时履行的应订立书面协议, en: What is not performed at once needs a written agreement.}}
      - {present: agreed_on, message: {zh: 请填写协议日期, en: Give the date of the agreement.}}
  - id: confirming
    rules:
      - {field: outcome, in: [written], message: {zh: 只有书面协议可以申请司法确认, en: Only a written agreement can be confirmed.}}
      - {document: judicial_confirmation, message: {zh: 请先制作司法确认申请材料, en: Make the application first.}}
      - {present: confirmation_applied_on, message: {zh: 请填写申请日期, en: Give the date.}}
      - when: {field: type, in: ["01", "0101", "0102", "0199", "09", "0901", "0902", "0903", "0904", "0999", "1001"]}
        field: confirmation_scope
        in: ["true"]
        message: {zh: 身份关系、物权和知识产权确权，法院不受理司法确认（民事诉讼法司法解释第三百五十五条）。核对协议不含此类内容后再勾选,
          en: "Courts do not confirm status relations or ownership (interpretation of the Civil Procedure Law, art. 355).
            Check that the agreement holds none, then tick the box."}
  - id: performing
    rules:
      - {present: performed_on, message: {zh: 请填写履行完毕日期, en: Give the date of performance.}}
      - {every: instalments, pass: {present: paid_on}, message: {zh: 还有未履行的分期, en: An instalment is not performed.}}
  - id: session
    rules:
      - {every: sessions, pass: {when: {present: invited}, field: invited_consent, in: ["true"]},
          message: {zh: 邀请亲友、乡贤、专家参与须当事人同意（人民调解法第二十条）,
            en: "Relatives and experts take part with the parties' consent (Mediation Law, art. 20)."}}
  - id: ending
    rules:
      - {present: end_reason, message: {zh: 请选择终止原因, en: Choose the reason.}}
      - {present: remedies, message: {zh: 调解不成的应告知其他救济途径（人民调解法第二十六条）, en: "Name the other remedies (Mediation Law, art. 26)."}}
  - id: closing
    rules:
      - {rule: nothing_asked/1, message: {zh: 还有未答复的延期或中止申请, en: A request for more time or a pause is open.}}
      - {rule: no_open_offer/1, message: {zh: 移交尚未答复，请先撤回移交, en: An offer is open. Withdraw it first.}}
      - {present: outcome, message: {zh: 缺少调解结果, en: The outcome is missing.}}
  - id: dossier
    rules:
      - when: {not: {field: outcome, in: [withdrawn, rejected]}}
        any: [{document: application}, {document: acceptance_form}]
        message: {zh: 缺第 1 项：申请书或受理登记表, en: "Missing no. 1: application or acceptance form."}
      - when: {field: outcome, in: [written]}
        document: rights_notice
        message: {zh: 缺第 2 项：权利义务告知书, en: "Missing no. 2: notice of rights and duties."}
      - when: {field: outcome, in: [written]}
        document: identity_proof
        message: {zh: 缺第 3 项：当事人身份证明, en: "Missing no. 3: proof of identity."}
      - when: {all: [{field: outcome, in: [failed, terminated]}, {items: sessions, pass: {not: {field: result, in: [absent]}}}]}
        any: [{all: [{document: rights_notice}, {document: identity_proof}]}, {document: dossier_note}]
        message: {zh: 缺第 2、3 项：权利义务告知书、身份证明；当时没有办的，在第 12 项写明情况,
          en: "Missing no. 2 or 3: notice of rights, proof of identity. If there was none, explain that in no. 12."}
      - when:
          all:
            - {items: parties, pass: {present: agent}}
            - any: [{present: agreed_on}, {items: sessions, pass: {not: {field: result, in: [absent]}}}]
        document: power_of_attorney
        message: {zh: 缺第 4 项：授权委托书（有代理人）, en: "Missing no. 4: power of attorney (there is an agent)."}
      - when:
          any:
            - {field: outcome, in: [written]}
            - all: [{field: outcome, in: [failed, terminated]}, {items: sessions, pass: {not: {field: result, in: [absent]}}}]
        document: mediation_record
        message: {zh: 缺第 7 项：调解记录, en: "Missing no. 7: mediation record."}
      - when: {field: outcome, in: [written]}
        document: agreement
        message: {zh: 缺第 8 项：调解协议书, en: "Missing no. 8: agreement."}
      - when: {field: outcome, in: [oral]}
        document: oral_agreement_form
        message: {zh: 缺第 8 项：口头协议登记表, en: "Missing no. 8: oral agreement form."}
      - when: {field: outcome, in: [failed, terminated]}
        document: end_notice
        message: {zh: 缺终止调解通知书, en: The notice of termination is missing.}
      - when: {field: outcome, in: [written]}
        document: back_cover
        message: {zh: 缺第 13 项：封底, en: "Missing no. 13: back cover."}
      - when: {present: confirmation_applied_on}
        document: judicial_confirmation
        message: {zh: 缺第 11 项：司法确认材料, en: "Missing no. 11: judicial confirmation."}
      - {present: retention, message: {zh: 请选择保管期限, en: Choose the retention.}}

steps:
  - id: register
    title: {zh: 登记纠纷, en: Register}
    effect: create
    to: registered
    roles: [mediator, village_cadre, justice_officer, duty_officer, station_officer]
    holder: custodian
  - id: parties
    title: {zh: 维护当事人, en: Parties}
    effect: move
    from: [registered, accepted, assigned, mediating, suspended, agreed_written, agreed_oral]
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: parties, required: true}, {key: restricted}]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: archived
    roles: [justice_officer, duty_officer, leader, technician, box]

  # What was open in another system: an import files it like the rest, and the box
  # takes it up at the stage that its list names, with the clocks running.
  - {id: go_on_registered, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: registered, roles: [box],
      where: [box], holder: custodian}
  - {id: go_on_accepted, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: accepted, roles: [box],
      where: [box], holder: custodian}
  - {id: go_on_mediating, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: mediating, roles: [box],
      where: [box], holder: custodian}
  - {id: go_on_agreed_written, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: agreed_written,
      roles: [box], where: [box], holder: custodian}
  - {id: go_on_performing, title: {zh: 接续办理, en: Carried on}, effect: move, from: [archived], to: performing, roles: [box],
      where: [box], holder: custodian}

  - id: accept
    title: {zh: 受理, en: Accept}
    effect: move
    from: [registered]
    to: accepted
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: parties}, {key: violence_check}, {key: violence_reported}, {key: restricted}, {key: moj_type},
      {key: difficulty}, {key: assigned}, {key: entrustment}, {key: type}, {key: facts}, {key: claims}, {key: former_mediators}]
    gate: accepting
    note: optional
  - id: reject
    title: {zh: 不予受理, en: Do not accept}
    effect: move
    from: [registered]
    to: rejected
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: outcome, value: rejected}]
    inputs:
      - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: mediation_reject_reason, required: true}
    note: required
  - id: assign
    title: {zh: 指派调解员, en: Assign mediators}
    effect: move
    from: [accepted, assigned]
    to: assigned
    roles: [mediator, village_cadre, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: assigned, required: true}, {key: former_mediators}]
    note: optional
  - id: reassign
    title: {zh: 更换调解员, en: Change mediators}
    effect: move
    from: [registered, mediating, suspended, agreed_written, agreed_oral, performing, performed, breached]
    roles: [justice_officer]
    where: [custodian]
    fields: [{key: assigned, required: true}, {key: committee}, {key: former_mediators}]
    note: required
  - id: arrange # stands in the calendar of mediations
    title: {zh: 约定调解时间, en: Arrange a session}
    effect: move
    from: [accepted, assigned, mediating]
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: meet_place}]
    inputs:
      - {key: meet_at, title: {zh: 时间, en: Time}, type: time, future: true, required: true, not_before: [created-180d]}
    note: optional
  - id: signal
    title: {zh: 外部系统补充, en: Added by another system}
    effect: note
    from: ["*"]
    roles: [box]
    note: required
  - id: session
    title: {zh: 记录调解, en: Record a session}
    effect: move
    from: [accepted, assigned, mediating]
    to: mediating
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: sessions, required: true}, {key: parties}]
    gate: session
  - id: draft_agreement # The parties sign its print, so it comes before the step that records their signatures.
    title: {zh: 拟写协议书, en: Draft the agreement}
    effect: document
    document: agreement
    from: [accepted, assigned, mediating]
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: performance_kind}, {key: perform_by}, {key: instalments}, {key: agreed_amount}]
  - id: agree_written
    title: {zh: 确认已签字盖章, en: Confirm signatures and seal}
    effect: move
    from: [accepted, assigned, mediating]
    to: agreed_written
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: parties}, {key: mediator_signed}, {key: stamped}, {key: agreed_on}, {key: performance_kind},
      {key: perform_by}, {key: instalments}, {key: agreed_amount}, {key: authority_signed}, {key: outcome, value: written}]
    gate: written
  - id: agree_oral
    title: {zh: 达成口头协议, en: Agreed orally}
    effect: move
    from: [accepted, assigned, mediating]
    to: agreed_oral
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: agreed_on}, {key: performance_kind}, {key: agreed_amount}, {key: outcome, value: oral}]
    gate: oral
  - id: fail
    title: {zh: 调解不成, en: Failed}
    effect: move
    from: [accepted, assigned, mediating]
    to: failed
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: end_reason, required: true}, {key: remedies, required: true}, {key: outcome, value: failed}]
    gate: ending
    note: optional
  - id: terminate
    title: {zh: 终止调解, en: Terminate}
    effect: move
    from: [accepted, assigned, mediating, suspended]
    to: terminated
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: end_reason, required: true}, {key: remedies, required: true}, {key: outcome, value: terminated}]
    gate: ending
    note: required
  - id: withdraw
    title: {zh: 当事人撤回, en: Withdrawn by a party}
    effect: move
    from: [registered, accepted, assigned, mediating, suspended]
    to: withdrawn
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: outcome, value: withdrawn}]
    inputs:
      - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: withdraw_reason, required: true}
    note: optional
  # These two end a case before its first meeting. It has no outcome and no dossier.
  - {id: send_back, title: {zh: 退回, en: Send back}, effect: move,
      from: [registered, accepted, assigned], to: sent_back, roles: [mediator, justice_officer],
      where: [assigned, committee, custodian], note: required}
  - {id: cancel, title: {zh: 误登记，撤销, en: Cancel as a mistake}, effect: move,
      from: [registered, accepted, assigned], to: cancelled, roles: [mediator, justice_officer],
      where: [assigned, committee, custodian], note: required}
  - id: escalate
    title: {zh: 激化风险报公安, en: Report the risk to the police}
    effect: move
    roles: [mediator, justice_officer, leader]
    where: [assigned, committee, custodian]
    fields: [{key: escalated, value: "true"}, {key: warning}]
    opens: # 人民调解法第二十五条: prevent it, and report to the police
      kind: event
      step: report
      values: {title: 矛盾纠纷有激化风险，请公安处置, type: "03", line: dispute, urgency: urgent, source: department}
      copy: {village: village, scale: scale, warning: warning, restricted: restricted, dispute_type: type}
      note: content
      relation: follows
      inverse: causes
    note: required

  # Performance and judicial confirmation.
  - id: apply_confirmation
    title: {zh: 申请司法确认, en: Apply for confirmation}
    effect: move
    from: [agreed_written, performing]
    to: confirmation_pending
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: confirmation_applied_on, required: true}, {key: confirmation_scope}, {key: confirmation_number}]
    inputs:
      - {key: scope_checked,
          title: {zh: 已核对：不涉及身份关系、物权和知识产权确权, en: "Checked: no status relation, no ownership of real rights or intellectual property"},
          type: bool, required: true}
      - {key: joint, title: {zh: 双方共同申请, en: Both parties apply}, type: bool, required: true}
    gate: confirming
  - id: court_accepted
    title: {zh: 登记法院受理, en: Accepted by the court}
    effect: move
    from: [confirmation_pending]
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: court_accepted_on, required: true}, {key: confirmation_number}]
    note: optional
  - id: court_extended
    title: {zh: 登记法院延长审查, en: The court takes more time}
    effect: move
    from: [confirmation_pending]
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: court_decide_by, required: true}]
    note: optional
  - id: confirm
    title: {zh: 法院确认有效, en: Confirmed by the court}
    effect: move
    from: [confirmation_pending]
    to: confirmed
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: confirmation_result, value: confirmed}, {key: confirmed_on, required: true}, {key: confirmation_number}]
    note: optional
  - id: confirm_refused
    title: {zh: 法院未予确认, en: Not confirmed}
    effect: move
    from: [confirmation_pending]
    to: confirmation_refused
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: confirmation_result, required: true}, {key: confirmation_refusal}, {key: confirmation_number}]
    note: optional
  - id: waive_confirmation
    title: {zh: 不申请司法确认, en: No confirmation wanted}
    effect: move
    from: [agreed_written, performing, performed]
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    note: required
  - id: perform_part
    title: {zh: 开始履行, en: Performance begun}
    effect: move
    from: [agreed_written, agreed_oral, confirmed, confirmation_refused, breached]
    to: performing
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: perform_by}]
    note: optional
  - id: pay
    title: {zh: 登记付款, en: Record a payment}
    effect: move
    from: [agreed_written, confirmed, confirmation_refused, performing, breached]
    to: performing
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: instalments, required: true}, {key: perform_by}]
    note: optional
  - id: perform
    title: {zh: 履行完毕, en: Performed}
    effect: move
    from: [agreed_written, agreed_oral, confirmed, confirmation_refused, performing, breached]
    to: performed
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: performed_on, required: true}]
    gate: performing
    note: optional
  - id: breach
    title: {zh: 未履行, en: Breached}
    effect: move
    from: [agreed_written, agreed_oral, confirmed, confirmation_refused, performing]
    to: breached
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    fields: [{key: remedies}]
    note: required
  - id: mediate_again
    title: {zh: 重新调解, en: Mediate again}
    effect: move
    from: [breached, confirmation_refused, failed, terminated]
    to: mediating
    roles: [mediator, justice_officer]
    where: [assigned, custodian]
    note: required
  - id: follow_up
    title: {zh: 回访, en: Return visit}
    effect: document
    document: follow_up
    from: [agreed_written, agreed_oral, confirmation_pending, confirmed, confirmation_refused, performing, performed, breached, closed]
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
  - id: rate
    title: {zh: 满意度评价, en: Rate}
    effect: rate
    from: [performing, performed, breached, failed, terminated, closed, archived]
    roles: [mediator, justice_officer, box]
    where: [assigned, custodian, box]
    fields: [{key: rating, required: true}]

  # The dossier.
  - id: file
    title: {zh: 制作文书, en: File a document}
    effect: document
    from: [registered, accepted, assigned, mediating, suspended, agreed_written, agreed_oral, confirmation_pending,
      confirmed, confirmation_refused, performing, performed, breached, failed, terminated, withdrawn, rejected, closed]
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
  - {id: notify_end, title: {zh: 出具终止调解通知书, en: Issue the notice of termination}, effect: document,
      document: end_notice, from: [failed, terminated], roles: [mediator, justice_officer],
      where: [assigned, committee, custodian]}
  - {id: compile, title: {zh: 立卷, en: Compile the dossier}, effect: document,
      document: back_cover, from: [closed], roles: [mediator, justice_officer],
      where: [assigned, committee, custodian]}
  - id: void
    title: {zh: 文书作废, en: Void a document}
    effect: void_document
    from: [registered, accepted, assigned, mediating, suspended, agreed_written, agreed_oral, confirmation_pending,
      confirmed, confirmation_refused, performing, performed, breached, failed, terminated, withdrawn, rejected, closed]
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    note: required
  - id: close
    title: {zh: 结案, en: Close the case}
    effect: move
    from: [performed, breached, confirmed, confirmation_refused, failed, terminated, withdrawn, rejected]
    to: closed
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: retention}, {key: typical}, {key: prevented_crime}, {key: prevented_petition}, {key: prevented}]
    gate: closing
    note: optional
  - id: archive
    title: {zh: 立卷归档, en: Archive}
    effect: move
    from: [closed]
    to: archived
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: retention, required: true}]
    gate: dossier
  - {id: retrieve, title: {zh: 退回补卷, en: Return for completion}, effect: move,
      from: [archived], to: closed, roles: [justice_officer],
      where: [custodian], note: required}

  # A conversation on the case: whoever is asked reads it, and both are told.
  - id: consult
    title: {zh: 征询意见, en: Ask for advice}
    effect: copy
    roles: [mediator, justice_officer, leader]
    where: [assigned, committee, custodian]
    note: required
  - id: advise
    title: {zh: 答复征询, en: Give advice}
    effect: copy
    from: ["*"]
    roles: [mediator, village_cadre, station_officer, duty_officer, leader, justice_officer, petition_officer, county_officer]
    where: [copied]
    note: required
  - id: opinion
    title: {zh: 记录专家意见, en: Write down an expert's opinion}
    effect: move
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    fields: [{key: opinions, required: true}]

  # The county's archive: whoever reads a case there says why.
  - id: borrow
    title: {zh: 调阅卷宗, en: Read the file}
    effect: copy
    from: [archived]
    roles: [county_officer, leader]
    where: [above]
    inputs: # the township does not know the county's people by their accounts
      - {key: reader, title: {zh: 调阅人, en: Reader}, type: text, sensitivity: team, max: 40, required: true}
    note: required

  # Own forms of generic steps.
  - id: suspend
    title: {zh: 批准中止调解, en: Approve the pause}
    effect: suspend
    from: [accepted, assigned, mediating]
    to: suspended
    roles: [justice_officer, leader]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 中止原因, en: Reason}, type: code, table: suspend_reason, required: true}
    note: optional
  - id: resume
    title: {zh: 恢复调解, en: Resume}
    effect: resume
    from: [suspended]
    roles: [justice_officer, mediator]
    where: [custodian, assigned]
    note: optional
  - id: ask_extension
    title: {zh: 当事人要求延期, en: The parties ask for more time}
    effect: ask_extension
    from: [accepted, assigned, mediating]
    roles: [mediator]
    where: [assigned, committee]
    inputs:
      - {key: reason, title: {zh: 延期原因, en: Reason}, type: code, table: extend_reason, required: true}
      - {key: both_agree, title: {zh: 双方当事人同意延期, en: Both parties agree}, type: bool, required: true}
    note: optional
  - id: merge_into
    title: {zh: 归并到另一案, en: Merge into another case}
    effect: merge_into
    from: [registered, accepted, assigned, mediating]
    to: merged
    roles: [justice_officer]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 归并原因, en: Reason}, type: code, table: merge_reason, required: true}

  # Who registered it follows it.
  - id: attach
    title: {zh: 添加附件, en: Attach}
    effect: attach
    from: ["*"]
    roles: [mediator, justice_officer, leader, duty_officer, village_cadre, station_officer, box]
  - id: urge
    title: {zh: 催办, en: Urge}
    effect: urge
    roles: [justice_officer, leader, county_officer, duty_officer, village_cadre, station_officer]
    where: [custodian, reporter, above]
    note: optional

  # The box opens it for an application at the portal, or in place of a matter of another kind.
  - {id: take_in, title: {zh: 群众窗口申请, en: Applied for at the portal}, effect: create, to: registered, roles: [box], holder: to}
  - {id: take_from, title: {zh: 由其他事项转入, en: Converted from another matter}, effect: create, to: registered, roles: [box],
      holder: to}

  # Whoever has a receipt reads the answers, and may add to the matter.
  - id: answer
    title: {zh: 答复群众, en: Answer the citizen}
    effect: move
    from: ["*"]
    roles: [mediator, justice_officer]
    where: [assigned, committee, custodian]
    needs: [{field: followed, in: ["true"]}]
    note: required
  - {id: told_more, title: {zh: 群众补充, en: Added by the citizen}, effect: note, from: ["*"], roles: [box], note: required}
  - id: give_receipt
    title: {zh: 给群众查询凭证, en: Give a receipt}
    effect: move
    from: ["*"]
    roles: [box]
    fields: [{key: followed, required: true}, {key: receipt, required: true}]
  - {id: pass_to_successor, title: {zh: 单位撤并，转交接收单位, en: Passed to the closed unit's successor}, effect: move,
      roles: [box], where: [box], holder: to}

generic:
  version: 2
  start: accepted
  roles:
    desk: [justice_officer]
    lead: [leader, justice_officer]
    hands: [mediator]
    all: [mediator, village_cadre, justice_officer, leader, station_officer, duty_officer, petition_officer, grid_member, county_officer]

papers:
  - {id: cover, title: {zh: 卷宗封面, en: Dossier cover}, template: mediation_cover}
  - {id: catalogue, title: {zh: 卷内目录, en: Dossier contents}, template: mediation_catalogue}
  - {id: meeting_notice, title: {zh: 调解通知书, en: Notice of the meeting}, template: mediation_meeting,
      states: [accepted, assigned, mediating]}

columns: [number, title, type, state, committee, village, created, due]
heading: [type, village, difficulty]
search:
  type: type
  outcome: outcome
  names: [parties/*/name, parties/*/agent, parties/*/legal_rep]
  hashes: [parties/*/idcard, parties/*/phone]
  text: [title, facts, claims, place, entrustment, confirmation_number]
restricted:
  any:
    - {field: violence_check, in: [suspected, confirmed]}
    - {field: restricted, in: [minor, domestic_violence, sexual, informer]}
