# Dispute types. Codes as implemented after GB/T 31000-2015 （矛盾纠纷排查化解）;
# check against the paper text before a customer relies on them. The
# statistical types are those of the justice ministry's releases, with codes
# of our own. Rows of GB/T are mapped by the longest prefix.
tables:
  - id: dispute_type
    title: {zh: "矛盾纠纷类别", en: "Dispute type"}
    codes:
      - {code: "01", zh: "婚恋家庭纠纷", en: "Marriage and family"}
      - {code: "0101", zh: "恋爱及婚姻", en: "Courtship and marriage", also: 离婚 彩礼 退婚, parent: "01",
          note: {zh: "身份关系不能申请司法确认", en: "Status relations cannot be confirmed by a court."}}
      - {code: "0102", zh: "抚养赡养监护", en: "Support, maintenance and guardianship", also: 赡养 养老 抚养费, parent: "01",
          note: {zh: "确认亲子、收养等身份关系的内容不能申请司法确认", en: "Parentage and adoption cannot be confirmed by a court."}}
      - {code: "0103", zh: "分家与继承", en: "Division of family property and inheritance", also: 分家 遗产 遗嘱, parent: "01"}
      - {code: "0199", zh: "其他", en: "Other marriage and family", parent: "01"}
      - {code: "02", zh: "邻里纠纷", en: "Neighbourhood"}
      - {code: "0201", zh: "用水排水通行通风采光", en: "Water, drainage, passage, air and light", also: 漏水 滴水 挡光 过路, parent: "02"}
      - {code: "0202", zh: "相邻土地建筑利用", en: "Use of adjoining land and buildings", also: 建房 造房 围墙 过界, parent: "02"}
      - {code: "0203", zh: "相邻污染损害防止", en: "Pollution between neighbours", also: 噪音 油烟 臭味, parent: "02"}
      - {code: "0299", zh: "其他", en: "Other neighbourhood", parent: "02"}
      - {code: "03", zh: "人格权纠纷", en: "Personality rights"}
      - {code: "0301", zh: "姓名肖像", en: "Name and likeness", parent: "03"}
      - {code: "0302", zh: "名誉隐私", en: "Reputation and privacy", also: 骂人 造谣 偷拍, parent: "03"}
      - {code: "0303", zh: "身体健康及人身自由", en: "Body, health and personal freedom", also: 打架 打人 打伤, parent: "03"}
      - {code: "0399", zh: "其他", en: "Other personality rights", parent: "03"}
      - {code: "04", zh: "物权相关纠纷", en: "Property rights"}
      - {code: "0401", zh: "财物返还及损害赔偿", en: "Return of and damage to things", also: 弄坏 损坏 赔偿, parent: "04"}
      - {code: "0402", zh: "物业及其管理", en: "Property management", also: 物业费, parent: "04"}
      - {code: "0403", zh: "房屋等不动产登记", en: "Registration of real estate", parent: "04"}
      - {code: "0499", zh: "其他", en: "Other property rights", parent: "04"}
      - {code: "05", zh: "侵权相关纠纷", en: "Torts"}
      - {code: "0501", zh: "教育机构", en: "Educational institutions", parent: "05"}
      - {code: "0502", zh: "医疗损害", en: "Medical injury", parent: "05"}
      - {code: "0503", zh: "交通事故", en: "Traffic accident", also: 车祸 撞车 撞人, parent: "05"}
      - {code: "0504", zh: "环境污染", en: "Environmental pollution", parent: "05"}
      - {code: "0505", zh: "产品责任", en: "Product liability", parent: "05"}
      - {code: "0506", zh: "网络侵权", en: "Online tort", parent: "05"}
      - {code: "0507", zh: "劳务损害", en: "Injury at work for others", also: 工伤 打工受伤 干活受伤, parent: "05"}
      - {code: "0599", zh: "其他", en: "Other torts", parent: "05"}
      - {code: "06", zh: "合同及相关纠纷", en: "Contracts"}
      - {code: "0601", zh: "消费及服务", en: "Consumption and services", parent: "06"}
      - {code: "0602", zh: "房产买卖租赁", en: "Sale and lease of housing", also: 租房 房租 押金, parent: "06"}
      - {code: "0603", zh: "交易贸易", en: "Trade", also: 货款 材料款, parent: "06"}
      - {code: "0604", zh: "运输仓储", en: "Transport and storage", parent: "06"}
      - {code: "0699", zh: "其他", en: "Other contracts", parent: "06"}
      - {code: "07", zh: "劳动人事争议", en: "Labour and personnel"}
      - {code: "0701", zh: "劳动合同、劳务派遣", en: "Labour contract and dispatch", also: 欠薪 工资 工钱, parent: "07"}
      - {code: "0702", zh: "社会保险", en: "Social insurance", parent: "07"}
      - {code: "0703", zh: "福利待遇", en: "Benefits", parent: "07"}
      - {code: "0704", zh: "人事争议", en: "Public-sector personnel", parent: "07"}
      - {code: "0799", zh: "其他", en: "Other labour and personnel", parent: "07"}
      - {code: "08", zh: "金融借贷纠纷", en: "Finance and lending"}
      - {code: "0801", zh: "证券基金期货", en: "Securities, funds and futures", parent: "08"}
      - {code: "0802", zh: "投资信托理财", en: "Investment, trust and wealth management", parent: "08"}
      - {code: "0803", zh: "保险", en: "Insurance", parent: "08"}
      - {code: "0804", zh: "借贷及担保", en: "Loans and guarantees", also: 欠钱 借钱 借条 欠条 还钱, parent: "08"}
      - {code: "0899", zh: "其他", en: "Other finance and lending", parent: "08"}
      - {code: "09", zh: "土地及资源权属纠纷", en: "Land and resource ownership"}
      - {code: "0901", zh: "土地承包经营", en: "Contracted land", also: 承包地 田地 流转, parent: "09",
          note: {zh: "涉及物权确权的内容不能申请司法确认", en: "Ownership of real rights cannot be confirmed by a court."}}
      - {code: "0902", zh: "宅基地使用", en: "Homesteads", also: 宅基地界址, parent: "09",
          note: {zh: "涉及物权确权的内容不能申请司法确认", en: "Ownership of real rights cannot be confirmed by a court."}}
      - {code: "0903", zh: "山林矿产", en: "Forest, hills and minerals", also: 山界 林地, parent: "09",
          note: {zh: "涉及物权确权的内容不能申请司法确认", en: "Ownership of real rights cannot be confirmed by a court."}}
      - {code: "0904", zh: "水域水利", en: "Waters and irrigation", also: 灌溉 水渠 鱼塘, parent: "09",
          note: {zh: "涉及物权确权的内容不能申请司法确认", en: "Ownership of real rights cannot be confirmed by a court."}}
      - {code: "0999", zh: "其他", en: "Other land and resources", parent: "09"}
      - {code: "10", zh: "其他民商事纠纷", en: "Other civil and commercial"}
      - {code: "1001", zh: "知识产权", en: "Intellectual property", parent: "10",
          note: {zh: "知识产权确权不能申请司法确认", en: "Ownership of intellectual property cannot be confirmed by a court."}}
      - {code: "1002", zh: "公司企业设立解散", en: "Founding and dissolution of companies", parent: "10"}
      - {code: "1003", zh: "海事海商", en: "Maritime", parent: "10"}
      - {code: "1004", zh: "竞争纠纷", en: "Competition", parent: "10"}
      - {code: "1005", zh: "票据与信用证", en: "Bills and letters of credit", parent: "10"}
      - {code: "1006", zh: "无因管理与不当得利", en: "Negotiorum gestio and unjust enrichment", parent: "10"}
      - {code: "1099", zh: "其他", en: "Other civil and commercial matters", parent: "10"}
      - {code: "11", zh: "城乡建设发展纠纷", en: "Urban and rural development"}
      - {code: "1101", zh: "国有土地上房屋征收", en: "Expropriation of houses on state land", parent: "11"}
      - {code: "1102", zh: "农村集体土地征用", en: "Requisition of rural collective land", also: 征地 征地款, parent: "11"}
      - {code: "1103", zh: "城乡规划及拆违", en: "Planning and demolition of illegal buildings", parent: "11"}
      - {code: "1104", zh: "基础设施建设及市政市容", en: "Infrastructure and city appearance", parent: "11"}
      - {code: "1105", zh: "移民安置", en: "Resettlement", parent: "11"}
      - {code: "1199", zh: "其他", en: "Other development", parent: "11"}
      - {code: "12", zh: "涉民政纠纷", en: "Civil affairs"}
      - {code: "1201", zh: "村（社区）选举和管理", en: "Village (community) election and management", parent: "12"}
      - {code: "1202", zh: "优抚救助", en: "Preferential treatment and relief", parent: "12"}
      - {code: "1203", zh: "区划边界", en: "Boundaries of divisions", parent: "12"}
      - {code: "1299", zh: "其他", en: "Other civil affairs", parent: "12"}
      - {code: "13", zh: "其他行政执法纠纷", en: "Other administrative enforcement"}
      - {code: "1301", zh: "城市管理", en: "City management", parent: "13"}
      - {code: "1302", zh: "教育文体管理", en: "Education, culture and sport", parent: "13"}
      - {code: "1303", zh: "工商税务管理", en: "Market and tax administration", parent: "13"}
      - {code: "1304", zh: "安全生产管理", en: "Work safety", parent: "13"}
      - {code: "1305", zh: "交通运输管理", en: "Transport administration", parent: "13"}
      - {code: "1306", zh: "海事渔事管理", en: "Maritime and fishery administration", parent: "13"}
      - {code: "1307", zh: "计划生育管理", en: "Family planning", parent: "13", hidden: true}
      - {code: "1399", zh: "其他", en: "Other enforcement", parent: "13"}
      - {code: "14", zh: "涉法涉诉纠纷", en: "Concerning law enforcement and courts",
          note: {zh: "不属于人民调解范围，请引导当事人走法定途径", en: "Not for people's mediation: guide the parties to the lawful route."}}
      - {code: "1401", zh: "涉公安", en: "Concerning the police", parent: "14"}
      - {code: "1402", zh: "涉检察院", en: "Concerning the procuratorate", parent: "14"}
      - {code: "1403", zh: "涉法院", en: "Concerning the court", parent: "14"}
      - {code: "1404", zh: "涉司法行政机关", en: "Concerning judicial administration", parent: "14"}
      - {code: "15", zh: "涉组织涉纪检纠纷", en: "Concerning party organisation and discipline",
          note: {zh: "不属于人民调解范围，请转组织或纪检部门", en: "Not for people's mediation: refer to the organisation or discipline department."}}
      - {code: "1501", zh: "组织人事", en: "Organisation and personnel", parent: "15"}
      - {code: "1502", zh: "干部作风", en: "Conduct of cadres", parent: "15"}
      - {code: "1599", zh: "其他", en: "Other organisation and discipline", parent: "15"}
      - {code: "16", zh: "涉民族宗教纠纷", en: "Ethnic and religious"}
      - {code: "1601", zh: "涉民族问题", en: "Ethnic questions", parent: "16"}
      - {code: "1602", zh: "涉宗教问题", en: "Religious questions", parent: "16"}
      - {code: "99", zh: "其他", en: "Other"}
  - id: dispute_type_moj
    title: {zh: "人民调解统计类别", en: "Mediation statistics type"}
    codes:
      - {code: "01", zh: "婚姻家庭纠纷", en: "Marriage and family"}
      - {code: "02", zh: "邻里纠纷", en: "Neighbourhood"}
      - {code: "03", zh: "房屋宅基地纠纷", en: "Housing and homestead"}
      - {code: "04", zh: "合同纠纷", en: "Contract"}
      - {code: "05", zh: "生产经营纠纷", en: "Production and business"}
      - {code: "06", zh: "损害赔偿纠纷", en: "Damages"}
      - {code: "07", zh: "山林土地纠纷", en: "Hills, forest and land"}
      - {code: "08", zh: "征地拆迁纠纷", en: "Land acquisition and relocation"}
      - {code: "09", zh: "环境污染纠纷", en: "Environmental pollution"}
      - {code: "10", zh: "劳动争议纠纷", en: "Labour"}
      - {code: "11", zh: "消费纠纷", en: "Consumer"}
      - {code: "12", zh: "医疗纠纷", en: "Medical"}
      - {code: "13", zh: "道路交通事故纠纷", en: "Road traffic accident"}
      - {code: "14", zh: "物业纠纷", en: "Property management"}
      - {code: "99", zh: "其他纠纷", en: "Other"}
  - id: event_class_25
    title: {zh: "25 类事件分类（旧系统）", en: "25 event classes (older systems)"}
    codes:
      - {code: "00", zh: "无", en: "None"}
      - {code: "01", zh: "农村集体土地征用、流转", en: "Requisition and transfer of rural collective land"}
      - {code: "02", zh: "国有土地拆迁", en: "Demolition on state land"}
      - {code: "03", zh: "城乡建设管理", en: "Urban and rural development"}
      - {code: "04", zh: "土地、山林、水利资源权属", en: "Ownership of land, forest and water"}
      - {code: "05", zh: "环境保护", en: "Environment"}
      - {code: "06", zh: "计划生育", en: "Family planning"}
      - {code: "07", zh: "村务管理", en: "Village affairs"}
      - {code: "08", zh: "劳动社保", en: "Labour and social security"}
      - {code: "09", zh: "医疗卫生", en: "Health care"}
      - {code: "10", zh: "交通事故", en: "Traffic accident"}
      - {code: "11", zh: "学校教育", en: "School education"}
      - {code: "12", zh: "房产物业", en: "Housing and property management"}
      - {code: "13", zh: "消费者维权、产品质量安全", en: "Consumer rights and product quality"}
      - {code: "14", zh: "经济合同、金融借贷", en: "Contracts, finance and lending"}
      - {code: "15", zh: "人身伤害", en: "Personal injury"}
      - {code: "16", zh: "婚姻家庭", en: "Marriage and family"}
      - {code: "17", zh: "邻里关系", en: "Neighbours"}
      - {code: "18", zh: "边界管理", en: "Boundaries"}
      - {code: "19", zh: "民族宗教", en: "Ethnic and religious"}
      - {code: "20", zh: "企业改制", en: "Restructuring of enterprises"}
      - {code: "21", zh: "移民安置", en: "Resettlement"}
      - {code: "22", zh: "行政执法", en: "Administrative enforcement"}
      - {code: "23", zh: "涉法涉诉", en: "Concerning law and litigation"}
      - {code: "24", zh: "损害赔偿", en: "Damages"}
mappings:
  - id: gbt_to_moj
    from: dispute_type
    to: dispute_type_moj
    default: "99"
    prefixes:
      "01": "01"
      "02": "02"
      "03": "06"
      "04": "06"
      "0402": "14"
      "0403": "03"
      "05": "06"
      "0502": "12"
      "0503": "13"
      "0504": "09"
      "0505": "11"
      "06": "04"
      "0601": "11"
      "07": "10"
      "08": "04"
      "09": "07"
      "0902": "03"
      "1002": "05"
      "1004": "05"
      "1101": "08"
      "1102": "08"
      "1103": "08"
      "1104": "08"
      "1105": "08"
  # For importing registers that have the ministry's types alone.
  - id: moj_to_gbt
    from: dispute_type_moj
    to: dispute_type
    default: "99"
    prefixes:
      "01": "01"
      "02": "02"
      "03": "04"
      "04": "06"
      "05": "10"
      "06": "05"
      "07": "09"
      "08": "11"
      "09": "0504"
      "10": "07"
      "11": "0601"
      "12": "0502"
      "13": "0503"
      "14": "0402"
  # For importing lists of older systems; a person may correct each row.
  - id: class25_to_dispute
    from: event_class_25
    to: dispute_type
    default: "99"
    prefixes:
      "00": "99"
      "01": "1102"
      "02": "1101"
      "03": "11"
      "04": "09"
      "05": "0504"
      "06": "1307"
      "07": "1201"
      "08": "07"
      "09": "0502"
      "10": "0503"
      "11": "0501"
      "12": "0402"
      "13": "0601"
      "14": "06"
      "15": "0303"
      "16": "01"
      "17": "02"
      "18": "1203"
      "19": "16"
      "20": "0799"
      "21": "1105"
      "22": "13"
      "23": "14"
      "24": "0599"
