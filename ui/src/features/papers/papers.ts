import type { RecordContext } from '../../shared/slots/record'
import { t } from './words'

export const dossierTitle = () => t('record.dossier')

/** The papers of a matter that have no place in its dossier. */
export const ownPapers = ({ record, kind }: RecordContext) =>
  (record.papers ?? []).filter((p) => !kind.documents?.some((d) => d.paper === p.id || d.id === p.id || p.id.startsWith(`${d.id}.`)))
