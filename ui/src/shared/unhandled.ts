// What console and phone do with an error that no view has handled.
import { ApiError, sentence } from './api'
import { t } from './i18n'
import { unheard } from './resource'

/** How browsers and Vite say that a lazy part of the page could not be downloaded. */
const downloadFailed = /dynamically imported module|Importing a module script failed|Unable to preload CSS/

/** Tells the user of a refusal or a lost connection. Anything else is a bug and is logged, which fails a browser test. */
export function reportUnhandled(e: unknown) {
  if (e instanceof ApiError) unheard.value = sentence(e)
  else if (e instanceof Error && downloadFailed.test(e.message)) unheard.value = t('error.part')
  else console.error(e)
}
