# Duty, alarms, notices, hazards.
tables:
  - id: shift_slot
    title: {zh: 班次, en: Shift}
    codes:
      - {code: day, zh: 白班 (08:00—17:00), en: "Day (08:00-17:00)"}
      - {code: night, zh: 夜班 （17:00—次日 08:00）, en: "Night (17:00-08:00)"}
      - {code: full, zh: 全天 （08:30—次日 08:30）, en: "Whole day (08:30-08:30)"}
      - {code: extra, zh: 加强值班, en: Reinforced}
  - id: duty_log_kind
    title: {zh: 值班记录类别, en: Kind of entry}
    codes:
      - {code: call, zh: 来电, en: Call}
      - {code: visit, zh: 来访, en: Visit}
      - {code: document, zh: 来文, en: Document}
      - {code: patrol, zh: 巡查, en: Patrol}
      - {code: incident, zh: 突发事件, en: Incident}
      - {code: instruction, zh: 领导指示, en: Instruction}
      - {code: check, zh: 查岗, en: Check of the post}
      - {code: zero, zh: 零报告, en: Nothing to report}
      - {code: other, zh: 其他, en: Other}
  - id: duty_check_result
    title: {zh: 查岗结果, en: Result of the check}
    codes:
      - {code: on_post, zh: 在岗, en: On post}
      - {code: absent, zh: 脱岗, en: Absent}
      - {code: unreachable, zh: 电话未接通, en: Not reachable}
  - id: swap_reason
    title: {zh: 调班原因, en: Reason to swap}
    codes:
      - {code: duty, zh: 公务, en: Official business}
      - {code: sick, zh: 病假, en: Sick}
      - {code: private, zh: 事假, en: Private matter}
      - {code: other, zh: 其他, en: Other}
  - id: alarm_reason
    title: {zh: 告警原因, en: Reason of the alarm}
    codes:
      - {code: emergency, zh: 特急事件, en: Emergency event}
      - {code: red_card, zh: 红牌超期, en: Red card}
      - {code: not_handed_over, zh: 未按时交接班, en: Shift not handed over}
      - {code: difficult, zh: 多次退回或重办（疑难）, en: Returned or redone again and again}
      - {code: iot, zh: 物联网告警, en: Sensor}
      - {code: group_petition, zh: 5 人以上信访未处理, en: Petition of five or more not taken up}
      - {code: backup, zh: 备份失败或超过一天没有备份, en: The backup failed or is more than a day old}
      - {code: disk, zh: 磁盘空间不足, en: Disk nearly full}
      - {code: clock, zh: 时钟异常, en: Clock not sure}
      - {code: break_glass, zh: 启用应急登录, en: Break-glass sign-in}
      - {code: drill, zh: 演练, en: Drill}
      - {code: offered, zh: 其他单位移交，待接收, en: Offered by another organisation}
      - {code: recalled, zh: 县里转来, en: Brought by the county}
      - {code: instructed, zh: 上级批示, en: Instructed from above}
      - {code: reported, zh: 突发事件报告，待接收, en: "Emergency reported, to be taken"}
      - {code: reborn, zh: 本机恢复过旧状态，请核对近期事项, en: "This box went back to an older state, look at recent matters"}
      - {code: renumbered, zh: 编号重复，已换新号，请通知当事人, en: "A number was given twice, tell the parties the new one"}
      - {code: joined, zh: 同一次上报登记了两件，已归并为一件, en: "One report was registered twice, the two are one matter now"}
      - {code: same_report, zh: 同一次上报登记了两件，请核对并归并, en: "One report was registered twice, look at both and merge them"}
      - {code: relieved, zh: 紧急接替, en: Taken over in an emergency}
      - {code: unsigned, zh: 任务没有签收, en: Task not signed for}
      - {code: added, zh: 群众补充了情况, en: The citizen added something}
      - {code: dissatisfied, zh: 群众不满意，建议重办, en: The citizen is dissatisfied}
      - {code: weather, zh: 收到气象预警, en: A weather warning has come}
      - {code: to_publish, zh: 待批准向群众公开, en: To be approved for the public}
      - {code: silent, zh: 感知设备没有信号, en: A device is silent}
      - {code: sensor_test, zh: 感知设备测试告警, en: Test of a device}
      - {code: sensor_fault, zh: 感知设备读数不合理，请核实, en: "A device's reading is implausible, check it"}
      - {code: sensor_late, zh: 感知设备补报了超过预警值的读数，请核实, en: "A reading beyond a threshold arrived late, check it"}
      - {code: outer_added, zh: 来源系统补充了情况, en: The source added something}
      - {code: graver, zh: 预警或紧急程度升级, en: The warning level or urgency rose}
      - {code: input_refused, zh: 外部系统发来的内容被拒收，请查看“外部系统”, en: "A request of another system was refused, see Other systems"}
      - {code: answer_waits, zh: 工单答复还没有送出，请查看“外部系统”, en: "Answers to tickets have not left, see Other systems"}
      - {code: no_receipt, zh: 移送的材料还没有回执, en: No receipt for a package}
      - {code: manual, zh: 人工告警, en: Raised by hand}
      # Only the box gives the hidden reasons.
      - {code: danger, zh: 可能有人遇险，请立即核实, en: Somebody may be in danger. Check now, hidden: true}
      - {code: callout_telephone, zh: 召集的短信和电话没有发到，请到“应急调度”看名单并打电话,
        en: "A call-out's messages do not get through. Telephone those named on Call-outs", hidden: true}
      - {code: callout_reply, zh: 被召集的人有回复，请到“应急调度”查看, en: Somebody who was called has replied. Read it on Call-outs, hidden: true}
      - {code: callout_stray, zh: 收到对不上召集或任务的短信，请到“应急调度”查看,
        en: A text came that names no call-out or task. Read it on Call-outs, hidden: true}
      - {code: conversion_refused, zh: 转办件未被受理，请另行安排, en: The successor turned the matter away. Decide what follows, hidden: true}
      - {code: household_stays, zh: 危险区有住户不肯走或又回家了, en: "A household refuses to leave, or went back", hidden: true}
      - {code: village_silent, zh: 转移通知没有人响应，请打电话, en: Nobody confirmed the order to evacuate. Call them, hidden: true}
      - {code: late_tick, zh: 响应终止后又收到转移情况，请核对, en: News of the evacuation came after the end, hidden: true}
      - {code: sensors_deaf, zh: 现在收不到感知设备的信号, en: The box cannot hear its sensors now, hidden: true}
      - {code: sensors_gap, zh: 有一段时间收不到设备信号和预警，请核对有没有漏报,
        en: The box could hear no sensors or warnings for a time. Check for missed alarms, hidden: true}
      - {code: sensor_maybe_alarm, zh: 感知设备可能在报警，请立即核实, en: A device may be raising an alarm. Check now, hidden: true}
      - {code: signal_lost, zh: 有设备消息本机处理不了，请到设备平台核对有没有报警,
        en: "The box could not process a device's message. Check its platform for an alarm", hidden: true}
      - {code: platform_silent, zh: 多台感知设备都没有信号, en: Several devices are silent, hidden: true}
      - {code: warning_unread, zh: 预警消息没有读懂，请向发布单位核实, en: A warning was not understood. Ask its issuer, hidden: true}
      - {code: ticket_twice, zh: 同一单号的工单收到两次，请核对, en: A ticket was received twice. Check it, hidden: true}
      - {code: unit_answer, zh: 承办单位有回复，需要值班室处理, en: "A unit has answered, and the desk has to act on it", hidden: true}
  - id: alarm_clear_reason
    title: {zh: 解除原因, en: Reason to clear}
    codes:
      - {code: handled, zh: 已处置, en: Handled}
      - {code: false_alarm, zh: 误报, en: False alarm}
      - {code: source_closed, zh: 来源事项已办结, en: The matter is closed}
      - {code: drill, zh: 演练结束, en: Drill over}
  - id: notice_class
    title: {zh: 通知类别, en: Kind of notice}
    codes:
      - {code: task, zh: 任务, en: Task}
      - {code: meeting, zh: 会议, en: Meeting}
      - {code: guidance, zh: 统一处置意见, en: Guidance}
      - {code: warning, zh: 预警提示, en: Warning}
      - {code: information, zh: 情况通报, en: Information}
  - id: hazard_type
    title: {zh: 隐患类别, en: Hazard type}
    codes:
      - {code: fire, zh: 消防, en: Fire}
      - {code: electricity, zh: 用电, en: Electricity}
      - {code: gas, zh: 燃气, en: Gas}
      - {code: building, zh: 房屋建筑, en: Building}
      - {code: chemical, zh: 危险化学品, en: Dangerous chemicals}
      - {code: machinery, zh: 机械设备, en: Machinery}
      - {code: special_equipment, zh: 特种设备, en: Special equipment}
      - {code: confined_space, zh: 有限空间, en: Confined space}
      - {code: construction, zh: 建筑施工, en: Construction site}
      - {code: traffic, zh: 道路交通, en: Road traffic}
      - {code: geology, zh: 地质灾害, en: Geological hazard}
      - {code: flood, zh: 防汛防台, en: Flood and typhoon}
      - {code: drowning, zh: 涉水安全, en: Water safety}
      - {code: food, zh: 食品安全, en: Food safety}
      - {code: environment, zh: 生态环境, en: Environment}
      - {code: management, zh: 安全管理制度, en: Safety management}
      - {code: other, zh: 其他, en: Other}
  - id: hazard_level
    title: {zh: 隐患级别, en: Hazard level}
    codes:
      - {code: general, zh: 一般隐患, en: Ordinary}
      - {code: major, zh: 重大隐患, en: Major, note: {zh: 应立即报告主管部门, en: Report to the competent department at once.}}
  - id: place_type
    title: {zh: 场所类别, en: Kind of place}
    codes:
      - {code: enterprise, zh: 工矿企业, en: Enterprise}
      - {code: shop, zh: 商铺, en: Shop}
      - {code: rental, zh: 出租房, en: Rental housing}
      - {code: school, zh: 学校, en: School}
      - {code: site, zh: 工地, en: Building site}
      - {code: public, zh: 公共场所, en: Public place}
      - {code: home, zh: 民宅, en: Home}
      - {code: road, zh: 道路水域, en: Road or water}
      - {code: other, zh: 其他, en: Other}
  - id: recheck_result
    title: {zh: 复查结果, en: Result of the recheck}
    codes:
      - {code: passed, zh: 整改合格, en: Put right}
      - {code: failed, zh: 整改不合格, en: Not put right}
  - id: hazard_end_reason
    title: {zh: 移送或撤销原因, en: Reason to refer or drop}
    codes:
      - {code: refuse, zh: 拒不整改, en: Refuses to put right}
      - {code: major, zh: 重大隐患移送, en: Major hazard referred}
      - {code: penalty, zh: 涉嫌违法，移送执法, en: Offence referred for enforcement}
      - {code: none, zh: 经核实无隐患, en: No hazard found}
