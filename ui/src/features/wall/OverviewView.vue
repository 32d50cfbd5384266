<script setup lang="ts">
// What lies where: townships of a county, villages of a township. A sum is
// as old as the oldest in it and says whom it lacks; what nobody knows is a
// gap. Every figure opens its matters.
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { overTowns } from '../../list/filters'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import WhatNext from '../../kit/WhatNext.vue'
import { api } from '../../shared/api'
import { dateTime, hourMinute } from '../../shared/i18n'
import { line } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { span } from '../../shared/span'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Place } from '../../shared/types'
import { columns, conditions, worstPlaces, type Column } from './places'
import { t } from './words'

const route = useRoute()
const session = useSession()
const { data, problem, trace, forbidden, load } = useResource(
  () => api.get('/overview', { query: { of: String(route.query.of ?? '') || undefined } }),
  [() => route.query.of, () => useWorkbench().tick, () => line.value?.zh],
) // a box that is cut off brings no change

const own = computed(() => session.session?.box.organisation)
const villages = computed(() => data.value?.places.every((p) => p.level === 'village') ?? false)
const title = computed(() => t(villages.value ? 'places.villages' : 'places.townships', { name: data.value?.of_name ?? '' }))
const shown = computed(() => columns.filter((c) => !villages.value || c.village))
const rows = computed(() => worstPlaces(data.value?.places ?? []))
const sum = computed(
  () =>
    data.value && {
      ...data.value.sum,
      ...(data.value.sum.unknown && { reported: null, closed: null }),
      yellow: data.value.yellow,
      red: data.value.red,
      emergency: data.value.emergency,
    },
)
const behind = (c: Column, p?: Place) => ({
  path: '/records',
  query: {
    ...conditions[c.id](data.value!.day),
    town: villages.value ? data.value!.of : (p?.code ?? 'all'),
    ...(villages.value && p && { village: p.code }),
  },
})

/** silent: its box cannot be reached, so somebody telephones. */
const silent = (p: Place) => p.open != null && p.reach === 'silent'
const stateOf = (p: Place) => t(p.open == null ? 'places.unknown' : 'places.live')
const cutOff = (p: Place) => t('places.silent', { span: span(data.value!.now - p.as_of!), time: dateTime(p.as_of!).slice(5) })
</script>

<template>
  <PageHead :title="data ? title : undefined">
    <RouterLink v-if="data && data.of !== own" to="/overview">← {{ session.session?.box.organisation_name }}</RouterLink>
    <span v-if="data" class="soft small">
      {{ t('common.asof') }}
      <time>{{ data.silent.length ? dateTime(data.as_of) : hourMinute(data.as_of) }}</time>
    </span>
  </PageHead>
  <section class="card">
    <LoadState v-if="!data || problem" :problem="problem" :trace="trace" :forbidden="forbidden" :rows="10" @retry="load" />
    <EmptyState v-else-if="!rows.length" :text="t('places.none')"><WhatNext /></EmptyState>
    <template v-else>
      <p v-if="data.silent.length" class="amber gaps">
        ▲ {{ t('places.behind', { names: data.silent.join(t('mark.and')), time: dateTime(data.as_of) }) }}
      </p>
      <p v-if="data.missing.length" class="amber gaps">▲ {{ t('places.without', { names: data.missing.join(t('mark.and')) }) }}</p>
      <div class="table-scroll" tabindex="0" role="region" :aria-label="title">
        <table class="data">
          <thead>
            <tr>
              <th scope="col">{{ t('places.place') }}</th>
              <th v-for="c in shown" :key="c.id" scope="col" class="right">{{ t(c.text) }}</th>
              <th v-if="!villages" scope="col">{{ t('places.state') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr class="total">
              <th scope="row">{{ t('report.total') }}</th>
              <td v-for="c in shown" :key="c.id" class="num right" :class="{ [c.tone ?? '']: sum![c.id] }">
                <RouterLink v-if="sum![c.id]" :to="behind(c)">{{ sum![c.id] }}</RouterLink>
                <template v-else>{{ sum![c.id] ?? '—' }}</template>
              </td>
              <td v-if="!villages" />
            </tr>
            <tr v-for="p in rows" :key="p.code">
              <th scope="row">
                <RouterLink v-if="p.level === 'township' && p.open != null" :to="{ path: '/overview', query: { of: p.code } }">
                  {{ p.name }}
                </RouterLink>
                <template v-else>{{ p.level === 'county' ? t('places.own', { name: p.name }) : p.name }}</template>
              </th>
              <td v-for="c in shown" :key="c.id" class="num right" :class="{ [c.tone ?? '']: p[c.id], soft: !p[c.id] }">
                <RouterLink v-if="p[c.id]" :to="behind(c, p)" :aria-label="`${p.name} ${t(c.text)} ${p[c.id]}`">{{ p[c.id] }}</RouterLink>
                <template v-else>{{ p[c.id] ?? '—' }}</template>
              </td>
              <td v-if="!villages">
                <template v-if="silent(p)">
                  <b class="tag red">{{ cutOff(p) }}</b>
                  <span class="call">{{ p.phone ? t('places.phone', { phone: p.phone }) : t('places.noPhone') }}</span>
                </template>
                <span v-else :class="p.open == null ? 'amber' : 'green'">{{ stateOf(p) }}</span>
                <template v-if="p.waits">{{ t('places.waits', { n: p.waits }) }}</template>
              </td>
            </tr>
            <tr v-if="data.rest">
              <th scope="row">{{ t('places.rest') }}</th>
              <td v-for="c in shown" :key="c.id" class="num right soft">{{ data.rest[c.id] ?? '—' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <p class="soft small foot">{{ t(overTowns() ? 'places.restricted' : 'places.hidden') }}</p>
    </template>
  </section>
</template>

<style scoped>
.gaps { margin-bottom: 8px; }
th, td { white-space: nowrap; }
tbody th { font-weight: 500; }
td a { color: inherit; text-underline-offset: 3px; padding: 4px; margin: -4px; }
.call { margin-left: 8px; font-weight: 600; }
.foot { margin-top: 10px; }
</style>
