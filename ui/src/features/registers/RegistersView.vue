<script setup lang="ts">
// What the township knows and matters choose from: found while one types, each
// entry one press from its page.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import { t } from './words'

type Show = 'open' | 'due' | 'closed'

const route = useRoute()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const tick = () => workbench.tick
const registers = useResource(() => api.get('/registers'), [tick])
const all = computed(() => registers.data.value?.items ?? [])
const chosen = computed(() => all.value.find((r) => r.id === route.query.register) ?? all.value[0])
const show = computed(() => (route.query.show as Show) || 'open')
const go = (query: Record<string, string>) => void router.replace({ query: { register: chosen.value?.id, show: show.value, ...query } })

const typed = ref('')
const asked = ref('')
const pause = 120 // ms: who types fast asks once
let waiting = 0
watch(typed, (q) => {
  window.clearTimeout(waiting)
  waiting = window.setTimeout(() => { asked.value = q }, pause)
})
const { data, problem, trace, load } = useResource(
  async () => {
    if (!chosen.value) return null
    return api.get('/registers/entries', { query: { register: chosen.value.id, show: show.value, q: asked.value } })
  },
  [() => chosen.value?.id, show, asked, tick],
)
const adding = ref(false)
const { busy, problem: refused, run } = useTask()
const again = () => Promise.all([registers.load(), load()])
function added() {
  adding.value = false
  void again()
}
const confirm = (id: string, step: string, inputs = {}) => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id, step }, body: { inputs } })
  await again()
})
const merge = (id: string, record: string) => confirm(id, 'merge_into', { record, reason: 'same_matter' })
</script>

<template>
  <PageHead>
    <template v-if="chosen?.may_add">
      <RouterLink class="el-button" :to="{ path: '/import', query: { kind: chosen.id } }">{{ t('bring') }}</RouterLink>
      <el-button type="primary" @click="adding = true">＋ {{ t('add') }}</el-button>
    </template>
  </PageHead>
  <div v-if="!registers.data.value" class="card">
    <LoadState :problem="registers.problem.value" :trace="registers.trace.value" @retry="registers.load" />
  </div>
  <section v-else-if="!chosen" class="card">
    <EmptyState :text="t('later')" />
  </section>
  <section v-else class="card">
    <nav class="tabs" :aria-label="t('which')">
      <button
        v-for="r in all"
        :key="r.id"
        type="button"
        :aria-pressed="r.id === chosen.id"
        @click="go({ register: r.id })"
      >
        {{ r.title }} <span class="num soft">{{ r.entries }}</span> <small v-if="r.retired" class="soft">{{ t('retired') }}</small>
        <b v-if="r.due" class="amber num" :title="t('due', { n: r.due })">▲{{ r.due }}</b>
      </button>
    </nav>
    <div class="row tools">
      <el-input v-model="typed" clearable class="grow" :placeholder="t('hint')" :aria-label="t('hint')" />
      <el-radio-group :model-value="show" @change="(s: unknown) => go({ show: String(s) })">
        <el-radio-button value="open">{{ t('open', { n: chosen.entries }) }}</el-radio-button>
        <el-radio-button value="due">{{ t('due', { n: chosen.due }) }}</el-radio-button>
        <el-radio-button value="closed">{{ t('closed') }}</el-radio-button>
      </el-radio-group>
    </div>
    <details v-if="data?.without?.length" class="without">
      <summary>{{ t('without', { n: data.without.length }) }}</summary>
      <p class="wrap">{{ data.without.join(t('mark.and')) }}</p>
    </details>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="8" @retry="load" />
    <EmptyState v-else-if="!data.items.length" :text="t(asked || show !== 'open' ? 'none' : 'empty')" />
    <div v-else class="scroll">
      <table>
        <thead>
          <tr>
            <th v-for="c in data.columns" :key="c.key" scope="col">{{ c.title }}</th>
            <th scope="col">{{ t('lookBy') }}</th>
            <th scope="col">{{ t('keeper') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="e in data.items" :key="e.id">
            <td v-for="(cell, i) in e.cells" :key="i">
              <RouterLink v-if="i === 0" :to="`/r/${e.id}`">{{ cell }}</RouterLink>
              <a v-else-if="data.columns[i].key === 'phone'" class="num" :href="`tel:${cell}`">{{ cell }}</a>
              <template v-else>{{ cell }}</template>
            </td>
            <td class="num">
              <b v-if="e.twin" class="amber">▲ {{ t('twin') }}</b>
              <b v-else-if="e.late" class="amber">▲ {{ t('late') }}</b>
              <template v-else-if="e.look_by">{{ dateTime(e.look_by).slice(0, 10) }}</template>
            </td>
            <td>
              {{ e.keeper }}
              <el-button v-if="e.twin && session.has('duty_officer', 'leader')" size="small" :loading="busy" @click="merge(e.id, e.twin)">
                {{ t('mergeTwin') }}
              </el-button>
              <el-button v-else-if="e.step" size="small" :loading="busy" @click="confirm(e.id, e.step)">✓ {{ t('confirm') }}</el-button>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="data.found > data.items.length" class="soft">{{ t('more', { n: data.found, shown: data.items.length }) }}</p>
    </div>
  </section>
  <EntryDialog
    v-if="adding && chosen" :kind="chosen.id" :title="`${t('add')}${t('mark.colon')}${chosen.title}`"
    @done="added" @close="adding = false"
  />
</template>

<style scoped>
.tabs { display: flex; flex-wrap: wrap; gap: 6px; padding-bottom: 12px; border-bottom: 1px solid var(--line); }
.tabs button {
  min-height: 36px; padding: 0 14px; border: 1px solid var(--line); border-radius: 18px;
  background: none; color: inherit; font: inherit; cursor: pointer;
}
.tabs [aria-pressed=true] { border-color: var(--blue); color: var(--blue); font-weight: 600; }
.without { margin-bottom: 10px; color: var(--soft); }
.tools { margin: 12px 0; gap: 12px; }
.scroll { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 9px 10px; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { color: var(--soft); font-weight: 500; white-space: nowrap; }
td:first-child { min-width: 9em; font-weight: 600; }
a.el-button { text-decoration: none; }
</style>
