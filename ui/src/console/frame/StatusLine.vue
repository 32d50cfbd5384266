<script setup lang="ts">
// How the box and its line to the county stand. It is quiet while all is well, and leads to the page that says more.
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { lang } from '../../shared/i18n'
import { line, lineBad, lost } from '../../shared/live'
import { useSession } from '../../shared/stores/session'
import type { Place } from './nav'
import { t } from './words'

const props = defineProps<{ menu: Place[] }>()
const session = useSession()
const box = computed(() => session.session!.box)
const troubled = computed(() => lineBad.value ?? box.value.line_bad)
const text = computed(() => {
  if (lost.value) return t('line.lost')
  return troubled.value || box.value.county ? line.value?.[lang.value] ?? box.value.line : t('frame.well')
})
const to = computed(() => {
  const offered = props.menu.flatMap((place) => place.tabs.map((tab) => tab.to))
  return [...(troubled.value ? ['/admin/county'] : []), '/admin/health'].find((address) => offered.includes(address))
})
</script>

<template>
  <p class="line" :class="lost ? 'lost' : troubled ? 'bad' : 'ok'" role="status">
    <component :is="to && !lost ? RouterLink : 'span'" :to="to">
      <span class="mark" aria-hidden="true">{{ lost || troubled ? '▲' : '●' }}</span> {{ text }}
    </component>
  </p>
</template>

<style scoped>
.line { min-width: 0; font-size: 13px; line-height: 1.35; }
a { display: inline-block; padding: 4px 0; color: inherit; text-decoration: none; }
a:hover { text-decoration: underline; }
.ok { color: var(--soft); }
.ok .mark { color: var(--green); }
.bad { padding: 1px 8px; border: 1px solid; border-radius: 4px; background: var(--amber-pale); color: var(--amber); font-weight: 600; }
.bad a { padding: 0; }
.lost { color: var(--red); font-weight: 600; }
</style>
