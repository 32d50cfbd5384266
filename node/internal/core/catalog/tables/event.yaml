# Events: types of the Zhejiang platform, the six business lines of the
# township, and what people choose while working on one.
tables:
  - id: event_type
    title: {zh: 事件大类, en: Event type}
    codes:
      - {code: "01", zh: 民生服务, en: Livelihood service}
      - {code: "02", zh: 矛盾劝解, en: Dispute persuasion, note: {zh: 请填写事件规模, en: Give the scale.}}
      - {code: "03", zh: 参与治安防控, en: Public order and prevention}
      - {code: "04", zh: 参与特殊人群服务管理, en: Service for special groups,
          note: {zh: 只记事项，不建人员名单, en: Record the matter; keep no list of persons.}}
      - {code: "05", zh: 社情民意收集, en: Public sentiment and opinion}
      - {code: "06", zh: 政策法律宣传, en: Policy and law publicity}
      - {code: "07", zh: 突发事件报告, en: Emergency report, note: {zh: 请填写事件规模，并立即电话报告值班室, en: Give the scale and phone the duty room at once.}}
      - {code: "99", zh: 其他, en: Other}
  - id: business_line
    title: {zh: 业务条线, en: Business line}
    codes:
      - {code: dispute, zh: 矛盾纠纷, en: Disputes}
      - {code: hazard, zh: 安全隐患, en: Safety hazards}
      - {code: livelihood, zh: 民生需求, en: Livelihood needs}
      - {code: appeal, zh: 群众诉求, en: Appeals of the public}
      - {code: service, zh: 便民服务, en: Convenience services}
      - {code: enforcement, zh: 综合执法, en: Comprehensive enforcement}
  - id: event_scale
    title: {zh: 事件规模, en: Scale}
    codes:
      - {code: "01", zh: 个体性事件, en: Individual}
      - {code: "02", zh: 一般群体性事件, en: Ordinary group}
      - {code: "03", zh: 重大群体性事件, en: Major group}
  - id: event_grade
    title: {zh: 事件级别, en: Grade}
    codes:
      - {code: "04", zh: 一般, en: Ordinary}
      - {code: "03", zh: 较大, en: Considerable}
      - {code: "02", zh: 重大, en: Major}
      - {code: "01", zh: 特别重大, en: Extraordinary}
  - id: event_nature
    title: {zh: 事件性质, en: Nature}
    codes:
      - {code: "01", zh: 治安, en: Public order}
      - {code: "02", zh: 刑事, en: Criminal}
      - {code: "03", zh: 民商事, en: Civil and commercial}
      - {code: "04", zh: 行政, en: Administrative}
      - {code: "99", zh: 其他, en: Other}
  - id: event_source
    title: {zh: 事件来源, en: Source}
    codes:
      - {code: grid, zh: 网格员巡查, en: Grid patrol}
      - {code: public, zh: 群众上报, en: Reported by the public}
      - {code: window, zh: 窗口接待, en: Service window}
      - {code: phone, zh: 电话, en: Telephone}
      - {code: hotline, zh: 12345 热线, en: 12345 hotline}
      - {code: police, zh: 110 移交, en: Handed over by 110}
      - {code: web, zh: 网络问政, en: Online consultation}
      - {code: iot, zh: 物联网感知, en: Sensor}
      - {code: video, zh: 视频巡查, en: Video patrol}
      - {code: superior, zh: 上级指示, en: Instruction from above}
      - {code: department, zh: 部门移送, en: Referred by a department}
      - {code: campaign, zh: 专项排查, en: Campaign}
      - {code: import, zh: 历史导入, en: Imported, hidden: true}
      - {code: other, zh: 其他, en: Other}
  - id: urgency
    title: {zh: 紧急程度, en: Urgency}
    codes:
      - {code: normal, zh: 一般, en: Normal}
      - {code: urgent, zh: 紧急, en: Urgent}
      - {code: emergency, zh: 特急, en: Emergency, note: {zh: 涉及生命、火情、群体聚集, en: "Life, fire or crowds."}}
      - {code: online, zh: 网络问政, en: Online consultation, note: {zh: 3 小时响应、48 小时办结, en: Answer in 3 hours and finish in 48.}}
      - {code: low, zh: 缓办, en: Low}
  - id: resolution_method
    title: {zh: 化解方式, en: Resolution method}
    codes:
      - {code: "01", zh: 人民调解, en: People's mediation}
      - {code: "02", zh: 行政调解, en: Administrative mediation}
      - {code: "03", zh: 司法调解, en: Judicial mediation}
      - {code: "04", zh: 仲裁, en: Arbitration}
      - {code: "05", zh: 行政裁决或复议, en: Administrative ruling or reconsideration}
      - {code: "06", zh: 诉讼, en: Litigation}
      - {code: "07", zh: 信访办理, en: Petition handling}
      - {code: "08", zh: 当事人和解, en: Settlement between the parties}
      - {code: "09", zh: 现场处置, en: Dealt with on the spot}
      - {code: "10", zh: 部门办理, en: Handled by a department}
      - {code: "99", zh: 其他, en: Other}
  - id: rating
    title: {zh: 满意度, en: Satisfaction}
    codes:
      - {code: satisfied, zh: 满意, en: Satisfied}
      - {code: fair, zh: 基本满意, en: Fairly satisfied}
      - {code: dissatisfied, zh: 不满意, en: Dissatisfied}
      - {code: unreachable, zh: 无法联系, en: Not reachable}
  - id: warning_level
    title: {zh: 预警等级, en: Warning level}
    codes:
      - {code: "1", zh: 一级（红色）, en: Level 1 (red)}
      - {code: "2", zh: 二级（橙色）, en: Level 2 (orange)}
      - {code: "3", zh: 三级（黄色）, en: Level 3 (yellow)}
      - {code: "4", zh: 四级（蓝色）, en: Level 4 (blue)}
  - id: restricted_reason
    title: {zh: 限制知悉原因, en: Reason for restriction}
    codes:
      - {code: minor, zh: 涉及未成年人, en: Concerns a minor}
      - {code: domestic_violence, zh: 涉及家庭暴力, en: Concerns domestic violence}
      - {code: sexual, zh: 涉及性侵害, en: Concerns sexual offences}
      - {code: informer, zh: 涉及举报人, en: Concerns an informer}
  - id: retention
    title: {zh: 保管期限, en: Retention}
    codes:
      - {code: y5, zh: 5 年, en: 5 years}
      - {code: y10, zh: 10 年, en: 10 years}
      - {code: y30, zh: 30 年, en: 30 years}
      - {code: permanent, zh: 永久, en: Permanent}
  - id: relation
    title: {zh: 关联关系, en: Relation}
    codes:
      - {code: same, zh: 同一事项, en: Same matter}
      - {code: repeat, zh: 重复反映, en: Repeated}
      - {code: follows, zh: 由其引起, en: Follows from}
      - {code: causes, zh: 引出, en: Gave rise to}
      - {code: review, zh: 复查, en: Review of}
      - {code: rereview, zh: 复核, en: Re-review of}
      - {code: handover, zh: 交接事项, en: Item handed over}
      - {code: source, zh: 告警来源, en: Source of the alarm}
      - {code: public, zh: 向群众公开的事项, en: Told to the public}
      - {code: published, zh: 给群众的公告, en: Notice to the public}
      - {code: addition, zh: 补充的原件, en: Added to, hidden: true}
      - {code: same_number, zh: 工单编号相同的另一件, en: Another ticket with this number, hidden: true}
      - {code: converted_from, zh: 由其转来, en: Converted from, hidden: true}
      - {code: converted_to, zh: 转办为, en: Converted to, hidden: true}
      - {code: warning, zh: 预警的事件, en: Warning about, hidden: true}
      - {code: split_from, zh: 由其拆分, en: Split from, hidden: true}
      - {code: split_to, zh: 拆分出, en: Split off, hidden: true}
      - {code: other, zh: 其他, en: Other}
  - id: agreement_mark # what a step of a mediation case does to its agreement
    title: {zh: 协议标记, en: Mark of an agreement}
    codes:
      - {code: correction_signed, zh: 更正后的协议已签字盖章, en: Corrected agreement signed and sealed}
      - {code: correction_dropped, zh: 放弃更正稿, en: Draft of the correction dropped}
      - {code: sign_again, zh: 新协议待签字, en: The new agreement awaits signatures}
      - {code: payment, zh: 登记付款, en: Payment recorded}
      - {code: balance, zh: 更新履行进度, en: Performance updated}
  - id: step_mark # what a note or a restatement stands for, where a kind has no step for it
    title: {zh: 标记, en: Mark}
    codes:
      - {code: hold_lifted, zh: 解除保密, en: Hold lifted}
      - {code: reporter, zh: 反映人信息, en: About the reporter}
      - {code: reporter_released, zh: 提供反映人信息, en: Reporter released}
      - {code: level_rose, zh: 来源报来更高的等级, en: The source reports a higher level}
      - {code: level_followed, zh: 随预警等级更新, en: Updated with the warning level}
      - {code: evacuated, zh: 按逐户勾选更新已转移人数, en: Counted from the evacuation lists}
      - {code: facts_carried, zh: 带入事件的情况, en: Facts carried over from the event}
      - {code: called_again, zh: 再次来电, en: Called again}
      - {code: rated, zh: 群众送来评价, en: The citizen sent a rating}
      - {code: joined, zh: 已转入原件, en: Added to its matter}
      - {code: on_wall, zh: 上墙, en: Shown on the wall}
      - {code: off_wall, zh: 撤下大屏, en: Taken off the wall}
      - {code: retention_kept, zh: 鉴定后继续保存, en: Kept after the review}
      - {code: held, zh: 像是举报，先按保密处理, en: "Held, because it reads as an accusation"}
      - {code: card_answered, zh: 答复督办, en: Answer the card}
      - {code: review_overruled, zh: 改按上级的意见记载, en: "Replaced by the county's decision"}
      - {code: warning_state, zh: 预警有变化, en: The warning changed}
      - {code: warning_before, zh: 此前的预警内容, en: The warning until now}
      - {code: urgency_merged, zh: 随并入的事项提高紧急程度, en: Urgency raised by a merged matter}
      - {code: notable_opinion, zh: 乡贤意见, en: Opinion of a notable}
      - {code: digest_released, zh: 审阅并共享摘要, en: Digest read and released}
      - {code: wording, zh: 值班室转述, en: "The desk's wording"}
      - {code: files_given, zh: 提供附件, en: Give the attachments}
      - {code: remark, zh: 转办时的留言, en: Message with the conversion}
      - {code: dossier_passed, zh: 卷宗评查, en: Dossier checked}
      - {code: interim_answer, zh: 阶段性答复, en: Interim answer}
      - {code: split_to, zh: 拆分诉求, en: Demand split off}
      - {code: converted_alongside, zh: 转办，本件照常办理, en: "Converted, and still at work"}
      - {code: joined_by, zh: 另有一件反映同一件事, en: Another matter is about the same}
      - {code: conversion_ended, zh: 撤回转办, en: Conversion taken back}
      - {code: successor_outcome, zh: 转办件的结果, en: Outcome of the successor}
      - {code: ticket_twin, zh: 同一单号收到两次, en: Ticket received twice}
      - {code: ticket_keeps, zh: 本件照常答复, en: Answer this one}
      - {code: ticket_yields, zh: 由另一件答复, en: Let the other answer}
      - {code: digest_withheld, zh: 不共享摘要, en: Digest withheld}
      - {code: digest_title, zh: 修改摘要：案件名称, en: "Digest corrected: title"}
      - {code: digest_facts, zh: 修改摘要：纠纷事实, en: "Digest corrected: facts"}
      - {code: digest_terms, zh: 修改摘要：协议内容, en: "Digest corrected: terms"}
