package citizens

import "github.com/fengqiao/fengqiao/node/internal/core/view"

// receivers lists the portal that a tenant is paired with.
func (b *Citizens) receivers(tenant string) ([]view.Receiver, error) {
	at, paired, err := b.pairingOf(tenant)
	if !paired {
		return nil, err
	}
	return []view.Receiver{{Name: "群众窗口 " + at.public, What: "群众提交的内容，办理进度和答复；交办事项的内容，不含反映人；经批准公开的内容",
		How: "加密线路或 U 盘；群众凭回执查看自己的事项，承办单位凭链接查看交办事项"}}, nil
}
