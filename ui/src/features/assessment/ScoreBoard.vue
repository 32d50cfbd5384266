<script setup lang="ts">
// All units of an assessment with their cards, and one of them line by line.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { date } from '../../shared/format'
import { chosen } from '../../shared/place'
import ModalDialog from '../../kit/ModalDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import { useResource, useTask } from '../../shared/resource'
import AsOf from '../../shared/AsOf.vue'
import type { Schemas } from '../../shared/behind'
import MonthCards from './MonthCards.vue'
import UnitScore from './UnitScore.vue'
import { t } from './words'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ revise: [Schemas['SchemeInput']]; changed: [] }>()
const path = { id: props.id }
const unit = chosen(`assessment/${props.id}`, '')
const { data, problem, load } = useResource(async () => {
  const a = await api.get('/assessments/{id}', { path })
  unit.value ||= a.entries.find((e) => e.waits)?.said.unit ?? a.result.scores[0]?.unit
  return a
})
const at = computed(() => Math.max(0, data.value?.result.scores.findIndex((s) => s.unit === unit.value) ?? 0))
const objects = (code: string) => data.value?.entries.some((e) => e.waits && e.said.unit === code)
const changed = () => load().then(() => emit('changed'))

const asking = ref(false)
const reopen = ref('')
const turn = computed(() => (data.value?.frozen ? t('reopen') : t('freeze')))
const { busy, problem: refused, run } = useTask()
const freeze = (version: string) => run(async () => {
  await api.post('/assessments/{id}/freeze', { path, body: { version, reopen: reopen.value } })
  asking.value = false
  reopen.value = ''
  await load()
})
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <template v-else>
    <div class="row">
      <span class="tag" :class="data.frozen ? 'green' : 'blue'">{{ data.frozen ? t('frozen') : t('running') }}</span>
      <span class="small">{{ data.head.assessor }} · {{ t(data.scheme.level) }}</span>
      <span v-if="data.revised" class="amber small">{{ t('revised', { day: date(data.revised) }) }}</span>
      <AsOf :scope="data.result" />
      <span class="grow" />
      <a class="btn" :href="`/api/v1/assessments/${id}/sheet`">Excel</a>
      <button v-if="data.judges && !data.frozen" type="button" class="btn" @click="emit('revise', data)">{{ t('revise') }}</button>
      <button v-if="data.judges" type="button" class="btn" @click="asking = true; refused = ''">{{ turn }}</button>
    </div>
    <div class="pile" :class="{ board: data.units.length > 1 }">
      <div v-if="data.units.length > 1" class="card units">
        <button
          v-for="(s, i) in data.result.scores" :key="s.unit" type="button" class="bare" :aria-pressed="i === at" @click="unit = s.unit"
        >
          <span class="grow">
            {{ s.name }}
            <span v-if="objects(s.unit)" class="tag amber">{{ t('objection') }}</span>
            <span v-if="data.units[i].today != null" class="tag amber">{{ t('differs') }}</span>
          </span>
          <MonthCards :cards="s.cards" />
          <b class="num right">{{ s.unrated ? '—' : s.points / 100 }}</b>
        </button>
      </div>
      <UnitScore v-if="data.units.length" :key="unit" :of="data" :at="at" @changed="changed" />
    </div>
    <ModalDialog v-if="asking" :title="turn" @close="asking = false">
      <form class="pile" @submit.prevent="freeze(data.version)">
        <label v-if="data.frozen" class="field">{{ t('reason') }}<textarea v-model="reopen" required rows="3" maxlength="500" /></label>
        <p v-else>{{ t('freezeWhy') }}</p>
        <p v-if="refused" class="error" role="alert">{{ refused }}</p>
        <button type="submit" class="btn main" :disabled="busy">{{ turn }}</button>
      </form>
    </ModalDialog>
  </template>
</template>

<style scoped>
.units { max-height: 240px; padding: 6px; overflow: auto; }
.units button { display: flex; gap: 8px; align-items: center; width: 100%; min-height: 44px; padding: 4px 8px; border-radius: 5px; }
.units [aria-pressed=true] { background: var(--brand-pale); box-shadow: inset 3px 0 var(--brand); }
b { width: 3em; }
@media (min-width: 1001px) {
  .board { grid-template-columns: 380px minmax(0, 1fr); align-items: start; }
  .units { max-height: 75vh; }
}
</style>
