// One matter on screen: loading and keeping it fresh, who else looks at
// it, revealing masked values, attaching files.
import { computed, onBeforeUnmount, onMounted, ref, watch, type Ref } from 'vue'
import { api, ApiError, sentence, upload } from './api'
import { isMatterKind } from './conversation/corrections'
import { fieldAt, fieldTitle, groupFacts, isCaller, isPerson, type Facts } from './facts'
import { presence, serverNow } from './live'
import { useFreshness } from './resource'
import { useReference } from './stores/reference'
import { useSession } from './stores/session'
import type { Action, Present, RecordView } from './types'

const presencePause = 10_000
const revealedFor = 60_000
const inRoom = ['report', 'phoned', 'take', 'sign', 'told', 'depart', 'arrive', 'finish', 'done', 'people']
const counted = ['moved', 'trapped', 'injured', 'missing', 'dead', 'counted_at', 'counted_by']

/** Pocket is where a phone keeps matters; ahead adds the steps that have not left it yet. */
interface Pocket {
  recall(id: string): RecordView | undefined
  remember(record: RecordView): void
  forget(id: string): void
  ahead(record: RecordView): RecordView
}

/** Returns the fields after a step. Unchanged ones keep their earlier form, which may hold the full value. */
export const keepUnchanged = (before: RecordView['fields'], after: RecordView['fields']): RecordView['fields'] =>
  Object.fromEntries(Object.entries(after).map(([path, v]) => [path, path in before && before[path].v === v.v ? before[path] : v]))

/** useRecord keeps a matter on screen; step is the one whose form is open. */
export function useRecord(id: Ref<string>, tick: Ref<number>, step: () => string | undefined = () => undefined, pocket?: Pocket) {
  const reference = useReference()
  const session = useSession()
  const record = ref<RecordView | null>(pocket?.recall(id.value) ?? null)
  const shown = computed(() => (record.value && pocket?.ahead(record.value)) ?? record.value)
  const problem = ref('')
  const gone = ref(false)
  const others = ref<Present[]>([])
  const freshness = useFreshness()
  const kind = computed(() => reference.kind(record.value?.kind ?? ''))
  const facts = computed(() => (record.value && kind.value ? groupFacts(kind.value, record.value.fields) : null))

  let asked = 0
  let landed = 0 // an answer that was overtaken is an older one
  async function load() {
    const [of, mine] = [id.value, ++asked]
    try {
      const query = document.hidden ? { unseen: 'true' } : undefined // A page in a pocket or behind another one reads nothing.
      const got = (await api.get('/records/{id}/conversation', { path: { id: of }, query })) as RecordView
      if (of !== id.value || mine < landed) return
      landed = mine
      record.value = got
      pocket?.remember(got)
      problem.value = ''
      freshness.renewed()
    } catch (e) {
      if (of !== id.value) return
      gone.value = e instanceof ApiError && e.problem.status === 404
      if (gone.value) {
        record.value = null
        pocket?.forget(of)
      }
      problem.value = record.value ? '' : sentence(e)
      freshness.failed(e)
    }
  }
  // The others hear at once who comes, begins a step and goes; a courtesy
  // only, nothing depends on it.
  const say = (of: string, body: { step?: string; left?: boolean }) =>
    api.post('/records/{id}/presence', { path: { id: of }, body })
      .then((p) => p.others, () => [])
  async function present() {
    if (!record.value || document.hidden || session.signInNeeded) return
    others.value = await say(id.value, { step: step() })
  }
  watch(presence, (p) => { if (p?.id === id.value) others.value = p.others })
  watch(step, present)
  // Opening what was sent to me is reading it.
  async function receipt() {
    if (!record.value?.unread) return
    try {
      await api.post('/records/{id}/steps/{step}', { path: { id: id.value, step: 'receipt' }, body: {} })
      await load()
    } catch {
      // The mark stays; opening it again tries again.
    }
  }

  // What has its place among tasks, people and reports of a response is no button more,
  // nor is what opening the page says by itself.
  const elsewhere = (a: Action) => a.step === 'opened' || (!!record.value?.response && inRoom.includes(a.step))
  const offered = computed(() => shown.value?.actions.filter((a) => !elsewhere(a)) ?? [])
  const mayWrite = computed(() => offered.value.some((a) => a.step === 'note' && a.allowed))
  const mayAttach = computed(() =>
    !record.value?.erasure && !!kind.value?.steps.some((s) => s.effect === 'attach' && session.has(...s.roles)),
  )

  /** Shows a step's answer at once. It lacks what only the conversation has, which is kept until that is loaded again. */
  function taken(after: RecordView) {
    const before = record.value
    if (before?.id === after.id && after.timeline && after.version) {
      const { mentionable, phones, earlier } = before
      const timeline = after.timeline.map((e) => before.timeline.find((known) => known.op === e.op) ??
        { ...e, changed: e.changed?.map((c) => ({ ...c, after: after.fields[c.path] })) })
      landed = ++asked
      record.value = { ...after, mentionable, phones, earlier, timeline, fields: keepUnchanged(before.fields, after.fields) }
    }
    void load()
  }

  const isMatter = computed(() => isMatterKind(kind.value))
  /** The values that stand nowhere else on a matter's page. */
  const sideFacts = computed<Facts>(() => {
    const told = record.value!.timeline.flatMap((e) => e.changed ?? [])
    const inHistory = (path: string) =>
      (fieldAt(kind.value!, path)?.lines ?? 0) > 1 && told.some((c) => c.path === path && c.after?.v === record.value!.fields[path].v)
    const incident = !!record.value!.response
    return {
      single: facts.value!.single.filter((f) => !isCaller(f) && !inHistory(f.path) && !(incident && counted.includes(f.path))),
      groups: incident ? [] : facts.value!.groups.filter((g) => !isPerson(g)),
      documents: {},
    }
  })

  const { revealed, reveal } = useReveal(id)
  const files = useFiles(id, load)

  watch(tick, load)
  const onReturn = () => document.hidden || session.signInNeeded || load()
  onMounted(() => document.addEventListener('visibilitychange', onReturn))
  onBeforeUnmount(() => document.removeEventListener('visibilitychange', onReturn))
  watch(id, (_, before) => {
    void say(before, { left: true })
    record.value = null // never one matter under the address of another
    others.value = []
    gone.value = false
    revealed.value = {}
    void load().then(present).then(receipt)
  })
  watch(() => Math.floor(serverNow.value / presencePause), present) // by the clock, which rests with a hidden phone
  onMounted(async () => {
    await load()
    await present()
    await receipt()
  })
  onBeforeUnmount(() => void say(id.value, { left: true }))

  const title = (path: string) => (kind.value ? fieldTitle(kind.value, path) : path)
  return {
    record, shown, kind, facts, problem, gone, others, load, taken, offered, isMatter, sideFacts, mayAttach, mayWrite,
    revealed, reveal, title, ...files,
  }
}

function useReveal(id: Ref<string>) {
  const revealed = ref<Record<string, string>>({})
  async function reveal(path: string, reason: string) {
    const r = await api.post('/records/{id}/reveal', { path: { id: id.value }, body: { path, reason } })
    revealed.value = { ...revealed.value, [path]: r.value }
    window.setTimeout(() => {
      const rest = { ...revealed.value }
      delete rest[path]
      revealed.value = rest
    }, revealedFor)
  }
  return { revealed, reveal }
}

function useFiles(id: Ref<string>, load: () => Promise<void>) {
  const progress = ref<{ name: string; percent: number } | null>(null)
  const fileProblem = ref('')
  async function attach(list: File[], documentType: string) {
    fileProblem.value = ''
    for (const f of list) {
      try {
        progress.value = { name: f.name, percent: 0 }
        await upload(id.value, f, documentType, (percent) => { progress.value = { name: f.name, percent } })
      } catch (e) {
        fileProblem.value = `${f.name}: ${sentence(e)}`
      }
    }
    progress.value = null
    await load()
  }
  async function declareLost(hash: string) {
    try {
      await api.post('/records/{id}/files/{hash}/lost', { path: { id: id.value, hash } })
      fileProblem.value = ''
    } catch (e) {
      fileProblem.value = sentence(e)
    }
    await load()
  }
  return { progress, fileProblem, attach, declareLost }
}
