import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { dossierTitle, ownPapers } from './papers'
import PapersPanel from './PapersPanel.vue'

export const slots: RecordSlot[] = [
  {
    at: 'print', order: 10, view: PapersPanel, when: (c) => ownPapers(c).length,
    props: (c) => ({ id: c.record.id, papers: ownPapers(c) }),
  },
  {
    at: 'tab', order: 20, tab: { id: 'dossier', text: dossierTitle }, view: later(() => import('./DossierPanel.vue')),
    when: (c) => c.kind.documents?.length,
    props: ({ record, kind, facts, revealed, take, reveal }) => {
      const file = record.actions.find((a) => a.effect === 'document' && !a.document && a.allowed)
      return {
        record, documents: kind.documents, facts: facts.documents, revealed, mayFile: !!file, onReveal: reveal,
        onFile: (document: string, item: number) => take(file!, { inputs: { document, item } }),
      }
    },
  },
]
