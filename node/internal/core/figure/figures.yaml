# The figures of the release. The manual's page on figures has the keys; the columns of
# the monthly table of disputes stand behind these as dispute_<column>.
figures:
  - id: reported
    title: {zh: 新增, en: Reported}
    says: {zh: 登记的事项；导入的按其发生日期, en: Matters that were entered; imported ones on their own day}
    at: reported
    who: reporter
    by: [village, grid, type, topic, spot, source, village_topic]
  - id: happened
    title: {zh: 发生时段, en: When it happens}
    says: {zh: 按发生时间，未填的按登记时间, en: "By when it happened, else by when it was entered"}
    at: occurred
    by: [hour]
  - id: closed
    title: {zh: 办结, en: Closed}
    says:
      zh: 已结束的事项，按结束当天；以后的月份里重办的，原来那次办结照算
      en: Matters on the day on which they ended, even if they were reopened in a later month
    at: closed
    by: [unit, village, grid]
  - id: imported_closed
    title: {zh: 导入的已办结事项, en: Imported as closed}
    says: {zh: 导入时已办结的事项，按台账里最后一个日期, en: "Matters that were imported as closed, on the last date that their register gives"}
    of: closed
    filed: true
  - id: imported_undated
    title: {zh: 导入的无日期事项, en: Imported without a date}
    says: {zh: 导入时没有任何日期的事项，按导入当天, en: "Matters that were imported without any date, on the day of the import"}
    at: undated
  - id: open
    title: {zh: 在办, en: Open}
    says: {zh: 此刻尚未结束的事项，含待核实、待办结的, en: "Matters that have not ended, also those that wait for a check or for closing"}
    at: open
    by: [unit, village, grid]
  - id: overdue
    title: {zh: 超期在办, en: Overdue}
    says:
      zh: 此刻已过期限的在办事项，算在承办单位；报结果后等核实的算在值班室
      en: Open matters past a deadline, with their unit; a late check counts for the centre
    at: due
    by: [unit, village, grid]
    better: less
  - id: emergencies
    title: {zh: 特急在办, en: Emergencies}
    says: {zh: 在办的特急件和应急响应, en: "Open emergencies, and responses that run"}
    of: open
    where: {any: [{field: urgency, in: [emergency]}, {all: [{present: plan}, {present: level}]}]}
  - id: awaiting
    title: {zh: 延期中止待批, en: Ask for more time}
    says: {zh: 已申请延期或中止、尚未决定的事项, en: Requests for more time or a pause that nobody has decided}
    of: open
    where: {not: {rule: nothing_asked/1}}
  - id: open_difficult
    title: {zh: 疑难纠纷, en: Difficult disputes}
    says:
      zh: 尚未调成的纠纷中定为疑难、重大或重点的，有预警的，已上报激化风险的，以及调解两次仍未调成的
      en: Unsettled disputes that are marked as difficult, major or important, have a warning or a reported risk, or had two sessions
    of: open
    kinds: [mediation, event]
    where:
      all:
        - state: [registered, reported, accepted, assigned, dispatched, in_progress, mediating, suspended, breached]
        - any: [{present: committee}, {field: type, in: ["02"]}, {present: dispute_type}]
        - any:
            - {field: difficulty, in: [difficult, major]}
            - {field: important, in: ["true"]}
            - {field: escalated, in: ["true"]}
            - {present: warning}
            - {present: sessions/1/result}
  - id: open_supervised
    title: {zh: 督办在办, en: Supervised and open}
    says: {zh: 被限期答复督办、尚未结束的事项, en: Open matters with a card that demanded an answer}
    of: open
    supervised: true
    by: [unit]
  - id: closed_supervised
    title: {zh: 督办办结, en: Supervised and closed}
    says: {zh: 被限期答复督办的事项，按结束当天, en: "Matters with a card that demanded an answer, on the day on which they ended"}
    of: closed
    supervised: true
    by: [unit]

  - id: deadlines
    title: {zh: 到期环节, en: Deadlines}
    says: {zh: 已完成或已到期的限时环节，算在当时的承办单位, en: "Deadlines met or missed, with whoever had the matter then"}
    at: deadline
  - id: kept
    title: {zh: 按期完成, en: Met}
    says: {zh: 期限内完成的环节，按完成当天, en: "Deadlines that were met, on that day"}
    at: kept
  - id: missed
    title: {zh: 超期次数, en: Missed}
    says:
      zh: 到期未完成的环节，按到期当天，算在当时的承办单位；以后办完或延期也不撤销
      en: Deadlines that were missed, on that day and with whoever had the matter then, whatever was done later
    at: missed
    better: less
  - id: excused
    title: {zh: 不算单位的超期, en: Counted for no unit}
    says:
      zh: 到期时正等别人接收、协办或批准，或到手时期限已所剩不足五分之一
      en: Missed while waiting for another to take over, help or approve, or received with less than a fifth of the time left
    at: excused
  - id: on_time
    title: {zh: 按期率, en: On time}
    says:
      zh: 按期完成 ÷ 到期环节，含超期仍未办结的；一件事的受理、签收、办理、核实各算一个环节
      en: Met ÷ deadlines, also overdue ones that are still open; accepting, signing for, handling and checking each count as one
    part: kept
    whole: deadlines
    better: more

  - id: resolved
    title: {zh: 报结, en: Resolved}
    says: {zh: 承办单位报了结果的事件, en: Events that a unit reported as resolved}
    kinds: [event]
    at: step
    steps: [resolved, self_resolved]
  - id: redone
    title: {zh: 发回重办, en: Sent back}
    says: {zh: 报结后被发回重办的事件，按发回当天, en: "Resolved events that were sent back, on the day of sending back"}
    of: resolved
    passed: [resolved, self_resolved]
    steps: [reopen, call_back, outer_returned]
  - id: redo_rate
    title: {zh: 发回重办率, en: Share sent back}
    says: {zh: 发回重办 ÷ 报结, en: Sent back ÷ resolved}
    part: redone
    whole: resolved
    better: less
  - id: verified
    title: {zh: 核实的上报, en: Verified reports}
    says: {zh: 经上报人以外的人核实的事件和隐患, en: Events and hazards that somebody other than the reporter verified}
    kinds: [event, hazard]
    at: step
    steps: [verify, pass]
    second: true
    who: reporter
    where: {state: [verified, closed, archived]}

  - id: requests
    title: {zh: 应回复的诉求, en: Requests to answer}
    says:
      zh: 信访件和群众经网络、热线、电话、窗口反映的事件，从答复、办结、备案或超期时算起
      en: Petitions, and events that citizens brought themselves, from when they were answered, closed or filed, or became late
    kinds: [event, petition]
    at: settled
    steps: [reply, resolved, self_resolved, file_only]
    where: {any: [{present: channel}, {field: source, in: [public, web, hotline, phone, window]}]}
    unless: [import, withdrawn, rejected, not_accepted, outer_ended]
  - id: replied
    title: {zh: 已回复, en: Answered}
    says:
      zh: 群众诉求中答复已送到反映人，或记有电话、当面告知的；超期后拖过月底的不算
      en: Requests whose answer was delivered, or given in a recorded call, unless a month ended while they were late
    of: requests
    passed: [reply, resolved, self_resolved, file_only]
    told: true
  - id: promised
    title: {zh: 应落实, en: To carry out}
    says:
      zh: 已回复的诉求，按核实、登记落实或办结当天；不含只作解释或不予支持的信访
      en: Answered requests on the day on which they were checked, carried out or closed, but for petitions that were not granted
    of: replied
    steps: [verified, reopen, implement, closed]
    where: {not: {field: decision, in: [explain, refuse]}}
  - id: implemented
    title: {zh: 已落实, en: Carried out}
    says: {zh: 应落实的诉求中经核实且未注明未化解的，或已登记落实的, en: "Of these, what was verified as solved, or noted as carried out"}
    of: promised
    where:
      any:
        - {field: implemented, in: ["true"]}
        - all: [{absent: channel}, {state: [verified, closed, archived]}, {not: {field: solved, in: ["false"]}}]
  - id: rated
    title: {zh: 已评价, en: Rated}
    says:
      zh: 群众对诉求的评价，按评价当天；归并的每位反映人各算一次，不含无法联系
      en: Ratings of requests on the day on which they were given, also those of merged reporters
    kinds: [event, petition]
    at: rated
    where:
      all:
        - {field: rating, in: [satisfied, fair, dissatisfied]}
        - any: [{present: channel}, {field: source, in: [public, web, hotline, phone, window]}, {field: followed, in: ["true"]}]
    unless: [import]
  - id: satisfied
    title: {zh: 满意, en: Satisfied}
    says: {zh: 评价为满意或基本满意的, en: Rated as satisfied or fair}
    of: rated
    where: {field: rating, in: [satisfied, fair]}
  - id: reply_rate
    title: {zh: 回复率, en: Answer rate}
    says: {zh: 已回复 ÷ 应回复；期限内还在办的不算, en: Answered ÷ to answer; what is still in time does not count}
    part: replied
    whole: requests
    better: more
  - id: implement_rate
    title: {zh: 答复兑现率, en: Follow-through}
    says: {zh: 答复群众的事有多少真正办到：已落实 ÷ 应落实, en: Carried out ÷ to carry out}
    part: implemented
    whole: promised
    better: more
  - id: satisfaction
    title: {zh: 满意率, en: Satisfaction}
    says: {zh: 满意 ÷ 已评价, en: Satisfied ÷ rated}
    part: satisfied
    whole: rated
    better: more

  - id: tickets_due
    title: {zh: 到期工单, en: Tickets due}
    says: {zh: 已回复或已到回复期限的 12345 工单, en: "12345 tickets that were answered, or whose answer fell due"}
    kinds: [event]
    at: deadline
    clocks: [outer]
    where: {field: source, in: [hotline]}
  - id: tickets_kept
    title: {zh: 按期回复, en: Answered in time}
    says: {zh: 在热线要求的期限内回复的 12345 工单, en: 12345 tickets that were answered by the hotline's deadline}
    kinds: [event]
    at: kept
    clocks: [outer]
    where: {field: source, in: [hotline]}
  - id: tickets_on_time
    title: {zh: 12345 按期率, en: 12345 on time}
    says: {zh: 按期回复 ÷ 到期工单；没有回复期限的不算, en: Answered in time ÷ tickets due; those without a deadline do not count}
    part: tickets_kept
    whole: tickets_due
    better: more
  - id: tickets_rated
    title: {zh: 已评价工单, en: Tickets rated}
    says: {zh: 群众对 12345 工单的评价，按评价当天, en: "Ratings of 12345 tickets, on the day on which they were given"}
    of: rated
    kinds: [event]
    where: {field: source, in: [hotline]}
  - id: tickets_satisfied
    title: {zh: 满意工单, en: Tickets satisfied}
    says: {zh: 12345 工单中评价为满意或基本满意的, en: 12345 tickets rated as satisfied or fair}
    of: tickets_rated
    where: {field: rating, in: [satisfied, fair]}
  - id: tickets_satisfaction
    title: {zh: 12345 满意率, en: 12345 satisfaction}
    says: {zh: 满意工单 ÷ 已评价工单, en: Tickets satisfied ÷ tickets rated}
    part: tickets_satisfied
    whole: tickets_rated
    better: more

  - id: hazards
    title: {zh: 应整改隐患, en: Hazards to put right}
    says: {zh: 隐患，从复查或超期时算起；不含移送执法的, en: "Hazards, from when they were rechecked or became late; not those referred"}
    kinds: [hazard]
    at: settled
    steps: [pass, fail]
    unless: [dropped, referred]
  - id: rectified
    title: {zh: 已整改, en: Put right}
    says:
      zh: 应整改的隐患中到当月月底已整改、复查未被退回的
      en: Hazards that, by the end of that month, were put right and had not failed their last recheck
    of: hazards
    where: {state: [rectified, closed]}
  - id: rectify_rate
    title: {zh: 隐患整改率, en: Hazards put right}
    says: {zh: 已整改 ÷ 应整改, en: Put right ÷ to put right}
    part: rectified
    whole: hazards
    better: more

  - id: quarrels
    title: {zh: 矛盾纠纷类事件, en: Events about disputes}
    says: {zh: 矛盾劝解类或填有纠纷类别的事件，按发生时间, en: "Events about a dispute, by when they happened"}
    kinds: [event]
    at: occurred
    where: {any: [{field: type, in: ["02"]}, {present: dispute_type}]}
    by: [village, hour]
  - id: performance_unknown
    title: {zh: 履行情况不明, en: Performance unknown}
    says: {zh: 导入的调解成功案件中没有履行完毕日期的, en: Agreements that were imported without a date of performance}
    of: dispute_success
    filed: true
    where: {absent: performed_on}
  - id: confirmation_unknown
    title: {zh: 司法确认情况不明, en: Confirmation unknown}
    says: {zh: 导入的调解成功案件中没有司法确认日期的, en: Agreements that were imported without a date of confirmation by a court}
    of: dispute_success
    filed: true
    where: {absent: confirmed_on}
  - id: amount_unknown
    title: {zh: 协议金额不明, en: Amount unknown}
    says: {zh: 导入的调解成功案件中没有协议金额的, en: Agreements that were imported without an amount}
    of: dispute_success
    filed: true
    where: {absent: agreed_amount}
  - id: mediation_success
    title: {zh: 调解成功率, en: Mediation success}
    says: {zh: 调解成功 ÷ 调解数, en: Agreed ÷ mediated}
    part: dispute_success
    whole: dispute_mediated
    better: more
