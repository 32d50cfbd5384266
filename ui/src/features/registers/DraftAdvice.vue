<script setup lang="ts">
// Asks for the likely type and units of a matter that is being written, and shows what past matters say.
import { computed, onBeforeUnmount, watch } from 'vue'
import { useNumberKeys } from '../../forms/submitkey'
import { api } from '../../shared/api'
import type { Intake } from '../../shared/intake/useIntake'
import { Delay } from '../../shared/pending'
import { LearnedCard } from './parts'

const props = defineProps<{ intake: Intake; href: (id: string) => string }>()
const { kind, values, accusing, set } = props.intake
const { advice, advise } = props.intake.suggestions
const { dispatches } = props.intake.saving
// Names and numbers of people decide nothing, so typing them asks nothing.
const request = computed(() => {
  const deciding = (kind.value?.fields ?? []).filter((f) => f.sensitivity !== 'identity' && typeof values.value[f.key] === 'string')
  return JSON.stringify({ kind: kind.value?.id, fields: Object.fromEntries(deciding.map((f) => [f.key, values.value[f.key]])) })
})

const pause = 200
const timer = new Delay('proposals')
let asking = new AbortController()
function stop() {
  timer.cancel()
  asking.abort()
  asking = new AbortController()
}
async function ask() {
  const body = JSON.parse(request.value)
  // A hint: without it the type and the unit are chosen from their lists.
  const answer = await api.post('/registers/proposals/draft', { body, signal: asking.signal }).catch(() => undefined)
  if (answer) advise(answer)
}
watch(request, () => {
  stop()
  timer.start(pause, ask)
}, { immediate: !!values.value.title })
onBeforeUnmount(stop)

const learned = computed(() => (accusing.value ? undefined : advice.value?.learned))
const choose = (type?: string) => type && set('type', type)
const firstKey = 4
useNumberKeys((index) => choose(learned.value?.types.choices[index]?.value), firstKey)
</script>

<template>
  <LearnedCard
    v-if="learned" :learned="learned" :type="values.type as string" :units="dispatches" :first-key="firstKey" :href="href" :choose="choose"
  />
</template>
