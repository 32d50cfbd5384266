<script setup lang="ts">
// Parts of a figure. A stroke marks where each stood in the period before.
import { computed } from 'vue'
import { useBehind, type Value } from './behind'
import { t } from './i18n'

const props = defineProps<{ bars: Value[]; empty?: string }>()
const open = useBehind()
const most = computed(() => Math.max(1, ...props.bars.flatMap((b) => [b.n, b.before ?? 0])))
const length = (n: number, of?: number | null) => `${Math.min(100, (100 * n) / (of || most.value))}%`
</script>

<template>
  <p v-if="!bars.length" class="soft">{{ empty ?? t('figure.noRows') }}</p>
  <div v-else class="bars">
    <button
      v-for="b in bars" :key="b.rows" type="button" class="bare bar" :title="b.change && t('figure.before', { n: b.before ?? 0 })"
      @click="open(b)"
    >
      <span class="wrap">{{ b.title }}</span>
      <span class="track"><i :style="{ width: length(b.n, b.of) }" /><u v-if="b.before" :style="{ left: length(b.before) }" /></span>
      <span class="num">
        <b>{{ b.text }}</b> <small class="soft">{{ b.text.endsWith('%') ? `${b.n}/${b.of}` : b.change }}</small>
      </span>
    </button>
    <p v-if="bars.some((b) => b.before)" class="soft small right">{{ t('figure.stroke') }}</p>
  </div>
</template>

<style scoped>
.bars { max-width: 720px; }
.bar { display: grid; grid-template-columns: 5fr 4fr 6.4em; gap: 10px; align-items: center; width: 100%; min-height: 32px; }
.track { position: relative; height: 12px; border-radius: 3px; background: var(--inset); }
i { display: block; height: 100%; border-radius: 3px; background: var(--brand); }
u { position: absolute; top: -3px; bottom: -3px; width: 3px; margin-left: -2px; background: var(--focus); }
@media (max-width: 640px) {
  .bar { grid-template-columns: 2fr 1fr 6em; min-height: 44px; }
}
</style>
