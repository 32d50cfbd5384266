// An import from its trial to its end. The page of imports, Move in and the ticket dialogs all use it.
import { computed, onScopeDispose, ref } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { Import, MappingInput } from '../../shared/types'

const pause = 500

/** `changed` runs after each trial and each commit. */
export function useTrial(changed?: () => unknown) {
  const job = ref<Import | null>(null)
  const { busy, problem, run } = useTask()
  const open = computed(() => job.value?.state === 'mapping' || job.value?.state === 'checked')
  const path = () => ({ id: job.value!.id })
  const read = async () => { job.value = await api.get('/imports/{id}', { path: path() }) }
  let leaving = false
  onScopeDispose(() => { leaving = true })

  /** Where the rows cannot be tried for want of a column, the mapping that the box holds is shown, to be completed. */
  async function tryRows(said: Partial<MappingInput> = {}) {
    try {
      job.value = await api.put('/imports/{id}/mapping', { path: path(), body: { columns: {}, ...said } })
    } catch (e) {
      await read()
      if (job.value!.counts || !job.value!.trial) throw e
      if (job.value!.fields.every((f) => !f.required || job.value!.columns.some((c) => c.field === f.key))) throw e
    } finally {
      await changed?.()
    }
  }

  /** A long job answers while it runs. */
  async function follow() {
    while (job.value?.state === 'running' && !leaving) {
      await new Promise((resolve) => setTimeout(resolve, pause))
      await read()
    }
    await changed?.()
  }

  const begin = (upload: () => Promise<Import>) => run(async () => {
    job.value = null
    job.value = await upload()
    if (open.value && !job.value.trial) await tryRows()
    await follow()
  })
  const say = (said: Partial<MappingInput>) => run(() => tryRows(said))
  const commit = () => run(async () => {
    const { trial } = job.value!
    if (job.value!.state !== 'checked') await tryRows({ skip_wrong: true })
    job.value = await api.post('/imports/{id}/commit', { path: path(), query: { trial } })
    await follow()
  })
  return { job, open, busy, problem, run, read, begin, say, commit }
}

export type Trial = ReturnType<typeof useTrial>

/** The question about recent rows has this in place of a word. Unanswered, it would file open matters as history. */
export const recentRows = '≤60'
export const mustAnswer = (job: Import) => job.questions?.some((q) => q.value === recentRows) ?? false

export const asFile = (picked: File) => ({ query: { name: picked.name }, file: { data: picked, type: 'application/octet-stream' } })

/** An arrow key would choose the next option of a closed list at once, and the box remembers a choice. */
export function openList(e: KeyboardEvent) {
  const list = e.target as HTMLSelectElement
  if (!('showPicker' in list)) return
  e.preventDefault()
  list.showPicker()
}
