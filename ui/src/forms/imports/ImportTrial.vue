<script setup lang="ts">
// What an import will store, and everything that a person can say about it.
import { computed } from 'vue'
import { download } from '../../shared/api'
import ImportGrid from './ImportGrid.vue'
import ImportQuestions from './ImportQuestions.vue'
import ImportScans from './ImportScans.vue'
import ImportTotals from './ImportTotals.vue'
import type { Trial } from './trial'
import { t } from './words'

const props = defineProps<{ trial: Trial }>()
const { busy, say, run, read } = props.trial
const job = computed(() => props.trial.job.value!)
const notes = computed(() => job.value.notes?.filter((note) => !job.value.doubts?.includes(note)))
const title = (key?: string) => job.value.fields.find((f) => f.key === key)?.title ?? ''
const missing = computed(() => (job.value.counts ? [] : job.value.fields)
  .filter((f) => f.required && !job.value.columns.some((c) => c.field === f.key)).map((f) => f.title))
const proposals = computed(() => job.value.columns.flatMap((c, i) => (!c.field && c.proposed ? [{ ...c, place: `#${i + 1}` }] : [])))
const acceptAll = () => say({ columns: Object.fromEntries(proposals.value.map((c) => [c.place, c.proposed!])) })
// These errors are of the table as a whole, so no row of the grid has them.
const refusals = computed(() => (job.value.counts?.wrong ? [] : job.value.errors))
const marked = () => run(() => download(`/imports/${job.value.id}/mistakes`))
</script>

<template>
  <div class="trial">
    <p v-if="missing.length" class="error" role="alert">{{ t('trial.missing', { fields: missing.join(t('mark.and')) }) }}</p>
    <p v-for="e in refusals" :key="e.message" class="error" role="alert">{{ e.message }}</p>
    <p v-if="proposals.length > 1" class="row">
      <button type="button" class="btn" :disabled="busy" @click="acceptAll">{{ t('trial.acceptAll', { n: proposals.length }) }}</button>
      <span v-for="c in proposals" :key="c.place" class="soft small">{{ c.header }} → {{ title(c.proposed) }}</span>
    </p>
    <ImportQuestions v-if="job.questions?.length" :questions="job.questions" :busy="busy" @answer="(answers) => say({ answers })" />
    <ImportScans :job="job" :busy="busy" :run="run" :refresh="read" />
    <ul v-if="notes?.length" class="note notes">
      <li v-for="note in notes" :key="note">{{ note }}</li>
    </ul>
    <p v-if="job.sheets?.length || job.hidden" class="row">
      <button v-for="sheet in job.sheets" :key="sheet" type="button" class="btn small" :disabled="busy" @click="say({ sheet })">
        {{ t('trial.readSheet', { sheet }) }}
      </button>
      <label v-if="job.hidden">
        <input type="checkbox" :checked="job.skip_hidden" :disabled="busy" @change="say({ skip_hidden: !job.skip_hidden })">
        {{ t('trial.hidden', { n: job.hidden }) }}
      </label>
    </p>
    <ImportGrid :key="job.id" :job="job" :busy="busy" :say="say" />
    <ImportTotals v-if="job.totals" :totals="job.totals" />
    <details v-if="job.answered?.length">
      <summary>{{ t('trial.answered', { n: job.answered.length }) }}</summary>
      <ImportQuestions :questions="job.answered" :busy="busy" earlier @answer="(answers) => say({ answers })" />
    </details>
    <details v-if="job.asides && job.asides.length > (job.counts?.left_out ?? 0)">
      <summary>{{ t('trial.asides', { n: job.asides.length }) }}</summary>
      <p v-for="a in job.asides" :key="`${a.sheet} ${a.row}`">
        {{ a.sheet }} {{ t('import.aside', { r: a.row, why: a.why }) }} <span class="soft">{{ a.text }}</span>
      </p>
    </details>
    <p v-if="job.counts?.wrong">
      <button type="button" class="btn link small" :disabled="busy" @click="marked">{{ t('import.marked') }}</button>
    </p>
  </div>
</template>

<style scoped>
.trial { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.notes { margin: 0; padding: 6px 12px 6px 28px; font-size: 14px; }
</style>
