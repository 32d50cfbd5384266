# The notice that a committee does not accept a dispute. It is a letter, whose words petition.yaml explains.
- id: mediation_rejection
  title: {zh: 不予受理通知书, en: Notice of non-acceptance}
  informs: true
  letter: true
  blocks:
    - plain: "{parties[role=applicant]/name}："
    - text: 关于“{title}”，经本委员会审查，决定不予受理。
    - text: 原因：{$why}。{$words}
    - text: 当事人可以依法通过仲裁、行政、司法等途径维护自己的权利；请注意法律规定的时效和期限。
    - sign: [签收人（签名、盖章或按指印）, 签收日期]
    - seal: "{committee}"
      on: "{$issued}"
