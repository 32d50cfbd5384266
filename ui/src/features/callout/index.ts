import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'callouts',
    module: 'callouts',
    title: { zh: '应急调度', en: 'Call-outs' },
    at: ['duty'],
    order: 5,
    initials: 'yjdd',
    also: '紧急召集 jjzj',
    may: (session) => session.runsDesk,
    phone: true,
    manual: 'callout',
    view: () => import('./CalloutsView.vue'),
  },
  {
    path: 'admin/gateway',
    module: 'systems',
    title: { zh: '短信语音网关', en: 'Gateway' },
    at: ['systems'],
    order: 2,
    initials: 'dxyywg',
    also: 'sms 钉钉 企业微信 阿里云 云MAS',
    may: (session) => session.has('system_admin'),
    manual: 'callout#the-gateway',
    view: () => import('./gateway/GatewayView.vue'),
  },
]
