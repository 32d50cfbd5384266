# The everyday topics of events, and who answers for each. This is also the shipped list of responsibilities. A model wrote it.
#
# code     is stored when a person chooses the topic, so it never changes.
# zh, en   say nothing of anybody's health, family, poverty or guilt: in a village, that would point to a household.
# type     is the type of such an event.
# offices  are tried in order; offices.yaml has their names. "village" is where it happened, which is also the last resort.
# tells    are words that settle the topic, and hints are words that only point to it.
#          "a/b+c" needs a or b near c, in any order. What a topic finds adds up; of two that are equal, the earlier one wins.
topics:
  - {code: fire, zh: 火情, en: Fire or smoke, type: "07", offices: [emergency, police],
    tells: 火灾 火情 山火 起火 着火 失火 引燃 自燃 烧起来 烧着了 火光 火苗 救火 大火 火势 爆炸
      屋/房/楼/厂/仓库/山/车/林子/店+冒烟/浓烟,
    hints: 冒烟 浓烟 烟雾 明火 焦味}
  - {code: rescue, zh: 救援求助, en: Rescue, type: "07", offices: [emergency, police],
    tells: 被困 困在 被埋 落水 溺水 救人 救命 触电 晕倒 昏倒 昏迷 中毒 人/孩/娃/手+掉进/掉到/掉下/冲走/卡住/卡在/卡进 倒地不起
      不省人事 要跳}
  - {code: outreach, zh: 宣传活动, en: Outreach, type: "06", offices: [justice, culture],
    tells: 宣传活动 宣讲 普法 讲座 演练 入户宣传 反诈宣传 安全宣传 消防宣传 消防演练 防火宣传 开展/发放+宣传}
  - {code: fire_safety, zh: 消防安全, en: Fire safety, type: "03", offices: [emergency, police, enforcement],
    tells: 消防 灭火器 消火栓 火灾隐患 防火 飞线 安全出口 疏散通道 逃生 易燃 三合一 烟感 野外用火 孔明灯 应急灯 怕着火 怕起火 怕失火
      万一着火 万一起火 容易着火 容易起火 会着火 会起火 要是着火 要是起火 担心着火 担心起火 引起火灾 引发火灾 发生火灾怎么 着火怎么
      起火怎么 着火了怎么 楼道/楼梯/过道/室内/屋里/家里/房间/走廊/楼上/窗户/拉线/拉电线/插线板/拖线板+充电 楼道/楼梯+堆/堵
      电瓶车/电动车+上楼/进电梯/推进/楼道/楼梯 私拉/乱拉/乱接/拉根/拉了+电线/插排 上坟/坟头/山上+烧纸 门/出口/通道+锁死/封死/堵死
      电瓶/电池+家里充/楼上充/屋里充/拿到/拎/提上 电线+蜘蛛网/乱拉/乱接 灭火 柴草/柴堆/草垛+电线/变压器/房,
    hints: 电焊 香烛 油罐 汽油 柴火 隐患 锁死 跑不出 逃不 出了事 堵死 通道 楼道 群租 蜘蛛网 老化 纸箱 纸板 易着 烧起 火星 烟头}
  - {code: burning, zh: 露天焚烧, en: Open burning, type: "01", offices: [enforcement, environment, farming],
    tells: 焚烧 烧秸秆 烧垃圾 烧荒 烧稻草 烧麦 烧草 烧树叶 烧塑料 禁烧
      烧/点火/点了+秸秆/稻草/垃圾/麦茬/秆/杆子/荒草/枯草/杂草/树叶/落叶/塑料/废料/田里/地里,
    hints: 秸秆}
  - {code: gas, zh: 燃气, en: Gas, type: "03", offices: [gas, emergency, works, enforcement],
    tells: 燃气 煤气 天然气 液化气 气瓶 钢瓶 气罐 漏气 停气 送气 灌气 沼气}
  - {code: fireworks, zh: 烟花爆竹, en: Fireworks, type: "03", offices: [police, emergency, enforcement],
    tells: 烟花 爆竹 鞭炮 炮仗 放炮仗 花炮}
  - {code: scams, zh: 诈骗, en: Scams, type: "03", offices: [police],
    tells: 诈骗 被骗 骗子 骗走 骗了 骗钱 骗老 受骗 刷单 安全账户 假客服 假钞 假币 传销 非法集资 验证码 杀猪盘 电诈 高利息 返利
      冒充/自称/说是/陌生+转账/转钱/打钱/汇款/转了/公安局/客服/银行卡 链接/二维码+钱/扣/转 保健品/鸡蛋/免费+老人/老头/听课/忽悠
      转了/转过去/转账+拉黑/联系不上 电话/短信/网上/微信/网友/客服/抖音+转过去/转了/转账/转钱/打钱/汇/投了/提不出/取不出/银行卡/密码
      虚拟币 网友+投资/借钱/转 贷款+保证金/手续费/先交 收/买/借+银行卡/电话卡,
    hints: 冒充 中奖 保健品 骗 上当 转账 忽悠 理财 转过去 是不是真的 真的假的 打钱 汇款 网上 银行 短信 链接 投资 拉黑 陌生 取不出 下载
      客服 转给}
  - {code: theft, zh: 失窃, en: Theft, type: "03", offices: [police],
    tells: 被偷 被盗 盗窃 失窃 小偷 被撬 被扒 偷摘 偷走 偷了 偷掉 偷东西 偷鸡 偷狗 偷菜 偷电瓶 偷电缆 被人偷 进贼 遭贼 撬开 撬了 顺走
      抢劫 抢走 电瓶/电动车/摩托/三轮/自行车/现金/首饰/项链/鸡/鸭/羊+不见了/没了/少了/丢了/骑走/拿走 进了人 进人了 翻得
      钱/锁/抽屉/柜子+没了/不见了/被翻/剪断 被人+拿走/牵走/骑走/摘/挖走/搬走/推走/开走
      被人/让人/给人/叫人+拿了/偷/顺/摸走/拔/剪/割/抱走/抓走/拉走/卸,
    hints: 偷 贼 撬 冒领 不见了 调监控 没了 少了 丢了 昨晚 监控 锁 被人 报案}
  - {code: wages, zh: 欠薪, en: Unpaid wages, type: "02", offices: [labour, social, justice, enforcement],
    tells: 欠薪 讨薪 血汗钱 讨工钱 要工钱
      工资/工钱/劳务费/薪水/工费/报酬/工款+欠/拖/没/未/不发/不给/不结/不付/扣/压/跑/要不/拿不/赖/差/讨/只给/只发/不肯
      老板/包工头/工头/厂里+没给/不给/没发/没结/不结/欠我/跑了/跑路/拖着
      干了/干完/干活/做了/打工/做工+没给钱/不给钱/没拿到/没结/一分/不结账/钱没/钱还没/钱不给
      厂里/公司/老板/工地/工程队+压着/不发/发钱/欠着/拖欠/结账/结清
      小工/干的活/做的活/干活/做工/务工/打工/上班/帮工/活干完+没结/不结/没给/不给钱/没钱/拖/欠/一分/要不到/拿不到/扣着/不发/没发
      老板/东家/工头+扣着/扣了/拖/欠/说没钱/不给/找不到/联系不上 没开支 不开支 没发饷 厂/矿/公司/工地/店里+没发/没开支/发不出/一直拖
      劳务费 押了+工资/月,
    hints: 工资 工钱 包工头 农民工 工友 老板 干活的钱 干了 小工 东家 没结 结账 结清 拖到 拖着 一天两百 做工 干的活 干活 劳务 工头 工地
      一分钱 讨要 打工 没发 扣着 年底 过年 跑路 项目部 务工 做完 开支 发钱}
  - {code: employment, zh: 劳动用工, en: Employment, type: "01", offices: [labour, social, counter, justice],
    tells: 误工 轧伤 夹伤
      加班费 辞退 开除 劳动合同 工伤 招工 用工 就业 找工作 找个活 找份 找活 失业 最低工资 劳动仲裁 公益性岗位 技能培训 产假 裁员
      解雇 辞职 离职 不让我干 上班/干活/厂里/工地/机器+受伤/摔伤/摔断/压伤/压断/轧/手指/骨折/砸伤
      厂/公司/单位/老板+不交/没交/不给交/不签/没签/不缴 找点事 找事做 找点活 找个事 招不招 招人,
    hints: 招聘 创业 打工 加班 上班 培训 厂里 公司 赔偿 合同 岗位 受伤}
  - {code: landslides, zh: 地质灾害, en: Landslide risk, type: "07", offices: [land, emergency, works],
    tells: 滑坡 塌方 泥石流 落石 滚石 地质灾害 山体 边坡 地陷 山/山坡/崖/坎+裂/塌/垮/滑下/滚下/松动/往下掉/掉石
      石头/泥土/泥巴+滚/滑下/往下掉,
    hints: 挡土墙 挡墙 后山 裂缝 山上 屋后 石头}
  - {code: floods, zh: 防汛, en: Flood control, type: "03", offices: [emergency, water, farming],
    tells: 洪水 山洪 内涝 防汛 汛期 汛前 水位 雨量 决堤 漫堤 溃坝 管涌 涨水 被淹 漫水 行洪 避灾 沙袋 发大水 倒灌 防洪
      河水/溪水/水库/大水+漫/涨/淹/满 堤/坝+塌/垮/裂/渗/漏/冲/缺口 雨+淹/进水/灌进,
    hints: 进水 淹 河堤 堤坝 大坝 堤 暴雨 大雨 低洼 转移 涨 漫}
  - {code: weather, zh: 天气影响, en: Weather, type: "03", offices: [emergency, works],
    tells: 积雪 结冰 冰雹 寒潮 铲雪 除雪 撒盐 暴雨/台风/高温/大风+预警,
    hints: 台风 暴雨 大风 高温 冰冻 下雪}
  - {code: noise, zh: 噪声, en: Noise, type: "01", offices: [enforcement, police, environment],
    tells: 噪音 噪声 太吵 吵得 吵人 吵死 很吵 好吵 吵的 吵到 吵醒 太响 音量 音响 狗叫 犬吠 打桩 嗡嗡 轰轰 轰隆 打鸣 扰民 广场舞 震天
      震得 咚咚 声音/动静/喇叭+大/响/吵
      半夜/夜里/深夜/晚上/凌晨/一大早/通宵/整夜/一晚/整晚+唱歌/施工/装修/机器/喇叭/敲/叫个/在叫/乱叫/直叫/ktv/响
      夜/凌晨+浇混凝土/搅拌/卸货/放炮/敲打 从早/一天到晚/整天/天天/不停+敲/响/叫/放歌/唱 敲敲打打 叮叮 咣咣 哐哐 刺耳 太闹 闹得+睡
      没法睡觉 睡不着觉 耳朵+受不了/聋/疼 电钻/电锯/切割机/机器+响/声/钻/不停,
    hints: 喇叭 睡不 没法睡 划拳 鼓乐 吵 唱歌 休息 ktv 声音 跳舞 睡觉 睡不着 半夜 深夜 凌晨 失眠 头疼 受不了 午休 高考 闹腾 响个 音乐
      低音炮 电锯 装修 机器声 叫声 太闹 嗓门 三更 电钻}
  - {code: lights, zh: 路灯, en: Street lights, type: "01", offices: [works, enforcement],
    tells: 路灯 街灯 灯杆 太阳能灯 高杆灯 灯+不亮/坏/灭/黑/闪/没亮/瞎/不着/不会亮/亮着/不关/装个/装几/装盏/没有/安个 灯泡 照明灯
      晚上/夜里/天黑+没有亮/没亮/不亮/亮光/看不见路/漆黑/黑得/太黑/伸手不见 盏+不行/不亮/坏/灭/黑,
    hints: 灯 漆黑 摸黑 黑漆漆 黑乎乎 黑咕隆咚 乌漆 黑灯瞎火 手电 照明 盏 亮光 不亮 没亮 天一黑 天黑 太黑 很黑 黑得 一片黑 伸手不见
      看不清路 看不见路 夜路 晚自习 下夜班 打手电 抹黑 黑洞洞 没光}
  - {code: accidents, zh: 交通事故, en: Road accident, type: "03", offices: [traffic, police],
    tells: 交通事故 车祸 相撞 追尾 刮擦 剐蹭 侧翻 翻车 肇事 逃逸 撞人 车/摩托/三轮+撞/碰了/刮了/蹭了/翻到/翻进/翻了,
    hints: 撞}
  - {code: manholes, zh: 井盖, en: Manhole covers, type: "01", offices: [works, enforcement],
    tells: 井盖 窨井 阴井 窖井 下水道盖 下水道的盖 下水井 盖子/盖板/铁盖+没了/不见/破/碎/翘/松/丢/断/坏/缺
      盖子/盖+洞/井/哪去/掉下去/哐当/咣当,
    hints: 盖子 掉下去 掉进去 窟窿}
  - {code: lifts, zh: 电梯, en: Lifts, type: "01", offices: [market, works, emergency],
    tells: 电梯}
  - {code: toilets, zh: 公厕, en: Public toilets, type: "01", offices: [sanitation, works, enforcement],
    tells: 公厕 公共厕所 公共卫生间 改厕 旱厕 厕所/茅房/茅厕+脏/臭/锁/没水/没人/打扫/改造 公厕/厕所+没人打扫/堵/关/坏,
    hints: 厕所}
  - {code: drains, zh: 排水排污, en: Drains, type: "01", offices: [works, enforcement, water],
    tells: 污水井 污水池 隔油池 涵洞/涵管/沟+塞满/堵住/堵了/堵牢
      下水道 下水管 排水 污水管 排污管 化粪池 雨水口 雨水管 积水 阴沟 箅子 边沟 臭水沟 地漏 下水口
      污水/脏水/粪水/臭水+冒/溢/横流/流到路/满地/漫/淌/返 沟/管道+堵/不通/塞/臭 水+排不/下不去/流不 下雨+积/蹚水/趟水
      水+倒灌/往上冒/往外冒/反上来/返上来 窨井/井+堵/溢/冒/漫 排水沟 排水管,
    hints: 污水 水沟 盖板 雨水 粪水 脏水 疏通 堵了 堵住 堵塞 返水 反水 冒出来 漫出来 溢出来 淌 管道 排不出 一下雨 水坑 蹚 臭水 沟}
  - {code: water, zh: 供水, en: Water supply, type: "01", offices: [waterworks, water, works, farming],
    tells: 自来水 停水 断水 供水 水压 水管 水表 水费 饮用水 龙头 井水 蓄水池 不来水 没来水 不出水 吃水 喝的水 水厂 水塔 水停了
      没水/没有水+家/做饭/烧饭/洗/喝/用/村/楼/天 放出来/流出来/接出来/出来的水+黄/浑/泥/锈/味 管子/管道+爆/喷水/冒水/冻裂 冒清水
      管子/管道+破/漏 水+发黄/浑浊/很浑/漂白粉/断断续续/上不来/上不去/细得 水+放不出/出不来/不来/没来/停了/断了/一滴/小得/细 一滴水
      水池+干/没水 井+干了/没水/浑 吃的水 水质+差/不好 漏水+路/管/表/阀,
    hints: 没水 水井 饮水 水源 挑水 水很小 热水器 洗澡 烧饭 做饭 水小 水黄 管子 抢修 来水 漏水 哗哗 蓄水 桶装 用水 送水 接水}
  - {code: water_pollution, zh: 水污染, en: Water pollution, type: "01", offices: [environment, enforcement, water, farming],
    tells: 排污 废水 直排 偷排 死鱼 黑臭 水污染 河/溪/塘/江/水库+发黑/变黑/发臭/变色/发白/发红/变红/发绿/泡沫/白沫/污染/油污/黑的/臭
      污水/脏水/黑水/臭水/粪水+河/溪/塘/江/厂 鱼+死了/翻白/翻肚/死光 溪水/河水/塘水/渠水+变/颜色/白/黑/红/绿/浑/味,
    hints: 水质 污染 泡沫 变色 发黑 暗管 洗菜 排到 排进 黑水 化工厂}
  - {code: fumes, zh: 油烟扬尘, en: Fumes and dust, type: "01", offices: [environment, enforcement],
    tells: 油烟 扬尘 粉尘 废气 黑烟 灰尘 烟囱 尘土 喷漆 油漆味 塑料味 满天灰 灰+大/满天/到处/一层/全是 厂/作坊/车间+味/臭/呛/熏/刺鼻
      烧烤/饭店/饭馆/餐馆/排档+烟/熏/呛 味/烟+熏得/呛得/呛人/刺鼻/难闻,
    hints: 刺鼻 异味 气味 臭味 怪味 呛 难闻 不敢开窗 熏 味道 嗓子 头晕 窗户 飘 烟 排放 臭气 化工 开窗 灰}
  - {code: networks, zh: 通信网络, en: Phone and internet, type: "01", offices: [telecom, works, economy],
    tells: 网线+掉/垂/断/横
      宽带 光缆 光纤 网线 基站 手机信号 没信号 有线电视 通信 断网 信号塔 上不了网 没网 机顶盒 电话线 信号+差/不好/弱/没有
      电视+收不到/看不了/没台 网+断了/不好/很卡/太慢/连不上/上不了 wifi,
    hints: 网络 电信 联通 广播 信号}
  - {code: power, zh: 供电, en: Electricity, type: "01", offices: [power, works, emergency],
    tells: 竹/树+电线/高压线 电表+申请/装/报装 家里+灯就闪/灯闪/跳电
      停电 断电 供电 电线 电杆 电线杆 电缆 变压器 电箱 配电 电表 电压 高压线 漏电 跳闸 电费 三相电 没来电 电停了 动力电 电工
      没电/没有电+家/村/片/户/冰箱/空调/突然/到现在 线+火花/火星/垂/耷拉/掉下/断了/太低 空调/电器+带不动/带不起
      电费/电表+多/贵/不对/不准 电+不够/不稳/老跳/又停/老停/断了/没了/不来 杆子+斜/歪/倒/线 灯+忽明忽暗/发暗/暗下去,
    hints: 用电 没电 线路 通电 光伏 杆子 电不 断了电 电闸 空调 冰箱 电器 来电了 电老是 火花 电力 电网 电灯 没电了 送电 线掉 线断 户头}
  - {code: charging, zh: 充电设施, en: Charging points, type: "01", offices: [works, power],
    tells: 充电桩 充电棚 充电站 没地方充电,
    hints: 充电}
  - {code: buses, zh: 公交出行, en: Buses, type: "05", offices: [roads, works],
    tells: 公交 班车 候车 站牌 校车 客车 中巴 末班 班次,
    hints: 出租车 网约车 等车 坐车 黑车}
  - {code: parking, zh: 停车, en: Parking, type: "01", offices: [traffic, police, enforcement],
    tells: 乱停 违停 车位 地锁 僵尸车 停放 停满 挪车 停车 车+停在/停到/停了/堵在/堵住/堵着/挡住/挡着/挡了/横在/堵了门/堵门
      车+占着/占了/挡道/挡路/堵路,
    hints: 车主 出不去 开不出 停着 挡道 挡路 堵门 轿车 私家车 车子 面包车 货车}
  - {code: road_safety, zh: 交通安全, en: Road safety, type: "03", offices: [traffic, police, roads, works],
    tells: 红绿灯 信号灯 斑马线 减速带 凸面镜 反光镜 广角镜 超速 超载 飙车 拥堵 堵车 标线 车速 超员 逆行 限高 交通安全 减速 酒驾
      闯红灯 限速 炸街 车/摩托+飞快/太快/很快/特别快 放学/上学/接送/赶集+堵 弯/路口+看不见/看不到/镜子/出事/盲区 爆闪灯 警示灯 黄闪
      让行 撞了/出事/事故+两回/几回/几次/好几/多次/老是/经常,
    hints: 护栏 路牌 视线 头盔 警示牌 大货车 太快 危险 出事 事故 拐弯 弯道 十字路口 路口 渣土车 工程车 过马路 标志}
  - {code: street_trading, zh: 占道经营, en: Street trading, type: "01", offices: [enforcement, market],
    tells: 占道经营 摆摊 摊贩 流动摊 店外经营 出店经营 小贩 地摊 商贩 摊/卖菜/卖水果/卖西瓜/卖早点/卖东西/夜市+占/堵/挡/路/道/街
      摆/桌子/桌椅+人行道/盲道/马路/路上/路中/街边/路边/店外/外面 卖+堵在/占着/占了/挡着/挡住/摆在/摆到/摆满 小摊 摊子 摊位,
    hints: 摊 占道 摆 赶集 叫卖 菜场 集市 堵得 卖菜 占着}
  - {code: food, zh: 食品安全, en: Food safety, type: "01", offices: [market, clinic, enforcement],
    tells: 食品 变质 食物 吃出 后厨 生产日期 保质期 三无 检疫 吃坏 地沟油 注水 馊 健康证 食物中毒
      吃/喝+拉肚子/闹肚子/腹泻/上吐下泻/肚子疼/虫/苍蝇/头发/蟑螂 过期/发霉/长毛+卖/买/超市/店/面包/牛奶/零食/吃/小卖
      饭店/饭馆/餐馆/食堂/早餐店/小吃+脏/卫生/苍蝇/不干净 肉/菜/鱼+不新鲜/臭了/是臭 桶装水 作坊/店/摊+卫生差/不卫生/很脏 厂名 辣条
      卖/买+馊/酸了/臭的/霉/虫 吃/喝+中毒/吐了/不舒服 卖+病死/死猪肉/烂,
    hints: 快餐 早餐 卤味 过期 食堂 外卖 小卖部 零食 拉肚子 不新鲜 不干净 不卫生 吃了 餐馆 饭店 熟食 蛋糕 面包 肚子 苍蝇}
  - {code: consumers, zh: 消费, en: Consumer rights, type: "02", offices: [market, justice, enforcement],
    tells: 买了/买的+想退/要退/退不
      退款 退费 退货 退卡 办卡 预付 缺斤 短斤 假货 乱收费 多收 售后 消费 充值 标价 加价 假冒 定金 强收 会员卡 保修 三包 不给退
      不退 不肯退 不给换 假烟 假酒 假药 无证经营 无照 鬼秤 秤/称+不准/少/不够/不足/手脚/问题 买/店+假的/质量/坏了/少了/少给/不认
      卡/充了+关门/跑路/倒闭/跑了 加油机 以旧换新 强买 强卖 宰客 虚假宣传 霸王条款 被坑
      商家/店家/卖家/老板/店里+不退/不换/不修/不认/不理/不发货 货不对板 质量问题 计量,
    hints: 价格 涨价 收费 买的 买到 买了 定做 收钱 干洗 商家 超市 发票 店家 理发店 药店 美容院 修理店 手机店 网购 网上买 退钱 换货
      质量 厂家 卖家 店里 不认账 不承认 翻新 坑人 小票 收据 贵 充了 秤 斤 网上 家电 修不好 坑}
  - {code: unsafe_buildings, zh: 房屋安全, en: Building safety, type: "03", offices: [works, emergency, land],
    tells: 泥墙 墙+斜/鼓出
      危房 危墙 承重墙 檐瓦 危旧 房/墙/屋/梁+裂/倾斜/要倒/快倒/倒了/倒下/会倒/塌/歪/斜了/垮/鉴定/摇摇 外墙/墙皮/瓷砖/瓦+脱落/掉
      屋顶/房顶/房子/屋子+漏得/漏雨/漏水/快塌/不敢住,
    hints: 瓦片 外墙 老房子 老屋 漏雨 土坯 梁 不敢住 砸到 裂缝 开裂 倒塌 年久失修 住人}
  - {code: illegal_building, zh: 违法建设, en: Illegal building, type: "01", offices: [enforcement, land, works],
    tells: 加一层 加了一层 加高 多造 往上加
      违建 违章建筑 违法建筑 违章搭 加盖 搭建 私搭 乱搭 加层 违规建 违法建 抢建 搭/盖/建+棚/彩钢/阳光房/铁皮
      楼顶/屋顶/顶楼+盖/搭/加了/加一层
      没批/没审批/未批/没有批/没手续/没有手续/没办手续/私自/擅自/偷偷/未经/没经过/超面积/超高+盖/建/造/砌/搭 占/圈+公共/公家/集体的地
      层+多盖/多建/加建/超 红线 建/盖/砌/修+占到/占了/超出/超过/占用/占路 没办手续 没有手续 没手续 没批 未批先建
      院子/围墙+围出/扩/外扩/圈进/往外,
    hints: 没批 审批 私自 擅自 合不合法 拆掉 棚子 举报}
  - {code: building, zh: 建房, en: Building a house, type: "01", offices: [works, land, farming],
    tells: 翻建 农房 造房 翻盖 建新房 盖新房 批地基 宅基地/地基+申请/审批/批/手续 房+翻新/重建/重盖/拆了重/翻修
      想/要/申请/打算/准备/能不能/可以+盖房/建房/造房/盖新房/起房/盖个房,
    hints: 图纸 批 新房 分户 建房子 指标 盖房 建房}
  - {code: expropriation, zh: 征地拆迁, en: Land acquisition, type: "05", offices: [relocation, land, works, justice],
    tells: 修路/修公路/造路/修高速+量走/占了/征了/用了
      征地 拆迁 征迁 征收 征用 安置房 安置费 青苗 过渡费 回迁 被征 征了 补偿+地/田/房/修路/高速
      高速/铁路/高铁/修路/项目/园区/开发/工程+占了/占地/占用/征 补偿款 赔偿款+地/房 安置房+分/拿/交房/等,
    hints: 补偿 安置 征 拆 评估 赔偿款 项目 高速 高铁 铁路}
  - {code: land_use, zh: 土地管理, en: Land use, type: "01", offices: [land, enforcement, farming],
    tells: 田/耕地+填了/塘渣/浇了/堆场
      基本农田 采矿 盗采 取土 挖山 采石 不动产 房产证 土地证 宅基地证 耕地/农田/良田/田里+占/挖/硬化/盖/建/填/毁/水泥
      挖+土/砂石/矿,
    hints: 耕地 宅基地 挖机}
  - {code: land, zh: 土地山林, en: Land and forest disputes, type: "02", offices: [justice, farming, land],
    tells: 林权证 山/林/树/笋/竹+争/界/我家山/自己山
      地界 界址 田界 界石 界桩 分界 山界 地边 过界 越界 自留地 自留山
      地/田/山/埂+占了/多占/被占/侵占/争/纠纷/种了我/扯皮/说是他/界线 宅基地+占/争/纠纷/界,
    hints: 土地 山林 林地 边界 田埂 地块 交界 宅基地 界 争 我家的地 菜地 田 丈量 量一下 荒地}
  - {code: farmland, zh: 土地承包, en: Farmland contracts, type: "02", offices: [farming, justice],
    tells: 田/地+种着/拿回/要回/收回
      承包地 承包田 土地承包 流转 地租 承包证 确权 抛荒 撂荒 责任田 承包费 承包合同 分田 分地 田租
      地/田/亩+租金/租给/包给/转包/到期 代种 种了/代耕+不肯还/不还/要回,
    hints: 承包 大户 租金 租给 合作社 亩 到期 二轮}
  - {code: rubbish, zh: 垃圾, en: Rubbish, type: "01", offices: [sanitation, village, enforcement],
    tells: 倒了/倒在/偷倒/倒着+车/砖/瓷砖/石膏/马桶/装修/废
      垃圾 保洁 乱倒 倾倒 偷倒 果壳箱 清运 环卫 环境卫生 乱扔 脏乱 泔水 卫生死角
      倒/堆/扔/丢+烂菜/破烂/泥浆/废土/包装/瓶子/渣土/建渣/废料/碎砖/砖渣/旧家具/沙发/床垫 桶+满/溢
      沙发/床垫/家具/马桶+没人/放了/扔/丢/堆 没人清理 没人来清,
    hints: 杂物 渣土 废品 苍蝇 臭 脏 没人收 没人清 没人拉 打扫 没人扫 菜叶 塑料袋 没人来收 没人运 废弃 蛆 堆成山 堆满 臭烘烘 发臭 臭味
      剩饭 剩菜 饭盒 酒瓶 旧沙发 烂菜 破烂 清理 拉走 运走 扔 白色污染 蚊蝇 分类}
  - {code: irrigation, zh: 农田水利, en: Irrigation, type: "01", offices: [water, farming],
    tells: 灌溉 水渠 渠道 沟渠 泵站 机埠 水闸 灌田 浇地 浇田 机井 排灌 抗旱 灌渠 渠+堵/塌/漏/断/淤/垮/没水
      田/地里/秧/稻/庄稼+没水/缺水/放水/放不/抽水/引水/浇不/干裂/旱/水进不/水过不/等水,
    hints: 渠 水泵 抽水 旱 浇 放水 庄稼 秧苗 干死 水沟 田里 农田 灌 泵 缺水}
  - {code: wildlife, zh: 野生动物, en: Wildlife, type: "01", offices: [forestry, farming, emergency],
    tells: 野猪 白蚁 捕鸟 鸟网 野生 猫头鹰 打猎 捕兽 猴子 白鹭 打鸟 野鸡 野兔 红火蚁}
  - {code: wasps, zh: 马蜂和蛇, en: Wasps and snakes, type: "01", offices: [emergency, village],
    tells: 马蜂 蜂窝 胡蜂 黄蜂 蜂巢 蛇,
    hints: 蜇 蛰}
  - {code: pets, zh: 犬猫管理, en: Dogs and cats, type: "01", offices: [enforcement, police],
    tells: 狗 犬 流浪猫 野猫 宠物 猫/狗+丢/不见/跑 猫+叫/拉屎/成群/很多/好多,
    hints: 猫 拴 牵绳 咬 咬人 咬伤 咬了 乱窜 汪汪 拉屎 遛}
  - {code: livestock, zh: 畜禽养殖, en: Livestock, type: "01", offices: [livestock, farming, environment, enforcement],
    tells: 养殖 养猪 养鸡 养鸭 养牛 养羊 猪场 鸡场 鸭场 牛场 死猪 死鸡 病猪 家禽 散养 猪圈 鸡棚 鸡圈 牛棚 羊圈 猪粪 鸡粪 牛粪 猪瘟
      鸡瘟 禽流感 兽医 母猪 生猪 猪/鸡/鸭/鹅/牛/羊+死/病/瘟/不吃/疫苗/防疫/臭/粪/屎/养了/养的,
    hints: 猪 鸡 鸭 鹅 鱼塘 羊 牛 蜜蜂 粪 臭 养了 圈 饲料 死了 防疫}
  - {code: work_safety, zh: 安全生产, en: Work safety, type: "03", offices: [emergency, economy, enforcement],
    tells: 安全生产 安全帽 脚手架 危化 叉车 安全绳 安全带 有限空间 锅炉 化学品 塔吊 高空作业 违规作业 防护措施 黑加油 私卖汽油
      散装汽油 工地/施工/厂/作坊+围挡/防护/不安全/安全隐患/没围 焊工证 特种作业 安全台账,
    hints: 车间 矿洞 爆破 吊车 冲床}
  - {code: roads, zh: 道路桥梁, en: Roads and bridges, type: "01", offices: [roads, works],
    tells: 坑洼 坑坑 路基 修路 桥面 桥墩 危桥 地砖 路肩 断头路 泥路 烂泥
      路/村道/便道/人行道+坑/塌/破/裂/烂/坏/碎/陷/不平/难走/不好走/颠/泥泞/硬化/拓宽/太窄/没修/修一/修修/挖开/挖了/冲毁/冲断
      路上/路口/路中间+坑/洞/塌/陷 桥+栏杆/护栏/裂/塌/晃/断/坏/垮 护栏/栏杆+路边/公路/临崖 汀步 路面+破/裂/坑/塌/烂/拱
      路+冲了/冲坏/冲垮/压坏/压烂/没填/口子/缺口/全是泥/没法走/走不了 水泥/柏油/沥青/路板+翘/裂/碎/坏/烂/塌/拱/断
      路+滑/窄/积泥/不通/封/断了 涵洞 路沿 修条路 通路,
    hints: 路面 道路 村道 机耕路 人行道 步道 公路 水泥路 硬化 会车 便道 绿道 坑 桥 口子 填好 没填 回填 挖开 冲垮 冲坏 上不去 过不去
      不好走 难走 颠 全是泥 泥巴 摔跤 骑车 底盘 石子 柏油 沥青 压坏 山路 土路 路况 出行 塌了 修一下 修好 坡 翻掉 进村 村路 小路 马路}
  - {code: trees, zh: 树木绿化, en: Trees, type: "01", offices: [works, enforcement, forestry, farming],
    tells: 树枝 枯树 枯枝 行道树 枝条 绿化 树杈 修剪 树+倒/断/枯/歪/挡/遮/压/砸/死/太高 树+长到/伸到/刮倒/吹倒/砍掉/修一,
    hints: 树 杂草 花坛 绿地 草坪 树根 落叶 大树 遮光 锯}
  - {code: forestry, zh: 林木管理, en: Forestry, type: "01", offices: [forestry, land, farming],
    tells: 古树 砍树 砍伐 盗伐 滥伐 采伐 毁林 林权 公益林 松材 退耕还林 偷砍 砍+树/林/毛竹/杉木 挖+树桩/古树/兰花/笋 山上+砍/伐/锯,
    hints: 松树 毛竹 林子 护林}
  - {code: rivers, zh: 河道水域, en: Rivers and ponds, type: "01", offices: [water, farming, enforcement],
    tells: 溪坎 河坎 堤坎 河埠 堰坝
      电鱼 毒鱼 炸鱼 采砂 挖沙 挖砂 水葫芦 漂浮物 清淤 野泳 救生圈 地笼 禁渔 电打鱼 河/溪/塘+淤/堵/水草/漂/填/捕鱼/下网
      水库/河/塘/溪+游泳/玩水/洗澡/钓鱼 电瓶/电/药/网+打鱼/捕鱼/抓鱼,
    hints: 河道 河面 水库 山塘 池塘 水塘 溪里 河里 游泳 堰 埠头}
  - {code: insurance, zh: 社保医保, en: Social insurance, type: "01", offices: [counter, labour, social],
    tells: 社保 医保 养老保险 养老金 参保 异地就医 农保 新农合 合作医疗 农合 医疗保险 退休金 养老钱 退休 市民卡 慢性病
      门诊/住院/看病/医药费/药费+报 养老/资格/刷脸/生存+认证 六十/60/到龄+领/养老/钱 住院/看病/医院+报销/能报 养老+交/缴/补/领/认证
      农村医疗 大病保险 医药费/药费+报销 交/缴+380/400/医疗,
    hints: 报销 缴费 认证 补缴 保险 住院 交费 到账 门诊 医药费 药费 断缴 领钱 看病 转移 年限 卡里}
  - {code: welfare, zh: 民政事务, en: Civil affairs, type: "01", offices: [social, counter],
    tells: 低保 五保 特困 救助 残疾 残联 困难户 贫困 困难补助 低收入 孤儿 留守 殡葬 火化 丧葬 轮椅 流浪汉 乞讨 救济 民政 结婚登记
      结婚证 两项补贴 揭不开锅 困难/没收入/没有收入/过不下去/瘫痪/大病/重病+补助/补贴/申请/帮/家里/生活/政府 流浪+人员/老人/男/女/的人
      干不了活 过不下去 生活困难 没人养 吃不上 家里+困难/穷 助听器 失能 假肢 护理补贴
      白血病/癌/尿毒症/大病/重病/化疗/透析/手术/中风+花了/花光/帮/负担/没钱/借遍/欠了/困难 智力/聋哑/瞎/瘫/精神/腿脚+证/补助/补贴/评
      补助/补贴+困难/残/低/贫,
    hints: 困难 补助 瘫痪 公墓 迁坟 帮扶 慰问 帮一把 没钱 花光 生病 收入 日子 劳动能力 负担 补贴 吃药 卧床}
  - {code: veterans, zh: 退役军人服务, en: Veterans' services, type: "01", offices: [veterans, social, counter],
    tells: 退役 退伍 优待证 优抚 军属 烈属 老兵 当兵 当过兵 参军 征兵 光荣牌 复员}
  - {code: elders, zh: 为老服务, en: Elder services, type: "01", offices: [social, counter],
    tells: 敬老院 养老院 助餐 高龄 老年食堂 居家养老 适老 老年证 老年卡 独居 孤寡 空巢 老人/岁+津贴/补贴/没人照顾/没人照看/送饭
      八十/九十/80/90/百岁+补贴/津贴/补助 老人/老伴/阿婆/阿公+照顾/照料/照看/行动不便/一个人住/一个人在家,
    hints: 老年 阿婆 阿公 大爷 一个人住 照顾 九十 八十 养老}
  - {code: health, zh: 卫生健康, en: Health services, type: "01", offices: [clinic, social],
    tells: 防疫针 防疫站 儿保 换药 导尿管 胃管 拆线
      疫苗 预防针 接种 体检 卫生室 村医 家庭医生 诊所 传染病 手足口 流感 登革热 灭蚊 灭鼠 消杀 生育 独生子女 计生 育儿补贴 产检
      量血压 两癌 狂犬 卫生院/医院/医生/护士+态度/没人/不在/没药/排队/挂号/上门/配药/开药/不给看
      配药/买药/开药/拿药+高血压/糖尿病/不到/没有 二胎 三胎 二孩 三孩 孕检 叶酸 精神病/高血压/糖尿病+随访/药 抓/咬+打针/打疫苗/哪里打,
    hints: 卫生院 医生 看病 发烧 打针 蚊子 老鼠 护士 血压 医院 感冒 药 检查 生孩子 怀孕}
  - {code: public_order, zh: 治安, en: Public order, type: "03", offices: [police],
    tells: 搓麻将 来去不小 来去很大
      打架 打人 打伤 打起来 被打 殴打 斗殴 持刀 拿刀 家暴 赌博 赌钱 聚赌 赌场 赌局 牌九 闹事 酒疯 可疑 鬼鬼祟祟 翻墙 威胁 恐吓
      骚扰 跟踪 吸毒 卖淫 罂粟 传教 邪教 砸门 砸店 偷窥 寻衅 滋事 混混 打了我 打我 麻将/棋牌/打牌+赌/输/钱/很大
      车/玻璃/轮胎+被划/划了/被砸/砸了/被扎/扎了/被人 陌生人/陌生男/生人+转悠/敲门/晃/转来 精神/疯+砸/打/骂/追/闹/刀
      棍子/菜刀/刀/砖头/石头+追/砍/砸人/吓/挥 外地/陌生/不认识+转了/转悠/晃悠/踩点/张望/拍照 不像好人 踩点 形迹 耍流氓 偷拍 扬言
      输+几千/几万/上万/好多钱/光 玩得很大 扎金花 炸金花 斗牛 推饼 押宝 六合彩,
    hints: 报警 喝醉 喝多 醉汉 赌 陌生 治安 警察 害怕 追着 醉 砸 打了 派出所 巡逻 吓人 刀 聚众 流氓}
  - {code: missing, zh: 寻人寻物, en: Lost and found, type: "99", offices: [police, counter],
    tells: 遗失 捡到 拾到 失物 走失 走丢 迷路 失踪 失联 寻人 离家出走 招领 捡了
      老人/孩子/小孩/爸/妈/父亲/母亲/爷爷/奶奶/老伴/儿子/女儿+没回来/没回家/没到家/还没回/联系不上/打不通/找不到/找不着/不见了
      钱包/手机/钥匙/包+丢了/掉了/落在/忘在,
    hints: 丢失 丢了 找找 帮忙找 找一下 到处找 糊涂 痴呆}
  - {code: legal, zh: 法律咨询, en: Legal advice, type: "06", offices: [justice],
    tells: 法律咨询 法律援助 律师 诉讼 起诉 司法确认 官司 公证 遗嘱 诉状 传票,
    hints: 合同 判决 庭审 出庭 担保 法律 法院}
  - {code: money, zh: 钱款纠纷, en: Money disputes, type: "02", offices: [justice],
    tells: 借钱 借款 借贷 欠款 工程款 货款 加工费 欠条 借条 欠钱 还钱 欠债 讨债 赖账 要账 借/欠+不还/没还/不肯还/要不回/万/块钱
      赔+不肯/不愿/谈不/不给/协商/医药费 卖给/供货/送货/收了/收购/拉走+拖/不给钱/没给钱/欠/没付/不付/没结 钱+拖了/不还/不肯还/赖着,
    hints: 合伙 赔偿 不赔 赔钱 欠 借 不还 催 赖 万块 利息 亲戚 朋友 医药费}
  - {code: residence, zh: 户籍证件, en: Residence papers, type: "06", offices: [police, counter],
    tells: 户口+迁/上/落/分/注销
      户口 户籍 居住证 暂住 落户 无犯罪 改名 身份证+办/丢/过期/到期/换/补/掉/领,
    hints: 身份证}
  - {code: paperwork, zh: 证件办理, en: Paperwork, type: "06", offices: [counter, social],
    tells: 营业执照 开证明 开具 盖章 盖个章 办事大厅 证明/执照/许可证+开/办
      窗口/大厅/便民中心/服务中心+上班/几点/没人/态度/排队/周末/开门 年报 办证件 要办/需要/怎么办+哪些证/什么证/啥证,
    hints: 证明 证件 补办 代办 许可证 办事 手续 材料 怎么办理 办证 窗口 哪里办 去哪办 哪儿办 带什么 跑了几趟 大厅}
  - {code: estates, zh: 物业, en: Estate services, type: "01", offices: [works, justice],
    tells: 物业 门禁 业委会 高空抛物 维修基金 道闸 单元门,
    hints: 小区 业主}
  - {code: renting, zh: 房屋租赁, en: Renting, type: "02", offices: [justice, police],
    tells: 房租 租客 退租 涨租 租期 房东 房客 租户 押金+租/房 门面/店面/铺子/房子/厂房+租 租+不搬/不交/没交/到期/不走,
    hints: 出租屋 押金 租金 租房}
  - {code: streets, zh: 市容, en: Street upkeep, type: "01", offices: [enforcement, works],
    tells: 广告牌 小广告 招牌 乱贴 店招 横幅 乱涂 乱堆 牛皮癣 乱挂 堆/晒+路上/路边/路中/马路/人行道/占道/公路/巷/弄堂/半条/半边 贴满
      破墙开店 墙上/电线杆/门上/楼道+贴/喷/涂,
    hints: 占道 遮阳篷 电子屏 堆放 广告 晾晒 沙子 砖头}
  - {code: facilities, zh: 公共设施, en: Public facilities, type: "01", offices: [village, works, culture],
    tells: 健身器材 健身设施 健身器 长椅 宣传栏 篮球架 篮球框 秋千 滑梯 漫步机 单杠
      监控/摄像头/座椅/凳子/椅子/器材/凉亭/亭子/大喇叭+坏/断/松/锈/破/烂/不响 广播/喇叭+坏/不响/听不到/没声,
    hints: 球场 凉亭 公园 栏杆 锻炼 广场 器材 座椅 设施 生锈 螺丝}
  - {code: farming, zh: 农业生产, en: Farming, type: "01", offices: [farming],
    tells: 草莓棚 大棚/稻/果树/庄稼+掀/吹倒/冻坏/理赔/保过险
      农机 化肥 种子 虫害 滞销 收割 农资 农药 农技 病虫 农业保险 地力 种粮 直补 粮补 拖拉机 假种子 假化肥 假农药
      稻/麦/玉米/果/菜/苗/茶/庄稼/叶子/橘/桃/梨/瓜+虫/发黄/黄了/枯/病/烂/卖不/销路/不出/绝收/倒伏/减产/技术员
      种地/种田/粮食/耕地/农业/水稻/大棚+补贴/补助/保险/理赔 倒春寒 冻害 一枝黄花 福寿螺 除草剂 插秧 育秧
      农田/庄稼/作物/秧苗/菜+被淹/淹了/冻 补贴/补助+亩/田/稻/麦/种 收割机 旋耕 苗+死/黄/枯,
    hints: 大棚 农田 水稻 茶园 果园 香榧 庄稼 稻 秧 玉米 菜地 农场 地膜 果树 杨梅 小麦 亩 收成 产量 虫 打药 种了 种的 蔬菜 果子 技术
      销路 收购 补贴款 作物 苗 油菜 茶叶 葡萄 西瓜}
  - {code: deliveries, zh: 快递, en: Deliveries, type: "01", offices: [market, counter],
    tells: 快递 驿站,
    hints: 包裹 取件}
  - {code: neighbours, zh: 邻里家事, en: Neighbours and home, type: "02", offices: [justice],
    tells: 鸡/鸭/鹅/羊+啄/吃了/菜地
      邻里 采光 赡养 抚养 离婚 彩礼 分家 遗产 继承 婆媳 家产 家庭矛盾 家庭纠纷 探视 出轨 屋檐水 滴水
      邻居/隔壁/邻家/两家/两户/楼上/对门/后面那家/前面那家+吵架/吵了/吵起来/争吵/矛盾/纠纷/闹/骂/争/漏水/渗水/漏到/挡/遮/堵/不让/围墙/砌/屋檐/调解/我家/不肯
      儿子/儿女/子女/女儿/儿媳+不管/不养/不孝/生活费/不给/赶/不肯
      夫妻/两口子/老公/老婆/媳妇/婆婆/兄弟/丈夫/妻子/姐妹+吵/吵架/争吵/吵起来/闹/矛盾/不和/争/过不下去/翻脸 前妻 前夫 探望 评理
      留下/爹妈/父母/老人+分不/怎么分/分房/争/没分 兄弟/姐妹/哥/弟+分/霸占/占着 不孝 不赡养 养老+儿子/子女/兄弟
      邻居/隔壁+占/霸/拆/推倒/损坏/砍/欺负/作对,
    hints: 邻居 两户 两家 楼上 隔壁 邻家 篱笆 山墙 吵架 纠纷 调解 矛盾 口角 评评理 争吵 吵起来 劝劝 兄弟 媳妇 婆婆 儿媳 吵 闹 不讲理
      说不通 骂 院子 围墙 挡住 太阳 过道 协调 对门}
  - {code: culture, zh: 文体活动, en: Culture and sport, type: "01", offices: [culture, social],
    tells: 做戏 唱戏 看戏 越剧 村晚 舞龙
      文化礼堂 书屋 文物 放电影 篮球赛 文艺,
    hints: 礼堂 戏班 排练 庙会 演出 活动中心 活动室}
  - {code: village, zh: 村务, en: Village affairs, type: "05", offices: [village, farming, office],
    tells: 村务 村规 分红 集体资产 集体经济 股份 村民代表 换届 选举 村民待遇 村/集体+收支/账/公开/公示 村委/村部+没人/不开门/锁,
    hints: 祠堂 晒谷场 集体 村委 村干部 账目 公开 公示 小组 队里}
  - {code: schooling, zh: 教育, en: Schooling, type: "01", offices: [school, social, counter],
    tells: 入学 转学 托管班 学区 辍学 补课 学籍 入园 助学 学费 培训班
      孩子/小孩/孙子/孙女/娃/儿子/女儿+上学/读书/上小学/上初中/报名/一年级/幼儿园 考上+大学/高中 供不起 校外培训 课后服务
      老师+体罚/收费/打 上不了学 读书+证明/材料/手续/哪里,
    hints: 上学 村小 暑假 老师 幼儿园 学校 大学 报名 念书 读书 小学 初中 学生}
  - {code: enquiries, zh: 咨询建议, en: Enquiries and suggestions, type: "06", offices: [counter, office],
    hints: 咨询 政策 建议 提意见 表扬 感谢 补贴}
  - {code: other, zh: 其他, en: Other}

# Words that mean something else than a shorter one inside them.
misleading: 路上 路边 路口 路过 路旁 走路 线路 电路 网路 跑路 销路 一路 思路 门路 路人 沟通 山村 山区 乡镇 车间 车库 车站 桥头 火锅
  热狗 蛇皮 牛奶 鸡蛋 猪肉 牛肉 羊肉 鸡肉 牛皮 吹牛 水果 结果 如果 果然 后果 效果 麻烦 地方 地址 地点 地面 地上 地下 工地 外地 本地
  当地 场地 各地 房东 厨房 书记 借口 不过 骗人 偷偷 偷懒 没水平 自称 名称 声称 称呼 包工 承包 面包 红包 包括 摊上 分摊 摊派 灰色 灰心
  烧饭 烧水 烧烤 发烧 烧菜 烧坏 搭理 建议 盖章 盖子 盖板 造成 挖苦 坑人 堵心 要死 急死 气死 烦死 臭死 热死 冷死 吓死 坏人 争取 热闹
  一堆 报告 报警 举报 上报 汇报 菜场 菜市场 茶馆 茶室 麦克 大家 大概 大约 影响 响应 车灯 灯笼 在线 热线 吵架 争吵 吵起来 吵嘴 摊主
  电瓶 装修的 菜叶 书包 动手术 电视 电话 电脑 大喇叭 容易掉下 容易掉进 怕掉下 怕掉进 会掉下 会掉进 往外卖 滴水都 外卖员
  羊奶 羊毛 牛仔 鸡毛 机耕路边 村道边 公路边 马路边
