<script setup lang="ts">
// The card of each month. Each colour has a shape too.
import { computed } from 'vue'
import { t } from './words'

const props = defineProps<{ cards: string[]; large?: boolean }>()
const looks = { none: ['·', 'plain'], green: ['●', 'green'], yellow: ['▲', 'amber'], red: ['■', 'red'] }
const months = computed(() => Array.from({ length: 12 }, (_, i) => (props.cards[i] ?? 'none') as keyof typeof looks))
const said = computed(() => months.value.flatMap((c, i) => (c === 'none' ? [] : `${i + 1} ${t(c)}`)).join(t('mark.comma')) || t('none'))
</script>

<template>
  <span class="cards" :class="{ large }" role="img" :aria-label="said">
    <span v-for="(c, i) in months" :key="i" :class="looks[c][1]" :title="t(c)">
      {{ looks[c][0] }}<small v-if="large">{{ i + 1 }}</small>
    </span>
  </span>
</template>

<style scoped>
.cards { display: grid; grid-template-columns: repeat(12, 10px); font-size: 10px; text-align: center; }
.large { grid-template-columns: repeat(12, 1fr); gap: 3px; font-size: 15px; }
.large > span { display: grid; border-radius: 4px; background: var(--inset); }
.large .green { background: var(--green-pale); }
.large .amber { background: var(--amber-pale); }
.large .red { background: var(--red-pale); }
</style>
