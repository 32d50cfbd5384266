<script setup lang="ts">
// The people who were called to what runs, each once with their state, for the situation view.
import { api } from '../../shared/api'
import { hourMinute } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { stateOf } from './state'
import { t } from './words'

const { data, problem } = useResource(() => api.get('/callouts'), [() => useWorkbench().tick])
</script>

<template>
  <section v-if="problem || data?.people.length" class="card pile">
    <h2>{{ t('called') }} <span v-if="data" class="num">{{ data.people.length }}</span></h2>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p v-for="p in data?.people" :key="p.id" class="row">
      {{ p.name }} <span class="soft small">{{ p.office }}</span>
      <span :class="p.answer && p.answer !== 'cannot' ? 'green' : 'amber'">
        {{ t(`answer.${stateOf(p)}`) }}
        <time v-if="p.answered_at">{{ hourMinute(p.arrived_at || p.answered_at) }}</time>
      </span>
      <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
      <span v-if="p.awaited && p.answer" class="tag amber">{{ t('awaited') }}</span>
      <span v-if="p.telephone" class="tag red">{{ t('noWay') }}</span>
      <q v-for="(r, i) in p.replies" :key="i" class="wrap">{{ r.text }}</q>
    </p>
  </section>
</template>
