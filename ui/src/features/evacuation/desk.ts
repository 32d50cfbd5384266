// The lists of one response, as the desk and the emergency station follow them.
import { api } from '../../shared/api'
import { serverNow } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'

/** The event stream does not tell of lists, so they are read every five seconds. After the end, a late tick comes with an alarm. */
export const useEvacuations = (of: { record: string; closed?: boolean }) =>
  useResource(() => api.get('/evacuations', { query: { record: of.record } }), [
    () => of.record, () => (of.closed ? useWorkbench().tick : Math.floor(serverNow.value / 5000)),
  ])
