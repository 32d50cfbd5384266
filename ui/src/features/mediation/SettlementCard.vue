<script setup lang="ts">
// The agreements of a case with the one in force, any correction that awaits signatures, and the payments.
import { computed } from 'vue'
import type { Given } from '../../shared/step'
import type { Action, RecordView } from '../../shared/types'
import BalanceLine from './BalanceLine.vue'
import { yuan } from './case'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ take: [Action, Given] }>()
const s = computed(() => props.record.settlement!)
const paper = (id: string) => `/api/v1/records/${props.record.id}/papers/${id}`
const file = computed(() => props.record.actions.find((a) => a.step === 'file' && a.allowed))
const correct = () => emit('take', file.value!, { inputs: { document: 'agreement', item: 0 } })
const decide = (step: string, title: string, given: Given = {}) => emit('take', { ...file.value!, step, title }, given)
const pay = computed(() => props.record.actions.find((a) => a.step === 'pay' && a.allowed))
</script>

<template>
  <section class="card settlement">
    <div class="row">
      <h2 class="grow">{{ t('agreement') }}</h2>
      <button v-if="file && s.correctable" type="button" class="btn link" @click="correct">{{ t('correct') }}</button>
    </div>
    <p v-for="(a, i) in s.agreements" :key="i">
      <a v-if="a.paper" :href="paper(a.paper)" target="_blank" rel="noopener">{{ a.number }}</a>
      <span v-else>{{ a.number }}</span><br>
      <span class="soft num">{{ a.day }}</span> <b :class="a.in_force ? 'green' : 'soft'">{{ a.standing }}</b>
    </p>
    <div v-if="s.draft" class="note">
      <p>{{ t('draftWaits') }}</p>
      <p v-if="s.draft_warning"><b>▲ {{ s.draft_warning }}</b></p>
      <p class="row">
        <a :href="paper(s.draft)" target="_blank" rel="noopener">{{ t('printCorrection') }}</a>
        <template v-if="file">
          <button v-if="s.correctable" type="button" class="btn link" @click="decide('sign_correction', t('signCorrection'))">
            {{ t('signCorrection') }}
          </button>
          <button type="button" class="btn link" @click="decide('drop_correction', t('dropCorrection'))">{{ t('dropCorrection') }}</button>
        </template>
      </p>
    </div>
    <p v-else-if="s.altered" class="note">{{ t('altered') }}</p>
    <BalanceLine v-if="s.total" :settlement="s" />
    <p v-if="s.owed && pay">
      <button type="button" class="btn link" @click="emit('take', { ...pay, step: 'pay_sum' }, {})">{{ t('addPayment') }}</button>
    </p>
    <p v-else-if="s.owed && s.performed && record.state === 'archived'" class="soft small">{{ t('retrieveFirst') }}</p>
    <ol v-if="s.payments" :aria-label="t('payments')">
      <li v-for="(p, i) in s.payments" :key="i">
        <span class="num">{{ p.day }}</span> <b v-if="p.amount" class="num">{{ t('sum', { sum: yuan(p.amount) }) }}</b>
        <span v-if="p.earlier" class="tag quiet">{{ t('paidEarlier') }}</span>
        <p class="soft small">{{ p.payer }} {{ p.payee && `→ ${p.payee}` }} {{ p.remark }}</p>
      </li>
    </ol>
    <ol v-if="s.waivers" :aria-label="t('waivers')">
      <li v-for="w in s.waivers" :key="w.number">
        <span class="num">{{ w.day }}</span> <b class="num">{{ t('waived', { sum: yuan(w.amount) }) }}</b>
        <span v-if="w.earlier" class="tag quiet">{{ t('paidEarlier') }}</span>
        <p class="soft small">{{ w.reason }}</p>
        <button v-if="file" type="button" class="btn link" @click="decide('void_waiver', t('voidWaiver'), { inputs: { void: w.number } })">
          {{ t('voidWaiver') }}
        </button>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.settlement > * + * { margin-top: 8px; }
.note .row { gap: 0 12px; }
.btn.link { padding: 0; }
ol { list-style: none; padding: 0; }
li { padding: 4px 0; border-top: 1px solid var(--line); }
.tag { margin-left: 6px; }
</style>
