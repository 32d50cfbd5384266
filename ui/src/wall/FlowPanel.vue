<script setup lang="ts">
// Twelve months of mediation as a river: accepted, agreed, kept. A stage with nothing on record is left out.
import { computed, inject } from 'vue'
import { t } from './i18n'
import { feedKey } from './keys'
import { amount, atLeast, shares } from './numbers'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const figures = computed(() => data.outlook!.mediation)
const stages = computed(() => {
  const all = figures.value.slice(0, 3).map((f, i) => ({ ...f, name: t(`wall.flow.${i}`), text: i ? atLeast(f) : f.text }))
    .filter((f) => f.n)
  const most = Math.max(...all.map((f) => f.n))
  return all.map((f, i) => {
    const [own, next] = [f, all[i + 1] ?? f].map((x) => 1 + (49 * x.n) / most)
    const side = (sign: number) => [50 + sign * own, 50 + sign * next]
    const [[a, b], [c, d]] = [side(-1), side(1)]
    return { ...f, d: `M0,${a}H70C88,${a} 84,${b} 100,${b}V${d}C84,${d} 88,${c} 70,${c}H0Z` }
  })
})
const after = computed(() => {
  const [confirmed, rate, sum] = figures.value.slice(3)
  const success = shares([rate]).map((s) => (s.text.endsWith('%') ? { ...s, name: `${s.name} ${rate.n}/${rate.of}` } : s))
  return [...success, ...amount(sum), ...(confirmed.n ? [{ name: confirmed.title, text: atLeast(confirmed), unit: '' }] : [])]
})
</script>

<template>
  <WallPanel :title="t('wall.flow.title')" class="flow">
    <div class="stages">
      <div v-for="s in stages" :key="s.id">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><path :d="s.d" /></svg>
        <p><span>{{ s.name }}</span><b>{{ s.text }}</b></p>
      </div>
    </div>
    <div class="after optional">
      <p v-for="x in after" :key="x.name"><span>{{ x.name }}</span><span><b>{{ x.text }}</b> {{ x.unit }}</span></p>
    </div>
  </WallPanel>
</template>
