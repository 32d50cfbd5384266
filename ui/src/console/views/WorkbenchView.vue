<script setup lang="ts">
// My queue by clock, what just came in, who is on duty.
import { computed, ref, watch } from 'vue'
import ErasingList from '../../shared/ErasingList.vue'
import { hourMinute, t } from '../../shared/i18n'
import MatterName from '../../shared/MatterName.vue'
import RowList from '../../shared/RowList.vue'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Row } from '../../shared/types'
import DutyCard from '../../features/duty/DutyCard.vue'
import OrphanList from '../../features/cases/OrphanList.vue'
import DueList from '../../features/registers/DueList.vue'
import { BulkBar } from '../later'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'

const workbench = useWorkbench()
const session = useSession()
const reference = useReference()
const tab = ref('mine')
const selected = ref<string[]>([])
watch(tab, () => { selected.value = [] })
const several = ref(false) // have been taken together; until then the page is spared the bar for it
watch(() => selected.value.length > 0, () => { several.value = true })
const bench = computed(() => workbench.bench)
const queue = computed(() => bench.value?.queues.find((q) => q.id === tab.value))
const href = (r: Row) => `/app/r/${r.id}`
const villageOf = (r: Row) => (r.village ? reference.orgName(r.village) : '')
</script>

<template>
  <PageHead :title="t('nav.workbench')">
    <span v-if="bench" class="soft small">{{ t('common.asof') }} <time>{{ hourMinute(bench.as_of) }}</time></span>
  </PageHead>
  <LoadState v-if="!bench" :problem="workbench.problem" :rows="8" @retry="workbench.load" />
  <div v-else class="bench">
    <section class="card queue">
      <div class="queues" role="group" :aria-label="t('list.queue')">
        <button v-for="q in bench.queues" :key="q.id" type="button" :aria-pressed="q.id === tab" @click="tab = q.id">
          {{ q.title }} <b class="num">{{ q.count }}{{ q.more ? '+' : '' }}</b>
          <span v-if="q.overdue" class="late">● {{ t('bench.overdue') }} {{ q.overdue }}</span>
        </button>
      </div>
      <BulkBar v-if="several" v-model="selected" @done="workbench.load" />
      <template v-if="queue">
        <EmptyState v-if="!queue.items.length" :text="t(tab === 'mine' ? 'bench.empty' : 'bench.nothing')">
          <RouterLink v-if="tab === 'mine'" to="/new">{{ t('nav.new') }} <kbd>Alt+N</kbd></RouterLink>
        </EmptyState>
        <RowList v-else v-model:selected="selected" :rows="queue.items" :href="href" empty="" />
        <p v-if="queue.more" class="more"><RouterLink :to="`/records?queue=${queue.id}`">{{ t('bench.all') }}</RouterLink></p>
      </template>
    </section>
    <aside class="sideways">
      <DutyCard :duty="bench.duty" />
      <ErasingList :href="(id) => `/app/r/${id}`" :tick="workbench.tick" />
      <OrphanList v-if="session.has('justice_officer', 'leader', 'county_officer')" :tick="workbench.tick" />
      <DueList :href="(id) => `/app/r/${id}`" :tick="workbench.tick" />
      <section class="card">
        <h2>{{ t('bench.incoming') }}</h2>
        <p v-if="!bench.incoming.length" class="soft">{{ t('bench.nothing') }}</p>
        <ul class="incoming">
          <li v-for="r in bench.incoming" :key="r.id">
            <RouterLink :to="`/r/${r.id}`"><MatterName :row="r" /></RouterLink>
            <span class="soft small" :class="{ onscreen: r.restricted }">
              {{ [r.type_text, villageOf(r)].filter(Boolean).join(' · ') }}
            </span>
            <time class="soft small">{{ hourMinute(r.created_at) }}</time>
          </li>
        </ul>
      </section>
    </aside>
  </div>
</template>

<style scoped>
.bench { display: grid; grid-template-columns: minmax(0, 2.2fr) minmax(280px, 1fr); gap: var(--gap); align-items: start; }
.queue { padding-top: 6px; }
.queues { display: flex; flex-wrap: wrap; gap: 0 28px; margin-bottom: 10px; border-bottom: 2px solid var(--line); }
.queues button {
  margin-bottom: -2px; padding: 8px 0; border: 0; border-bottom: 2px solid transparent; background: none;
  color: inherit; font: inherit; cursor: pointer;
}
.queues button:hover { color: var(--brand); }
.queues [aria-pressed=true] { border-color: var(--brand); color: var(--brand); font-weight: 600; }
.late { margin-left: 8px; color: var(--red); font-weight: 600; }
.sideways { display: grid; gap: var(--gap); }
.incoming { list-style: none; padding: 0; }
.incoming li { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0 10px; padding: 7px 0; border-top: 1px solid var(--line); }
.incoming a { grid-column: 1 / -1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; text-decoration: none; }
.incoming a:hover { text-decoration: underline; }
.more { padding: 10px 8px 0; }
@media (max-width: 1100px) {
  .bench { grid-template-columns: minmax(0, 1fr); }
}
</style>
