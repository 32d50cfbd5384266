# Emergencies: plans, response levels, reports to the county, resources.
tables:
  - id: incident_plan
    title: {zh: 应急预案, en: Plan}
    codes:
      - {code: flood, zh: 防汛防台预案, en: Flood and typhoon}
      - {code: wildfire, zh: 森林防火预案, en: Forest fire}
      - {code: work_safety, zh: 生产安全事故预案, en: Accident at work}
      - {code: general, zh: 总体应急预案, en: General plan}
      - {code: geology, zh: 地质灾害预案, en: Landslide}
      - {code: fire, zh: 火灾预案, en: Fire}
      - {code: traffic, zh: 道路交通事故预案, en: Road accident}
      - {code: health, zh: 公共卫生和食品安全预案, en: Public health and food}
  - id: response_level
    title: {zh: 响应级别, en: Response level}
    codes:
      - {code: "1", zh: 一级, en: Level 1 (highest)}
      - {code: "2", zh: 二级, en: Level 2}
      - {code: "3", zh: 三级, en: Level 3}
      - {code: "4", zh: 四级, en: Level 4}
  - id: incident_report
    title: {zh: 信息报告, en: Report}
    codes:
      - {code: phone, zh: 电话初报, en: First report by phone}
      - {code: written, zh: 书面初报, en: First written report}
      - {code: follow_up, zh: 续报, en: Follow-up}
      - {code: final, zh: 终报, en: Final report}
  - id: resource_kind
    title: {zh: 资源类别, en: Kind of resource}
    codes:
      - {code: team, zh: 救援队伍, en: Team}
      - {code: material, zh: 物资, en: Material}
      - {code: vehicle, zh: 车辆装备, en: Vehicle or equipment}
      - {code: shelter, zh: 避难场所, en: Shelter}
      - {code: medical, zh: 医疗, en: Medical}
      - {code: expert, zh: 专家, en: Expert}
