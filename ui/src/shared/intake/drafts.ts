// Keeps the form for a new matter as a draft while somebody types, and offers earlier drafts.
import { computed, nextTick, onMounted, ref, shallowRef, type Ref } from 'vue'
import { newKey } from '../api'
import { DraftKeeper, drafts, type Draft } from '../drafts'
import { now } from '../live'
import type { Form } from './form'

export interface Drafts {
  /** Earlier drafts that can be continued. */
  offered: Readonly<Ref<Draft[]>>
  /** The form as it stands has been stored. */
  kept: Readonly<Ref<boolean>>
  /** The id of the form's own draft. */
  id: () => string
  /** Stores the form shortly, after a person has changed it. */
  saveEdit: () => void
  /** Stores the form shortly. */
  save: () => void
  /** Stores at once what waits to be stored. */
  flush: () => Promise<unknown>
  /** Continues a draft. What was typed meanwhile becomes a draft itself, and is offered in its place. */
  restore: (draft: Draft) => Promise<void>
  discard: (draft: Draft) => Promise<void>
  /** Deletes the form's own draft. */
  forget: () => void
  startNew: () => void
}

const newKeeper = () => new DraftKeeper(newKey().slice(0, 20), 'intake')
/** If deleting fails, the draft is offered again, and nothing worse happens. */
const remove = (keeper: DraftKeeper) => keeper.forget().catch(() => undefined)

export function useDrafts({ kindID, values }: Form, changeKind: (id: string) => void, onRestored: () => void): Drafts {
  const offered = ref<Draft[]>([])
  const keeper = shallowRef(newKeeper())
  let edited = false // since the form was opened, or a draft restored
  onMounted(async () => { offered.value = await drafts('intake', now()).catch(() => []) })

  const content = () => ({ ...values.value, kind: kindID.value })
  const save = () => keeper.value.save(content())
  function saveEdit() {
    edited = true
    save()
  }
  async function restore(draft: Draft) {
    const typed: Draft = { id: keeper.value.id, form: 'intake', saved_at: now(), data: content() }
    void keeper.value.flush()
    offered.value = edited ? [typed] : []
    const { kind, ...rest } = draft.data
    if (kind !== kindID.value) changeKind(kind as string)
    await nextTick()
    values.value = rest
    keeper.value = new DraftKeeper(draft.id, 'intake')
    edited = false
    onRestored()
  }
  async function discard(draft: Draft) {
    offered.value = offered.value.filter((d) => d.id !== draft.id)
    await remove(new DraftKeeper(draft.id, 'intake'))
  }
  return {
    offered, save, saveEdit, restore, discard,
    kept: computed(() => keeper.value.kept.value),
    id: () => keeper.value.id,
    flush: () => keeper.value.flush(),
    forget: () => void remove(keeper.value),
    startNew: () => { keeper.value = newKeeper() },
  }
}
