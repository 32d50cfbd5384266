// The present words for titles of shipped kinds, which cannot change because they are part of a kind's hash.
// The box has the same table in node/domain/reworded.go.
const rewordings = new Map([
  ['仍然属实', '核对无误'],
  ['来源系统期限', '热线答复期限'],
  ['维护当事人', '修改当事人'],
  ['地位', '身份'],
  ['事实回应', '舆情回应'],
  ['并入另一件', '归并另一件'],
  ['新建机构', '新建单位'],
  ['修改机构', '修改单位'],
  ['撤销机构', '撤销单位'],
  ['恢复机构', '恢复单位'],
])

export const reworded = (title: string): string => rewordings.get(title) ?? title
