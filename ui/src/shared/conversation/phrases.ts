// The reply templates of the signed-in person's office.
import { computed, ref } from 'vue'
import { api } from '../api'
import { useSession } from '../stores/session'

/** The last answer, with the person whom it was for. A phone keeps it for when it has no signal. */
export const knownPhrases = ref<{ user?: string; items: { id: string; text: string }[] }>()
const user = () => useSession().session?.user.id
export const phrases = computed(() => (knownPhrases.value && knownPhrases.value.user === user() ? knownPhrases.value.items : []))

export async function loadPhrases() {
  knownPhrases.value = { user: user(), items: (await api.get('/phrases')).items }
}
export async function keepPhrase(text: string) {
  await api.post('/records', { body: { kind: 'phrase', fields: { title: text } } })
  await loadPhrases()
}
export async function removePhrase(id: string) {
  await api.post('/records/{id}/steps/{step}', { path: { id, step: 'close' }, body: {} })
  await loadPhrases()
}
