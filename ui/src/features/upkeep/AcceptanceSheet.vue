<script setup lang="ts">
// Box health on paper, for the installer and the township to sign. Checks that fail are printed as failed.
import { computed } from 'vue'
import { dateTime } from '../../shared/i18n'
import { useSession } from '../../shared/stores/session'
import type { Check } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ checks: Check[]; facts: { title: string; value: string }[]; at: number }>()
const session = useSession()
const failed = computed(() => props.checks.filter((c) => !c.ok).length)
const signers = ['acceptance.installer', 'acceptance.township'] as const
</script>

<template>
  <section class="acceptance">
    <h1>{{ t('acceptance.title', { place: session.session?.box.organisation_name ?? '' }) }}</h1>
    <p>{{ t('acceptance.printed', { who: session.session?.user.name ?? '', when: dateTime(at) }) }}</p>
    <table>
      <tbody>
        <tr v-for="f in facts" :key="f.title"><th scope="row">{{ f.title }}</th><td colspan="2">{{ f.value }}</td></tr>
        <tr v-for="c in checks" :key="c.name" :class="{ failed: !c.ok }">
          <th scope="row">{{ c.title }}</th>
          <td class="result">{{ t(!c.ok ? 'acceptance.failed' : c.notice ? 'acceptance.notice' : 'acceptance.passed') }}</td>
          <td>{{ c.text }}</td>
        </tr>
      </tbody>
    </table>
    <footer>
      <p><b>{{ t(failed ? 'acceptance.someFailed' : 'acceptance.allPassed', { n: checks.length, failed }) }}</b></p>
      <p class="remarks">{{ t('acceptance.remarks') }}</p>
      <p v-for="who in signers" :key="who" class="signature"><span>{{ t(who) }}</span><span>{{ t('acceptance.date') }}</span></p>
    </footer>
  </section>
</template>

<style scoped>
.acceptance { display: none; background: #fff; color: #000; font-size: 10pt; }
@media print {
  .acceptance { display: block; }
}
h1 { font-size: 16pt; text-align: center; }
p { margin: 6pt 0; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 2pt 4pt; border: .5pt solid #000; text-align: left; }
th, .result { width: 1%; white-space: nowrap; }
.failed { font-weight: 600; }
tr, footer { break-inside: avoid; }
.remarks { height: 48pt; }
.signature { display: grid; grid-template-columns: 2fr 1fr; margin-top: 20pt; }
</style>
