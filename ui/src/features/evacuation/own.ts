// The evacuation lists of the person at this phone, with the ticks that the box has not shown yet.
import { computed, shallowRef } from 'vue'
import { api, type Answer } from '../../shared/api'
import { recall, remember } from '../../shared/offline/kept'
import { items, post } from '../../shared/offline/post'
import type { List, Tick } from './lists'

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

export const lists = computed<List[]>(() => {
  const kept = recall<Answer<'/evacuations/mine', 'get'>>(key)
  return (kept?.items ?? []).map((list) => ({
    ...list,
    households: list.households.map((household, line) => {
      const own = items.value.filter((x) => x.path === pathOf(list) && x.state !== 'refused').flatMap((x) => {
        const said = (x.body as Tick | undefined) ?? made.value.find((m) => m.item === x.id)
        return said?.line === line ? [{ ...said, unsent: x.state !== 'accepted' }] : []
      }).pop()
      return own ? { ...household, state: own.state, people: own.people || household.listed, unsent: own.unsent } : household
    }),
  }))
})

/** The outbox's title names no household, since it is listed for a week. */
export async function tick(list: List, said: Tick) {
  const { id } = await post({ path: pathOf(list), body: { ...said }, title: `${list.title} · ${said.line + 1}`, when: 'at' })
  made.value = [...made.value, { ...said, item: id }]
}
