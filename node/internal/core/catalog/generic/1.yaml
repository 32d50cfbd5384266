# Steps that every kind may have, version 1. FROZEN: stored kinds are
# expanded with it. A change of meaning is a new file with the next number.
# @desk runs the centre, @lead decides, @hands work on matters, @all may
# read one; @start is the state of a matter taken over from elsewhere.

# Words and papers added to a matter. They commute with everything.
- id: note
  title: {zh: 备注, en: Note}
  effect: note
  from: ["*"]
  roles: ["@all"]
  note: required
- id: attach
  title: {zh: 添加附件, en: Attach}
  effect: attach
  from: ["*"]
  roles: ["@desk", "@lead", "@hands"]
- id: copy
  title: {zh: 抄告, en: Copy to}
  effect: copy
  from: ["*"]
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional
- id: receipt
  title: {zh: 阅知, en: Read}
  effect: receipt
  from: ["*"]
  roles: ["@all"]
  where: [copied]
- id: instruct
  title: {zh: 领导批示, en: Instruct}
  effect: instruct
  from: ["*"]
  roles: ["@lead", county_officer]
  note: required
- id: urge
  title: {zh: 催办, en: Urge}
  effect: urge
  roles: ["@desk", "@lead"]
  where: [custodian, reporter]
  note: optional
- id: link
  title: {zh: 关联, en: Link}
  effect: link
  from: ["*"]
  roles: ["@desk", "@lead", "@hands"]

# Putting right what was entered.
- id: amend
  title: {zh: 更正, en: Amend}
  effect: amend
  roles: ["@desk", "@hands"]
  where: [custodian, holder, assigned, committee]
  inputs:
    - {key: reason, title: {zh: 更正原因, en: Reason}, type: code, table: amend_reason, required: true}
  note: optional

# Help, more time, a pause.
- id: assist
  title: {zh: 请求协办, en: Ask for help}
  effect: assist
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional
- id: assist_done
  title: {zh: 协办完成, en: Help given}
  effect: assist_done
  roles: ["@all"]
  where: [assist]
  note: optional
- id: ask_extension
  title: {zh: 申请延期, en: Ask for more time}
  effect: ask_extension
  roles: ["@desk", "@hands"]
  where: [holder, assigned]
  inputs:
    - {key: reason, title: {zh: 延期原因, en: Reason}, type: code, table: extend_reason, required: true}
  note: optional
- id: extend
  title: {zh: 同意延期, en: Grant more time}
  effect: extend
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional
- id: ask_suspension
  title: {zh: 申请中止, en: Ask to suspend}
  effect: ask_suspension
  roles: ["@desk", "@hands"]
  where: [holder, assigned, custodian]
  inputs:
    - {key: reason, title: {zh: 中止原因, en: Reason}, type: code, table: suspend_reason, required: true}
  note: optional
- id: suspend
  title: {zh: 批准中止, en: Approve the pause}
  effect: suspend
  to: suspended
  roles: ["@lead"]
  where: [custodian]
  inputs:
    - {key: reason, title: {zh: 中止原因, en: Reason}, type: code, table: suspend_reason, required: true}
  note: optional
- id: resume
  title: {zh: 恢复办理, en: Resume}
  effect: resume
  from: [suspended]
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional
- id: refuse
  title: {zh: 不同意申请, en: Refuse the request}
  effect: refuse
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: required

# Supervision.
- id: card
  title: {zh: 亮牌督办, en: Issue a card}
  effect: card
  roles: [box, "@desk", "@lead"]
  where: [custodian, box]
  inputs:
    - {key: reason, title: {zh: 亮牌原因, en: Reason}, type: code, table: card_reason}
  note: optional
- id: lift_card
  title: {zh: 取消督办, en: Lift a card}
  effect: lift_card
  from: ["*"]
  roles: ["@lead"]
  where: [custodian]
  inputs:
    - {key: reason, title: {zh: 取消原因, en: Reason}, type: code, table: lift_reason, required: true}
  note: optional

# One matter out of several, both halves of each step.
- id: merge_into
  title: {zh: 归并到另一件, en: Merge into another}
  effect: merge_into
  to: merged
  roles: ["@desk", "@lead"]
  where: [custodian]
  inputs:
    - {key: reason, title: {zh: 归并原因, en: Reason}, type: code, table: merge_reason, required: true}
- id: merge_from
  title: {zh: 并入另一件, en: Take another in}
  effect: merge_from
  roles: ["@desk", "@lead"]
  where: [custodian]
- id: unmerge_from
  title: {zh: 取消归并, en: Undo the merge}
  effect: unmerge_from
  from: [merged]
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: required
- id: unmerge_child
  title: {zh: 退出归并件, en: Release a merged one}
  effect: unmerge_child
  roles: ["@desk", "@lead"]
  where: [custodian]

# Between custodians.
- id: offer
  title: {zh: 移交, en: Hand over}
  effect: offer
  roles: ["@desk", "@lead"]
  where: [custodian]
  inputs:
    - {key: reason, title: {zh: 移交原因, en: Reason}, type: code, table: offer_reason, required: true}
  note: optional
- id: take_over
  title: {zh: 接收, en: Take over}
  effect: take_over
  to: "@start"
  roles: ["@desk", "@lead", county_officer]
  where: [offered]
  note: optional
- id: return_offer
  title: {zh: 退回移交, en: Return the offer}
  effect: return_offer
  roles: ["@desk", "@lead", county_officer]
  where: [offered]
  inputs:
    - {key: reason, title: {zh: 退回原因, en: Reason}, type: code, table: return_reason, required: true}
  note: required
- id: withdraw_offer
  title: {zh: 撤回移交, en: Withdraw the offer}
  effect: withdraw_offer
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional
- id: recall
  title: {zh: 县级收回, en: Recall}
  effect: recall
  roles: [county_officer]
  note: required
- id: adopt
  title: {zh: 采纳迟到操作, en: Adopt a late step}
  effect: adopt
  from: ["*"]
  roles: ["@desk", "@lead"]
  where: [custodian]
  note: optional

# The record itself.
- id: restate
  title: {zh: 转入现行规则, en: Restate}
  effect: restate
  from: ["*"]
  roles: [box, technician]
- id: renumber
  title: {zh: 重新编号, en: Renumber}
  effect: renumber
  from: ["*"]
  roles: [box, "@desk"]
  where: [custodian, box]
  inputs:
    - {key: reason, title: {zh: 原因, en: Reason}, type: code, table: renumber_reason, required: true}
- id: erase
  title: {zh: 清除个人信息, en: Erase}
  effect: erase
  from: ["*"]
  roles: ["@lead"]
  where: [custodian]
  inputs:
    - {key: reason, title: {zh: 清除原因, en: Reason}, type: code, table: erase_reason, required: true}
  note: required
