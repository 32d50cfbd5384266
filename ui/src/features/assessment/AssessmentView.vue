<script setup lang="ts">
import { computed, ref } from 'vue'
import TabBar from '../../kit/TabBar.vue'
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
const tabs = computed(() => data.value?.items.map((a) => ({ id: a.id, text: a.title + (a.objections ? ` ▲${a.objections}` : '') })) ?? [])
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
  <SchemeForm v-else-if="editing" :from="editing" :list="data" @done="issued" @cancel="editing = undefined" />
  <div v-else class="pile">
    <TabBar class="schemes" :model-value="id" :tabs="tabs" :label="t('schemes')" @update:model-value="wanted = $event ?? ''">
      <button v-if="data.levels.length" type="button" class="btn link" @click="begin(data)">＋ {{ t('begin') }}</button>
    </TabBar>
    <ScoreBoard v-if="id" :id="id" :key="id" @revise="editing = $event" @changed="load" />
    <p v-else class="card soft">{{ t('noScheme') }}</p>
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="behind = null" />
</template>
