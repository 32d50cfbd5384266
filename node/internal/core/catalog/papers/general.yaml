# Printable forms. A form is a list of blocks; words in
# braces are replaced:
#
#   {title}                          a field of the record
#   {doc.terms}                      a value of the dossier document printed
#   {parties[role=applicant]/name}   of the items of a group that match
#   {parties/name}                   of all items
#   {$number} {$organisation} {$holder} {$unit} {$reporter} {$state} {$kind} {$today}
#
# A form is a draft (watermark) until its document is filed or its matter
# closed. A letter leaves the house while the matter runs and is none. What is for
# citizens informs them about their data （个人信息保护法第十七条）.
- id: event_sheet
  title: {zh: 事件处理单, en: Event sheet}
  blocks:
    - table: [[title], [type, urgency], [line, source], [occurred_at, village], [place, people_count], [scale, grade],
        [reporter_name, reporter_phone], [external_number, responsible]]
    - value: content
    - group: people
      columns: [name, phone, address, remark]
    - value: result
    - table: [[$unit], [method, solved], [rating, retention]]
    - steps: true
    - sign: [承办人, 审核人, 负责人]
- id: dispatch_order
  title: {zh: 交办单, en: Dispatch order}
  letter: true
  for_unit: true
  blocks:
    - plain: "{$holder}："
    - text: 现将“{title}”（{$number}）交由你单位办理。该事项属{type}，紧急程度为{urgency}，发生于{village}{place}。请按时限签收、办理并反馈结果；不属于你单位职责的，请在一个工作日内说明理由退回。
    - value: content
    - clocks: true
    - seal: "{$organisation}综治中心"
    - sign: [签收人, 签收时间]
- id: incident_sheet
  title: {zh: 应急处置记录, en: Incident record}
  blocks:
    - table: [[title], [plan, level], [village, expected]]
    - value: content
    - group: tasks
      columns: [task, who, due_at, done_at]
    - group: resources
      columns: [kind, name, place, phone]
    - value: result
    - steps: true
    - sign: [记录人, 带班领导]
- id: supervision_notice
  title: {zh: 督办通知书, en: Supervision notice}
  letter: true
  for_unit: true
  blocks:
    - plain: "{$holder}："
    - text: 你单位承办的“{title}”（{$number}）现处于“{$state}”，办理时限情况如下。请立即采取措施，并在收到本通知后书面反馈办理进展和未按期办结的原因。
    - clocks: true
    - cards: true
    - seal: "{$organisation}综治中心"
    - sign: [签收人, 签收时间]

- id: hazard_notice
  title: {zh: 隐患整改通知书, en: Rectification notice}
  letter: true
  blocks:
    - plain: "{unit}："
    - text: 经{inspected_at}现场检查，发现你单位（场所）存在“{title}”（{$number}），类别为{type}，级别为{grade}，具体情况如下：
    - value: content
    - text: 请于{rectify_by}前按下列要求整改完毕，整改期间应采取措施确保安全，并将整改情况书面反馈；逾期不整改的，依法移送处理。
    - value: measures
    - seal: "{$organisation}"
    - sign: [被检查单位签收, 检查人]
- id: hazard_recheck
  title: {zh: 整改复查意见书, en: Recheck opinion}
  letter: true
  blocks:
    - plain: "{unit}："
    - text: 对你单位（场所）“{title}”（{$number}）的整改情况进行了复查，复查结果为：{recheck}。
    - value: result
    - seal: "{$organisation}"
    - sign: [被检查单位签收, 复查人]

- id: errand_receipt
  title: {zh: 代办收件回执, en: Receipt for papers}
  letter: true
  informs: true
  blocks:
    - plain: "{reporter_name}："
    - text: 您委托代办的“{title}”（{$number}）已经收件，由{proxy_point}{agent}代办，联系电话{agent_phone}。收到下列原件，办好后连同结果一并交还：
    - group: papers
      columns: [name]
    - text: 代办不收取费用。
    - seal: "{$organisation}"
    - sign: [申请人, 代办员]

- id: legal_aid_form
  title: {zh: 法律援助申请表, en: Application for legal aid}
  letter: true
  informs: true
  blocks:
    - table: [[reporter_name, reporter_phone], [reporter_idcard, village], [type, channel]]
    - value: content
    - value: hardship
    - text: 本表由司法所初审，转送县法律援助中心决定。
    - sign: [申请人, 初审人]
- id: admission_sheet
  title: {zh: 网格事项准入通知单, en: Admission}
  needs: decision
  letter: true
  blocks:
    - plain: "{unit}："
    - text: 你单位申请由网格员承担的“{title}”，经审核：{decision}。
    - value: limits
    - table: [[times, minutes], [until, grids]]
    - value: reason
    - text: 到期自动结束。没有列入准入清单的工作，网格员可以不承担。
    - seal: "{$organisation}"
- id: project_sheet
  title: {zh: 项目任务书, en: Project sheet}
  letter: true
  blocks:
    - table: [[title], [type, village], [$unit, staff], [budget, funds]]
    - value: content
    - heading: 节点
    - group: milestones
      columns: [name, due_on, who, done_on]
    - value: result
    - sign: [牵头单位, 分管领导]
- id: self_check_sheet
  title: {zh: 中心“四有”自查表, en: Self-check of the centre}
  letter: true
  blocks:
    - table: [[room], [desks], [screen], [power], [staff], [nights], [rules], [drill]]
    - value: content
    - heading: 补齐任务
    - group: milestones
      columns: [name, due_on, who, done_on]
    - sign: [自查人, 分管领导]
- id: public_reply
  title: {zh: 情况说明, en: Statement}
  needs: reply
  letter: true
  blocks:
    - heading: "{title}"
    - value: reply
    - seal: "{$organisation}"
- id: covenant_sheet
  title: {zh: 村规民约, en: Covenant of a village}
  letter: true
  blocks:
    - heading: "{title}"
    - value: content
    - text: 本约于{passed_on}经会议表决通过，到会{present}人，同意{agreed}人。
    - value: meeting
    - seal: "{village}"

- id: notice_sheet
  title: {zh: 通知, en: Notice}
  letter: true
  blocks:
    - heading: "{title}"
    - value: content
    - text: 反馈期限：{answer_by}。
    - seal: "{$organisation}"
    - copies: true
- id: handover_sheet
  title: {zh: 值班交接记录, en: Handover record}
  blocks:
    - table: [[date, slot], [start, end], [leader, phone], [assigned], [open_items, open_alarms], [equipment_ok, check_result]]
    - value: summary
    - handed: true
    - steps: true
    - sign: [交班人, 接班人, 带班领导]
- id: duty_sheet
  title: {zh: 值班日志, en: Duty log}
  blocks:
    - table: [[kind, happened_at], [from_unit, from_name], [from_phone, urgency], [village]]
    - value: content
    - value: action
    - steps: true
    - sign: [值班员, 带班领导]
