// What is usually connected, so that a form begins filled in.
import { date } from '../../shared/format'
import { now } from '../../shared/live'
import type { components } from '../../shared/schema'
import { t } from './words'

export type Settings = components['schemas']['SystemSettings']
export type System = components['schemas']['OtherSystem']

const answered = (source: Settings['source']): Partial<Settings> => ({ may: ['tickets'], source, sends: 'answers' })
export const presets = {
  hotline: answered('hotline'),
  policeCalls: answered('police'),
  petition: answered('petition'),
  sensors: { may: ['alarms'] },
  chirpstack: {
    may: ['alarms'],
    mqtt_topics: ['application/+/device/+/event/up'],
    signal_paths: ['deviceInfo.devEui=device', 'time=at'], // Each device's decoder names its reading and its alarm.
  },
  telephone: { may: ['calls'] },
  platform: { sends: 'closed', kinds: ['event'] },
  reader: { may: ['datasets', 'calendars'] },
  program: { may: ['read_matters', 'write_matters'], kinds: ['event'] },
  another: {},
} satisfies Record<string, Partial<Settings>>

const year = 365 * 86_400_000
export const begin = (preset: keyof typeof presets): Settings =>
  ({ name: preset === 'another' ? '' : t(preset), may: [], pace: 600, until: date(now() + year), ...presets[preset] })

export const uses = ['tickets', 'alarms', 'calls', 'receipts', 'open311', 'datasets', 'calendars', 'read_matters', 'write_matters'] as const
export const sources = {
  hotline: 'hotline', police: 'policeCalls', petition: 'petition', superior: 'platform', department: 'department',
} as const
export const outgoing = { answers: 'sendsAnswers', reported: 'sendsReported', closed: 'sendsClosed', changes: 'sendsChanges' } as const

/** choosesKinds says whether a system gets matters by their kinds. */
export const choosesKinds = (s: Settings): boolean => s.may.includes('read_matters') || (!!s.sends && s.sends !== 'answers')

/** does says in a few words what comes from a system and what goes to it. */
export const does = (s: Settings) => [...uses.filter((u) => s.may.includes(u)).map((u) => t(u)), ...(s.sends ? [t(outgoing[s.sends])] : [])]
