<script setup lang="ts">
// How far a matter has got. A stage that is reached has a tick and its time; the first that is not is the one under way.
import { computed } from 'vue'
import { date, hourMinute } from '../i18n'
import { serverNow } from '../live'
import type { Kind, RecordView } from '../types'
import { stagesOf } from './progress'
import { t } from './words'

const props = defineProps<{ record: RecordView; kind: Kind }>()
const stages = computed(() => stagesOf(props.kind, props.record))
const current = computed(() => stages.value.findIndex((s) => !s.at))
const when = (at: number) => (date(at) === date(serverNow.value) ? hourMinute(at) : date(at).slice(5))
</script>

<template>
  <ol v-if="stages.length > 1" class="stages small" :aria-label="t('talk.progress')">
    <li v-for="(s, i) in stages" :key="i" :class="{ done: s.at }" :aria-current="i === current ? 'step' : undefined" :title="s.by">
      <template v-if="s.at">✓ {{ s.title }} <time>{{ when(s.at) }}</time></template>
      <template v-else>{{ s.title }}<span class="sr"> {{ t('dispatch.not') }}</span></template>
    </li>
  </ol>
</template>

<style scoped>
.stages { display: flex; flex-wrap: wrap; gap: 4px; padding: 0; list-style: none; }
li { position: relative; flex: 1 1 auto; padding: 3px 6px 0 0; border-top: 4px solid var(--line); color: var(--soft); }
.done { border-color: var(--green); color: var(--green); }
[aria-current] { border-color: var(--focus); color: var(--amber); font-weight: 600; }
</style>
