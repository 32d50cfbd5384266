<script setup lang="ts">
// What somebody wants erased, for the auditor. Everybody else finds it in the inbox.
import { computed, ref, toRef } from 'vue'
import { api } from './api'
import ErasingNote from './ErasingNote.vue'
import { t } from './i18n'
import { useResource } from './resource'
import type { ErasingRow } from './types'

const props = defineProps<{ tick: number }>()
const { data, problem, load } = useResource(() => api.get('/erasings'), [toRef(props, 'tick')])
const most = 3 // until somebody asks for the rest
const whole = ref(false)
const shown = computed(() => data.value?.items.slice(0, whole.value ? undefined : most) ?? [])
const name = ({ record: r }: ErasingRow) => `${r.number || r.kind_title} ${r.title || r.heading}`
</script>

<template>
  <section v-if="problem || data?.items.length" class="card erasings noprint">
    <h2>{{ t('erasing.title') }} <span v-if="data" class="num soft">{{ data.items.length }}</span></h2>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div v-for="e in shown" :key="e.record.id">
      <p class="wrap"><b>{{ name(e) }}</b></p>
      <ErasingNote :id="e.record.id" :erasing="e.erasing" @done="load" />
    </div>
    <button v-if="data && shown.length < data.items.length" type="button" class="btn link" @click="whole = true">
      ▾ {{ t('list.rest', { n: data.items.length - shown.length }) }}
    </button>
  </section>
</template>

<style scoped>
.erasings { display: grid; gap: 12px; }
</style>
