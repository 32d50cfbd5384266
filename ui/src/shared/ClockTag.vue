<script setup lang="ts">
// One clock: how long is left, or how late it is. A late or nearly late one has a shape as well as a colour; the rule shows on hover.
import { computed } from 'vue'
import { dateTime, t } from './i18n'
import { clockLook, isLate } from './state'
import { useSession } from './stores/session'
import type { Clock } from './types'

const props = defineProps<{ clock: Clock; titled?: boolean }>()
const look = computed(() => clockLook[isLate(props.clock) ? 'red' : props.clock.state] ?? clockLook.normal)
/** The number stands apart from the Chinese words around it. */
const text = computed(() => props.clock.text.replace(/\s*(\d+)\s*/, ' $1 ').trim())
const tip = computed(() => {
  const c = props.clock
  const parts = [c.title, c.rule, c.due_at ? `${t('clock.due')} ${dateTime(c.due_at)}` : '']
  if (c.extensions) parts.push(t('clock.extended', { n: c.extensions }))
  if (c.uncertain) parts.push(t('clock.uncertain'))
  return parts.filter(Boolean).join(' · ')
})
</script>

<template>
  <span class="clock" :class="look.tone" :title="tip">
    <span v-if="clock.state !== 'normal'" class="shape" aria-hidden="true">{{ look.shape }}</span>
    <b v-if="titled">{{ clock.title }}</b>
    {{ text }}
    <small v-if="titled && clock.uncertain && clock.state !== 'stopped' && useSession().isAdmin">{{ t('clock.noCalendar') }}</small>
  </span>
</template>

<style scoped>
.clock { font-size: 14px; font-variant-numeric: tabular-nums; white-space: nowrap; }
.clock b { margin-left: 4px; }
.clock.plain { color: inherit; }
.clock.red, .clock.amber { font-weight: 600; }
</style>
