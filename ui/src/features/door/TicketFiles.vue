<script setup lang="ts">
// Files of tickets: what came of the last ones, the rows that wait for the desk, and a button for one that came by hand.
import { ref } from 'vue'
import { useTrial } from '../../forms/imports/trial'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { say } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { summary } from './exchange'
import TicketImport from './TicketImport.vue'
import TicketUpload from './TicketUpload.vue'
import { t } from './words'

const props = defineProps<{ id: string; brings: boolean; tick: number }>()
const emit = defineEmits<{ brought: [] }>()
const path = { id: props.id }
const { data, load } = useResource(() => api.get('/systems/{id}/tickets', { path }), [() => props.tick])
const trial = useTrial()
const { busy, problem, run } = trial
const checked = ref('')

function check(table: string, file: string) {
  checked.value = file
  void trial.begin(() => api.post('/systems/{id}/tickets/waiting/{table}', { path: { ...path, table } }))
}
function changed() {
  checked.value = ''
  emit('brought')
  void load()
}
const drop = (table: string) => run(() => api.del('/systems/{id}/tickets/waiting/{table}', { path: { ...path, table } }).then(changed))
</script>

<template>
  <div v-if="brings || data?.items.length || data?.unclear.length" class="pile">
    <p v-for="w in data?.waiting" :key="w.id" class="note row">
      <span class="grow wrap">▲ {{ shortTime(w.at) }} {{ w.file }} · {{ t('rowsWait', { n: w.rows }) }}</span>
      <template v-if="brings">
        <button type="button" class="btn main" :disabled="busy" @click="check(w.id, w.file)">{{ t('checkRows') }}</button>
        <ConfirmButton :disabled="busy" :text="t('dropRows')" :question="t('dropRowsAsk', { n: w.rows })" @confirm="drop(w.id)" />
      </template>
    </p>
    <TicketImport v-if="checked" :trial="trial" :title="checked" @close="changed" />
    <div v-if="brings"><TicketUpload :system="id" @imported="changed" /></div>
    <p v-if="problem && !checked" class="error" role="alert">{{ problem }}</p>
    <section v-if="data?.unclear.length" class="note" :aria-label="t('unclear')">
      <b>{{ t('unclear') }}</b>
      <p v-for="d in data.unclear" :key="d.says.zh">▲ {{ say(d.says) }}</p>
      <p class="small">{{ t('unclearHint') }}</p>
    </section>
    <div v-for="(b, i) in data?.items.slice(0, 3)" :key="i" :role="i ? undefined : 'status'">
      <span class="soft num">{{ shortTime(b.at) }}</span> {{ b.file }}
      <span v-if="b.problem && i" class="soft">{{ t('refusedThen') }}{{ say(b.problem) }}</span>
      <b v-else-if="b.problem" class="red">✕ {{ say(b.problem) }}</b>
      <b v-else>{{ summary(b) }}</b>
      <span v-if="b.waiting" class="soft"> · {{ t('rowsLeft', { n: b.waiting }) }}</span>
      <p v-for="r in b.rows" :key="`${r.sheet} ${r.row}`" class="small">
        ▲ {{ r.sheet }} {{ t('row', { n: r.row }) }} {{ say(r.why ?? undefined) }}
      </p>
      <p v-for="d in b.unclear" :key="d.says.zh" class="small">▲ {{ say(d.says) }}</p>
      <p v-if="b.skipped" class="small soft">{{ t('skippedRows', { rows: b.skipped.join(t('mark.and')) }) }}</p>
    </div>
  </div>
</template>
