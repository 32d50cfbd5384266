<script setup lang="ts">
// The teams and people of the running call-outs with their answers, for the situation view.
import { computed } from 'vue'
import { api } from '../../shared/api'
import { hourMinute } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { t } from './words'

const { data, problem } = useResource(() => api.get('/callouts'), [() => useWorkbench().tick])
const running = computed(() => data.value?.items.filter((c) => c.running && !c.drill) ?? [])
</script>

<template>
  <section v-if="problem || running.length" class="card pile">
    <h2>{{ t('called') }} <span class="num">{{ running.length }}</span></h2>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <article v-for="c in running" :key="c.id">
      <p class="wrap"><b>{{ c.title }}</b> <span class="soft">{{ c.village }} <time>{{ hourMinute(c.at) }}</time></span></p>
      <p v-for="p in c.people.filter((x) => x.called_at || x.answer)" :key="p.id" class="row">
        {{ p.name }}
        <span :class="p.answer && p.answer !== 'cannot' ? 'green' : 'amber'">
          {{ t(`answer.${p.answer ?? (p.unreached ? 'unreached' : 'silent')}`) }}
          <time v-if="p.answered_at">{{ hourMinute(p.arrived_at || p.answered_at) }}</time>
        </span>
        <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
        <span v-if="p.telephone" class="tag red">{{ t('noWay') }}</span>
        <q v-for="(r, i) in p.replies" :key="i" class="wrap">{{ r.text }}</q>
      </p>
    </article>
  </section>
</template>
