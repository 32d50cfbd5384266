<script setup lang="ts">
// One month: drawn up, approved by a second person and published, paid.
import { ref } from 'vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/format'
import { serverNow } from '../../shared/live'
import { href } from '../../shared/place'
import ModalDialog from '../../kit/ModalDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import { useResource, useTask } from '../../shared/resource'
import ScaledInput from '../../shared/ScaledInput.vue'
import type { components } from '../../shared/schema'
import { t } from './words'

type Step = Omit<components['schemas']['RewardStep'], 'version'>

const props = defineProps<{ month: string }>()
const emit = defineEmits<{ changed: [] }>()
const path = { month: props.month }
const { data, problem, load } = useResource(() => api.get('/rewards/{month}', { path }))
const yuan = (fen: number) => `¥${(fen / 100).toLocaleString('zh-CN', { minimumFractionDigits: 2 })}`
const unchecked = (lines: components['schemas']['RewardLine'][]) =>
  lines.filter((l) => l.case && !l.struck && l.dossier !== 'passed').length

const asked = ref<Step>()
const { busy, problem: refused, run } = useTask()
const take = (step: Step) => run(async () => {
  await api.post('/rewards/{month}', { path, body: { ...step, version: data.value!.version } }).finally(load)
  asked.value = undefined
  emit('changed')
})
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <template v-else>
    <section class="card pile">
      <ol class="stages">
        <li :class="{ done: data.drawn_by }"><b>{{ t('draw') }}</b>{{ data.drawn_by }}</li>
        <li :class="{ done: data.until }"><b>{{ t('publish') }}</b>{{ data.approved_by }}</li>
        <li :class="{ done: data.voucher }">
          <b>{{ t('pay') }}</b>{{ data.voucher || (data.until && t('until', { time: dateTime(data.until) })) }}
        </li>
      </ol>
      <p class="row num">
        <b class="total">{{ yuan(data.total) }}</b>
        <span class="soft small">{{ t('ofBudget', { spent: yuan(data.spent), budget: yuan(data.tariff.budget) }) }}</span>
      </p>
      <p v-if="data.keeps" class="row">
        <button v-if="data.head.waits" type="button" class="btn main" :disabled="busy" @click="take({ step: 'publish' })">
          {{ t('publish') }}
        </button>
        <button
          v-if="data.until && !data.voucher" type="button" class="btn main" :disabled="serverNow < data.until"
          @click="asked = { step: 'pay' }"
        >
          {{ t('pay') }}
        </button>
        <a v-if="data.until" class="btn" :href="`/api/v1/rewards/${month}/sheet`">{{ t('treasury') }}</a>
        <button v-if="!data.voucher" type="button" class="btn" @click="asked = { step: 'draw', tariff: { ...data.tariff } }">
          {{ data.drawn_by ? t('again') : t('draw') }}
        </button>
      </p>
      <p v-if="refused && !asked" class="error" role="alert">{{ refused }}</p>
      <p v-if="data.drawn_by && !data.people.length" class="soft">{{ t('nobody') }}</p>
    </section>
    <details v-for="p in data.people" :key="p.account" class="card">
      <summary>
        <b class="num paid">{{ yuan(p.paid) }}</b>
        <b>{{ p.name }}</b> <span class="soft small">{{ p.unit }} · {{ t('counts', { reports: p.reports, cases: p.cases }) }}</span>
        <span v-if="p.paid < p.earned" class="tag amber">{{ t('capped', { n: yuan(p.earned) }) }}</span>
        <span v-if="data.keeps && p.lines.some((l) => l.alike && !l.struck)" class="tag amber">{{ t('alike') }}</span>
        <span v-if="unchecked(p.lines)" class="tag amber">{{ t('unchecked', { n: unchecked(p.lines) }) }}</span>
      </summary>
      <p v-if="!p.lines.length" class="soft line">{{ t('private') }}</p>
      <p v-for="l in p.lines" :key="l.matter" class="row line num">
        <a :href="href(`r/${l.matter}`)">{{ l.number }} {{ l.title }}</a>
        <span class="soft">{{ t(l.grade) }}</span>
        <span v-if="l.dossier" class="tag" :class="l.dossier === 'passed' ? 'green' : 'amber'">{{ l.dossier_text }}</span>
        <span v-if="l.struck" class="red wrap">{{ l.struck }}</span>
        <span v-else-if="l.alike && data.keeps" class="tag amber">{{ t('alike') }}</span>
        <component :is="l.struck ? 's' : 'span'" class="amount">{{ yuan(l.amount) }}</component>
        <button
          v-if="data.keeps && !data.voucher" type="button" class="btn link" :disabled="busy"
          @click="l.struck ? take({ step: 'strike', matter: l.matter }) : (asked = { step: 'strike', matter: l.matter })"
        >
          {{ l.struck ? t('restore') : t('strike') }}
        </button>
      </p>
    </details>
    <ModalDialog v-if="asked" :title="t(asked.step)" @close="asked = undefined">
      <form class="pile" @submit.prevent="take(asked)">
        <template v-if="asked.tariff">
          <p class="soft">{{ t('tariff') }}</p>
          <div class="row">
            <ScaledInput v-for="(_, key) in asked.tariff" :key="key" v-model="asked.tariff[key]" :label="t(key)" :scale="100" />
          </div>
        </template>
        <label v-else class="field">
          {{ asked.step === 'pay' ? t('voucher') : t('reason') }}<input v-model.trim="asked.words" required maxlength="60" autofocus>
        </label>
        <p v-if="data.until && asked.step !== 'pay'" class="note">{{ t('anew') }}</p>
        <p v-if="refused" class="error" role="alert">{{ refused }}</p>
        <button type="submit" class="btn main" :disabled="busy">{{ t(asked.step) }}</button>
      </form>
    </ModalDialog>
  </template>
</template>

<style scoped>
.stages { display: grid; grid-template-columns: repeat(3, 1fr); gap: 4px; padding: 0; list-style: none; }
.stages li { padding-top: 6px; border-top: 4px solid var(--line); color: var(--soft); font-size: 13px; }
.stages b { display: block; font-size: 15px; }
.stages .done { border-color: var(--green); color: var(--green); }
.total { font-size: 30px; }
summary { cursor: pointer; }
summary .tag { margin-left: 6px; }
.paid { float: right; }
.amount { margin-left: auto; }
.line { margin-top: 6px; padding-top: 6px; border-top: 1px solid var(--line); }
</style>
