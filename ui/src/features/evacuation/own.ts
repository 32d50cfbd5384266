// The evacuation lists of the person at this phone, with the ticks that the box has not shown yet.
import { computed, shallowRef } from 'vue'
import { api, type Answer } from '../../shared/api'
import { boxTime, recall, remember } from '../../shared/offline/kept'
import { items, post } from '../../shared/offline/post'
import type { Household, List, Observation, Tick } from './lists'
import { derive } from './rule'

const key = 'evacuations'
const pathOf = (list: List) => `/evacuations/${list.id}/ticks`
/** Ticks of this page that the box may have taken after the lists were read. The outbox forgets the body of what is accepted. */
const made = shallowRef<(Tick & { item: string })[]>([])

/** Without a signal the phone keeps what it has; the frame says that the line is gone. */
export async function loadLists() {
  const waiting = items.value.filter((x) => x.state !== 'accepted').map((x) => x.id)
  const before = made.value
  const got = await api.get('/evacuations/mine', { anonymous: true }).catch(() => undefined)
  if (!got) return
  void remember(key, got)
  made.value = made.value.filter((x) => waiting.includes(x.item) || !before.includes(x))
}

/** The ticks of this phone for one household. One that an earlier release queued has no id, and corrects those before it. */
function ownTicks(list: List, line: number) {
  let own: (Observation & Pick<Tick, 'replaces'>)[] = []
  for (const item of items.value.filter((x) => x.path === pathOf(list) && x.state !== 'refused')) {
    const said = (item.body as Tick | undefined) ?? made.value.find((m) => m.item === item.id)
    if (said?.line !== line) continue
    const corrected = said.state === 'open' ? own[own.length - 1]?.saw : said.state
    if (!said.id) own = own.filter((o) => o.saw !== corrected)
    const people = said.people || list.households[line].listed
    own.push({ ...said, id: said.id ?? '', saw: said.state, people, at: said.at ?? item.made, by: '', unsent: item.state !== 'accepted' })
  }
  return own
}

/** A list that an earlier release left on the phone has only the last tick of each household. */
const lastTick = (h: Household): Observation[] =>
  (h.standing || !h.at ? [] : [{ id: '', saw: h.state, people: h.people, at: h.at, by: h.by ?? '' }])

export const lists = computed<List[]>(() => (recall<Answer<'/evacuations/mine', 'get'>>(key)?.items ?? []).map((list) => ({
  ...list, households: list.households.map((h, line) => derive(h, [...lastTick(h), ...ownTicks(list, line)])),
})))

/** A tick is later than all that its author saw. The outbox's title names no household, since it is listed for a week. */
export async function tick(list: List, said: Tick) {
  const body = { ...said, at: Math.max(Math.round(boxTime()), ...(list.households[said.line].observations ?? []).map((o) => o.at + 1)) }
  const { id } = await post({ path: pathOf(list), body, title: `${list.title} · ${said.line + 1}` })
  made.value = [...made.value, { ...body, item: id }]
}
