// A response to an emergency begins from a plan: its actions become tasks with
// a time, which whoever starts it changes as the day asks.
import { computed, ref, watch, type Ref } from 'vue'
import { now } from '../../shared/live'
import { useReference } from '../../shared/stores/reference'
import type { Plan, Post } from '../../shared/types'

type Values = Record<string, unknown>
const minute = 60_000

/** plannedTasks are the values of the group `tasks` for a plan at a response
 *  level (1 is the highest) that starts at a time. */
export function plannedTasks(plan: Plan | undefined, level: number, start: number): Values {
  const actions = (plan?.actions ?? []).filter((a) => level <= a.from).sort((a, b) => a.within - b.within)
  return Object.fromEntries(
    actions.flatMap((a, n) => [
      [`tasks/${n}/task`, a.task],
      [`tasks/${n}/who`, a.who],
      [`tasks/${n}/due_at`, start + a.within * minute],
    ]),
  )
}

/** postsIn are the posts of the catalogue that a task names. */
export const postsIn = (who: unknown, posts: Post[]) => {
  const names = String(who ?? '').split(/[\u3001\uff0c,\uff1b;/ ]+/)
  return posts.filter((p) => names.includes(p.name))
}
/** unitsOf are the units that answer to the posts of a task; those for whom
 *  nobody does are asked about. */
export function unitsOf(who: unknown, posts: Post[], village: unknown, answers: Record<string, string[]>): string[] {
  const here = village ? [village as string] : []
  return [...new Set(postsIn(who, posts).flatMap((p) => answers[p.name] ?? (p.villages ? here : p.units ?? [])))]
}

/** A flood or landslide that names no village, as after an official warning, concerns all villages with a danger zone. */
export const endangered = (posts: Post[], { plan, village }: Values): Record<string, string[]> => Object.fromEntries(
  posts.filter((p) => p.villages && !village && (plan === 'flood' || plan === 'geology')).map((p) => [p.name, p.units ?? []]),
)

/** planValues are the values of a new version of a plan, which begins with
 *  what is in force. */
export const planValues = (plan: Plan): Values => ({
  plan: plan.id,
  ...Object.fromEntries(
    plan.actions.flatMap((a, n) => [
      [`actions/${n}/task`, a.task],
      [`actions/${n}/who`, a.who],
      [`actions/${n}/within`, a.within],
      [`actions/${n}/from`, String(a.from)],
    ]),
  ),
})

/** firstPlan are the values of a new type of plan: what every emergency asks for,
 *  to be changed. */
export const firstPlan = (plans: Plan[]): Values => {
  const general = plans.find((p) => p.id === 'general')
  return general ? { ...planValues(general), plan: undefined } : {}
}

/** usePlan fills in the tasks when plan or level of a new incident change, and
 *  the units when it is known who answers to their posts. Where nobody does it
 *  asks, once for each post. */
export function usePlan(kind: Ref<string>, values: Ref<Values>, set: (path: string, v: unknown) => void) {
  const reference = useReference()
  const picked = ref<Record<string, string[]>>({})
  const posts = computed(() => reference.catalogue?.posts ?? [])
  const answers = computed(() => ({ ...endangered(posts.value, values.value), ...picked.value }))
  const tasks = computed(() => (kind.value === 'incident' ? Object.keys(values.value).filter((p) => /^tasks\/\d+\/who$/.test(p)) : []))
  const asked = computed(() => [...new Set(tasks.value.flatMap((p) => postsIn(values.value[p], posts.value)))]
    .filter((p) => (p.villages ? !values.value.village : !p.units?.length)))
  // What earlier responses told of posts may be newer than this page.
  watch(
    kind,
    (id) => {
      if (id === 'incident') void reference.loadCatalogue().catch(() => undefined)
    },
    { immediate: true },
  )
  watch(
    [kind, () => values.value.plan, () => values.value.level, () => reference.catalogue?.plans.find((p) => p.id === values.value.plan)],
    ([id, chosen, level, plan], before) => {
      if (id !== 'incident' || !chosen || !level || JSON.stringify([id, chosen, level, plan]) === JSON.stringify(before)) return
      for (const path of Object.keys(values.value)) if (path.startsWith('tasks/')) set(path, undefined)
      const planned = plannedTasks(plan, Number(level), Math.ceil(now() / minute) * minute)
      for (const [path, v] of Object.entries(planned)) set(path, v)
    },
  )
  let given: Values = {} // by this, so that what people chose themselves stays
  watch([tasks, posts, () => values.value.village, answers], () => {
    for (const path of tasks.value) {
      const to = path.replace(/who$/, 'units')
      const units = unitsOf(values.value[path], posts.value, values.value.village, answers.value)
      const now = JSON.stringify(values.value[to] ?? [])
      if (now !== '[]' && now !== JSON.stringify(given[to] ?? []) || now === JSON.stringify(units)) continue
      given = { ...given, [to]: units.length ? units : undefined }
      set(to, given[to])
    }
  })
  const answer = (post: string, units: string[]) => { picked.value = { ...picked.value, [post]: units } }
  return { asked, answers, answer }
}
