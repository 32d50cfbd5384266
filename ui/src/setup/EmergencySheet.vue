<script setup lang="ts">
// The emergency sheet, one side of A4: the only copy of the key that opens
// backups, and the codes for a sign-in in the night.
import { onBeforeUnmount, onMounted } from 'vue'
import { dateTime, t } from '../shared/i18n'
import type { Sheet } from '../shared/types'
import RestoreSteps from './RestoreSteps.vue'

defineProps<{ sheet: Sheet }>()
const printed = defineModel<boolean>('printed', { required: true })
defineEmits<{ enter: [] }>()
// Shown once: a slip of the hand must not close the only copy.
const keep = (e: BeforeUnloadEvent) => {
  if (printed.value) return
  e.preventDefault()
  e.returnValue = '' // what browsers before 2023 ask for
}
onMounted(() => window.addEventListener('beforeunload', keep))
onBeforeUnmount(() => window.removeEventListener('beforeunload', keep))

function print() {
  window.print()
  printed.value = true
}
</script>

<template>
  <div>
    <p class="note noprint hint">{{ t('setup.sheetHint') }}</p>
    <section class="card sheet">
      <h1>{{ t('setup.sheet') }}</h1>
      <dl>
        <dt>{{ t('admin.organisation') }}</dt>
        <dd>{{ sheet.name }}{{ t('mark.aside', { text: sheet.organisation }) }}</dd>
        <dt>{{ t('setup.box') }}</dt>
        <dd class="mono">{{ sheet.box_id }}</dd>
        <dt>{{ t('duty.when') }}</dt>
        <dd>{{ dateTime(sheet.created_at) }}</dd>
      </dl>
      <h2>1 {{ t('setup.key') }}</h2>
      <p class="soft">{{ t('setup.keyHint') }}</p>
      <p class="key mono"><span v-for="(g, i) in sheet.secret" :key="i">{{ g }}</span></p>
      <h2>2 {{ t('setup.codes') }}</h2>
      <p class="soft">{{ t('setup.codesHint') }}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">#</th>
            <th scope="col">{{ t('sign.code') }}</th>
            <th scope="col">{{ t('setup.usedBy') }}</th>
            <th scope="col">{{ t('setup.usedOn') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(c, i) in sheet.codes" :key="c"><td>{{ i + 1 }}</td><td class="mono">{{ c }}</td><td /><td /></tr>
        </tbody>
      </table>
      <RestoreSteps />
      <p class="sealed">{{ t('setup.sealed') }} <span /> <span /></p>
    </section>
    <p class="row noprint after">
      <button type="button" class="btn" :class="{ main: !printed }" @click="print">{{ t('setup.print') }}</button>
      <button v-if="printed" type="button" class="btn main" @click="$emit('enter')">{{ t('setup.done') }}</button>
    </p>
  </div>
</template>

<style scoped>
.hint, .after { margin: 0 0 14px; }
.after { margin-top: 16px; }
.sheet { padding: 32px 40px; }
h1 { margin-bottom: 14px; font-size: 24px; text-align: center; }
h2 { margin-top: 18px; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 4px 18px; }
dt { color: var(--soft); }
.mono { font-family: Consolas, "Noto Sans Mono CJK SC", monospace; font-variant-numeric: tabular-nums; }
.key { display: flex; flex-wrap: wrap; gap: 4px 18px; padding: 10px 0; font-size: 18px; }
table { width: 100%; margin-top: 8px; border-collapse: collapse; }
th, td { padding: 7px 10px; border: 1px solid #555; text-align: left; }
td:nth-child(2) { font-size: 17px; white-space: nowrap; }
td:nth-child(3), td:nth-child(4) { width: 24%; }
.sealed { margin-top: 24px; }
.sealed span { display: inline-block; width: 150px; margin-left: 12px; border-bottom: 1px solid #555; }
@page { size: A4; margin: 20mm; }
@media print {
  .noprint { display: none; }
  .sheet { padding: 0; border: 0; box-shadow: none; break-inside: avoid; }
  .soft { color: #333; }
}
</style>
