# What registers and the matters that choose from them share.
tables:
  - id: proxy_service
    title: {zh: 代办什么, en: Carries}
    codes:
      - {code: social, zh: 社保医保, en: Insurance}
      - {code: civil, zh: 民政救助, en: Relief}
      - {code: papers, zh: 证照证明, en: Certificates}
      - {code: petition, zh: 信访代理, en: Petitions, note: {zh: 信访请登记为“信访事项”, en: Enter a petition as such.}}
      - {code: other, zh: 其他, en: Other}
