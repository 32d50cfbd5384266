// The inbox of the person signed in, and the queues that the bell listens to. Both are kept fresh on every page.
import { defineStore } from 'pinia'
import { computed, ref, shallowRef } from 'vue'
import { api, sentence, type Answer } from '../api'
import { pinia } from '../pinia'
import { useFreshness } from '../resource'
import type { Workbench } from '../types'
import { useBell } from './bell'
import { useDecisions } from './decisions'
import { useSession } from './session'

const define = defineStore('workbench', () => {
  const bench = ref<Workbench | null>(null)
  const inbox = shallowRef<Answer<'/inbox', 'get'> | null>(null)
  /** The ids of the groups that show their further rows. */
  const expanded = ref<string[]>([])
  const problem = ref('')
  /** tick grows with every round of live changes; views reload on it. */
  const tick = ref(0)
  const freshness = useFreshness()
  let asked = 0
  let answered = 0

  /** The groups without the rows that were put off. */
  const groups = computed(() => inbox.value?.groups.filter((g) => g.id !== 'put_off') ?? [])
  /** A leader with no other role has no workbench in the menu, so everything that waits is among the approvals. */
  const approvalGroups = computed(() => {
    const onlyLeads = useSession().session?.grants.every((g) => g.role === 'leader')
    return groups.value.filter((g) => onlyLeads || g.id === 'approve')
  })
  const waiting = computed(() => groups.value.reduce((n, g) => n + g.count, 0))
  const approvals = computed(() => approvalGroups.value.reduce((n, g) => n + g.count, 0))

  /** An answer that was overtaken by a later one is dropped, so that a finished row does not come back. */
  async function loadInbox() {
    const mine = ++asked
    const got = await api.get('/inbox', { query: { expand: expanded.value.join() } })
    if (mine > answered) [answered, inbox.value] = [mine, got]
    useBell().takeMentions(groups.value.flatMap((g) => g.rows.flatMap((row) => row.record ?? [])))
  }
  /** For a locked session the queues come without titles, for the bell alone. */
  async function loadQueues(locked: boolean) {
    const decisions = useDecisions()
    const [mine] = await Promise.all([api.get('/workbench'), locked || decisions.load()])
    bench.value = mine
    useBell().take(mine, decisions.list?.items ?? [])
  }
  async function load() {
    try {
      const locked = !!useSession().session?.locked
      await Promise.all([loadQueues(locked), locked || loadInbox()])
      problem.value = ''
      freshness.renewed()
    } catch (e) {
      problem.value = sentence(e)
      freshness.failed(e)
    }
  }
  function expand(...ids: string[]) {
    expanded.value = [...new Set([...expanded.value, ...ids])]
    return load()
  }
  return { bench, inbox, groups, approvalGroups, waiting, approvals, expanded, expand, problem, tick, load }
})
export const useWorkbench = () => define(pinia)
