# What a township shares with other systems. Columns of matters are keys of what goes out,
# without any text; those of registers are their fields, without any person.
sets:
  - id: events
    title: {zh: 事件, en: Events}
    kind: event
    owner: {zh: 综治中心, en: Command centre}
    cycle: {zh: 实时, en: Live}
    columns: [编号=number, 类别=type, 来源=source, 紧急程度=urgency, 村社=village, 村社代码=village_code, 状态=state, 承办单位=unit,
      登记时间=reported_at, 办结时间=done_at, 满意度=rating]
  - id: hazards
    title: {zh: 安全隐患, en: Hazards}
    kind: hazard
    owner: {zh: 应急管理, en: Emergency management}
    cycle: {zh: 实时, en: Live}
    columns: [编号=number, 类别=type, 村社=village, 村社代码=village_code, 状态=state, 承办单位=unit, 登记时间=reported_at, 办结时间=done_at]
  - id: mediations
    title: {zh: 调解案件, en: Mediation cases}
    kind: mediation
    owner: {zh: 司法所, en: Justice office}
    cycle: {zh: 实时, en: Live}
    columns: [编号=number, 类别=type, 来源=source, 村社=village, 村社代码=village_code, 状态=state, 登记时间=reported_at, 办结时间=done_at]
  - id: shelters
    title: {zh: 避灾安置场所, en: Shelters}
    kind: shelter
    owner: {zh: 应急管理, en: Emergency management}
    cycle: {zh: 每季度核对, en: Checked every quarter}
    columns: [名称=title, 类别=type, 可容纳人数=room, 村社=village, 地址=place]
  - id: forces
    title: {zh: 应急队伍和物资, en: Teams and stores}
    kind: force
    owner: {zh: 应急管理, en: Emergency management}
    cycle: {zh: 每月至每季度核对, en: Checked every month to quarter}
    columns: [名称=title, 类别=type, 村社=village, 地址=place]
  - id: sites
    title: {zh: 企业和重点场所, en: Enterprises and key sites}
    kind: site
    owner: {zh: 应急管理, en: Emergency management}
    cycle: {zh: 每年核对, en: Checked every year}
    columns: [名称=title, 类别=type, 村社=village, 地址=place]
