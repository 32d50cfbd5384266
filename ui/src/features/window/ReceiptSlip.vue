<script setup lang="ts">
// A receipt, to be read out or printed. The print holds the slip alone, and nothing of the matter's page.
import { computed, nextTick, onUnmounted, ref } from 'vue'
import type { Answer } from '../../shared/api'
import QrCode from '../../shared/QrCode.vue'
import type { RecordView } from '../../shared/types'
import CopyLink from './CopyLink.vue'
import PromiseList from './PromiseList.vue'
import { t } from './words'

const props = defineProps<{ receipt: Answer<'/records/{id}/receipt', 'post'>; record: RecordView }>()
const number = computed(() => props.receipt.number.replace(/(.{4})(?=.)/g, '$1 '))
const printing = ref(false)
function printed() {
  printing.value = false
  document.body.classList.remove('prints-receipt')
}
async function print() {
  printing.value = true
  await nextTick()
  document.body.classList.add('prints-receipt')
  window.addEventListener('afterprint', printed, { once: true })
  window.print()
}
onUnmounted(printed)
</script>

<template>
  <section class="card receipt" aria-live="polite">
    <h2>{{ t('readOut') }}</h2>
    <dl>
      <dt>{{ t('number') }}</dt>
      <dd class="num">{{ number }}</dd>
      <dt>{{ t('words') }}</dt>
      <dd>{{ receipt.words }}</dd>
    </dl>
    <PromiseList :promises="record.citizen?.promises ?? []" />
    <p class="soft small wrap">{{ t('askedAt', { at: receipt.public }) }}</p>
    <p class="row">
      <button type="button" class="btn" @click="print">{{ t('printSlip') }}</button>
      <CopyLink v-if="receipt.link" :key="receipt.link" :link="receipt.link" />
    </p>
  </section>
  <Teleport v-if="printing" to="body">
    <div class="receipt-slip">
      <h1>{{ t('slip', { office: record.custodian_name }) }}</h1>
      <p>{{ record.number }}</p>
      <p>{{ t('number') }} <b class="large">{{ number }}</b></p>
      <p>{{ t('words') }} <b class="large">{{ receipt.words }}</b></p>
      <PromiseList :promises="record.citizen?.promises ?? []" />
      <QrCode :rows="receipt.qr" :label="receipt.public" />
      <p>{{ t(receipt.link ? 'slipScan' : 'slipHow', { at: receipt.public }) }}</p>
    </div>
  </Teleport>
</template>

<style scoped>
dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 10px; align-items: baseline; margin: 0 0 6px; }
dt { white-space: nowrap; }
dd { margin: 0; font-size: 18px; font-weight: 700; word-break: keep-all; }
.row { margin-top: 6px; }
@media print { .receipt { display: none; } }
</style>

<style>
.receipt-slip { display: none; }
@media print {
  body.prints-receipt > :not(.receipt-slip) { display: none !important; }
  body.prints-receipt .receipt-slip { display: block; padding: 8mm; border: 1px dashed; color: #000; font-size: 14pt; line-height: 2; }
  .receipt-slip .large { font-size: 24pt; }
  .receipt-slip svg { width: 40mm; }
}
</style>
