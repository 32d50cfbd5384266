<script setup lang="ts">
// What waits for a system, and what it refused and why.
import { api, download } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { t } from './words'

const props = defineProps<{ id: string; byHand: boolean; tick: number }>()
const path = { id: props.id }
const { data, problem: unread, load } = useResource(() => api.get('/systems/{id}/outbox', { path }), [() => props.tick])
const { busy, problem, run } = useTask()
const decide = (what: components['schemas']['OutboxDecision']['do'], matter?: string) => run(async () => {
  data.value = await api.post('/systems/{id}/outbox', { path, body: { do: what, matter } })
})
const workbook = () => run(async () => {
  await download(`/systems/${props.id}/outbox/file`)
  await load()
})
</script>

<template>
  <div class="pile">
    <p v-if="data" class="row">
      <b :class="data.waiting ? 'amber' : 'green'">{{ data.waiting ? `▲ ${t('waiting', { n: data.waiting })}` : `✓ ${t('allOut')}` }}</b>
      <span v-if="data.held" class="amber">{{ t('held', { n: data.held }) }}</span>
      <template v-if="data.waiting > (data.held ?? 0)">
        <el-button :disabled="busy" @click="workbook">{{ t('workbook') }}</el-button>
        <el-button v-if="data.in_file" type="primary" :disabled="busy" @click="decide('handed_in')">
          {{ t('handedIn', { n: data.in_file }) }}
        </el-button>
        <el-button v-if="!byHand" :disabled="busy" @click="decide('again')">{{ t('tryNow') }}</el-button>
      </template>
    </p>
    <table v-if="data?.refused.length">
      <thead>
        <tr><th scope="col">{{ t('refusedMatter') }}</th><th scope="col">{{ t('refusedWhy') }}</th><td /></tr>
      </thead>
      <tbody>
        <tr v-for="r in data.refused" :key="r.id">
          <td><RouterLink :to="`/r/${r.id}`">{{ r.number || '—' }}</RouterLink> <small class="soft num">{{ shortTime(r.at) }}</small></td>
          <td class="wrap">{{ r.why }}</td>
          <td class="row">
            <el-button size="small" :disabled="busy" @click="decide('again', r.id)">{{ t('again') }}</el-button>
            <el-button size="small" :disabled="busy" @click="decide('give_up', r.id)">{{ t('giveUp') }}</el-button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="problem || unread" class="error" role="alert">{{ problem || unread }}</p>
  </div>
</template>

<style scoped src="./door.css" />
