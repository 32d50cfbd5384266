# People's mediation （人民调解法 2010, 民事诉讼法, judicial interpretations）.
tables:
  - id: mediation_source
    title: {zh: 案件来源, en: Source of the case}
    codes:
      - {code: application, zh: 当事人申请, en: Applied for by a party}
      - {code: initiative, zh: 调委会主动调解, en: Committee's own initiative}
      - {code: police, zh: 公安移交, en: Handed over by the police}
      - {code: court, zh: 法院委派委托, en: Entrusted by a court}
      - {code: government, zh: 政府部门移送, en: Referred by a department}
      - {code: petition, zh: 信访转交, en: From a petition}
      - {code: import, zh: 历史导入, en: Imported, hidden: true}
  - id: mediation_difficulty
    title: {zh: 案件难易, en: Difficulty}
    codes:
      - {code: simple, zh: 简易, en: Simple}
      - {code: ordinary, zh: 一般, en: Ordinary}
      - {code: difficult, zh: 疑难复杂, en: Difficult}
      - {code: major, zh: 重大, en: Major}
  - id: party_role
    title: {zh: 当事人地位, en: Role of the party}
    codes:
      - {code: applicant, zh: 申请人, en: Applicant}
      - {code: respondent, zh: 被申请人, en: Respondent}
      - {code: third, zh: 第三人, en: Third party}
  - id: party_kind
    title: {zh: 当事人类型, en: Kind of party}
    codes:
      - {code: person, zh: 自然人, en: Natural person}
      - {code: company, zh: 法人或其他组织, en: Legal person or organisation}
  - id: sex
    title: {zh: 性别, en: Sex}
    codes:
      - {code: "1", zh: 男, en: Male}
      - {code: "2", zh: 女, en: Female}
      - {code: "9", zh: 未说明, en: Not stated}
  - id: consent
    title: {zh: 调解意愿, en: Consent to mediation}
    codes:
      - {code: asked, zh: 待答复, en: Not answered yet}
      - {code: given, zh: 同意调解, en: Consents}
      - {code: silent, zh: 未表示拒绝（主动调解）, en: Has not refused (own initiative)}
      - {code: refused, zh: 明确拒绝, en: Refuses}
  - id: session_kind
    title: {zh: 调解方式, en: Form of the session}
    codes:
      - {code: open, zh: 公开, en: Open}
      - {code: closed, zh: 不公开, en: Closed}
      - {code: online, zh: 在线, en: Online}
      - {code: site, zh: 现场, en: On site}
  - id: session_result
    title: {zh: 本次结果, en: Result of the session}
    codes:
      - {code: agreed, zh: 达成协议, en: Agreed}
      - {code: continue, zh: 继续调解, en: To be continued}
      - {code: absent, zh: 当事人未到, en: A party was absent}
      - {code: none, zh: 未达成协议, en: No agreement}
  - id: mediation_outcome
    title: {zh: 调解结果, en: Outcome}
    codes:
      - {code: written, zh: 达成书面协议, en: Written agreement}
      - {code: oral, zh: 达成口头协议, en: Oral agreement}
      - {code: failed, zh: 调解不成, en: Failed}
      - {code: terminated, zh: 终止, en: Terminated}
      - {code: withdrawn, zh: 当事人撤回, en: Withdrawn}
      - {code: rejected, zh: 不予受理, en: Not accepted}
  - id: mediation_end_reason
    title: {zh: 终止原因, en: Reason to end}
    codes:
      - {code: refuse, zh: 一方明确拒绝调解, en: A party clearly refuses}
      - {code: unreachable, zh: 当事人无法联系, en: A party cannot be reached}
      - {code: difference, zh: 分歧较大，无法达成协议, en: The parties are too far apart}
      - {code: period, zh: 调解期限届满, en: The period is over}
      - {code: unsigned, zh: 达成协议后拒绝签字, en: Refuses to sign}
      - {code: impossible, zh: 调委会认为无法达成协议, en: The committee sees no agreement possible}
      - {code: criminal, zh: 涉嫌犯罪或治安案件，移送公安, en: Offence; handed to the police}
      - {code: not_mediable, zh: 依法不得调解, en: Mediation is not allowed by law}
      - {code: other, zh: 其他, en: Other}
  - id: mediation_reject_reason
    title: {zh: 不予受理原因, en: Reason not to accept}
    codes:
      - {code: refuse, zh: 一方明确拒绝, en: A party refuses}
      - {code: jurisdiction, zh: 不属本调委会管辖, en: Not for this committee}
      - {code: reserved, zh: 依法由专门机关处理, en: Reserved to an authority}
      - {code: lawsuit, zh: 法院已受理或已裁判, en: Before a court or decided}
      - {code: other, zh: 其他, en: Other}
  - id: remedy
    title: {zh: 其他救济途径, en: Other remedies}
    codes:
      - {code: lawsuit, zh: 向人民法院起诉, en: Sue}
      - {code: arbitration, zh: 申请仲裁, en: Apply for arbitration}
      - {code: administrative, zh: 请求行政机关处理, en: Ask the administration}
      - {code: committee, zh: 向其他调委会申请, en: Another committee}
  - id: performance_kind
    title: {zh: 履行方式, en: Manner of performance}
    codes:
      - {code: immediate, zh: 即时履行, en: At once}
      - {code: dated, zh: 限期履行, en: By a date}
      - {code: instalments, zh: 分期履行, en: In instalments}
  - id: confirmation_result
    title: {zh: 司法确认结果, en: Result of judicial confirmation}
    codes:
      - {code: confirmed, zh: 裁定确认有效, en: Confirmed}
      - {code: rejected, zh: 裁定驳回申请, en: Rejected}
      - {code: not_accepted, zh: 不予受理, en: Not accepted}
      - {code: withdrawn, zh: 撤回申请, en: Withdrawn}
  - id: confirmation_refusal
    title: {zh: 不予确认原因, en: Ground of refusal}
    codes:
      - {code: law, zh: 违反法律强制性规定, en: Violates mandatory law}
      - {code: interests, zh: 损害国家、公共利益或他人权益, en: "Harms the state, the public or others"}
      - {code: morals, zh: 违背公序良俗, en: Against public order and morals}
      - {code: involuntary, zh: 违反自愿原则, en: Not voluntary}
      - {code: unclear, zh: 内容不明确, en: Content unclear}
      - {code: scope, zh: 不属于受理范围, en: Out of scope}
      - {code: other, zh: 其他, en: Other}
  - id: violence_check
    title: {zh: 家庭暴力核查, en: Domestic violence check}
    codes:
      - {code: none, zh: 未发现, en: None found}
      - {code: suspected, zh: 疑似, en: Suspected,
          note: {zh: 受害人无或限制民事行为能力的，应立即向公安机关报案（反家庭暴力法第十四条）,
            en: "Where the victim lacks full capacity, report to the police at once (Anti-Domestic-Violence Law, art. 14)."}}
      - {code: confirmed, zh: 存在, en: Present,
          note: {zh: 应告知受害人求助途径；无或限制民事行为能力的，立即向公安机关报案,
            en: "Tell the victim where help is; where capacity is lacking, report to the police at once."}}
  - id: follow_up_result
    title: {zh: 回访情况, en: Result of the visit}
    codes:
      - {code: performed, zh: 已履行, en: Performed}
      - {code: performing, zh: 履行中, en: Being performed}
      - {code: breached, zh: 未履行, en: Not performed}
      - {code: relapse, zh: 纠纷反复, en: The dispute is back}
mappings:
  - id: violence_check_to_restricted_reason # for matters that concern the same people
    from: violence_check
    to: restricted_reason
    prefixes: {suspected: domestic_violence, confirmed: domestic_violence}
