<script setup lang="ts">
import { useBehind, type Value } from '../../shared/behind'
import { t } from './words'

defineProps<{ value: Value; title?: string; tone?: string }>()
const open = useBehind()
</script>

<template>
  <button type="button" class="bare tile" :title="value.says" @click="open({ ...value, title: title ?? value.title })">
    <span class="soft">{{ title ?? value.title }}</span>
    <b class="num" :class="value.n ? tone : ''">{{ value.text }}</b>
    <span v-if="value.change" class="soft small num">{{ t('figure.before', { n: value.before ?? 0 }) }} · {{ value.change }}</span>
    <template v-else-if="value.of">
      <span class="track"><i :style="{ width: `${(100 * value.n) / value.of}%` }" /></span>
      <span class="soft small num">{{ value.text.endsWith('%') ? `${value.n} / ${value.of} ${value.whole ?? ''}` : t('few') }}</span>
    </template>
    <span v-if="$slots.below" class="soft small num"><slot name="below" /></span>
    <span v-if="value.note" class="soft small">{{ value.note }}</span>
  </button>
</template>

<style scoped>
.tile {
  display: flex; flex-direction: column; align-items: stretch; gap: 2px; padding: 12px 14px; border: 1px solid var(--line);
  border-radius: var(--radius); background: var(--card); box-shadow: var(--shadow);
}
.tile:hover { border-color: var(--brand); }
b { font-size: 30px; line-height: 1.2; }
.track { height: 6px; overflow: hidden; border-radius: 3px; background: var(--line); }
i { display: block; height: 100%; background: var(--brand); }
</style>
