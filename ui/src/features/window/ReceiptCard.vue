<script setup lang="ts">
// Whoever telephoned can follow the matter too: a number and four words are read out.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { answerStep } from '../../shared/conversation/answer'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Answer } from '../../shared/api'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const reference = useReference()
const session = useSession()
const given = ref<Answer<'/records/{id}/receipt', 'post'>>()
const { busy, problem, run } = useTask()
const stepOf = (id: string) => reference.kind(props.record.kind)?.steps.find((s) => s.id === id)
const givers = computed(() => {
  const roles = stepOf('answer')?.roles
  return roles && props.record.sight === 'team' ? roles : roles ? [] : ['duty_officer', 'leader']
})
const offered = computed(() => stepOf('give_receipt') && session.has(...givers.value))
const followed = computed(() => props.record.actions.some((a) => a.step === answerStep(props.record)))
const give = () => run(async () => {
  given.value = await api.post('/records/{id}/receipt', { path: { id: props.record.id } })
})
</script>

<template>
  <section v-if="given" class="card" role="status">
    <dl>
      <dt>{{ t('number') }}</dt>
      <dd class="num">{{ given.number.replace(/(.{4})(?=.)/g, '$1 ') }}</dd>
      <dt>{{ t('words') }}</dt>
      <dd>{{ given.words }}</dd>
    </dl>
    <p class="soft small">{{ t('once', { at: given.public }) }}</p>
  </section>
  <button v-else-if="offered" type="button" class="card" :disabled="busy" @click="give">
    <b>＋ {{ t(followed ? 'replace' : 'give') }}</b>
    <span class="soft">{{ problem || t(followed ? 'lost' : 'why') }}</span>
  </button>
</template>

<style scoped>
button { display: grid; gap: 4px; border: 0; color: inherit; font: inherit; text-align: left; cursor: pointer; }
b { color: var(--brand); }
dl { display: grid; grid-template-columns: auto 1fr; gap: 4px 14px; align-items: baseline; margin: 0 0 6px; }
dd { margin: 0; font-size: 22px; font-weight: 700; }
</style>
