<script setup lang="ts">
// Two matters side by side. The person says whether they are one, and which
// of them goes on; the other keeps its number and is answered with it.
import { computed, ref } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { groupFacts, type Fact } from '../../shared/facts'
import { dateTime } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView; other: string }>()
const emit = defineEmits<{ done: []; close: [] }>()
const reference = useReference()
const {
  data: other,
  problem,
  load,
} = useResource(async () => (await api.get('/records/{id}', { path: { id: props.other } })) as RecordView)

const both = computed(() => (other.value ? [props.record, other.value] : []))
function flat(r: RecordView): Map<string, string> {
  const kind = reference.kind(r.kind)
  const facts = kind ? groupFacts(kind, r.fields) : { single: [], groups: [] }
  const named = (prefix: string, list: Fact[]) => list.map((f): [string, string] => [prefix + f.title, f.text])
  return new Map([
    [t('merge.reported'), dateTime(r.created_at)], [t('merge.state'), r.state_title], [t('merge.holder'), r.holder_name],
    ...named('', facts.single), ...facts.groups.flatMap((g) => g.items.flatMap((i) => named(`${g.title} ${i.n + 1} · `, i.facts))),
  ])
}
const lines = computed(() => {
  const [a, b] = both.value.map(flat)
  return a && b ? [...new Set([...a.keys(), ...b.keys()])].map((title) => ({ title, a: a.get(title) ?? '—', b: b.get(title) ?? '—' })) : []
})

// The earlier one usually goes on: its clocks began first.
const chosen = ref('')
// Of two kinds, the event waits for the outcome of the other.
const mixed = computed(() => other.value?.kind !== props.record.kind)
const fixed = computed(() => (mixed.value ? both.value.find((r) => r.kind !== 'event')?.id : undefined))
const main = computed(() => fixed.value || chosen.value || [...both.value].sort((x, y) => x.created_at - y.created_at)[0]?.id || '')
const child = computed(() => both.value.find((r) => r.id !== main.value))
const joins = computed(() => !mixed.value || child.value?.kind === 'event')
const may = computed(() => (joins.value ? child.value?.actions.find((a) => a.effect === 'merge_into') : undefined))
const reason = ref('same_matter')
const reasons = computed(() => {
  const step = reference.kind(child.value?.kind ?? '')?.steps.find((s) => s.id === may.value?.step)
  const asked = step?.inputs?.find((i) => i.key === 'reason')
  return asked ? reference.choices(asked) : []
})
const task = useTask()
const merge = () =>
  task.run(async () => {
    if (!child.value || !may.value) return
    await api.post('/records/{id}/steps/{step}', {
      path: { id: child.value.id, step: may.value.step },
      body: { seen: child.value.version, inputs: { record: main.value, reason: reason.value } },
    })
    emit('done')
  })
</script>

<template>
  <ModalDialog :title="t('merge.title')" wide @close="emit('close')">
    <LoadState v-if="!other" :problem="problem" @retry="load" />
    <template v-else>
      <p class="soft">{{ t(mixed ? 'merge.joins' : 'merge.effect') }}</p>
      <table class="data">
        <thead>
          <tr>
            <th scope="col"><span class="sr">{{ t('merge.field') }}</span></th>
            <th v-for="r in both" :key="r.id" scope="col">
              <label>
                <input type="radio" name="main" :checked="main === r.id" :disabled="mixed" @change="chosen = r.id"> {{ t('merge.main') }}
              </label>
              <b>{{ r.title || r.heading }}</b><span class="soft num">{{ r.number || r.kind_title }}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="l in lines" :key="l.title" :class="{ same: l.a === l.b }">
            <th scope="row">{{ l.title }}</th>
            <td>{{ l.a }}</td>
            <td>{{ l.b }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="!may?.allowed" class="error">{{ may?.why || t('merge.cannot') }}</p>
      <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
    </template>
    <template #footer>
      <ChoiceSelect v-model="reason" class="reason" :choices="reasons" :label="t('merge.reason')" :placeholder="t('merge.reason')" />
      <button type="button" class="btn" @click="emit('close')">{{ t('merge.apart') }}</button>
      <button type="button" class="btn main" :disabled="!may?.allowed || !reason || task.busy.value" @click="merge">
        {{ t('merge.do') }}
      </button>
    </template>
  </ModalDialog>
</template>

<style scoped>
table { table-layout: fixed; }
th, td { vertical-align: top; overflow-wrap: anywhere; }
table.data thead th { color: inherit; font-size: inherit; white-space: normal; }
tbody th { color: var(--soft); font-weight: 500; }
th:first-child { width: 150px; }
thead label, thead b, thead span { display: block; }
thead label { font-weight: 500; cursor: pointer; }
.same td { color: var(--soft); }
.reason { width: 220px; margin-right: 12px; }
</style>
