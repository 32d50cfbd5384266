# What version 2 changes: the county urges its townships and shows them cards.
# FROZEN like every version; what is not here is as in the version before.
- id: urge
  title: {zh: 催办, en: Urge}
  effect: urge
  roles: ["@desk", "@lead", county_officer]
  where: [custodian, reporter, above]
  note: optional
- id: card
  title: {zh: 亮牌督办, en: Issue a card}
  effect: card
  roles: [box, "@desk", "@lead", county_officer]
  where: [custodian, box, above]
  inputs:
    - {key: reason, title: {zh: 亮牌原因, en: Reason}, type: code, table: card_reason}
  note: optional
- id: lift_card
  title: {zh: 取消督办, en: Lift a card}
  effect: lift_card
  from: ["*"]
  roles: ["@lead", county_officer]
  where: [custodian, above]
  inputs:
    - {key: reason, title: {zh: 取消原因, en: Reason}, type: code, table: lift_reason, required: true}
  note: optional
