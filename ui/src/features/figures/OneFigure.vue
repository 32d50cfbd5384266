<script setup lang="ts">
// Any figure of the catalogue, in any days, by any of its parts.
import { computed } from 'vue'
import TabBar from '../../kit/TabBar.vue'
import { api } from '../../shared/api'
import { date } from '../../shared/format'
import { now } from '../../shared/live'
import { chosen } from '../../shared/place'
import LoadState from '../../kit/LoadState.vue'
import { useResource } from '../../shared/resource'
import AsOf from '../../shared/AsOf.vue'
import BarList from '../../shared/BarList.vue'
import FigureTile from './FigureTile.vue'
import { t } from './words'

const { data: all, problem: unlisted, load: list } = useResource(() => api.get('/figures'))
const asked = chosen('figure', { figure: 'on_time', by: '', from: `${date(now()).slice(0, 4)}-01-01`, to: date(now()) })
const figure = computed(() => all.value?.items.find((f) => f.id === asked.value.figure))
const parts = computed(() => (figure.value?.by ?? []) as Parameters<typeof t>[0][])
const query = computed(() => ({ ...asked.value, by: parts.value.find((p) => p === asked.value.by) ?? parts.value[0] }))
const { data, problem, load } = useResource(async () => figure.value && api.get('/figures/parts', { query: query.value }), [query])
</script>

<template>
  <LoadState v-if="!all" :problem="unlisted" @retry="list" />
  <section v-else class="card pile">
    <div class="row">
      <label class="field">
        {{ t('figure') }}
        <select v-model="asked.figure">
          <option v-for="f in all.items" :key="f.id" :value="f.id">{{ [f.title, ...f.kinds].join(' · ') }}</option>
        </select>
      </label>
      <label v-if="!figure?.stock" class="field">{{ t('from') }}<input v-model="asked.from" type="date"></label>
      <label class="field">{{ t('to') }}<input v-model="asked.to" type="date"></label>
    </div>
    <p class="soft">{{ figure?.says }}{{ figure?.least ? t('mark.aside', { text: t('least', { n: figure.least }) }) : '' }}</p>
    <TabBar
      :model-value="query.by" :tabs="parts.map((p) => ({ id: p, text: t(p) }))" :label="t('splitBy')"
      @update:model-value="asked.by = $event as typeof asked.by"
    />
    <LoadState v-if="!data" :problem="problem" @retry="load" />
    <template v-else>
      <div class="row"><FigureTile :value="data.total" /><AsOf :scope="data.scope" /></div>
      <BarList :bars="data.parts" />
    </template>
  </section>
</template>
