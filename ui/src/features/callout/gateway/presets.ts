// What the page asks for each kind of provider, and the conversions between its form and the box's settings.
import type { components } from '../../../shared/schema'
import { t, type Key } from './words'

type S = components['schemas']
export type Provider = S['GatewayProvider']
export type Template = S['GatewayTemplate']
export const ways = ['sms', 'voice', 'group'] as const
export type Way = (typeof ways)[number]

export interface Field {
  name: 'address' | 'account' | 'secret' | 'template' | 'from' | 'success' | 'slots' | 'company' | 'sign' | 'caller'
  label: Key
  example?: string
  /** places are the placeholders that it can hold. */
  places?: string[]
  only?: Way
}

export const meanings = ['reason', 'village', 'organisation', 'phone', 'time']
const places = ['to', 'text', 'user', 'secret', ...meanings]
const signIn: Field[] = [{ name: 'account', label: 'account' }, { name: 'secret', label: 'password' }]
const maySignIn: Field[] = [{ name: 'account', label: 'optionalAccount' }, { name: 'secret', label: 'optionalSecret' }]
const success: Field = { name: 'success', label: 'success' }
const gateway = (example: string): Field => ({ name: 'address', label: 'gatewayAddress', example })
const webhook: Field = { name: 'address', label: 'webhook', example: 'https://…' }

export const presets: Record<string, { ways: Way[]; fields: Field[] } | undefined> = {
  yeastar: { ways: ['sms'], fields: [gateway('http://192.168.5.150'), ...signIn, { name: 'slots', label: 'slots', example: '1,2' }] },
  openvox: { ways: ['sms'], fields: [gateway('http://172.16.98.1'), ...signIn] },
  kannel: { ways: ['sms'], fields: [gateway('http://192.168.1.20:13013'), ...signIn] },
  mas: {
    ways: ['sms'],
    fields: [{ name: 'address', label: 'serviceAddress', example: 'https://…/sms/submit' }, { name: 'company', label: 'company' },
      ...signIn, { name: 'sign', label: 'signCode' }],
  },
  aliyun: {
    ways: ['sms', 'voice'],
    fields: [{ name: 'account', label: 'keyID' }, { name: 'secret', label: 'keySecret' }, { name: 'sign', label: 'signName', only: 'sms' },
      { name: 'caller', label: 'caller', only: 'voice' }, { name: 'address', label: 'serviceAddress' }],
  },
  get: { ways: ['sms', 'voice'], fields: [{ ...gateway('http://…/send?to={to}&msg={text}'), places }, ...maySignIn, success] },
  post: {
    ways: ['sms', 'voice'],
    fields: [{ name: 'address', label: 'serviceAddress', example: 'https://…', places: [] },
      { name: 'template', label: 'body', example: 'mobile={to}&content={text}', places: [...places, 'id', 'way'] }, ...maySignIn, success],
  },
  mail: {
    ways: ['sms', 'voice'],
    fields: [{ name: 'address', label: 'mailServer', example: 'smtp://…' }, { name: 'from', label: 'from' }, ...maySignIn,
      { name: 'template', label: 'mailbox', example: '{to}@sms.example', places: ['to'] }],
  },
  dingtalk: { ways: ['group'], fields: [webhook, { name: 'secret', label: 'signingSecret' }] },
  wecom: { ways: ['group'], fields: [webhook] },
}

/** These have met only imitations of their vendors. */
export const untried = ['yeastar', 'openvox', 'mas', 'aliyun', 'dingtalk', 'wecom']

/** A provider as it begins when its kind is chosen. */
export function fresh(preset: string, way: Way): Provider {
  if (preset !== 'aliyun') return { preset }
  return { preset, address: `https://${way === 'voice' ? 'dyvmsapi' : 'dysmsapi'}.aliyuncs.com`, callout: { code: '' } }
}

export interface Form { providers: Record<Way, Provider>; replies?: boolean; root?: string }
export const none = 'none'

/** The page shows a way that is stored in the plain form as a provider like any other. */
export function formOf(g: S['Gateway']): Form {
  const { user: account, has_secret, from, success } = g
  const of = ({ provider, address, template }: S['GatewayWay']): Provider => provider ?? (address
    ? { preset: /^smtp/i.test(address) ? 'mail' : 'post', address, template, account, has_secret, from, success }
    : { preset: none })
  return { providers: { sms: of(g.sms), voice: of(g.voice), group: g.group ?? { preset: none } }, replies: g.replies, root: g.root }
}

export function settingsOf({ providers, replies, root }: Form): S['Gateway'] {
  const used = (way: Way) => (providers[way].preset === none ? undefined : providers[way])
  return { sms: { provider: used('sms') }, voice: { provider: used('voice') }, group: used('group'), replies, root }
}

const allPlaces = [...places, 'id', 'way']
export const placeName = (place: string) => t(`place.${place}` as Key)
const renamed = (text: string, rename: (name: string) => string) => text.replace(/\{([^{}"]+)\}/g, (_, name: string) => `{${rename(name)}}`)
/** The box stores {to}, and people read and type its name in their language. */
export const inWords = (stored = '') => renamed(stored, (name) => (allPlaces.includes(name) ? placeName(name) : name))
export const asStored = (typed: string) => renamed(typed, (name) => allPlaces.find((place) => placeName(place) === name) ?? name)

const variable = /\$\{(\w+)\}/g
const likely: Record<string, RegExp> = {
  phone: /phone|tel|mobile/i, time: /time|date/i, village: /village|addr|place|location|area/i,
  organisation: /org|unit|town|dept/i, reason: /reason|event|type|content|why/i,
}

/** The variables of an approved text. One that is known keeps its meaning, and a new one gets a proposal from its name. */
export function variablesOf(text: string, allowed: string[], known: Template['variables']): S['GatewayVariable'][] {
  return [...new Set([...text.matchAll(variable)].map((found) => found[1]))].map((name) => known?.find((v) => v.name === name) ??
    { name, means: Object.keys(likely).find((m) => allowed.includes(m) && likely[m].test(name)) ?? '' })
}

export const preview = ({ text = '', variables }: Template) => text.replace(variable, (whole, name: string) => {
  const means = variables?.find((v) => v.name === name)?.means
  return means ? t(`sample.${means}` as Key) : whole
})
