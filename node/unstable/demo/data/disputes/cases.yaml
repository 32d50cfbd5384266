# The invented cases that 枫桥镇 takes step by step. The types dispute and livingCase explain the keys.
- title: 围墙加高影响采光纠纷
  type: "0201"
  stage: archived
  days_ago: 58
  parties: [女, 男]
  facts: 乙把院墙从一米八加高到三米，墙离甲家厨房的窗户不到一米，影响采光，白天做饭也要开灯。
  claim: 要求降低围墙，补偿电费。
  claimed: 1000
  agreed: 300
  terms: 乙把窗前四米长的围墙降到一米八，上部改用镂空栏杆；乙补偿甲300元
  sessions:
    - 调解员请乙到甲家厨房里看了光线。乙说加高是为了防盗，同意改用栏杆。
  visit: 围墙已经改好，厨房白天不用开灯了。
- title: 楼上卫生间漏水泡坏吊顶纠纷
  type: "0201"
  stage: archived
  days_ago: 56
  parties: [男, 女]
  facts: 乙家卫生间防水层老化，楼上漏水两个月，楼下甲家的吊顶发霉脱落。乙认为漏的是公用管道。
  claim: 要求修好漏水，赔偿吊顶。
  claimed: 4500
  agreed: 2800
  terms: 乙重做卫生间防水，蓄水四十八小时不漏为准；乙赔偿甲吊顶修复费2800元
  sessions:
    - 双方一起看了蓄水试验，水从乙家地漏旁渗出。吊顶用了六年，甲同意折旧。
  visit: 防水已重做，楼下没有再漏，赔偿款已收到。
- title: 兄弟共用老屋堂前纠纷
  type: "0103"
  stage: oral
  days_ago: 54
  parties: [男, 男]
  facts: 分家时老屋的堂前留作公用。弟弟乙在里面堆放木料并换了锁，哥哥甲办酒席时进不去。
  claim: 要求腾空堂前，交出钥匙。
  terms: 乙当天搬走木料，交给甲一把钥匙；今后使用堂前先打招呼
  visit: 堂前已经腾空，两家各有一把钥匙。
- title: 旧猪舍地基归属纠纷
  type: "0902"
  stage: unsettled
  days_ago: 52
  parties: [男, 男]
  facts: 甲要在倒塌的猪舍地基上建车棚，乙说这块地基三十年前已经换给他家，双方都没有字据。
  claim: 要求乙不再阻拦施工。
  sessions:
    - 村里查不到调换记录，两位老人的回忆也不一致。调解员提议各用一半，双方都不接受。
- title: 菜场门口倒车撞坏三轮车纠纷
  type: "0503"
  stage: archived
  days_ago: 50
  parties: [男, 女]
  facts: 乙在菜场门口倒车，撞翻甲停着的电动三轮车，一车豆腐全部报废。交警认定乙负全责。
  claim: 要求赔偿修车费、货款和停业损失。
  claimed: 3200
  agreed: 2300
  terms: 乙赔偿甲修车费1200元、货款500元、三天停业损失600元，共2300元
  sessions:
    - 乙只肯出修车费。甲拿出进货单和一个月的收款记录，双方按每天200元算停业损失。
  visit: 赔偿款已付清，甲已恢复出摊。
- title: 借款购买织机到期未还纠纷
  type: "0804"
  stage: archived
  days_ago: 48
  parties: [男, 男]
  facts: 乙为买两台织机向甲借款40000元，借条写明一年归还，到期只还了10000元。
  claim: 要求归还余款和逾期利息。
  claimed: 31200
  agreed: 30000
  terms: 乙归还甲借款30000元；甲放弃利息，收款后交还借条
  sessions:
    - 乙承认欠款，说有一笔加工费本周到账。甲表示一次还清就不要利息。
  visit: 借款已还清，借条已交还。
- title: 面馆洗碗工被拖欠工资纠纷
  type: "0701"
  stage: oral
  days_ago: 46
  parties: [女, 男]
  facts: 甲在乙的面馆洗碗，辞工后乙以没有提前打招呼为由，拖欠工资十八天。
  claim: 要求付清工资。
  claimed: 1800
  agreed: 1800
  terms: 乙当场付给甲工资1800元
  visit: 工资当天已到账，双方没有别的争议。
- title: 地下车位管理费涨价纠纷
  type: "0402"
  stage: unsettled
  days_ago: 44
  parties: [男, 栖岚物业服务有限公司]
  facts: 乙把车位管理费从每月40元提到80元，甲认为没有经过业主表决，交费后要求退回差额。
  claim: 要求退还一年的差额。
  claimed: 480
  sessions:
    - 乙说涨价经业委会同意，但拿不出表决记录，又担心其他业主跟着退费，不肯让步。
- title: 帮邻居翻瓦摔伤纠纷
  type: "0507"
  stage: archived
  days_ago: 42
  parties: [男, 男]
  facts: 甲无偿帮工替乙翻修屋瓦，踩断椽子摔伤，左手腕骨折，休息了两个月。
  claim: 要求赔偿医疗费和误工费。
  claimed: 24000
  agreed: 16800
  terms: 甲的损失按24000元计算，乙承担七成，赔偿16800元
  sessions:
    - 调解员逐张核对了票据。乙承认没有提醒椽子已朽，甲承认没有铺踏板，双方同意三七分担。
  visit: 赔偿款已付清，甲已能做轻活，两家照常来往。
- title: 散步时被狗咬伤小腿纠纷
  type: "0599"
  stage: archived
  days_ago: 40
  parties: [女, 男]
  facts: 甲晚饭后在村道上散步，乙家的黄狗没有拴绳，甲的小腿被狗咬伤，打了狂犬疫苗和免疫球蛋白。
  claim: 要求赔偿医疗费和误工费。
  claimed: 3500
  agreed: 2600
  terms: 乙赔偿甲医疗费2000元、误工费600元，共2600元；乙今后把狗拴养
  sessions:
    - 乙起初不认是自家的狗，看过路口监控后道了歉。误工按打针的五个半天计算。
  visit: 赔偿款已付，伤口已愈合，狗拴在院内。
- title: 空调外机挂上邻居外墙纠纷
  type: "0202"
  stage: oral
  days_ago: 38
  parties: [女, 男]
  facts: 乙装空调时把外机支架打在甲家的外墙上，开机后甲的卧室嗡嗡作响。
  claim: 要求移走外机，补好墙洞。
  terms: 乙当天把外机移到自家屋后，补好四个墙洞
  visit: 外机已移走，墙洞已补平。
- title: 姐弟分割父亲存款纠纷
  type: "0103"
  stage: unsettled
  days_ago: 36
  parties: [女, 男]
  facts: 父亲去世后留下存款120000元，由弟弟乙保管。乙说父亲口头讲过全部留给孙子，姐姐甲不认可。
  claim: 要求继承一半存款。
  claimed: 60000
  sessions:
    - 调解员说明子女的继承权平等。乙最多肯给20000元，甲坚持平分。
- title: 山界上两棵香榧树采摘纠纷
  type: "0903"
  stage: archived
  days_ago: 34
  parties: [男, 男]
  facts: 两棵老香榧树长在两户的山界上，历年果实平分。这一季乙独自采摘，卖得9600元。
  claim: 要求分得一半果款。
  claimed: 4800
  agreed: 4000
  terms: 扣除采摘工钱1600元后，乙付给甲4000元；今后两户共同管护，同日采摘，青果平分
  sessions:
    - 调解员和老生产队长上山看界，分山底册上记着两户共有。甲同意先扣采摘工钱。
  visit: 果款已付，两户已一起上山施肥。
- title: 衬衫厂拖欠缝纫工工资纠纷
  type: "0701"
  stage: archived
  days_ago: 32
  parties: [女, 澜杉制衣有限公司]
  facts: 甲在乙做缝纫工，按件计酬。乙因客户退货，拖欠工资两个月，说要扣返工费。
  claim: 要求付清两个月工资。
  claimed: 11600
  agreed: 11600
  terms: 乙付给甲工资11600元，不扣返工费
  sessions:
    - 双方核对了工票和退货单，退货是因为面料色差，与缝纫无关。
  visit: 工资已全额到账，甲仍在厂里上班。
- title: 代垫旅游团费未还纠纷
  type: "0804"
  stage: oral
  days_ago: 30
  parties: [女, 女]
  facts: 甲替乙垫付旅游团费1500元。乙记得已经还过，查了转账记录才发现那笔钱超时退回了。
  claim: 要求归还垫款。
  claimed: 1500
  agreed: 1500
  terms: 乙当场转给甲1500元
  visit: 钱已收到，误会已经说开。
- title: 业务员离职后提成纠纷
  type: "0701"
  stage: unsettled
  days_ago: 28
  parties: [男, 岫云纺织有限公司]
  facts: 甲离职前签下三笔订单，货款在他离职后才到账，乙不肯发提成。
  claim: 要求支付提成。
  claimed: 27000
  sessions:
    - 提成办法没有写成书面。甲主张按百分之三算，乙只肯补5000元。
- title: 楼上洗衣机水管脱落漏水纠纷
  type: "0201"
  stage: archived
  days_ago: 26
  parties: [女, 男]
  facts: 乙外出时洗衣机进水管脱落，楼上漏水一整夜，楼下甲家的墙面和木地板被泡。
  claim: 要求赔偿墙面和地板。
  claimed: 6000
  agreed: 4200
  terms: 乙赔偿甲墙面粉刷费1400元、地板更换费2800元，共4200元；乙换装防脱落的水龙头
  sessions:
    - 调解员请装修师傅到场估价，起拱的地板有十四平方米。甲同意只换受损的部分。
  visit: 赔偿款已付清，地板已经换好。
- title: 母亲住院费用分担纠纷
  type: "0102"
  stage: archived
  days_ago: 24
  parties: [女, 男]
  facts: 甲住院自付18000元，都是向女儿借的。儿子乙认为自己平时已经供米供菜，不肯再出赡养费用。
  claim: 要求儿子承担一半住院费。
  claimed: 9000
  agreed: 9000
  terms: 乙付给甲住院费9000元；今后甲自付的医疗费，乙凭票据承担一半
  sessions:
    - 调解员先分头谈，肯定了乙平日的照料，说明赡养也包括医疗费用。乙同意承担一半。
  visit: 钱已付清，乙上周陪母亲去做了复查。
- title: 弄堂堆放柴火妨碍通行纠纷
  type: "0201"
  stage: oral
  days_ago: 22
  parties: [男, 女]
  facts: 乙把柴火堆在两家共用的弄堂里，甲的三轮车推不进家门。
  claim: 要求清出通道。
  terms: 乙当天把柴火搬进自家后院，甲帮忙搬运
  visit: 弄堂畅通，没有再堆东西。
- title: 建房打桩后邻屋开裂纠纷
  type: "0202"
  stage: unsettled
  days_ago: 20
  parties: [男, 男]
  facts: 乙建房打桩以后，甲发现自家墙上有三道裂缝。乙说裂缝早就有了。
  claim: 要求赔偿加固费用。
  claimed: 35000
  sessions:
    - 施工前没有拍照，裂缝的成因说不清。调解员建议鉴定，双方都不肯垫付鉴定费。
- title: 楼上厨房漏水泡坏橱柜纠纷
  type: "0201"
  stage: registered
  parties: [女, 男]
  facts: 乙家厨房的水管接头松脱，楼上漏水三天，楼下甲家的吊顶和橱柜被泡坏。两家为赔多少谈了两次，没有谈拢。
  claim: 要求修好水管，赔偿吊顶和橱柜。
  claimed: 5000
- title: 门禁失修业主拒交物业费纠纷
  type: "0402"
  stage: arranged
  parties: [栖岚物业服务有限公司, 男]
  facts: 单元门禁坏了半年，乙放在楼道里的自行车丢失，此后两年没有向甲交物业费。
  claim: 要求补交物业费。
  claimed: 3360
- title: 借条未写利息的借款纠纷
  type: "0804"
  stage: advised
  days_ago: 2
  parties: [男, 男]
  facts: 乙开店时向甲借款50000元，借条上没有写利息。甲说口头讲好月息一分，乙不承认。
  claim: 要求归还本金和一年利息。
  claimed: 56000
  question: 借条上没写利息，只有口头约定，出借人要求按一分计息，能支持吗？
  advice: 自然人之间借款，对利息没有约定或约定不明的，视为没有利息。建议先就本金达成一致，利息由双方自愿协商。
- title: 翻建房屋拆除共用山墙纠纷
  type: "0202"
  stage: asking
  days_ago: 4
  parties: [男, 男]
  facts: 两家共用一堵山墙，乙翻建时没有商量就拆了一半，甲家的阁楼露在外面。
  claim: 要求恢复原状。
  claimed: 15000
  sessions:
    - 泥工估算照原样重砌要15000元。乙愿意出钱补偿，先用雨布盖好缺口，甲要回去同家人商量。
  question: 共用山墙已拆了一半，恢复原状费用很高，能不能改成补偿？协议里怎么写才稳妥？
- title: 村道会车刮擦赔偿纠纷
  type: "0503"
  stage: adjourned
  days_ago: 9
  parties: [男, 女]
  facts: 甲的小货车与乙的轿车在村道弯口会车时刮擦，交警认定乙负主要责任。货车修了六天。
  claim: 要求赔偿修理费和停运损失。
  claimed: 6800
  sessions:
    - 双方对修理费3800元没有异议，乙不认可每天500元的停运损失。
    - 甲带来了运费记录，乙愿按每天300元算，要先问过保险公司再定。
- title: 兄妹继承临街店面纠纷
  type: "0103"
  stage: mediating
  days_ago: 33
  parties: [女, 男]
  facts: 父母留下一间临街店面，五年来由哥哥乙出租收租。妹妹甲提出分割，乙说父母晚年都是他照料的。
  claim: 要求折价分得一半。
  claimed: 150000
  sessions:
    - 甲同意哥哥多分，但双方对店面值多少说法不一。
    - 两家中介的估价都在300000元上下。甲要四成，乙只肯给三成，打算请舅舅来一起谈。
- title: 采香榧时坠落受伤纠纷
  type: "0507"
  stage: suspended
  days_ago: 12
  parties: [男, 男]
  facts: 甲受雇替乙采香榧，从竹梯上坠落摔伤，腰椎骨折。乙垫付20000元后不肯再付。
  claim: 要求赔偿医疗费、误工费和残疾赔偿金。
  claimed: 128000
  sessions:
    - 乙承认没有准备安全绳。是否构成伤残对数额影响很大，双方同意先做鉴定。
  note: 等待伤残鉴定。
- title: 厂房工地木工被拖欠工资纠纷
  type: "0701"
  stage: escalated
  days_ago: 6
  parties: [男, 男]
  facts: 甲跟包工头乙在厂房工地支模板，完工三个月，乙以工程款没有结到为由拖欠工资。
  claim: 要求付清工资。
  claimed: 28600
  sessions:
    - 乙认可欠条，但说不出付款日期。双方争吵起来，调解员把两人分开劝说。
  note: 双方散场后在门口推搡，约了明天各自带人去工地，请派出所提前介入。
- title: 后院宅基地界址纠纷
  type: "0902"
  stage: agreed
  days_ago: 24
  parties: [男, 男]
  facts: 两户后院之间的界石在修路时被挖掉。乙新砌的院墙，甲认为过界四十厘米。
  claim: 要求重新定界，补偿被毁的菜地。
  claimed: 2000
  agreed: 800
  terms: 双方以宗地图为准重新埋设界石；乙拆除过界的院墙，补偿甲800元
  sessions:
    - 调解员和村干部按宗地图拉尺，院墙北端过界二十五厘米，双方都认可。
- title: 电动车逆行撞伤行人纠纷
  type: "0503"
  stage: applied
  days_ago: 22
  parties: [女, 男]
  facts: 乙骑电动车逆行，撞倒路边行走的甲，甲脚踝骨折。交警认定乙负全责，电动车没有保险。
  claim: 要求赔偿医疗费、护理费和误工费。
  claimed: 26000
  agreed: 21500
  terms: 乙赔偿甲医疗费9500元、护理费3000元、误工费9000元，共21500元
  sessions:
    - 双方对误工天数有分歧，最后按医嘱的六十天计算。甲希望协议经法院确认，乙同意。
- title: 担保人代还贷款追偿纠纷
  type: "0804"
  stage: confirmed
  days_ago: 20
  parties: [男, 男]
  facts: 甲为乙的贷款作担保，乙到期未还，甲代还了本息62000元。
  claim: 要求归还代付的本息。
  claimed: 62000
  agreed: 62000
  terms: 乙归还甲代偿款62000元；双方共同申请司法确认
  sessions:
    - 乙看过银行的代偿证明，没有异议，请求等卖掉一批苗木再付。甲同意，条件是办司法确认。
- title: 停业饭店拖欠厨师工资纠纷
  type: "0701"
  stage: performing
  days_ago: 18
  parties: [男, 男]
  facts: 乙的饭店停业，拖欠厨师甲最后一个月的工资6000元，店面还没有转让出去。
  claim: 要求付清工资。
  claimed: 6000
  agreed: 6000
  terms: 乙付给甲工资6000元，分两期，每期3000元
  sessions:
    - 乙想用冰柜抵工资，甲不要。乙已找到工作，双方商定分两期付清。
- title: 装修押金迟迟不退纠纷
  type: "0402"
  stage: breached
  days_ago: 16
  parties: [女, 澄湾物业服务有限公司]
  facts: 甲装修完毕并通过验收已有八个月，乙以换了项目经理为由不退装修押金。
  claim: 要求退还押金。
  claimed: 3000
  agreed: 3000
  terms: 乙退还甲装修押金3000元
  sessions:
    - 甲出示了收据和验收单，乙的经理核对后答应三天内退款。
  note: 期限已过，押金没有到账，两次催促都答复总部未批。已告知申请人可以起诉。
- title: 酒席帮厨被热油烫伤纠纷
  type: "0507"
  stage: archived
  days_ago: 14
  parties: [女, 男]
  facts: 甲在乙家的酒席上无偿帮工，临时搭的灶台倾斜，热油烫伤了她的右脚。
  claim: 要求赔偿医疗费和误工费。
  claimed: 7500
  agreed: 6000
  terms: 乙赔偿甲医疗费3600元、误工费2400元，共6000元
  sessions:
    - 乙以为送过红包就算了结。调解员说明灶台是主家搭的，甲没有过错，乙同意照实赔偿。
  visit: 赔偿款已付清，甲已经回厂上班。
- title: 洗车水流进邻居门口纠纷
  type: "0201"
  stage: spoken
  parties: [女, 男]
  facts: 乙常在门前洗车，污水顺坡流到甲家门口，台阶上长了青苔。
  claim: 要求不再把水排到门口。
  terms: 乙当天刷净台阶，今后到排水沟旁洗车
- title: 开车门碰倒骑车人纠纷
  type: "0503"
  stage: unconfirmed
  days_ago: 19
  parties: [男, 女]
  facts: 乙在路边停车开门，碰倒骑车经过的甲，甲磕断两颗门牙，以后还要种牙。
  claim: 要求赔偿治疗费和种牙费用。
  claimed: 22000
  agreed: 5000
  terms: 乙赔偿甲已发生的治疗费5000元；以后种牙的费用由乙适当承担
  sessions:
    - 双方对已发生的费用没有争议。种牙要多少钱还不知道，双方都不愿写定数额。
- title: 装卸工扭伤腰部纠纷
  type: "0507"
  stage: failed
  days_ago: 9
  parties: [男, 男]
  facts: 甲替乙卸水泥，第三天去医院查出腰椎间盘突出。乙认为这是旧病。
  claim: 要求赔偿医疗费和误工费。
  claimed: 19000
  sessions:
    - 卸货当天没有人听甲说起受伤。乙只肯出2000元慰问，甲不接受。
- title: 樟树根拱裂邻居院墙纠纷
  type: "0202"
  stage: performed
  days_ago: 11
  parties: [女, 男]
  facts: 乙家樟树的根伸过地界，拱裂了甲家的院墙和水泥地。
  claim: 要求截断树根，赔偿修理费。
  claimed: 3000
  agreed: 1900
  terms: 乙截断过界的树根，樟树保留；乙赔偿甲修理费1900元
  sessions:
    - 挖开墙脚后看到了树根。乙舍不得砍树，甲同意只截根，修理费按泥工的报价算。
- title: 小区道闸砸坏车顶纠纷
  type: "0402"
  stage: closed
  days_ago: 16
  parties: [男, 澄湾物业服务有限公司]
  facts: 甲开车进小区时，乙管理的道闸突然落下，砸凹了车顶。乙说是甲跟车太近。
  claim: 要求赔偿修理费。
  claimed: 2200
  agreed: 1800
  terms: 乙赔偿甲修理费1800元，并修好道闸的感应器
  sessions:
    - 监控显示感应器没有反应，甲也没有停车等候。双方同意由乙承担大部分。
  visit: 修理费已到账，感应器已经换新。
- title: 雨棚遮挡邻居窗户纠纷
  type: "0201"
  stage: withdrawn
  days_ago: 5
  parties: [男, 女]
  facts: 乙新搭的雨棚挡住了甲家楼梯间的窗户，窗扇只能推开一半。
  claim: 要求改小雨棚。
  note: 对方已把雨棚截短，双方自行和解。
- title: 空置房物业费纠纷
  type: "0402"
  stage: rejected
  days_ago: 7
  parties: [女, 栖岚物业服务有限公司]
  facts: 甲的房子三年没有入住，乙要求全额补交物业费，并已向法院起诉。
  claim: 要求减半收取。
  claimed: 2700
  note: 法院已受理，已告知申请人可以在诉讼中请求调解。
- title: 转账是借款还是入股纠纷
  type: "0804"
  stage: terminated
  days_ago: 8
  parties: [女, 男]
  facts: 甲转给乙80000元，没有写借条。乙的奶茶店关门后，说这笔钱是入股，亏了不用还。
  claim: 要求归还借款。
  claimed: 80000
  sessions:
    - 双方各自出示了聊天记录，里面既说到还钱，也说到分红。
  note: 被申请人明确拒绝继续调解。
- title: 门前道地使用纠纷
  type: "0902"
  stage: cancelled
  days_ago: 13
  parties: [男, 女]
  facts: 甲来问门前的道地能不能和邻居乙各用一半。
  claim: 想了解有关规定。
  note: 只是来咨询，并没有申请调解，登记有误。
- title: 邻县工地欠薪纠纷
  type: "0701"
  stage: sent_back
  days_ago: 15
  parties: [男, 男]
  facts: 甲在邻县的工地扎钢筋，包工头乙还欠他二十天的工钱。
  claim: 要求付清工钱。
  claimed: 7000
  note: 工地和双方的住处都不在本镇，已告知工地所在地调委会的电话。
