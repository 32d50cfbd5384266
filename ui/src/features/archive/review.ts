// A decision on the digest of a case while it is being made, in the closing form or on the case's page.
import { computed, reactive, ref, watch } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { RecordView } from '../../shared/types'

type Digest = NonNullable<RecordView['held_digest']>

const wordingOf = ({ title, facts, terms }: Digest) => ({ title, facts, terms })

export function useReview(record: () => RecordView) {
  const stored = ref(record().held_digest!)
  const wording = ref(wordingOf(stored.value))
  const state = ref(stored.value.state)
  const corrected = computed(() => JSON.stringify(wording.value) !== JSON.stringify(wordingOf(stored.value)))
  const changed = computed(() => corrected.value || state.value !== stored.value.state)
  function show(digest?: Digest) {
    if (!digest) return
    stored.value = digest
    wording.value = wordingOf(digest)
    state.value = digest.state
  }
  // Once somebody has decided, the text stays, so a change that arrives meanwhile is not released unread.
  watch(() => record().held_digest, (digest) => changed.value || show(digest))

  const { problem, run } = useTask()
  /** Stores the decision, and resolves to true if it holds. */
  const save = async () => !changed.value || !!await run(async () => {
    const path = { id: record().id }
    const share = state.value === stored.value.state ? undefined : state.value === 'shared'
    const correction = corrected.value ? wording.value : undefined
    await api.post('/records/{id}/digest', { path, body: { seen: stored.value.seen, share, correction } })
    show((await api.get('/records/{id}', { path })).held_digest)
    return true
  })
  return reactive({ stored, wording, state, problem, save })
}
