# 个人信息申请: somebody asks to see, correct or erase what this tenant holds about them (个人信息保护法第四十五条至第五十条).
# What a leader decided is the input of the step "review". It names records and keeps none of their content.
id: data_request
version: 1
level: 2
title: {zh: 个人信息申请, en: Personal data request}
family: event
number: {step: receive, pattern: "{abbr}个信〔{year}〕{seq:3}号", per: [year]}

tables:
  - id: data_request_type
    title: {zh: 申请事项, en: Request}
    codes:
      - {code: see, zh: 查阅本人信息, en: See own data}
      - {code: correct, zh: 更正本人信息, en: Correct own data}
      - {code: erase, zh: 删除本人信息, en: Erase own data}
  - id: data_request_proof
    title: {zh: 核验方式, en: Proof}
    codes:
      - {code: in_person, zh: 本人出示身份证件, en: The person showed an identity document}
      - {code: guardian, zh: 监护人出示证件和监护证明, en: A guardian showed proof of guardianship}
      - {code: agent, zh: 代理人出示双方证件和委托书, en: An agent showed both documents and a mandate}
      - {code: relative, zh: 死者近亲属出示证件和关系证明, en: A close relative of the deceased showed proof}
  - id: data_request_refusal
    title: {zh: 不予办理的原因, en: Reason to refuse}
    codes:
      - {code: identity, zh: 不能确认申请人的身份, en: The identity could not be confirmed}
      - {code: duty, zh: 将妨碍履行法定职责, en: It would obstruct a statutory duty}
      - {code: law, zh: 法律、行政法规另有规定, en: A law provides otherwise}
      - {code: repeated, zh: 重复申请且情况没有变化, en: It was answered and nothing has changed}
  - id: data_request_way
    title: {zh: 送达方式, en: Delivery}
    codes:
      - {code: by_hand, zh: 当面交付, en: By hand}
      - {code: by_post, zh: 邮寄, en: By post}

fields:
  - {key: reporter_name, title: {zh: 本人姓名, en: Name of the person}, type: text, sensitivity: identity, mask: name, min: 2, max: 40,
      required: true}
  - {key: idcard, title: {zh: 身份证号, en: ID card}, type: text, sensitivity: identity, mask: idcard, max: 18, required: true}
  - {key: reporter_phone, title: {zh: 本人电话, en: Telephone}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: former_phone, title: {zh: 曾用电话, en: Former telephone}, type: text, sensitivity: identity, mask: phone, max: 20}
  - {key: type, title: {zh: 申请事项, en: Request}, type: code, table: data_request_type, required: true}
  - {key: content, title: {zh: 具体要求, en: What is asked}, type: text, sensitivity: team, max: 2000, lines: 3}

states:
  - {id: received, title: {zh: 待核验身份, en: Identity to be checked}, tone: active}
  - {id: verified, title: {zh: 待审核, en: To be reviewed}, tone: active}
  - {id: reviewed, title: {zh: 待答复, en: To be answered}, tone: active}
  - {id: refused, title: {zh: 不予办理, en: Refused}, closed: true, tone: bad}
  - {id: withdrawn, title: {zh: 已撤回, en: Withdrawn}, closed: true, tone: neutral}
  - {id: answered, title: {zh: 已答复, en: Answered}, closed: true, tone: good}

profiles:
  - id: data_request_answer
    title: {zh: 答复期限, en: Answer}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 15wd, warn: 60%, yellow: 100%, red: +1wd}
clocks:
  - {id: answer, title: {zh: 答复, en: Answer}, profile: data_request_answer, cards: true}

steps:
  - id: receive
    title: {zh: 登记申请, en: Take the request}
    effect: create
    to: received
    roles: [duty_officer, county_officer, leader]
    holder: custodian
    start: [answer]
  # Whom the request is about cannot change once the identity has been checked.
  - id: amend
    title: {zh: 更正, en: Amend}
    effect: amend
    from: [received]
    roles: [duty_officer, county_officer, leader]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 更正原因, en: Reason}, type: code, table: amend_reason, required: true}
    note: optional
  - id: verify
    title: {zh: 核验身份, en: Check the identity}
    effect: move
    from: [received]
    to: verified
    roles: [duty_officer, county_officer, leader]
    where: [custodian]
    inputs:
      - {key: proof, title: {zh: 核验方式, en: Proof}, type: code, table: data_request_proof, required: true}
    note: optional
  - id: review
    title: {zh: 查找并审核, en: Find and review}
    effect: move
    from: [verified, reviewed]
    to: reviewed
    roles: [leader]
    where: [custodian]
    inputs: # One JSON text, which continues in the next input when it is too long for one.
      - {key: decided, title: {zh: 审核结果（须在电脑上审核）, en: Decisions (made on a PC)}, type: text, sensitivity: secret, max: 10000,
          required: true}
      - {key: decided_2, title: {zh: 审核结果（续）, en: Further decisions}, type: text, sensitivity: secret, max: 10000}
      - {key: decided_3, title: {zh: 审核结果（续）, en: Further decisions}, type: text, sensitivity: secret, max: 10000}
      - {key: decided_4, title: {zh: 审核结果（续）, en: Further decisions}, type: text, sensitivity: secret, max: 10000}
      - {key: decided_5, title: {zh: 审核结果（续）, en: Further decisions}, type: text, sensitivity: secret, max: 10000}
  - id: deliver
    title: {zh: 送达答复, en: Deliver the answer}
    effect: move
    from: [reviewed]
    to: answered
    roles: [duty_officer, county_officer, leader]
    where: [custodian]
    inputs:
      - {key: way, title: {zh: 送达方式, en: Delivery}, type: code, table: data_request_way, required: true}
    stop: [answer]
    note: optional
  - id: decline
    title: {zh: 不予办理, en: Refuse}
    effect: move
    from: [received, verified]
    to: refused
    roles: [duty_officer, county_officer, leader]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 不予办理的原因, en: Reason}, type: code, table: data_request_refusal, required: true}
    stop: [answer]
    note: required
  - id: withdraw
    title: {zh: 申请人撤回, en: Withdrawn by the person}
    effect: move
    from: [received, verified]
    to: withdrawn
    roles: [duty_officer, county_officer, leader]
    where: [custodian]
    stop: [answer]
    note: optional
  - id: erase
    title: {zh: 清除个人信息, en: Erase}
    effect: erase
    from: ["*"]
    roles: [leader]
    where: [custodian]
    inputs:
      - {key: reason, title: {zh: 清除原因, en: Reason}, type: code, table: erase_reason, required: true}
    note: required
  - id: purge
    title: {zh: 到期自动清除, en: Erased when its time was over}
    effect: erase
    from: [refused, withdrawn, answered]
    roles: [box]

generic:
  version: 2
  steps: [note, attach, instruct, urge, card, lift_card, adopt, restate, renumber]
  roles:
    desk: [duty_officer, county_officer]
    lead: [leader]
    hands: []
    all: [duty_officer, leader, county_officer]

columns: [number, type, state, created, due]
heading: [type]
# The search index holds words in clear, and the request outlives what it erased. So only its keyed numbers are indexed.
search:
  type: type
  hashes: [idcard, reporter_phone]
