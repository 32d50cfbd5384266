// The views of the list that the product brings, by role.
import type { ViewSlot } from '../shared/slots/views'
import type { useSession } from '../shared/stores/session'
import { t } from './words'

type Session = ReturnType<typeof useSession>
const open = 'true'
const runsTownship = (s: Session) => s.has('duty_officer', 'leader', 'county_officer')
const mediates = (s: Session) => s.has('mediator', 'justice_officer')

/** The list that a person's menu place opens. Everybody lists only what they may see, so a unit or a village needs no condition. */
export function mainView(s: Session): ViewSlot {
  const view = (id: string, title: () => string, filter = {}): ViewSlot => ({ id, order: 0, title, filter: { ...filter, open } })
  if (runsTownship(s)) return view('all', () => t('view.all'))
  if (mediates(s)) return view('mediation', () => t('view.mediation'), { family: 'mediation' })
  if (s.has('petition_officer')) return view('petitions', () => t('view.petitions'), { family: 'petition' })
  return s.has('station_officer') ? view('unit', () => t('view.unit')) : view('village', () => t('view.village'))
}

export function builtIn(s: Session): ViewSlot[] {
  const petitions = s.has('petition_officer')
  const justice = s.has('justice_officer')
  const views: ViewSlot[] = [
    { id: 'all', order: 1, title: () => t('view.everything'), filter: { open }, when: () => mediates(s) || petitions },
    { id: 'disputes', order: 20, title: () => t('view.disputes'), filter: { topic: 'disputes', open }, when: runsTownship,
      menu: !s.has('leader'), module: 'disputes' },
    { id: 'responsible', order: 25, title: () => t('view.responsible'), filter: { topic: 'responsible', open },
      when: () => s.has('leader'), menu: true },
    { id: 'mediation', order: 30, title: () => t('view.mediation'), filter: { family: 'mediation', open },
      when: () => runsTownship(s) || mediates(s) },
    { id: 'filing', order: 32, title: () => t('view.filing'), filter: { family: 'mediation', state: 'closed', open }, when: mediates,
      menu: justice },
    { id: 'aid', order: 34, title: () => t('view.aid'), filter: { kind: 'legal_aid', open }, when: () => justice, menu: true },
    { id: 'petitions', order: 40, title: () => t('view.petitions'), filter: { family: 'petition', open },
      when: () => runsTownship(s) || petitions },
    { id: 'first', order: 42, title: () => t('view.first'), filter: { queue: 'first' }, when: () => petitions || s.has('leader'),
      menu: petitions },
    { id: 'review', order: 44, title: () => t('view.review'), when: () => petitions, menu: true,
      filter: { family: 'petition', state: 'review_requested,reviewed,rereview_requested,rereviewed', open } },
    { id: 'overdue', order: 60, title: () => t('view.overdue'), filter: { clock: 'overdue', open }, menu: true },
    { id: 'mine', order: 70, title: () => t('view.mine'), filter: { queue: 'mine' } },
    { id: 'unread', order: 72, title: () => t('view.unread'), filter: { queue: 'unread' } },
    { id: 'copied', order: 74, title: () => t('view.copied'), filter: { queue: 'copied' } },
    { id: 'reported', order: 76, title: () => t('view.reported'), filter: { queue: 'reported' } },
  ]
  const main = mainView(s)
  return [main, ...views.filter((view) => view.id !== main.id)]
}
