package fleet

import "github.com/fengqiao/fengqiao/node/domain"

// graveChecks are those whose failure stops work or may lose data.
var graveChecks = []string{"journal", "store", "integrity", "disk", "backup", "sheet", "recovery", "storage_key", "seat"}

// gravest orders troubles that are equally grave; the others follow.
var gravest = []string{"journal", "store", "integrity", "twice", "disk", "line", "backup", "sheet", "recovery",
	"clock", checkOutdated, "shows_reporters", "silent", "waiting"}

// anyAdvice is for a check that has none of its own, such as one of a later release.
var anyAdvice = domain.Text{
	ZH: "请该单位的系统管理员打开“运行状态”，按那里的提示处理；处理不了就取回诊断包交给技术员。",
	EN: "Have its system administrator open Health and do what it says. If that does not help, give a technician the support bundle.",
}

var damageAdvice = domain.Text{
	ZH: "请技术员马上在该机执行 fengqiao check，并保管好它的备份盘。",
	EN: "Have a technician run \"fengqiao check\" on that box now, and keep its backup drive safe.",
}

// advice says what to do about a trouble, by its name.
var advice = map[string]domain.Text{
	"journal":   damageAdvice,
	"store":     damageAdvice,
	"integrity": damageAdvice,
	"replaced": {
		ZH: "不必再换新。不再使用的，请把这一台“移出县级联网”；上面还有没送出的工作的，先开机送完。留作候补的，请开机。",
		EN: "It needs no replacement. Remove it if it is out of use, after it has sent any work that it still holds. " +
			"If it is a standby, switch it on.",
	},
	"stand_in": {
		ZH: "请按手册“机器损坏”一页给该单位换上新机器；原机修好的，用“移交席位”交回。",
		EN: "Give that organisation a new box as \"When machines are lost\" says. If its own works again, move the seat back.",
	},
	"vote": {
		ZH: "见手册“机器损坏”一页的“把表决权交回县中心”。",
		EN: "See \"Give the county its vote back\" on the manual's page \"When machines are lost\".",
	},
	"restored": {
		ZH: "请该单位打开“运行状态”，补录缺的工作，并逐项核对恢复后可能重新生效的账号和密钥。",
		EN: "Have them open Health, enter the missing work, and go through the accounts and keys that the restore may have brought back.",
	},
	"backup_copy": {
		ZH: "请检查该机的线路，以及县中心机器的磁盘空间。",
		EN: "Check that box's line, and the free space on the county's box.",
	},
	"audit_copy": {
		ZH: "请检查该机的线路，以及县中心机器的磁盘空间。",
		EN: "Check that box's line, and the free space on the county's box.",
	},
	"audit_syslog": {
		ZH: "请该单位的审计管理员打开“审计日志”，在“日志服务器”查看原因。",
		EN: "Have its audit administrator open Audit log, where Syslog server gives the reason.",
	},
	"line": {
		ZH: "打电话问该单位：机器是否开着，网线是否通。只是断网的，可以用 U 盘送达；机器坏了的，按手册“机器损坏”一页代管或更换。",
		EN: "Telephone and ask whether the box is on and its network works. If only the line is cut, use a stick. " +
			"If the box is dead, see \"When machines are lost\" in the manual.",
	},
	"seat": {
		ZH: "代管要用两张恢复码；也可以把席位移回该单位自己的机器。",
		EN: "Standing in takes two sheets of the recovery code. Or move the seat back to the organisation's own box.",
	},
	"closed": {
		ZH: "该乡镇已撤销。请在“组织机构”中打开它，点“移交给…”查看还剩什么；都移交完并做好备份后，再停用这台机器。",
		EN: "This township is closed. Under Organisations, Hand over to… shows what is left. Retire the box once that is done and backed up.",
	},
	checkOutdated: {
		ZH: "请用升级文件或安装包升级它。它的工作照常送达；升级之前，不能把席位移给它，也不能让它做备用机。",
		EN: "Use an upgrade file or the package. Its work still arrives, but until then it gets no seat and cannot become a standby.",
	},
	"shows_reporters": {
		ZH: "请用升级文件或安装包升级它。升级之后，已有的事项也立即受到保护。",
		EN: "Upgrade it with an upgrade file or the package. That protects its existing matters at once.",
	},
	"twice": {
		ZH: "停掉复制出来的那一份，只留一台运行。",
		EN: "Stop the copy, and leave one of the two running.",
	},
	"silent": {
		ZH: "稍等几秒；一直这样，就打电话请该单位打开“运行状态”查看。",
		EN: "Wait a few seconds. If this stays, telephone and have them open Health.",
	},
	"unreported": {
		ZH: "它或县中心的机器还是旧版本，请升级；在此之前请到该机的“运行状态”查看。",
		EN: "It or the county's box runs an earlier release. Upgrade it, and until then look at Health on that box.",
	},
	"waiting": {
		ZH: "刚入网或刚恢复线路时属正常。数字一直不减少，请到该机的“县级联网”查看原因。",
		EN: "This is usual after joining or after a cut. If the number does not fall, the page County on that box says why.",
	},
	"line_certificate": {
		ZH: "线路接通时会自动续期；请检查该机的线路和时钟。",
		EN: "It is renewed automatically while the line stands. Check the line and the clock of that box.",
	},
	"walls_off": {
		ZH: "请该单位打开大屏的电脑；不再使用的大屏在“大屏”页删除。",
		EN: "Have them switch the wall's computer on, or remove a display that is no longer used under Displays.",
	},
	"disk": {
		ZH: "请技术员腾出空间或换大硬盘；写满后该机不能保存新内容。",
		EN: "Have a technician free space or fit a larger disk. A full box saves nothing new.",
	},
	"backup": {
		ZH: "请该单位插好卷标为 FENGQIAO 的备份盘，再到“运行状态”确认备份已经做成。",
		EN: "Have them plug in a backup drive with the label FENGQIAO, and see under Health that a backup is made.",
	},
	"sheet": {
		ZH: "在该机执行 fengqiao new-sheet，打印并封存；没有它就不能备份。",
		EN: "Run \"fengqiao new-sheet\" on that box, then print and seal the sheet. Without it there are no backups.",
	},
	"storage_key": {
		ZH: "请该单位不要关机，插回存放密钥的 U 盘；找不到的，请技术员在该机执行 fengqiao key move。",
		EN: "Have them leave the box on and plug the key's drive back in. If it is lost, a technician runs \"fengqiao key move\" there.",
	},
	"recovery": {
		ZH: "在县中心的“县级联网”页，按“县级联网恢复”一栏的提示处理。",
		EN: "On the county's box, do what the page County says under Recovery of the county.",
	},
	"clock": {
		ZH: "请该单位在“时间源”核对时钟，并校正机器的系统时间。",
		EN: "Have them compare the clock under Time source, and set the machine's time.",
	},
	"mirror": {
		ZH: "请技术员检查该机的第二块硬盘是否接好、挂载。",
		EN: "Have a technician check that the second disk is connected and mounted.",
	},
	"certificate": {
		ZH: "请技术员在该机更换网页证书：fengqiao certificate renew，或换上新的证书文件。",
		EN: "Have a technician renew the certificate of its pages with \"fengqiao certificate renew\", or replace the certificate files.",
	},
	"search": {
		ZH: "正在重建的等它完成；出错的请该单位在“运行状态”重建索引。",
		EN: "Wait if the index is being rebuilt. After an error, have them rebuild it under Health.",
	},
	"scans": {
		ZH: "该机的程序没有带文字识别模型。请技术员换用安装包，或按该机“运行状态”的提示添加模型。",
		EN: "Its program has no weights for reading scans. Have a technician install the package, or add them as its Health page says.",
	},
	"jobs": {
		ZH: "该机会自动重试；一直不好，就取回诊断包交给技术员。",
		EN: "The box keeps trying. If this lasts, give a technician the support bundle.",
	},
	"calendar": {
		ZH: "在县中心的“工作日历”导入节假日安排，各乡镇随之更新。",
		EN: "Import the holidays under Work calendar at the county; the townships get them from there.",
	},
	"named": {
		ZH: "请该单位再开一个信访或值班人员账号。",
		EN: "Have them make an account for another petition officer or duty officer.",
	},
	"attachments": {
		ZH: "请技术员给空间不足的机器腾出空间，附件随后自动补存。",
		EN: "Have a technician free space on the box that lacks it. The attachments then follow by themselves.",
	},
	"walls": {
		ZH: "请该单位在大屏上点击一次，让它能发声。",
		EN: "Have them click once on the wall, so that it may make sound.",
	},
	"county": {
		ZH: "正在补收的等它收完；一直这样，请到该机的“县级联网”查看原因。",
		EN: "Wait if it is catching up. If this lasts, the page County on that box says why.",
	},
	"window": {
		ZH: "请该单位打开“群众窗口”查看；连不上的，检查窗口服务器和到它的网络。",
		EN: "Have them open the page Portal. If the portal is not reached, check its server and the network to it.",
	},
	"county_wide": {
		ZH: "请该单位打开这项设置的页面，按那里的提示处理，或改用本单位的设置。",
		EN: "Have them open the page of that setting and do what it says, or use their own setting.",
	},
	"held_sends": {
		ZH: "请该单位的值班员核对暂停发送的内容，再恢复发送。",
		EN: "Have their duty officer look at what is held, and resume sending.",
	},
	"gateway": {
		ZH: "请该单位在“短信语音网关”试发一条，并核对地址、密钥和余额。",
		EN: "Have them send a trial under Gateway, and check its address, secret and credit.",
	},
	"systems": {
		ZH: "请该单位打开“外部系统”，按提示换发密钥或联系对方。",
		EN: "Have them open Other systems, and renew the key or contact the other side as it says.",
	},
	"directory": {
		ZH: "请检查 LDAP 服务器和到它的网络，并在“登录方式”里试登录；其间用本机密码登录。",
		EN: "Check the LDAP server and the network to it, and try a name under Ways to sign in. Until then own passwords work.",
	},
}
