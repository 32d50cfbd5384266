package domain

// rewordings has the present words for titles of shipped kinds. A title is part of its kind's hash, and records
// stay pinned to their version, so the stored title cannot change. Import headers keep the stored title.
// The pages have the same table in ui/src/shared/locale/reworded.ts.
var rewordings = map[string]string{
	"仍然属实":   "核对无误",
	"来源系统期限": "热线答复期限",
	"维护当事人":  "修改当事人",
	"地位":     "身份",
	"事实回应":   "舆情回应",
	"并入另一件":  "归并另一件",
	"新建机构":   "新建单位",
	"修改机构":   "修改单位",
	"撤销机构":   "撤销单位",
	"恢复机构":   "恢复单位",
}

func reworded(title string) string {
	if now, ok := rewordings[title]; ok {
		return now
	}
	return title
}
