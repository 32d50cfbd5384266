# Organisations, accounts, catalogue. Codes of roles and levels are those
# of the engine.
tables:
  - id: organisation_level
    title: {zh: 机构层级, en: Level}
    codes:
      - {code: county, zh: 县（市、区）, en: County}
      - {code: township, zh: 乡镇（街道）, en: Township}
      - {code: village, zh: 村（社区）, en: Village}
      - {code: grid, zh: 网格, en: Grid}
      - {code: station, zh: 站所, en: Station}
      - {code: committee, zh: 人民调解委员会, en: Mediation committee}
  - id: grid_kind
    title: {zh: 网格类型, en: Kind of grid}
    codes:
      - {code: general, zh: 综合网格, en: General}
      - {code: dedicated, zh: 专属网格, en: Dedicated}
      - {code: micro, zh: 微网格, en: Micro}
  - id: role
    title: {zh: 角色, en: Role}
    codes:
      - {code: grid_member, zh: 网格员, en: Grid member}
      - {code: village_cadre, zh: 村干部, en: Village cadre}
      - {code: mediator, zh: 调解员, en: Mediator}
      - {code: duty_officer, zh: 值班员, en: Duty officer}
      - {code: station_officer, zh: 站所人员, en: Station officer}
      - {code: leader, zh: 分管领导, en: Leader}
      - {code: justice_officer, zh: 司法所人员, en: Justice officer}
      - {code: petition_officer, zh: 信访专员, en: Petition officer}
      - {code: county_officer, zh: 县级中心人员, en: County officer}
      - {code: system_admin, zh: 系统管理员, en: System administrator}
      - {code: security_admin, zh: 安全管理员, en: Security administrator}
      - {code: audit_admin, zh: 审计管理员, en: Audit administrator}
      - {code: technician, zh: 本机技术员, en: Technician at the terminal, hidden: true}
      - {code: box, zh: 本机自动, en: The box itself, hidden: true}
      - {code: by_link, zh: 通过链接回复, en: By link, hidden: true}
      - {code: by_text, zh: 通过短信回复, en: By text message, hidden: true}
  - id: account_reason
    title: {zh: 账号变更原因, en: Reason of the change}
    codes:
      - {code: hired, zh: 新任, en: New in post}
      - {code: moved, zh: 调动, en: Moved}
      - {code: left, zh: 离任, en: Left}
      - {code: cause, zh: 违规停用, en: Disabled for cause}
      - {code: forgotten, zh: 忘记密码, en: Password forgotten}
      - {code: mistake, zh: 误操作更正, en: Correction}
  - id: organisation_reason
    title: {zh: 机构变更原因, en: Reason of the change}
    codes:
      - {code: official, zh: 行政区划或机构调整, en: Official change}
      - {code: correction, zh: 更正, en: Correction}
      - {code: merged, zh: 撤并, en: Merged}
