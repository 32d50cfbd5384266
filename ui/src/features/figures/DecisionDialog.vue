<script setup lang="ts">
// What a meeting decides becomes a card (督办) that demands an answer: on the matter that it is about, or else on a new event.
import { computed, ref } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { chosen } from '../../shared/place'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { t } from './words'

export interface Decision {
  /** The matter's ID and what it is. Without them the decision is new work. */
  matter?: string
  about?: string
  /** Proposed words. */
  text?: string
}
const props = defineProps<{ decision: Decision }>()
const emit = defineEmits<{ close: []; done: [outcome: string] }>()
const reference = useReference()
const own = useSession().session?.box.organisation
const units = computed(() =>
  reference.organisations.filter((o) => o.parent === own && !o.closed && ['village', 'station'].includes(o.level)))
const limits = ['1wd', '3wd', '5wd', '10wd', '30d'] as const
// What was typed outlasts the dialog until it is saved.
const proposed = props.decision.text ?? ''
const text = chosen(`brief/decision/${props.decision.matter ?? proposed}`, proposed)
function done(outcome: string) {
  text.value = proposed
  emit('done', outcome)
}
const unit = ref('')
const limit = ref<string>('5wd')
const { busy, problem, run } = useTask()
const decide = () => run(async () => {
  const { matter } = props.decision
  if (matter) {
    const body = { inputs: { colour: 'normal', limit: limit.value }, note: text.value }
    await api.post('/records/{id}/steps/{step}', { path: { id: matter, step: 'card' }, body })
    return done(t('brief.decided'))
  }
  const made = await api.post('/brief/decisions', { body: { text: text.value, unit: unit.value, limit: limit.value } })
  done(t(unit.value && !made.dispatched ? 'brief.atDesk' : 'brief.decided'))
})
</script>

<template>
  <ModalDialog :title="decision.about ? t('brief.superviseOne', { what: decision.about }) : t('brief.addDecision')" @close="emit('close')">
    <form id="decision" class="pile" data-kind="event" :data-new="decision.matter ? undefined : ''" @submit.prevent="decide">
      <label class="field">{{ t('brief.demand') }}<textarea v-model="text" rows="3" maxlength="500" required autofocus /></label>
      <label v-if="!decision.matter" class="field">
        {{ t('brief.unit') }}
        <select v-model="unit">
          <option value="">{{ t('brief.centre') }}</option>
          <option v-for="o in units" :key="o.code" :value="o.code">{{ o.name }}</option>
        </select>
      </label>
      <label class="field">
        {{ t('brief.answerWithin') }}
        <select v-model="limit"><option v-for="l in limits" :key="l" :value="l">{{ t(`brief.${l}`) }}</option></select>
      </label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </form>
    <template #footer>
      <button type="submit" form="decision" class="btn main" :disabled="busy">{{ t('figure.supervise') }}</button>
    </template>
  </ModalDialog>
</template>
