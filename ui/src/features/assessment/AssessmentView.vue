<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { chosen } from '../../shared/place'
import LoadState from '../../kit/LoadState.vue'
import { useResource } from '../../shared/resource'
import { provideBehind, type Schemas } from '../../shared/behind'
import RowsDialog from '../../shared/RowsDialog.vue'
import SchemeForm from './SchemeForm.vue'
import ScoreBoard from './ScoreBoard.vue'
import { t } from './words'

const behind = provideBehind('assessment')
const { data, problem, load } = useResource(() => api.get('/assessments'))
const wanted = chosen('assessment', '')
const id = computed(() => wanted.value || data.value?.items[0]?.id)
const editing = ref<Schemas['SchemeInput']>()
function begin(list: Schemas['AssessmentList']) {
  editing.value = { scheme: { ...list.model, level: list.levels[0] as Schemas['Scheme']['level'] } }
}
async function issued(made: string) {
  await load()
  wanted.value = made
  editing.value = undefined
}
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <p v-else-if="!data.in_force" class="note">{{ t('notInForce') }}</p>
  <SchemeForm v-else-if="editing" :from="editing" :list="data" @done="issued" @cancel="editing = undefined" />
  <div v-else class="pile">
    <div class="chips schemes">
      <button v-for="a in data.items" :key="a.id" type="button" class="btn" :aria-pressed="a.id === id" @click="wanted = a.id">
        {{ a.title }}{{ a.objections ? ` ▲${a.objections}` : '' }}
      </button>
      <button v-if="data.levels.length" type="button" class="btn link" @click="begin(data)">＋ {{ t('begin') }}</button>
    </div>
    <ScoreBoard v-if="id" :id="id" :key="id" @revise="editing = $event" @changed="load" />
    <p v-else class="card soft">{{ t('noScheme') }}</p>
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="behind = null" />
</template>
