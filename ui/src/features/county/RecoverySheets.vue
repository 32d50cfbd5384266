<script setup lang="ts">
// The county's recovery code, a side of A4 for each of three people. Nobody keeps
// it, so the page is not left before it is on paper.
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'
import PrintButton from '../../kit/PrintButton.vue'
import type { components } from '../../shared/schema'
import { dateTime } from '../../shared/i18n'
import { t } from './words'

defineProps<{ code: components['schemas']['CountyCode']; county: string }>()
const emit = defineEmits<{ done: [] }>()
const madeAt = Date.now()
const kept = ref(false)
const hold = (e: BeforeUnloadEvent) => {
  if (kept.value) return
  e.preventDefault()
  e.returnValue = '' // what browsers before 2023 ask for
}
onMounted(() => window.addEventListener('beforeunload', hold))
onBeforeUnmount(() => window.removeEventListener('beforeunload', hold))
onBeforeRouteLeave(() => kept.value || window.confirm(t('recovery.leave')))
</script>

<template>
  <div class="sheets">
    <section class="card noprint steps">
      <p role="status"><b>{{ t('recovery.once') }}</b></p>
      <p v-for="k in code.earlier" :key="k.organisation" class="amber">
        {{ t('county.earlierCode', { n: k.version, name: k.organisation_name }) }}
      </p>
      <p><PrintButton main :text="t('recovery.print')" /></p>
      <label class="kept"><input v-model="kept" type="checkbox"> {{ t('recovery.kept') }}</label>
      <p><button type="button" class="btn" :disabled="!kept" @click="emit('done')">{{ t('recovery.done') }}</button></p>
    </section>
    <section v-for="(sheet, i) in code.sheets" :key="i" class="card sheet">
      <h2>{{ t('recovery.sheet', { n: i + 1, of: code.sheets.length }) }}</h2>
      <p>{{ t('recovery.of', { county, n: code.version, time: dateTime(madeAt) }) }}</p>
      <p class="code">{{ sheet }}</p>
      <p>{{ t('recovery.use') }}</p>
      <p class="keeper">{{ t('recovery.keeper') }} <span /></p>
    </section>
  </div>
</template>

<style scoped>
.sheets, .steps, .sheet { display: grid; gap: 12px; grid-template-columns: minmax(0, 1fr); }
.kept { display: flex; gap: 8px; align-items: center; }
.code { font: 20px/1.7 Consolas, "Noto Sans Mono CJK SC", monospace; overflow-wrap: anywhere; }
.keeper span { display: inline-block; width: 200px; margin-left: 12px; border-bottom: 1px solid #555; }
@media print {
  .sheets { display: block; }
  .sheet { border: 0; box-shadow: none; break-inside: avoid; }
  .sheet + .sheet { break-before: page; }
}
</style>
