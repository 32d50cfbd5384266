profiles:
  - id: mediation_accept
    title: {zh: 受理决定, en: Decision to accept}
    source: 调解工作惯例（默认值）
    rules:
      default: {limit: 3wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: mediation_period
    title: {zh: 调解期限, en: Period of mediation}
    source: 参照《宁波市人民调解条例》第27条
    rules:
      default: {limit: 30d, warn: 60%, yellow: 100%, red: +2wd}
  - id: mediation_confirmation
    title: {zh: 申请司法确认, en: Application for confirmation}
    source: 《人民调解法》第33条、《民事诉讼法》第205条
    rules:
      default: {limit: 30d, warn: 60%, yellow: 80%, red: 100%}
  - id: mediation_follow_up
    title: {zh: 回访, en: Return visit}
    source: 调解工作惯例（默认值）
    rules:
      default: {limit: 15d, warn: 60%, yellow: 100%, red: +5wd}
  - id: mediation_consent
    title: {zh: 征求对方意见, en: Ask the other party}
    source: 《人民法院在线调解规则》第15条
    rules:
      default: {limit: 3wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: mediation_visit
    title: {zh: 协议后回访, en: Visit after the agreement}
    source: 调解工作惯例（默认值）
    rules:
      default: {limit: 30d, warn: 60%, yellow: 100%, red: +5wd}
  - id: mediation_perform
    title: {zh: 履行期限, en: Performance}
    source: 协议约定；未约定的默认值
    rules:
      default: {limit: 30d, warn: 60%, yellow: 100%, red: +5wd}
  - id: court_accept
    title: {zh: 法院受理, en: The court accepts}
    source: 司法确认程序若干规定（法释〔2011〕5号）第4条
    rules:
      default: {limit: 3d, warn: 60%, yellow: 100%, red: +1wd}
  - id: court_decide
    title: {zh: 法院审查, en: The court decides}
    source: 司法确认程序若干规定（法释〔2011〕5号）第5条
    rules:
      default: {limit: 15d, warn: 60%, yellow: 100%, red: +1wd}
  - id: confirmation_object
    title: {zh: 对确认裁定提出异议, en: Objection to the ruling}
    source: 民事诉讼法司法解释
    rules:
      default: {limit: 15d, warn: 60%, yellow: 80%, red: 100%}
  - id: enforcement
    title: {zh: 申请强制执行, en: Apply for enforcement}
    source: 《民事诉讼法》第250条
    since: [confirmed_on, perform_by, instalments/*/due_on] # 从规定履行期间的最后一日起计算；分期履行的，从最后一期
    rules:
      default: {limit: 24mo, warn: 75%, yellow: 90%, red: 100%}
  - id: committee_report
    title: {zh: 报备调委会变动, en: Report of a committee's change}
    source: 参照《宁波市人民调解条例》第13条
    rules:
      default: {limit: 30wd, warn: 60%, yellow: 100%, red: +5wd}
  - id: mediation_archive
    title: {zh: 立卷归档, en: Filing}
    source: 调解工作惯例（默认值）
    rules:
      default: {limit: 30d, warn: 60%, yellow: 100%, red: +10wd}
