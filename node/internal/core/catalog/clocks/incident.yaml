profiles:
  - id: incident_first
    title: {zh: 信息初报, en: First report}
    source: 县级运行规则（默认值）：30 分钟内电话报告
    rules:
      default: {limit: 30m, warn: 60%, yellow: 80%, red: 100%}
  - id: incident_follow
    title: {zh: 信息续报, en: Next report}
    source: 县级运行规则（默认值）：每 2 小时续报
    rules:
      default: {limit: 2h, warn: 60%, yellow: 80%, red: 100%}
