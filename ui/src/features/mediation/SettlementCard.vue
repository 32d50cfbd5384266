<script setup lang="ts">
// The agreements of a case with the one in force, any correction that awaits signatures, and the payments.
import { computed } from 'vue'
import type { Given } from '../../shared/step'
import type { Action, RecordView } from '../../shared/types'
import { yuan } from './case'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ take: [Action, Given] }>()
const s = computed(() => props.record.settlement!)
const paper = (id: string) => `/api/v1/records/${props.record.id}/papers/${id}`
const file = computed(() => props.record.actions.find((a) => a.step === 'file' && a.allowed))
const correct = () => emit('take', file.value!, { inputs: { document: 'agreement', item: 0 } })
const decide = (step: string, title: string) => emit('take', { ...file.value!, step, title }, {})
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
    <p v-if="s.total">
      {{ t('paidOf', { total: yuan(s.total), paid: yuan(s.paid) }) }}<br>
      <b :class="{ green: !s.owed }">{{ s.owed ? t('owed', { sum: yuan(s.owed) }) : t('paidUp') }}</b>
      <template v-if="s.next_due"><br>{{ t('nextDue', { day: s.next_due, sum: yuan(s.next_amount) }) }}</template>
    </p>
    <ol v-if="s.payments" :aria-label="t('payments')">
      <li v-for="(p, i) in s.payments" :key="i">
        <span class="num">{{ p.day }}</span> <b v-if="p.amount" class="num">{{ t('sum', { sum: yuan(p.amount) }) }}</b>
        <span v-if="p.earlier" class="tag quiet">{{ t('paidEarlier') }}</span>
        <p class="soft small">{{ p.payer }} {{ p.payee && `→ ${p.payee}` }} {{ p.remark }}</p>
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
