# Proposals for emergency plans. Who starts a response changes the tasks as the
# day asks; a township's own plan goes before. An action counts from the level
# that it names (4 is the lowest) upwards, and is due so many minutes after the
# start.
- id: general
  actions:
    - {task: 报告带班领导，通知相关站所和村, who: 值班员, within: 5, from: 4}
    - {task: 带班领导到场，确定现场指挥, who: 带班领导, within: 30, from: 4}
    - {task: 救助受伤和被困人员，设置警戒, who: 派出所、卫生院, within: 30, from: 4}
    - {task: 疏散受威胁人员，核对名单, who: 村（社区）, within: 60, from: 3}
    - {task: 开放避难场所，安排食宿和医疗, who: 便民服务中心, within: 120, from: 2}
    - {task: 请求县级支援，指定对接人, who: 带班领导, within: 30, from: 2}
- id: flood
  actions:
    - {task: 通知各村网格员到岗，查看水位和地质灾害点, who: 值班员, within: 15, from: 4}
    - {task: 巡查山塘、水库、堤防和低洼处，每小时回报, who: 农业农村办、村（社区）, within: 60, from: 4}
    - {task: 关闭涉水景点和危险路段，设置警示, who: 综合执法队, within: 60, from: 3}
    - {task: 转移危险区人员，逐户核对名单, who: 村（社区）, within: 120, from: 3}
    - {task: 开放避难场所，核对物资, who: 便民服务中心, within: 60, from: 3}
    - {task: 抢险队伍集结待命，检查泵、船、沙袋, who: 应急管理站, within: 60, from: 2}
    - {task: 停工、停课、停运的通知到人, who: 党政综合办, within: 60, from: 1}
- id: wildfire
  actions:
    - {task: 核实火点位置、风向和附近人员, who: 值班员, within: 10, from: 4}
    - {task: 半专业扑火队出发，不让群众上山扑火, who: 应急管理站, within: 20, from: 4}
    - {task: 疏散下风向住户，保护加油站和线路, who: 村（社区）、派出所, within: 40, from: 3}
    - {task: 开设隔离带，准备水源和油料, who: 林业站, within: 60, from: 3}
    - {task: 请求县级扑火力量和航空支援, who: 带班领导, within: 30, from: 2}
    - {task: 明火熄灭后留人看守，防止复燃, who: 林业站, within: 720, from: 4}
- id: work_safety
  actions:
    - {task: 通知单位停止作业，切断电、气、料, who: 应急管理站, within: 10, from: 4}
    - {task: 救治伤员，清点在场人员, who: 卫生院, within: 20, from: 4}
    - {task: 封存现场和记录，不移动无关物品, who: 派出所, within: 40, from: 4}
    - {task: 书面报告县应急管理部门, who: 应急管理站, within: 60, from: 4}
    - {task: 检测有毒有害气体，划定疏散范围, who: 应急管理站, within: 30, from: 3}
    - {task: 接待家属，专人陪同, who: 便民服务中心, within: 120, from: 3}
- id: geology
  actions:
    - {task: 通知监测员和坡脚住户，先撤到安全处, who: 村（社区）, within: 15, from: 4}
    - {task: 查看裂缝、渗水和滑动情况，每小时回报, who: 应急管理站, within: 30, from: 4}
    - {task: 封闭危险路段，夜间留人看守, who: 派出所, within: 30, from: 4}
    - {task: 转移受威胁住户，逐户核对名单, who: 村（社区）, within: 60, from: 3}
    - {task: 开放避难场所，安排食宿和医疗, who: 便民服务中心, within: 90, from: 3}
    - {task: 请求县里派地质专家和救援力量, who: 带班领导, within: 30, from: 2}
- id: fire
  actions:
    - {task: 报消防救援队，核实位置、燃烧物和被困人数, who: 值班员, within: 5, from: 4}
    - {task: 微型消防站先到场，切断电和燃气, who: 应急管理站, within: 10, from: 4}
    - {task: 疏散相邻住户，清点人数, who: 村（社区）, within: 20, from: 4}
    - {task: 管制道路，引导消防车和救护车, who: 派出所, within: 15, from: 4}
    - {task: 救治伤员，登记送往的医院, who: 卫生院, within: 20, from: 3}
    - {task: 安置受灾住户, who: 便民服务中心, within: 120, from: 3}
- id: traffic
  actions:
    - {task: 报交警和急救，核实位置、车辆和伤亡人数, who: 值班员, within: 5, from: 4}
    - {task: 设置警示，管制和疏导车辆, who: 派出所, within: 15, from: 4}
    - {task: 救治伤员，登记送往的医院, who: 卫生院, within: 20, from: 4}
    - {task: 查明有无危险品泄漏，划定警戒范围, who: 应急管理站, within: 20, from: 4}
    - {task: 接待家属，专人陪同, who: 便民服务中心, within: 120, from: 3}
    - {task: 请求县里派吊车、破拆和转运力量, who: 带班领导, within: 30, from: 3}
- id: health
  actions:
    - {task: 救治病人，登记姓名、症状和共同去过的地方, who: 卫生院, within: 30, from: 4}
    - {task: 报县疾控中心，按要求采样, who: 卫生院, within: 60, from: 4}
    - {task: 封存可疑食品、水源和餐具, who: 综合执法队, within: 60, from: 4}
    - {task: 查找还有谁吃过、接触过，逐户提醒就医, who: 村（社区）, within: 120, from: 4}
    - {task: 保障居家人员的食品和药品, who: 便民服务中心, within: 240, from: 3}
    - {task: 请求县里派医疗和消杀力量, who: 带班领导, within: 60, from: 3}
