profiles:
  - id: hazard_order
    title: {zh: 下达整改通知, en: Order of rectification}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 1wd, warn: 60%, yellow: 100%, red: +1wd}
  - id: hazard_rectify
    title: {zh: 整改期限, en: Rectification}
    source: 县级运行规则（默认值）
    rules:
      major: {limit: 3d, warn: 60%, yellow: 80%, red: 100%}
      default: {limit: 15d, warn: 60%, yellow: 100%, red: +2wd}
  - id: hazard_recheck
    title: {zh: 复查期限, en: Recheck}
    source: 县级运行规则（默认值）
    rules:
      default: {limit: 3wd, warn: 60%, yellow: 100%, red: +2wd}
