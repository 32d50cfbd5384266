<script setup lang="ts">
// What waits for a system, and what it refused and why.
import { shortTime } from '../../shared/format'
import { useOutbox } from './exchange'
import { t } from './words'

const props = defineProps<{ id: string; byHand: boolean; answers: boolean; tick: number }>()
const { data, busy, problem, decide, workbook } = useOutbox(props.id, () => props.tick)
</script>

<template>
  <div class="pile">
    <p v-if="data" class="row">
      <b v-if="data.waiting" class="amber">▲ {{ t(answers ? 'waiting' : 'toPush', { n: data.waiting }) }}</b>
      <b v-else-if="!data.refused.length" class="green">✓ {{ t('allOut') }}</b>
      <span v-if="data.held" class="amber">{{ t('held', { n: data.held }) }}</span>
      <template v-if="data.waiting > (data.held ?? 0)">
        <button type="button" class="btn" :disabled="busy" @click="workbook">{{ t('workbook') }}</button>
        <button v-if="data.in_file" type="button" class="btn main" :disabled="busy" @click="decide('handed_in')">
          {{ t('handedIn', { n: data.in_file }) }}
        </button>
        <button v-if="!byHand" type="button" class="btn" :disabled="busy" @click="decide('again')">{{ t('tryNow') }}</button>
      </template>
    </p>
    <table v-if="data?.refused.length" class="data">
      <thead>
        <tr><th scope="col">{{ t('refusedMatter') }}</th><th scope="col">{{ t('refusedWhy') }}</th><td /></tr>
      </thead>
      <tbody>
        <tr v-for="r in data.refused" :key="r.id">
          <td><RouterLink :to="`/r/${r.id}`">{{ r.number || '—' }}</RouterLink> <small class="soft num">{{ shortTime(r.at) }}</small></td>
          <td class="wrap">{{ r.why }}</td>
          <td class="row">
            <button type="button" class="btn small" :disabled="busy" @click="decide('again', r.id)">{{ t('again') }}</button>
            <button type="button" class="btn small" :disabled="busy" @click="decide('give_up', r.id)">{{ t('giveUp') }}</button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>

<style scoped src="./door.css" />
