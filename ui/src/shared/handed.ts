// Search words that one page hands to the next. They travel in the history entry and never in the address,
// and they are sealed because the browser writes its history entries to disk.
import type { HistoryState, Router } from 'vue-router'
import { opened, sealed } from './sealed'

/** Opens a page with search words, also when it is the current page. */
export const openWithWords = (router: Router, path: string, words: string) =>
  router.push({ path, state: { q: sealed(words) } as unknown as HistoryState, force: true })

/** Returns the words that the current history entry was opened with, or "". */
export const handedWords = () => opened<string>(history.state?.q) ?? ''
