# Petitions （信访工作条例 2022）.
tables:
  - id: petition_channel
    title: {zh: 信访渠道, en: Channel}
    codes:
      - {code: web, zh: 信息网络, en: Internet, also: 网上 网络 网站}
      - {code: letter, zh: 书信, en: Letter, also: 来信 写信}
      - {code: phone, zh: 电话, en: Telephone, also: 来电 打电话}
      - {code: fax, zh: 传真, en: Fax}
      - {code: visit, zh: 走访, en: Visit, also: 来访 上访 上门}
      - {code: national, zh: 国家信访信息系统, en: National petition system}
      - {code: shaoxing, zh: 绍兴 E 网, en: Shaoxing E-net}
      - {code: hotline, zh: 12345 热线, en: 12345 hotline}
      - {code: zhengmin, zh: 政民 e 线, en: Government-citizen e-line}
      - {code: proxy, zh: 信访代理, en: Proxy}
      - {code: import, zh: 历史导入, en: Imported, hidden: true}
  - id: petition_class
    title: {zh: 信访目的, en: Purpose}
    codes:
      - {code: suggestion, zh: 建议意见, en: Suggestion}
      - {code: accusation, zh: 检举控告, en: Accusation, note: {zh: 材料不得转给被检举控告人, en: Material must never reach the accused.}}
      - {code: claim, zh: 申诉求决, en: Claim}
  - id: petition_level
    title: {zh: 办理层级, en: Level}
    codes:
      - {code: handling, zh: 办理, en: Handling}
      - {code: review, zh: 复查, en: Review}
      - {code: rereview, zh: 复核, en: Re-review}
  - id: legal_route
    title: {zh: 法定途径, en: Legal route}
    codes:
      - {code: judicial, zh: 诉讼、检察、公安程序, en: "Court, procuratorate, police"}
      - {code: arbitration, zh: 仲裁, en: Arbitration}
      - {code: party, zh: 党内申诉, en: Party procedures}
      - {code: administrative, zh: 行政复议、裁决、确认、许可、处罚, en: Administrative procedures}
      - {code: duty, zh: 查处违法或履行职责, en: Investigation or performance of a duty}
      - {code: petition, zh: 信访程序办理, en: Petition handling}
  - id: petition_decision
    title: {zh: 处理意见, en: Opinion}
    codes:
      - {code: support, zh: 予以支持, en: Supported}
      - {code: partly, zh: 部分支持, en: Partly supported}
      - {code: explain, zh: 解释说明, en: Explained}
      - {code: refuse, zh: 不予支持, en: Not supported}
      - {code: settled, zh: 调解和解, en: Settled}
  - id: petition_reject_reason
    title: {zh: 不予受理原因, en: Reason not to accept}
    codes:
      - {code: litigation, zh: 涉法涉诉，应走司法程序, en: For the courts}
      - {code: legal_route, zh: 应通过其他法定途径, en: Another legal route}
      - {code: pending, zh: 上级或其他机关正在办理, en: Being handled elsewhere}
      - {code: ended, zh: 复核终结，同一事实理由, en: Ended after re-review}
      - {code: incompetent, zh: 不属本机关职权, en: Not competent}
      - {code: other, zh: 其他, en: Other}
  - id: petition_close_reason
    title: {zh: 办结情形, en: How it ended}
    codes:
      - {code: performed, zh: 处理意见已落实, en: Opinion carried out}
      - {code: no_review, zh: 逾期未申请复查复核, en: No review asked for in time}
      - {code: final, zh: 复核终结, en: Re-review ended}
      - {code: withdrawn, zh: 信访人撤回, en: Withdrawn}
