<script setup lang="ts">
// When a key was used, from where, and what came of it.
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { useResource } from '../../shared/resource'
import { t } from './words'

type Word = Parameters<typeof t>[0]

const props = defineProps<{ id: string; tick: number }>()
const { data, problem } = useResource(() => api.get('/systems/{id}/uses', { path: { id: props.id } }), [() => props.tick])
const named: Record<string, Word> = {
  ok: 'ok', bad_key: 'badKey', key_revoked: 'revoked', key_over: 'over', key_elsewhere: 'elsewhere', key_not_for: 'notFor',
  not_approved: 'unapproved', too_fast: 'tooFast', invalid_input: 'invalid', bad_json: 'invalid', unknown_device: 'unknownDevice',
  key_unconfirmed: 'unconfirmed',
}
</script>

<template>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <p v-else-if="data && !data.items.length" class="soft">{{ t('unused') }}</p>
  <table v-else-if="data" class="data">
    <tbody>
      <tr v-for="(u, i) in data.items" :key="i">
        <td class="num">{{ shortTime(u.at) }}</td>
        <td class="num">{{ u.address }}</td>
        <td>{{ t(u.use === 'outbox' ? 'sends' : (u.use as Word)) }}</td>
        <td :class="u.result === 'ok' ? 'green' : 'red'">{{ u.result === 'ok' ? '✓' : '✕' }} {{ t(named[u.result] ?? 'failed') }}</td>
        <td class="num">× {{ u.count }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped src="./door.css" />
