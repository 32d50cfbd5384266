<script setup lang="ts">
// The report to the county: how far it has got, and what to do when the line is
// down: the telephone, the words to read out, the page to fax, the stick.
import { computed, ref } from 'vue'
import { download } from '../../shared/api'
import { hourMinute } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { useSession } from '../../shared/stores/session'
import type { RecordView } from '../../shared/types'
import { reported, useSteps } from './response'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ done: []; report: [kind: string] }>()
const session = useSession()
const { busy, problem, run, take, phoned } = useSteps(() => props.record, () => emit('done'))
const report = computed(() => props.record.response!.report)
const state = computed(() => reported(props.record))
const waits = computed(() => !['taken', 'phoned'].includes(report.value.state))
/** next is the kind of report that is due now. */
const next = computed(() => (props.record.state === 'ended' ? 'final' : waits.value ? 'written' : 'follow_up'))
/** byPhone: nothing else reaches the county now. */
const byPhone = computed(() => report.value.may_do && waits.value && (report.value.cut || !report.value.joined))
const calling = ref(false)
const who = ref('')
const at = ref('')
function call() {
  at.value = hourMinute(serverNow.value)
  calling.value = true
}
const said = async () => {
  if (who.value.trim() && await phoned(who.value, at.value)) calling.value = false
}
const accept = () => take('take', { note: session.session?.user.name ?? '' })
const paper = computed(() => `/api/v1/records/${props.record.id}/papers/county_report`)
</script>

<template>
  <section class="card report" :class="{ loud: byPhone || report.may_take }">
    <div class="row">
      <h2 class="grow">{{ t('incident.report') }}</h2>
      <a :href="paper" target="_blank" rel="noopener">{{ t('incident.print') }}</a>
      <button
        v-if="report.may_do && report.joined" type="button" class="btn link" :disabled="busy" @click="run(() => download('/county/stick'))"
      >
        {{ t('incident.stick') }}
      </button>
    </div>
    <p v-if="report.may_do || !waits" :class="state.tone"><b>{{ state.shape }} {{ state.text }}</b></p>
    <p v-if="report.may_take">
      <button type="button" class="btn main take" :disabled="busy" @click="accept">{{ t('incident.take') }}</button>
    </p>
    <template v-if="byPhone">
      <p>{{ t(report.joined ? 'incident.cut' : 'incident.alone') }}</p>
      <p v-if="report.phone" class="phone"><a :href="`tel:${report.phone}`">{{ report.to }} {{ report.phone }}</a></p>
      <p v-else class="amber">▲ {{ t('incident.noPhone', { to: report.to || t('incident.above') }) }}</p>
    </template>
    <details :open="byPhone">
      <summary>{{ t('incident.words') }}</summary>
      <p v-for="l in report.lines" :key="l" class="line">{{ l }}</p>
    </details>
    <form v-if="calling" class="row" @submit.prevent="said">
      <input
        v-model="who" class="input grow" :aria-label="t('incident.whoTook')" :placeholder="t('incident.whoTook')" maxlength="60" autofocus
        autocomplete="off"
      >
      <input v-model="at" type="time" class="input time" :aria-label="t('incident.when')" required>
      <button type="submit" class="btn main" :disabled="busy || !who.trim()">{{ t('incident.phoned') }}</button>
    </form>
    <p v-else-if="report.may_do" class="row">
      <button v-if="report.joined" type="button" class="btn" :class="{ main: waits && !byPhone }" @click="emit('report', next)">
        {{ t('incident.send', { to: report.to ?? '' }) }}
      </button>
      <button type="button" class="btn" :class="{ main: byPhone }" @click="call">{{ t('incident.phoned') }}</button>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.report { display: grid; gap: 8px; }
.loud { border: 2px solid var(--red); }
.phone a { font-size: 30px; font-weight: 700; }
.take { padding: 8px 20px; }
.line { margin-top: 4px; }
.time { display: inline-block; width: auto; }
</style>
