# Reasons that people choose. The words that explain them are a sealed note.
tables:
  - id: amend_reason
    title: {zh: 更正原因, en: Reason to amend}
    codes:
      - {code: typo, zh: 录入有误, en: Entered wrongly}
      - {code: supplement, zh: 补充信息, en: More is known}
      - {code: request, zh: 当事人要求更正, en: Asked by the person concerned}
      - {code: review, zh: 审核要求, en: Asked at review}
  - id: reject_reason
    title: {zh: 不予受理原因, en: Reason to reject}
    codes:
      - {code: invalid, zh: 信息不实, en: Not true}
      - {code: unclear, zh: 内容不清且无法核实, en: Unclear and cannot be checked}
      - {code: duplicate, zh: 重复上报, en: Duplicate}
      - {code: out_of_scope, zh: 不属于受理范围, en: Out of scope}
      - {code: litigation, zh: 已进入司法程序, en: Already before a court}
      - {code: other, zh: 其他, en: Other}
  - id: return_reason
    title: {zh: 退回原因, en: Reason to return}
    codes:
      - {code: not_ours, zh: 不属于本单位职责, en: Not our duty}
      - {code: wrong_place, zh: 不在本辖区, en: Not in our area}
      - {code: unclear, zh: 信息不全，无法办理, en: Too little is known to act}
      - {code: beyond, zh: 超出本级处理能力, en: Beyond our means}
      - {code: done, zh: 已由其他单位办理, en: Already done by others}
      - {code: other, zh: 其他, en: Other}
  - id: reopen_reason
    title: {zh: 重办原因, en: Reason to reopen}
    codes:
      - {code: not_true, zh: 办理情况不属实, en: The report is not true}
      - {code: incomplete, zh: 办理不到位, en: Not done completely}
      - {code: relapse, zh: 问题反弹, en: The problem came back}
      - {code: dissatisfied, zh: 群众不满意, en: The public is dissatisfied}
      - {code: evidence, zh: 缺少佐证, en: Proof is missing}
  - id: extend_reason
    title: {zh: 延期原因, en: Reason to extend}
    codes:
      - {code: complex, zh: 情况复杂, en: Complex}
      - {code: coordination, zh: 需多部门协调, en: Several departments are needed}
      - {code: construction, zh: 需工程施工, en: Works are needed}
      - {code: parties, zh: 双方当事人要求, en: Both parties ask for it}
      - {code: evidence, zh: 需调查取证或鉴定, en: Investigation or expert opinion}
      - {code: weather, zh: 天气等客观原因, en: Weather or other causes}
      - {code: other, zh: 其他, en: Other}
  - id: suspend_reason
    title: {zh: 中止原因, en: Reason to suspend}
    codes:
      - {code: expertise, zh: 等待鉴定或检测结果, en: Waiting for an expert opinion}
      - {code: lawsuit, zh: 等待诉讼或仲裁结果, en: Waiting for a court or arbitration}
      - {code: party_absent, zh: 当事人暂无法参加, en: A party cannot take part for now}
      - {code: force_majeure, zh: 不可抗力, en: Force majeure}
      - {code: superior, zh: 上级要求, en: Asked from above}
      - {code: other, zh: 其他, en: Other}
  - id: withdraw_reason
    title: {zh: 撤回原因, en: Reason to withdraw}
    codes:
      - {code: mistake, zh: 误报, en: Reported by mistake}
      - {code: settled, zh: 已自行解决, en: Settled by themselves}
      - {code: request, zh: 本人要求撤回, en: Asked by the person}
      - {code: other, zh: 其他, en: Other}
  - id: erase_reason
    title: {zh: 清除原因, en: Reason to erase}
    codes:
      - {code: retention, zh: 保管期满，经鉴定批准, en: Retention over; destruction approved}
      - {code: request, zh: 个人依法要求删除, en: Deletion asked for by law}
      - {code: unlawful, zh: 误收不应收集的信息, en: Collected without ground}
  - id: reveal_reason
    title: {zh: 查看完整信息原因, en: Reason to reveal}
    codes:
      - {code: contact, zh: 联系当事人, en: To contact the person}
      - {code: verify, zh: 核对身份, en: To check identity}
      - {code: paper, zh: 制作文书, en: To make a paper}
      - {code: emergency, zh: 应急处置, en: Emergency}
      - {code: supervision, zh: 督查核实, en: Supervision}
      - {code: audit, zh: 审计检查, en: Audit}
  - id: card_reason
    title: {zh: 亮牌原因, en: Reason for the card}
    codes:
      - {code: overdue, zh: 超过时限, en: Overdue}
      - {code: redo, zh: 多次重办, en: Redone again and again}
      - {code: false_report, zh: 办理情况不实, en: False report}
      - {code: important, zh: 重点督办, en: Under special supervision}
  - id: lift_reason
    title: {zh: 取消督办原因, en: Reason to lift}
    codes:
      - {code: mistake, zh: 误发, en: Issued by mistake}
      - {code: corrected, zh: 已整改, en: Put right}
      - {code: not_responsible, zh: 非责任单位, en: Not the unit responsible}
  - id: offer_reason
    title: {zh: 移交原因, en: Reason to hand over}
    codes:
      - {code: place, zh: 属其他乡镇辖区, en: In another township}
      - {code: beyond, zh: 需县级处理, en: Needs the county}
      - {code: down, zh: 交属地办理, en: To be handled where it happened}
      - {code: merge, zh: 并案处理, en: To be merged}
      - {code: other, zh: 其他, en: Other}
  - id: merge_reason
    title: {zh: 归并原因, en: Reason to merge}
    codes:
      - {code: same_matter, zh: 同一事项, en: Same matter}
      - {code: same_person, zh: 同一人重复反映, en: Same person again}
      - {code: mistaken, zh: 归并有误, en: Merged by mistake}
  - id: renumber_reason
    title: {zh: 重新编号原因, en: Reason to renumber}
    codes:
      - {code: late, zh: 时钟校准后补号, en: Number given after the clock was set}
      - {code: twice, zh: 编号重复, en: Given twice}
      - {code: moved, zh: 移交后编号, en: After a handover}
