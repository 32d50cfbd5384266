<script setup lang="ts">
// What past matters say about one that waits at the desk, and the village that its text names. Taking either opens a correction.
import { computed } from 'vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { sentenceOf, villageIn } from '../../shared/sentence'
import type { RecordContext } from '../../shared/slots/record'
import { useReference } from '../../shared/stores/reference'
import type { Kind, RecordView } from '../../shared/types'
import LearnedCard from './LearnedCard.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView; kind: Kind; take: RecordContext['take'] }>()
const reference = useReference()
const { data } = useResource(
  () => api.get('/registers/proposals', { query: { record: props.record.id, asks: 'to' } }),
  [() => props.record.id, () => props.record.version],
)
const learned = computed(() => {
  const all = valueOf('source') === 'iot' ? undefined : data.value?.learned // Past complaints say nothing about a warning.
  return all?.types.choices.length || all?.units.choices.length ? all : undefined
})
const valueOf = (path: string) => props.record.fields[path]?.v as string | undefined
const amend = computed(() => props.record.actions.find((a) => a.effect === 'amend' && a.allowed))
const correct = (path: string, value: string) => value !== valueOf(path) && props.take(amend.value!, { values: { [path]: value } })
const village = computed(() =>
  amend.value && !valueOf('village') && props.kind.fields.some((f) => f.key === 'village')
    ? villageIn(sentenceOf(valueOf), reference.organisations, props.record.custodian)
    : undefined,
)
const href = (id: string) => `/app/r/${id}`
</script>

<template>
  <div v-if="learned || village" class="card pile noprint">
    <p v-if="village">
      {{ t('namedVillage') }}
      <button type="button" class="btn small" @click="correct('village', village)">{{ reference.orgName(village) }}</button>
    </p>
    <LearnedCard
      v-if="learned" :learned="learned" :type="valueOf('type')" units :href="href" :choose="amend && ((type) => correct('type', type))"
    />
  </div>
</template>
