<script setup lang="ts">
// The likely units of a matter that is being written, as buttons that register and dispatch it, and its likely type.
import { computed, onBeforeUnmount, shallowRef, watch } from 'vue'
import UnitButtons from '../../forms/UnitButtons.vue'
import { api } from '../../shared/api'
import type { Intake } from '../../shared/intake'
import type { components } from '../../shared/schema'

const props = defineProps<{ intake: Intake; empty: string }>()
const { kind, values, accusing, busy, save, suggest } = props.intake
const units = shallowRef<components['schemas']['Proposal'][]>([])
// Names and numbers of people decide nothing, so typing them asks nothing.
const fields = computed(() => {
  const deciding = (kind.value?.fields ?? []).filter((f) => f.sensitivity !== 'identity' && typeof values.value[f.key] === 'string')
  return JSON.stringify(Object.fromEntries(deciding.map((f) => [f.key, values.value[f.key]])))
})

const pause = 200
let timer = 0
let asking = new AbortController()
function stop() {
  clearTimeout(timer)
  asking.abort()
  asking = new AbortController()
}
async function ask() {
  const body = { kind: kind.value!.id, fields: JSON.parse(fields.value) }
  // A hint: without it the unit is chosen from the list.
  const answer = await api.post('/registers/proposals/draft', { body, signal: asking.signal }).catch(() => undefined)
  if (!answer || busy.value) return
  units.value = answer.units
  suggest(answer.type)
}
watch(fields, () => {
  stop()
  timer = window.setTimeout(ask, pause)
}, { immediate: !!values.value.title })
onBeforeUnmount(stop)
</script>

<template>
  <UnitButtons registers :units="accusing ? [] : units" :empty="empty" @pick="save" />
</template>
