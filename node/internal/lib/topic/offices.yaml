# What townships call their offices. A station is an office if its name holds one of these words, and an earlier word counts more.
police: 派出所 警务 公安
traffic: 交警 交通警察 交管
enforcement: 综合行政执法 综合执法 行政执法 城管 城市管理 执法
works: 城建 村镇建设 村建 城镇建设 城乡建设 规划建设 规建 住建 镇建 建设办 建设管理 建管 建设 城市管理 市政
roads: 公路 交通办 交通管理 交通运输 交通站 路政
sanitation: 环卫 环境卫生 人居环境 市容
environment: 生态环境 环保 环境保护 生态办
farming: 农业农村 农办 农业 农技 农经 农服 农综 三农 乡村振兴 农林 农村工作
livestock: 畜牧 兽医 动物防疫
forestry: 林业 林管 林长
water: 水利 水务 水管站 河长 农水
waterworks: 自来水 水厂 供水
power: 供电 电力 电管
gas: 燃气
telecom: 电信 广电 通信
land: 自然资源 国土 土管 自规 资规 规划资源 土地 规划
relocation: 征迁 拆迁 征收
emergency: 应急 安监 安全生产 消防 安全监 安办
market: 市场监 市监 市管所 工商 食药 食品药品 食安
justice: 司法 矛调 矛盾 调解 综治 平安法治 平安 社会治理
labour: 劳动保障 劳动 劳保 人社 人力资源 社会保障 社保 就业
social: 民政 社会事务 社事 社会事业 社务 公共服务 民生
veterans: 退役军人 武装
counter: 便民 为民服务 政务服务 行政服务 党群服务 行政审批
clinic: 卫生院 卫生服务 医院 卫健 卫生健康 卫计 计生
school: 教育 教办 中心学校 中心校 中心小学
culture: 文化 文体 文旅 宣传
economy: 经济发展 经发 经济 工业 企业服务
office: 党政 综合办
