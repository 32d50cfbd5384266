// Saving the settings of a system that exists.
import type { Ref } from 'vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import type { Settings } from './presets'

/** useSystemSave returns what saves the values of a form, unless somebody has changed the system since it was opened. */
export function useSystemSave(system: { id: string; version: string }, values: Ref<Settings>) {
  const { id } = system
  const read = async () => (await api.get('/systems')).items.find((s) => s.id === id)?.settings ?? values.value
  const basis = useBasis(values, read, system.version)
  return (body = () => values.value) => basis.save((version) => api.put('/systems/{id}', { path: { id }, body: body(), version }))
}
