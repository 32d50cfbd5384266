// The features' pages that serve phones. Their list is not part of the phone's first download.
import { pages } from '../shared/features'
import { useSession } from '../shared/stores/session'

export const phonePages = () => pages.filter((page) => page.phone && (page.may?.(useSession()) ?? true))
