<script setup lang="ts">
// Parts of the work, each beside its count in the period before.
import { computed } from 'vue'
import { useBehind, type Schemas } from '../../shared/behind'
import { t } from './words'

const props = defineProps<{ title: string; figures: Schemas['BriefFigure'][]; before: string }>()
const open = useBehind()
const most = computed(() => Math.max(1, ...props.figures.map((f) => f.now.n)))
const compared = computed(() => props.figures.some((f) => f.before))
</script>

<template>
  <section class="card">
    <table class="figures num">
      <thead>
        <tr>
          <th scope="col" colspan="2"><h3>{{ title }}</h3></th>
          <th scope="col" class="right soft small">{{ t('brief.thisPeriod') }}</th>
          <th v-if="compared" scope="col" class="right soft small">{{ before }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="f in figures" :key="f.now.rows">
          <th scope="row">{{ f.now.title }}</th>
          <td class="bar"><i :style="{ width: `${(100 * f.now.n) / most}%` }" /></td>
          <td><button type="button" class="bare" @click="open(f.now)"><b>{{ f.now.text }}</b></button></td>
          <td v-if="f.before">
            <button type="button" class="bare soft" @click="open({ ...f.before, title: `${f.before.title} · ${before}` })">
              {{ f.before.text }}
            </button>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
table { width: 100%; border-collapse: collapse; }
th { font-weight: 400; text-align: left; }
th.right { width: 5.5em; text-align: right; }
button { width: 100%; min-height: 32px; text-align: right; }
.bar { width: 34%; }
i { display: block; height: 10px; border-radius: 3px; background: var(--brand); }
@media (max-width: 640px) {
  button { min-height: 44px; }
  .bar { width: 12%; }
  th.right { width: 4em; }
}
</style>
