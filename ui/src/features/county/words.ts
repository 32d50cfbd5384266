import { dictionary } from '../../shared/i18n'

export type Key = Parameters<typeof t>[0]
export const t = dictionary({
  'stick.title': { zh: 'U 盘送达', en: 'By stick' },
  'stick.hint': {
    zh: '线路不通时，把县里还没有的内容存到 U 盘，带到任何一台有线路的机器上读入。文件已加密，可重复读入。',
    en:
      'When the line is down, save what the county lacks onto a stick, and take it in at any box that has a line. The file ' +
      'is sealed and may be taken in again.',
  },
  'stick.take': { zh: '读入 U 盘文件', en: 'Take a file in' },
  'stick.got': { zh: '读入 {n} 项，新的 {more} 项，来自 {from}', en: '{n} {n|entry|entries} taken in, {more} of them new, from {from}' },
  'stick.agreed': { zh: '县里商定的内容已补上 {n} 条', en: 'New entries of the county log: {n}' },
  'county.hint': { zh: '断网时本机照常工作；恢复后自动对齐', en: 'Each box keeps working while its line is cut, and catches up afterwards' },
  'county.alone': { zh: '本机独立运行，未加入县级联网', en: 'This box works alone and is in no county' },
  'county.out': {
    zh: '本机已不在县级联网中，可能已有新机接替；本地照常工作。请县里开一个新入网码填在下面，这里写下的就会一并带回',
    en:
      'This box is out of the county, and another may have taken its place; it works on alone. Ask the county for a new ' +
      'token and enter it below: what was written here comes along',
  },
  'county.cutOff': { zh: '{time} 起；本地照常工作', en: 'Since {time}; this box keeps working' },
  'county.led': { zh: '由{name}牵头', en: '{name} leads' },
  'county.catchUp': {
    zh: '正在补收断网期间县里的内容，按现在的速度还需 {span}；照常办公',
    en: 'Catching up with the county, about {span} at this pace; work goes on',
  },
  'county.away': {
    zh: '{n} 台失联：{names}。可能是断网，也可能是关机或损坏，请打电话问明',
    en: '{n} out of reach: {names}. The line may be cut, or the box off or broken. Telephone and ask',
  },
  'county.earlierCode': {
    zh: '请留好第 {n} 版恢复码：{name}的机器接通以前，它的钥匙只有那一版能打开',
    en: 'Keep the sheets of recovery code {n}: until the box of {name} is heard again they alone open its keys',
  },
  'county.tolerance': {
    zh: '{voters} 台有表决权：任意 {n} 台同时停机，全县仍能达成一致',
    en: 'Voting boxes: {voters}. The county keeps its quorum with any {n} of them down',
  },
  'county.oneVoter': {
    zh: '只有 1 台有表决权：它停机期间全县暂停达成一致，各乡镇照常工作。再给两个线路好的乡镇表决权，就能承受任意一台停机',
    en: 'One box votes. While it is down nothing is committed, but townships keep working. With two more voters, any one may be down',
  },
  'county.noTolerance': {
    zh: '{voters} 台有表决权：任何一台停机，全县就暂停达成一致（各乡镇照常工作）',
    en: 'Voting boxes: {voters}. If any of them is down the county has no quorum, but townships keep working',
  },
  'county.rare': { zh: '高级', en: 'Advanced' },
  'newrules.title': { zh: '新一级规则', en: 'Newer rules' },
  'newrules.county': {
    zh: '全县每台机器都用新版本运行满七天后自动启用，有机器长时间关机的，日期顺延。在此之前，新旧版本照常一起工作。',
    en: 'They come into force once every box of the county has run the new release for seven days, ' +
      'so a box that stays off moves the date. Until then old and new work together.',
  },
  'newrules.alone': {
    zh: '本机用新版本运行满七天后自动启用。如果本机还要加入尚未升级的县级联网，请先加入，或者推迟。',
    en: 'They come into force once this box has run the new release for seven days. ' +
      'If it is to join a county that is not upgraded yet, join first or put this off.',
  },
  'newrules.inForce': {
    zh: '现用第 {n} 级规则，是本版本最新的一级。不能再退回更早的版本。',
    en: 'Rules level {n} is in force. It is the newest of this release, and no box can go back to an earlier one.',
  },
  'newrules.postpone': { zh: '推迟一周', en: 'Put off by a week' },
  'newrules.elsewhere': { zh: '要推迟或提前，请联系县里的系统管理员。', en: 'To change the time, ask the county’s system administrator.' },
  'newrules.sure': {
    zh: '我知道：启用后不能再退回不认识这一级规则的版本，用这些版本的机器也不能加入',
    en: 'I know that afterwards no box can go back to a release that does not know these rules, or join with one',
  },
  'newrules.raise': { zh: '现在启用', en: 'Bring into force now' },
  'county.found': { zh: '本机是县中心：建立县级联网', en: 'This is the county’s box: make the county' },
  'county.address': { zh: '乡镇从哪里接入本机', en: 'Where townships reach this box' },
  'county.addressHint': {
    zh: '填写乡镇能访问的地址和端口。全县只需开放这一个端口，乡镇的机器主动接入。',
    en: 'An address and port that townships can reach. It is the only port to open; their boxes dial in.',
  },
  'county.create': { zh: '建立县级联网', en: 'Make the county' },
  'recovery.title': { zh: '县级联网恢复', en: 'Recovery of the county' },
  'recovery.make': { zh: '生成恢复码', en: 'Make the recovery code' },
  'recovery.version': {
    zh: '现行恢复码是第 {n} 版。丢了一张或没有打印出来，请重新生成，旧的随之作废。',
    en: 'Recovery code {n} is in force. If a sheet is lost or was never printed, make a new code, which ends this one.',
  },
  'recovery.renew': { zh: '重新生成恢复码', en: 'Make a new recovery code' },
  'recovery.username': { zh: '用户名', en: 'User name' },
  'recovery.password': { zh: '密码', en: 'Password' },
  'recovery.once': {
    zh: '恢复码只显示这一次，系统不保存。请现在打印，三张分别交给三个人封存。',
    en: 'The recovery code is shown this once and kept nowhere. Print it now, and have three people seal one sheet each.',
  },
  'recovery.print': { zh: '打印三张恢复码', en: 'Print the three sheets' },
  'recovery.kept': { zh: '三张都已打印或抄好', en: 'All three are printed or written down' },
  'recovery.done': { zh: '完成', en: 'Done' },
  'recovery.leave': { zh: '恢复码不会再显示。确定离开吗？', en: 'The recovery code is not shown again. Leave all the same?' },
  'recovery.sheet': { zh: '县级联网恢复码 第 {n} 张（共 {of} 张）', en: 'Recovery code of the county, sheet {n} of {of}' },
  'recovery.of': { zh: '{county} · 第 {n} 版 · {time}', en: '{county} · code {n} · {time}' },
  'recovery.use': {
    zh: '任意两张合用才有效。代管或更换乡镇的机器、恢复县级联网时，在终端按提示输入。请封存，与密钥封存单分开保管，不要拍照。',
    en:
      'Any two sheets work together. Type them at the terminal when asked: to stand in for a box, replace it, or recover the ' +
      'county. Keep this one sealed and apart from the emergency sheets, and take no picture of it.',
  },
  'recovery.keeper': { zh: '保管人', en: 'Kept by' },
  'county.boxes': { zh: '各台机器', en: 'Boxes' },
  'county.health': { zh: '状况', en: 'Health' },
  'county.well': { zh: '正常', en: 'healthy' },
  'county.troubles': { zh: '{n} 项问题', en: '{n} {n|problem|problems}' },
  'county.troubled': { zh: '{n} 台需要处理，严重的排在前面', en: '{n} {n|needs|need} attention, the most serious first' },
  'county.bundle': { zh: '取回诊断包', en: 'Fetch the support bundle' },
  'county.filter': { zh: '筛选，可按任意一列', en: 'Filter by any column' },
  'county.showRemoved': { zh: '显示已移出的 {n} 台', en: 'Show {n} removed' },
  'county.organisation': { zh: '单位', en: 'Organisation' },
  'county.part': { zh: '身份', en: 'Role' },
  'county.line': { zh: '线路', en: 'Line' },
  'county.waiting': { zh: '待送 / 待收', en: 'To send / receive' },
  'county.outIn': { zh: '送 {out} · 收 {in}', en: '{out} out · {in} in' },
  'county.files': { zh: '附件仅存该机 {n} 份', en: '{n} {n|attachment|attachments} on this box alone' },
  'county.asof': { zh: '截至 {time}', en: 'as of {time}' },
  'county.since': { zh: '{time} 起', en: 'since {time}' },
  'county.disk': { zh: '磁盘可用', en: 'Disk free' },
  'county.backup': { zh: '上次备份', en: 'Last backup' },
  'county.noBackup': { zh: '从未备份', en: 'none' },
  'county.walls': { zh: '大屏在线', en: 'Walls online' },
  'county.oldest': { zh: '最早 {time}', en: 'oldest {time}' },
  'county.offset': { zh: '时差', en: 'Clock offset' },
  'county.certificate': { zh: '证书至', en: 'Certificate' },
  'county.build': { zh: '版本', en: 'Release' },
  'county.removed': { zh: '已移出', en: 'removed' },
  'county.leads': { zh: '牵头', en: 'leader' },
  'county.votes': { zh: '表决', en: 'voter' },
  'county.follows': { zh: '跟随', en: 'non-voter' },
  'county.direct': { zh: '直连', en: 'direct' },
  'county.hub': { zh: '经县中心', en: 'through the county' },
  'county.twice': { zh: '同一台有两份在运行，请停掉一份', en: 'runs twice, stop one of the two' },
  'county.none': { zh: '不需要直连', en: 'no direct line needed' },
  'county.blink': { zh: '刚断开', en: 'just disconnected' },
  'county.late': { zh: '迟滞 {span}', en: 'silent for {span}' },
  'county.lost': { zh: '失联 {span}', en: 'cut off for {span}' },
  'county.never': { zh: '没有直连线路', en: 'no line of its own' },
  'county.self': { zh: '本机', en: 'this box' },
  'county.invite': { zh: '给乡镇开入网码', en: 'A token for a township' },
  'county.township': { zh: '选择乡镇（街道）', en: 'Choose the township' },
  'county.inside': { zh: '已在县级联网', en: 'already in' },
  'county.unlisted': { zh: '名单里没有', en: 'It is not listed' },
  'county.listed': { zh: '从名单里选', en: 'Choose from the list' },
  'county.newName': { zh: '乡镇（街道）名称', en: 'Name of the township' },
  'county.newCode': { zh: '区划代码（9 位）', en: 'Division code (9 digits)' },
  'county.namesake': {
    zh: '名单里已有{name}，代码 {code}。是同一个乡镇的，请从名单里选；换一个代码会多出一个同名乡镇。',
    en: '{name} is listed already, with the code {code}. If you mean it, choose it from the list. Another code adds a second township.',
  },
  'county.newHint': {
    zh: '填统计用区划代码的前 9 位，以 {county} 开头，可问该乡镇的统计员。已在使用的机器，须与它首次设置时填的一致。',
    en: 'The official code begins with {county}, and the township’s statistician knows it. For a box in use, enter the code that it has.',
  },
  'county.give': { zh: '开出入网码', en: 'Give a token' },
  'county.given': { zh: '给{name}的入网码，限用一次，{time} 前有效，只显示这一次：', en: 'Token for {name}, once, until {time}; shown this once:' },
  'county.copy': { zh: '复制', en: 'Copy' },
  'county.copied': { zh: '已复制', en: 'Copied' },
  'county.use': {
    zh: '新机器在首次设置页选“凭入网码加入县里”，已在使用的机器打开“县级联网”，粘贴或扫码。',
    en: 'Paste or scan it on the township’s box: under Join with a token if the box is new, otherwise under County.',
  },
  'county.after': { zh: '办理后：', en: 'Afterwards:' },
  'county.even': { zh: '双数台不比少一台更可靠，建议保持 3、5 或 7 台。', en: 'An even number is no safer than one less; keep 3, 5 or 7.' },
  'county.seatOf': { zh: '移交哪个单位的席位', en: 'Whose seat' },
  'county.revoke': { zh: '因故移出（机器失窃或被他人控制）', en: 'For cause (the box was stolen or somebody else controls it)' },
  'county.revokeHint': {
    zh: '县里还没有收到的办理一律不算，这台机器永远不能再加入。',
    en: 'What the county has not received yet never counts, and this box can never come back.',
  },
  'county.type': { zh: '请输入“{name}”确认', en: 'Type “{name}” to confirm' },
  'county.second': {
    zh: '须有另一位安全管理员在场同意（一人管理时由领导同意）',
    en: 'Another person agrees here: a security administrator, or a leader if you administer alone',
  },
  'deed.promote': { zh: '给表决权', en: 'Let it vote' },
  'deed.demote': { zh: '取消表决权', en: 'Take its vote' },
  'deed.lead': { zh: '交给它牵头', en: 'Let it lead' },
  'deed.seat': { zh: '移交席位', en: 'Move a seat' },
  'deed.remove': { zh: '移出县级联网', en: 'Remove' },
  'meaning.promote': {
    zh: '有表决权的机器共同确认全县事项的先后。请选线路稳定、能与其他表决机互通的机器。',
    en: 'Boxes that vote settle the order of the county’s work together. Choose boxes with good lines that the other voters can reach.',
  },
  'meaning.demote': {
    zh: '{name}不再参与确认先后，仍照常工作、照常收到全县的数据。',
    en: '{name} no longer settles the order; it works on and gets everything as before.',
  },
  'meaning.lead': {
    zh: '停机维护前使用。由{name}牵头确认先后，交接约需几秒，各乡镇照常工作。',
    en: 'Before planned maintenance. {name} leads from then on; it takes some seconds and townships work on.',
  },
  'meaning.seat': {
    zh:
      '席位决定由哪台机器办理一个单位的事项。原机器损坏或更换时，把席位移交给{name}；原机器没有送出的办理会列入“断网冲突”，由人决定是否采纳。' +
      '那台机器在线、并且有该单位的钥匙才能接手；还缺什么，随后写在它那一行下面。',
    en:
      'The seat says which box works on an organisation’s matters. Give it to {name} when the old box is dead or replaced; ' +
      'what the old one had not sent comes up under “Offline conflicts”. The box takes over once it is in reach and has that ' +
      'organisation’s keys; what it still lacks is then shown under its row.',
  },
  'meaning.remove': {
    zh: '{name}的机器不再接收县里的数据，但可以独立工作；它此前写下、尚未送出的办理以后仍作为迟到件收进来。',
    en:
      'The box of {name} gets nothing of the county any more and may work alone. What it wrote before and has not sent still ' +
      'comes in, late.',
  },
})
