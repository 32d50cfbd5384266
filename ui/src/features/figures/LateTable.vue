<script setup lang="ts">
import { computed, ref } from 'vue'
import { useBehind, type Schemas } from '../../shared/behind'
import { heat } from '../../shared/heat'
import { t } from './words'

const props = defineProps<{ late: Schemas['LeaderLate'][] }>()
const open = useBehind()
const ages = ['fresh', 'older', 'oldest'] as const
const whole = ref(false)
const shown = computed(() => (whole.value ? props.late : props.late.slice(0, 6)))
</script>

<template>
  <p v-if="!late.length" class="green">✓ {{ t('nobodyLate') }}</p>
  <table v-else class="late num">
    <thead>
      <tr class="soft small"><td /><th v-for="age in ages" :key="age" scope="col">{{ t(age) }}</th></tr>
    </thead>
    <tbody>
      <tr v-for="l in shown" :key="l.all.code">
        <th scope="row"><button type="button" class="bare" @click="open(l.all)">{{ l.all.title }} <b>{{ l.all.n }}</b></button></th>
        <td v-for="(v, i) in l.ages" :key="i">
          <button
            v-if="v.n" type="button" class="bare" :style="heat(i + 2, 4)" @click="open({ ...v, title: `${v.title} · ${t(ages[i])}` })"
          >
            {{ v.n }}
          </button>
        </td>
      </tr>
    </tbody>
  </table>
  <button v-if="shown.length < late.length" type="button" class="btn link" @click="whole = true">
    ▾ {{ t('common.more') }} {{ late.length - shown.length }}
  </button>
</template>

<style scoped>
table { width: 100%; border-spacing: 3px; }
th { font-weight: 400; }
tbody td { width: 18%; padding: 0; border-radius: 3px; background: var(--inset); }
table button { width: 100%; min-height: 30px; border-radius: 3px; }
td button { font-weight: 600; text-align: center; }
@media (max-width: 640px) {
  table button { min-height: 44px; }
}
</style>
