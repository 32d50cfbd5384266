<script setup lang="ts">
// The analysis of a kind's period; without a kind the digest of a week.
import { computed, watch } from 'vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import { date } from '../../shared/format'
import { now } from '../../shared/live'
import { periodBefore, type Span } from '../../shared/period/period'
import SpanChoice from '../../shared/period/SpanChoice.vue'
import { chosen, href, onPhone } from '../../shared/place'
import LoadState from '../../kit/LoadState.vue'
import { useResource, useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import AsOf from '../../shared/AsOf.vue'
import BarList from '../../shared/BarList.vue'
import { useBehind } from '../../shared/behind'
import FigureTile from './FigureTile.vue'
import HourGrid from './HourGrid.vue'
import { t } from './words'

const props = defineProps<{ kind: string; makesTasks: boolean }>()
const open = useBehind()
const path = props.kind ? '/analysis' : '/digest'
const back = chosen(`${path}/back`, 0)
const place = chosen('digest/place', '')
const span = chosen<Span>('analysis/span', 1)
watch(span, () => (back.value = 0))
const month = computed(() => periodBefore(date(now()), span.value, back.value))
const query = computed((): Record<string, string> =>
  props.kind ? { kind: props.kind, month: month.value } : { place: place.value, day: date(now() - back.value * 7 * 86_400_000) })
const { data, problem, load } = useResource(() => api.get(path, { query: query.value }), [query])
const reference = useReference()
const position = (code: string) => reference.organisations.findIndex((o) => o.code === code)
const places = computed(() => [...(data.value?.places ?? [])].sort((a, b) => position(a.code) - position(b.code)))
const file = (as: string) => `/api/v1${path}/${as}?${new URLSearchParams(query.value)}`

const { busy, problem: refused, run } = useTask()
const makeTask = (key: string) => run(async () => {
  await api.post('/analysis/tasks', { body: { of: '', kind: props.kind, month: month.value, key } })
  await load()
})
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <template v-else>
    <div class="row">
      <h2>{{ data.title }}</h2>
      <button type="button" class="btn" :aria-label="t('earlier')" @click="back++">‹</button>
      <button type="button" class="btn" :aria-label="t('later')" :disabled="!back" @click="back--">›</button>
      <SpanChoice v-if="kind" v-model="span" />
      <span v-if="places.length > 1" class="field">
        <select :value="data.places?.[0].code" :aria-label="t('village')" @change="place = ($event.target as HTMLSelectElement).value">
          <option v-for="p in places" :key="p.code" :value="p.code">{{ p.name }}</option>
        </select>
      </span>
      <AsOf :scope="data.scope" />
      <template v-if="!onPhone">
        <span class="grow" />
        <PrintButton :href="file('paper')" :word="file('docx')" />
        <a class="btn" :href="file('sheet')">Excel</a>
      </template>
    </div>
    <div class="tiles"><FigureTile v-for="v in data.totals" :key="v.code" :value="v" /></div>
    <section v-if="data.findings.length" class="card panels findings">
      <h3 class="across">{{ t('findings') }}</h3>
      <p v-for="f in data.findings" :key="f.key" class="row">
        <button type="button" class="bare grow" @click="open({ title: f.text, rows: f.rows })">{{ f.text }}</button>
        <span v-if="!makesTasks" class="soft">{{ f.task ? t('taskMade') : '' }}</span>
        <a v-else-if="f.task" :href="href(`r/${f.task}`)">✓ {{ t('taskMade') }} ›</a>
        <button v-else type="button" class="btn" :disabled="busy" @click="makeTask(f.key)">{{ t('makeTask') }}</button>
      </p>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    </section>
    <div class="panels">
      <section v-for="s in data.sections" :key="s.title" class="card pile" :class="{ across: !s.bars && !s.hours }">
        <h3>{{ s.title }}</h3>
        <p v-if="s.lines">{{ s.lines.join(' ') }}</p>
        <BarList v-if="s.bars" :bars="s.bars" />
        <HourGrid v-if="s.hours" :hours="s.hours" />
      </section>
    </div>
  </template>
</template>

<style scoped src="./panels.css" />
<style scoped>
.across { grid-column: 1 / -1; }
.findings { gap: 6px 44px; border-left: 4px solid var(--focus); }
</style>
