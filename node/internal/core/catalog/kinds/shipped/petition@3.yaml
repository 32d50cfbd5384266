# 信访事项: handling, review and re-review with the periods of the petition
# regulations of 2022 （信访工作条例）. Each level may also be a
# record of its own, linked to the one before. YAML alone.
id: petition
version: 3
level: 1
title: {zh: 信访事项, en: Petition}
family: petition
number: {step: register, pattern: "{abbr}信〔{year}〕{seq:4}号", per: [year]}

fields:
  - {key: title, title: {zh: 信访事项, en: Subject}, type: text, sensitivity: team, required: true, max: 80}
  - {key: channel, title: {zh: 信访渠道, en: Channel}, type: code, table: petition_channel, required: true}
  - {key: class, title: {zh: 信访目的, en: Purpose}, type: code, table: petition_class, required: true}
  - {key: level, title: {zh: 办理层级, en: Level}, type: code, table: petition_level, default: handling}
  - {key: type, title: {zh: 问题类别, en: Type}, type: code, table: dispute_type}
  - {key: legal_route, title: {zh: 法定途径, en: Legal route}, type: code, table: legal_route}
  - {key: urgency, title: {zh: 紧急程度, en: Urgency}, type: code, table: urgency, default: normal}
  - {key: village, title: {zh: 问题发生村（社区）, en: Village}, type: org}
  - {key: content, title: {zh: 反映情况, en: Facts}, type: text, sensitivity: team, max: 8000, lines: 8, required: true}
  - {key: claims, title: {zh: 诉求, en: Request}, type: text, sensitivity: team, max: 2000, lines: 3}
  - {key: respondent, title: {zh: 被反映对象, en: Respondent}, type: text, sensitivity: identity, mask: name, max: 100}
  - {key: people_count, title: {zh: 信访人数, en: Number of petitioners}, type: int, min: 1, max: 99999}
  - {key: first, title: {zh: 初次信访, en: First petition}, type: bool}
  - {key: repeat_no, title: {zh: 第几次反映, en: Repeat number}, type: int, min: 1, max: 1000}
  - {key: external_number, title: {zh: 上级系统编号, en: Number in another system}, type: text, sensitivity: team, max: 60}
  - key: petitioners
    title: {zh: 信访人, en: Petitioners}
    type: group
    max: 100
    fields:
      - {key: name, title: {zh: 姓名, en: Name}, type: text, sensitivity: identity, mask: name, max: 40, required: true}
      - {key: idcard, title: {zh: 身份证号, en: ID card}, type: text, sensitivity: identity, mask: idcard, max: 18}
      - {key: phone, title: {zh: 电话, en: Phone}, type: text, sensitivity: identity, mask: phone, max: 20}
      - {key: address, title: {zh: 住址, en: Address}, type: text, sensitivity: identity, mask: address, max: 120}
      - {key: representative, title: {zh: 代表, en: Representative}, type: bool}
  - {key: proxy, title: {zh: 信访代理员, en: Proxy agent}, type: account}
  - {key: mandate_on, title: {zh: 委托日期, en: Date of the mandate}, type: date}
  - {key: assigned, title: {zh: 承办人, en: Handlers}, type: codes, table: accounts, max: 5}
  - {key: responsible, title: {zh: 包案领导, en: Responsible leader}, type: codes, table: accounts, max: 3}
  - {key: contacted_on, title: {zh: 联系信访人日期, en: Petitioner contacted on}, type: date}
  - {key: accepted_on, title: {zh: 受理告知日期, en: Acceptance told on}, type: date}
  - {key: decision, title: {zh: 处理意见, en: Opinion}, type: code, table: petition_decision}
  - {key: reply, title: {zh: 处理意见内容, en: Text of the opinion}, type: text, sensitivity: team, max: 8000, lines: 8}
  - {key: basis, title: {zh: 法律政策依据, en: Legal basis}, type: text, sensitivity: team, max: 2000, lines: 3}
  - {key: replied_on, title: {zh: 答复日期, en: Replied on}, type: date}
  - {key: public_reply, title: {zh: 可公开答复, en: Reply may be public}, type: bool}
  - {key: implemented, title: {zh: 已落实, en: Carried out}, type: bool}
  - {key: review_decision, title: {zh: 复查意见, en: Review opinion}, type: code, table: petition_decision}
  - {key: review_text, title: {zh: 复查意见内容, en: Text of the review}, type: text, sensitivity: team, max: 8000, lines: 6}
  - {key: rereview_decision, title: {zh: 复核意见, en: Re-review opinion}, type: code, table: petition_decision}
  - {key: rereview_text, title: {zh: 复核意见内容, en: Text of the re-review}, type: text, sensitivity: team, max: 8000, lines: 6}
  - {key: close_reason, title: {zh: 办结情形, en: How it ended}, type: code, table: petition_close_reason}
  - {key: rating, title: {zh: 满意度, en: Satisfaction}, type: code, table: rating}
  - {key: retention, title: {zh: 保管期限, en: Retention}, type: code, table: retention}

states:
  - {id: received, title: {zh: 已收到, en: Received}, tone: active}
  - {id: registered, title: {zh: 已登记, en: Registered}, tone: active}
  - {id: transferred, title: {zh: 已转送交办, en: Transferred}, tone: active}
  - {id: accepted, title: {zh: 已受理, en: Accepted}, tone: active}
  - {id: handling, title: {zh: 办理中, en: Being handled}, tone: active}
  - {id: replied, title: {zh: 已答复, en: Replied}, tone: good}
  - {id: review_requested, title: {zh: 申请复查, en: Review requested}, tone: active}
  - {id: reviewed, title: {zh: 已复查, en: Reviewed}, tone: good}
  - {id: rereview_requested, title: {zh: 申请复核, en: Re-review requested}, tone: active}
  - {id: rereviewed, title: {zh: 已复核, en: Re-reviewed}, tone: good}
  - {id: suspended, title: {zh: 中止, en: Suspended}, tone: neutral}
  - {id: not_accepted, title: {zh: 不予受理, en: Not accepted}, closed: true, tone: bad}
  - {id: merged, title: {zh: 已归并, en: Merged}, closed: true, tone: neutral}
  - {id: closed, title: {zh: 已办结, en: Closed}, closed: true, tone: good}
  - {id: archived, title: {zh: 已归档, en: Archived}, closed: true, tone: neutral}

clocks:
  - {id: register, title: {zh: 登记和转送, en: Register and transfer}, profile: petition_register, cards: true}
  - {id: object, title: {zh: 提出异议, en: Objection to the transfer}, profile: petition_object}
  - {id: inform, title: {zh: 受理告知, en: Notice of acceptance}, profile: petition_inform, cards: true}
  - {id: handle, title: {zh: 办理, en: Handling}, profile: petition_handle, since: accepted_on, cards: true, extensions: 1, longest: 30d}
  - {id: ask_review, title: {zh: 申请复查期限, en: Time to ask for a review}, profile: petition_ask_review, since: replied_on, then: lapse}
  - {id: review, title: {zh: 复查, en: Review}, profile: petition_review, cards: true}
  - {id: ask_rereview, title: {zh: 申请复核期限, en: Time to ask for a re-review}, profile: petition_ask_review, then: lapse}
  - {id: rereview, title: {zh: 复核, en: Re-review}, profile: petition_review, cards: true}

gates:
  - id: accepting
    rules:
      - {items: petitioners, message: {zh: 请登记信访人, en: Enter the petitioner.}}
      - {items: petitioners, pass: {field: representative, in: ["true"]}, at_most: 5, message: {zh: 推选的代表不得超过 5 人（信访工作条例第二十条）, en: At most five representatives (art. 20).}}
      - when: {field: class, in: [claim]}
        present: legal_route
        message: {zh: 申诉求决类须先甄别法定途径, en: A claim needs its legal route first.}
      - when: {field: channel, in: [proxy]}
        present: mandate_on
        message: {zh: 代理信访须有委托, en: A proxy needs a mandate.}
  - id: replying
    rules:
      - {present: decision, message: {zh: 请选择处理意见, en: Choose the opinion.}}
      - {present: reply, message: {zh: 请写明处理意见, en: Write the opinion.}}
      - {present: basis, message: {zh: 请写明法律政策依据, en: Give the legal basis.}}
      - {rule: nothing_asked/1, message: {zh: 还有未答复的延期或中止申请, en: A request for more time or a pause is open.}}
  - id: closing
    rules:
      - {rule: nothing_asked/1, message: {zh: 还有未答复的延期或中止申请, en: A request for more time or a pause is open.}}
      - {rule: no_open_offer/1, message: {zh: 移交尚未答复，请先撤回移交, en: An offer is open. Withdraw it first.}}

steps:
  - id: receive
    title: {zh: 收件, en: Receive}
    effect: create
    to: received
    roles: [petition_officer, duty_officer, village_cadre, grid_member]
    holder: custodian
    start: [register]
  - id: import
    title: {zh: 历史补录, en: Import}
    effect: create
    to: archived
    roles: [petition_officer, duty_officer, leader, technician, box]
    fields:
      - {key: title}
      - {key: channel}
      - {key: class}
      - {key: level}
      - {key: type}
      - {key: legal_route}
      - {key: urgency}
      - {key: village}
      - {key: content}
      - {key: claims}
      - {key: respondent}
      - {key: people_count}
      - {key: first}
      - {key: repeat_no}
      - {key: external_number}
      - {key: petitioners}
      - {key: proxy}
      - {key: mandate_on}
      - {key: assigned}
      - {key: responsible}
      - {key: contacted_on}
      - {key: accepted_on}
      - {key: decision}
      - {key: reply}
      - {key: basis}
      - {key: replied_on}
      - {key: public_reply}
      - {key: implemented}
      - {key: review_decision}
      - {key: review_text}
      - {key: rereview_decision}
      - {key: rereview_text}
      - {key: close_reason}
      - {key: rating}
      - {key: retention}
  - id: register
    title: {zh: 登记, en: Register}
    effect: move
    from: [received]
    to: registered
    roles: [petition_officer, duty_officer]
    where: [custodian]
    fields: [{key: class}, {key: legal_route}, {key: first}, {key: repeat_no}, {key: people_count}, {key: petitioners}, {key: type}]
    note: optional
  - id: transfer
    title: {zh: 转送交办, en: Transfer}
    effect: move
    from: [registered, transferred, accepted, handling]
    to: transferred
    roles: [petition_officer, duty_officer, leader]
    where: [custodian]
    fields: [{key: responsible}]
    holder: to
    stop: [register, object, inform]
    start: [object, inform]
    note: optional
  - id: object
    title: {zh: 提出异议退回, en: Object and return}
    effect: move
    from: [transferred]
    to: registered
    roles: [station_officer, village_cadre]
    where: [holder]
    inputs:
      - {key: reason, title: {zh: 退回原因, en: Reason}, type: code, table: return_reason, required: true}
    holder: custodian
    stop: [object, inform]
    start: [register]
    note: required
  - id: accept
    title: {zh: 受理, en: Accept}
    effect: move
    from: [registered, transferred]
    to: accepted
    roles: [petition_officer, station_officer, village_cadre]
    where: [holder]
    fields: [{key: accepted_on, required: true}, {key: assigned}, {key: legal_route}]
    gate: accepting
    stop: [register, object, inform]
    start: [handle]
    note: optional
  - id: not_accept
    title: {zh: 不予受理, en: Do not accept}
    effect: move
    from: [registered, transferred]
    to: not_accepted
    roles: [petition_officer, station_officer]
    where: [holder]
    inputs:
      - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: petition_reject_reason, required: true}
    stop: [register, object, inform]
    note: required
  - id: contact
    title: {zh: 联系信访人, en: Contact the petitioner}
    effect: move
    from: [accepted, handling]
    to: handling
    roles: [petition_officer, station_officer, village_cadre]
    where: [holder, assigned]
    fields: [{key: contacted_on, required: true}, {key: assigned}]
    note: optional
  - id: reply
    title: {zh: 出具处理意见, en: Reply}
    effect: move
    from: [accepted, handling]
    to: replied
    roles: [petition_officer, station_officer, village_cadre]
    where: [holder, assigned]
    fields: [{key: decision, required: true}, {key: reply, required: true}, {key: basis, required: true}, {key: replied_on, required: true}, {key: public_reply}]
    gate: replying
    holder: custodian
    stop: [handle]
    start: [ask_review]
  - id: handle_again
    title: {zh: 退回重办, en: Handle again}
    effect: move
    from: [replied]
    to: handling
    roles: [petition_officer, leader]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 重办原因, en: Reason}, type: code, table: reopen_reason, required: true}
    holder: sender
    stop: [ask_review]
    start: [handle]
    note: required
  - id: request_review
    title: {zh: 登记复查申请, en: Review requested}
    effect: move
    from: [replied]
    to: review_requested
    roles: [petition_officer]
    where: [custodian]
    stop: [ask_review]
    start: [review]
    note: optional
  - id: review
    title: {zh: 出具复查意见, en: Review}
    effect: move
    from: [review_requested]
    to: reviewed
    roles: [petition_officer, leader]
    where: [custodian]
    fields: [{key: review_decision, required: true}, {key: review_text, required: true}]
    stop: [review]
    start: [ask_rereview]
  - id: request_rereview
    title: {zh: 登记复核申请, en: Re-review requested}
    effect: move
    from: [reviewed]
    to: rereview_requested
    roles: [petition_officer]
    where: [custodian]
    stop: [ask_rereview]
    start: [rereview]
    note: optional
  - id: rereview
    title: {zh: 登记复核意见, en: Re-review}
    effect: move
    from: [rereview_requested]
    to: rereviewed
    roles: [petition_officer, leader]
    where: [custodian]
    fields: [{key: rereview_decision, required: true}, {key: rereview_text, required: true}]
    stop: [rereview]
  - id: implement
    title: {zh: 登记落实情况, en: Carried out}
    effect: move
    from: [replied, reviewed, rereviewed]
    roles: [petition_officer, station_officer]
    where: [custodian, assigned]
    fields: [{key: implemented, value: "true"}]
    note: required
  - id: rate
    title: {zh: 满意度评价, en: Rate}
    effect: rate
    from: [replied, reviewed, rereviewed, closed]
    roles: [petition_officer, duty_officer, village_cadre]
    where: [custodian, reporter]
    fields: [{key: rating, required: true}]
  - id: close
    title: {zh: 办结, en: Close}
    effect: move
    from: [replied, reviewed, rereviewed]
    to: closed
    roles: [petition_officer, leader]
    where: [custodian]
    fields: [{key: close_reason, required: true}, {key: implemented}, {key: retention}]
    holder: custodian
    gate: closing
    stop: [ask_review, ask_rereview]
    note: optional
  - id: lapse
    title: {zh: 逾期未申请复查复核，办结, en: No review asked for in time}
    effect: move
    from: [replied, reviewed]
    to: closed
    roles: [box]
    where: [box]
    fields: [{key: close_reason, value: no_review}]
    holder: custodian
    gate: closing
    stop: [ask_review, ask_rereview]
  - id: archive
    title: {zh: 归档, en: Archive}
    effect: move
    from: [closed, not_accepted]
    to: archived
    roles: [petition_officer]
    where: [custodian]
    fields: [{key: retention, required: true}]

generic:
  version: 2
  start: registered
  roles:
    desk: [petition_officer]
    lead: [leader]
    hands: [station_officer, village_cadre]
    all: [petition_officer, station_officer, village_cadre, grid_member, duty_officer, leader, county_officer]

papers:
  - {id: registration, title: {zh: 信访事项登记表, en: Registration}, template: petition_registration}
  - {id: acceptance, title: {zh: 受理告知书, en: Notice of acceptance}, template: petition_acceptance, states: [accepted, handling]}
  - {id: rejection, title: {zh: 不予受理告知书, en: Notice of non-acceptance}, template: petition_rejection, states: [not_accepted]}
  - {id: extension, title: {zh: 延期办理告知书, en: Notice of extension}, template: petition_extension, states: [accepted, handling]}
  - {id: opinion, title: {zh: 处理意见书, en: Opinion}, template: petition_opinion, states: [replied, closed, archived]}
  - {id: review, title: {zh: 复查意见书, en: Review opinion}, template: petition_review, states: [reviewed]}
  - {id: rereview, title: {zh: 复核意见书, en: Re-review opinion}, template: petition_rereview, states: [rereviewed]}

columns: [number, title, channel, class, state, holder, created, due]
heading: [class, channel, village]
search:
  type: type
  outcome: decision
  names: [petitioners/*/name, respondent]
  hashes: [petitioners/*/idcard, petitioners/*/phone]
  text: [title, content, claims, reply, external_number]
restricted: {field: class, in: [accusation]}
alarms:
  - {step: receive, reason: group_petition, level: 2, when: {items: petitioners, count: 5}}
  - {step: receive, reason: emergency, level: 1, when: {field: urgency, in: [emergency]}} # art. 25: major and urgent matters at once
