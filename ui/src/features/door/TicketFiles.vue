<script setup lang="ts">
// Files of tickets: what came of the last ones, and a button for one that came by hand.
import FilePick from '../../forms/FilePick.vue'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { say } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { importTickets, summary, ticketFiles } from './exchange'
import { t } from './words'

const props = defineProps<{ id: string; brings: boolean; tick: number }>()
const emit = defineEmits<{ brought: [] }>()
const path = { id: props.id }
const { data } = useResource(() => api.get('/systems/{id}/tickets', { path }), [() => props.tick])
const { busy, problem, run } = useTask()
const bring = ([picked]: File[]) => run(() => importTickets(props.id, picked).finally(() => emit('brought')))
</script>

<template>
  <div v-if="brings || data?.items.length || data?.unclear.length" class="pile">
    <p v-if="brings"><FilePick :text="t(busy ? 'bringing' : 'bringFile')" :accept="ticketFiles" :disabled="busy" @pick="bring" /></p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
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
      <p v-for="r in b.rows" :key="`${r.sheet} ${r.row}`" class="small">
        ▲ {{ r.sheet }} {{ t('row', { n: r.row }) }} {{ say(r.why ?? undefined) }}
      </p>
      <p v-for="d in b.unclear" :key="d.says.zh" class="small">▲ {{ say(d.says) }}</p>
      <p v-if="b.skipped" class="small soft">{{ t('skippedRows', { rows: b.skipped.join(t('mark.and')) }) }}</p>
    </div>
  </div>
</template>
