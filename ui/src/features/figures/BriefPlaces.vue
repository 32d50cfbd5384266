<script setup lang="ts">
// The brief's totals for each village or township. What nobody knows is a dash. At the desk it adds what stands out in each place now,
// and for a county whose line is cut, so that somebody telephones.
import { computed } from 'vue'
import { api } from '../../shared/api'
import { useBehind, type Schemas } from '../../shared/behind'
import { dateTime } from '../../shared/i18n'
import { line } from '../../shared/live'
import { href, onPhone } from '../../shared/place'
import { useResource } from '../../shared/resource'
import { span } from '../../shared/span'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Place } from '../../shared/types'
import { t, tones } from './words'

const props = defineProps<{ brief: Schemas['Brief'] }>()
const open = useBehind()
const workbench = useWorkbench()
const county = computed(() => props.brief.scope.county)
const title = computed(() => t(county.value ? 'places.townships' : 'places.villages'))
const live = computed(() => !onPhone && Boolean(props.brief.overdue.rows))
const { data: now } = useResource(
  async () => (live.value ? api.get('/overview', { query: { of: props.brief.scope.of } }) : null),
  [live, () => props.brief.scope.of, () => workbench.tick, () => line.value?.zh],
)
const marks = { emergency: 'urgency=emergency&open=true', yellow: 'clock=yellow', red: 'clock=red' }
type Mark = keyof typeof marks
const marked = computed(() => (Object.keys(marks) as Mark[]).filter((mark) => now.value?.places.some((p) => p[mark])))
const rows = computed(() => props.brief.places.map((p) => ({ ...p, now: now.value?.places.find((q) => q.code === p.code) })))
const listOf = (mark: Mark, code: string) =>
  href(`records?${marks[mark]}&${county.value ? `town=${code}` : `town=${props.brief.scope.of}&village=${code}`}`)
const cutOff = (p: Place) => t('places.silent', { span: span(now.value!.now - p.as_of!), time: dateTime(p.as_of!).slice(5) })
</script>

<template>
  <section class="card pile places">
    <h3>{{ title }}</h3>
    <div class="table-scroll" tabindex="0" role="region" :aria-label="title">
      <table class="data">
        <thead>
          <tr>
            <th scope="col">{{ t(county ? 'township' : 'village') }}</th>
            <th v-for="f in brief.totals" :key="f.now.code" scope="col" class="right">
              {{ ['open', 'overdue'].includes(f.now.code) ? t('places.now', { what: f.now.title }) : f.now.title }}
            </th>
            <th v-for="mark in marked" :key="mark" scope="col" class="right">{{ t(`places.${mark}`) }}</th>
            <th v-if="county && now" scope="col">{{ t('places.line') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="p in rows" :key="p.code">
            <th scope="row">{{ p.code === brief.scope.of ? t('places.own', { name: p.name }) : p.name }}</th>
            <td v-for="(total, i) in brief.totals" :key="total.now.code" class="num right">
              <button
                v-if="p.figures[i]?.n" type="button" class="bare" :class="tones[total.now.code]"
                :aria-label="`${p.name} ${total.now.title} ${p.figures[i].text}`"
                @click="open({ title: `${p.name} · ${total.now.title}`, rows: p.figures[i].rows })"
              >
                {{ p.figures[i].text }}
              </button>
              <span v-else class="soft">{{ p.unknown ? '—' : 0 }}</span>
            </td>
            <td v-for="mark in marked" :key="mark" class="num right">
              <a v-if="p.now?.[mark]" :href="listOf(mark, p.code)" :aria-label="`${p.name} ${t(`places.${mark}`)} ${p.now[mark]}`">
                {{ p.now[mark] }}
              </a>
              <span v-else class="soft">{{ p.now?.[mark] ?? '—' }}</span>
            </td>
            <td v-if="county && now">
              <span v-if="p.now?.open == null" class="amber">{{ t('places.unknown') }}</span>
              <template v-else-if="p.now.reach === 'silent'">
                <b class="tag red">{{ cutOff(p.now) }}</b>
                <b class="call">{{ p.now.phone ? t('places.phone', { phone: p.now.phone }) : t('places.noPhone') }}</b>
              </template>
              <span v-else class="green">{{ t('places.live') }}</span>
              <template v-if="p.now?.waits">{{ t('places.waits', { n: p.now.waits }) }}</template>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
table { width: 100%; }
th, td { white-space: nowrap; }
tbody th { font-weight: 500; }
td button, td a { display: inline-block; min-width: 32px; min-height: 24px; text-align: right; text-decoration: underline; }
td a { color: inherit; }
.call { margin-left: 8px; }
</style>
