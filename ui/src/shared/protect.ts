// Whom the law protects: when the form of a step opens and while somebody writes, the
// box reads the matter, by an ID card or by its words, and proposes the mark 限制知悉.
import { computed, onBeforeUnmount, ref, type Ref } from 'vue'
import { api } from './api'
import { Delay } from './pending'
import type { Protection, RecordView } from './types'

type Values = Record<string, unknown>
const pause = 300 // ms
const marks = ['restricted', 'class'] // by which matters are restricted

/** useProtection gives what is proposed until somebody chooses, and looks again
 *  when something was typed. takes says whether the step can set the mark. */
export function useProtection(record: RecordView, values: Ref<Values>, whole: () => Values, takes: (path: string) => boolean) {
  const proposed = ref<Protection>()
  const marked = ref<string>() // the field that was set by a press
  const protection = computed(() => {
    const p = proposed.value
    return p && takes(p.path) && !whole()[p.path] ? p : undefined
  })
  const looking = new Delay('protection')
  function look() {
    looking.cancel()
    if (record.restricted || !marks.some(takes)) return
    looking.start(pause, async () => {
      const fields = Object.fromEntries(Object.entries(whole()).filter(([, v]) => v !== '' && v !== undefined && v !== null))
      // A hint: the form goes on without it.
      const said = await api.post('/similar', { body: { kind: record.kind, id: record.id, fields } }).catch(() => undefined)
      proposed.value = said?.protect
    })
  }
  onBeforeUnmount(() => looking.cancel())
  function accept() {
    const p = protection.value
    if (!p) return
    marked.value = p.path
    values.value = { ...values.value, [p.path]: p.value }
  }
  return { protection, accept, look, marked }
}
