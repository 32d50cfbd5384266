// The title of a page stays in the history of the browser, and stands on its
// tab while nobody sits there: it names a matter by number and kind, never by
// its words, and nothing while the session is closed.
import { ref, watchEffect } from 'vue'
import { t } from './i18n'
import { useSession } from './stores/session'

export const pageTitle = ref('')

export function useTitle() {
  const session = useSession()
  watchEffect(() => { document.title = [!session.signInNeeded && pageTitle.value, t('app.name')].filter(Boolean).join(' · ') })
}
