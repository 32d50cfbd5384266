<script setup lang="ts">
// The telephone rings: the form opens for an officer who has nothing in hand, and
// offers itself to one who has.
import { onBeforeUnmount, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, sentence } from '../../shared/api'
import { hourMinute } from '../../shared/format'
import { calls } from '../../shared/live'
import { unheard } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useSession } from '../../shared/stores/session'
import { caller } from './caller'
import { t } from './words'

type Call = components['schemas']['IncomingCall']

const route = useRoute()
const router = useRouter()
const session = useSession()
const waiting = ref<Call[]>([])
const offeredFor = 120_000
let seen = 0
let timer = 0

const atLeisure = () =>
  !document.hidden && ['/', '/records'].includes(route.path) && !document.activeElement?.matches('input, textarea, select') &&
  ![...document.querySelectorAll('[role=dialog]')].some((d) => d.getClientRects().length)

const dismiss = (call: Call) => { waiting.value = waiting.value.filter((c) => c.n !== call.n) }
async function take(call: Call) {
  dismiss(call)
  if (route.name === 'new') await router.push('/') // what was typed stays as a draft
  await router.push({ name: 'new', params: { kind: 'event' } })
  caller.value = call.phone
}
async function rang() {
  if (session.signInNeeded) return
  const { items } = await api.get('/calls')
  const fresh = (seen ? items : items.slice(0, 1)).filter((c) => c.n > seen)
  if (!fresh.length) return
  seen = fresh[0].n
  waiting.value = [...fresh, ...waiting.value].slice(0, 3)
  window.clearTimeout(timer)
  timer = window.setTimeout(() => { waiting.value = [] }, offeredFor)
  if (atLeisure()) await take(fresh[0])
}
watch(calls, () => rang().catch((e: unknown) => { unheard.value = sentence(e) }), { immediate: true })
onBeforeUnmount(() => window.clearTimeout(timer))
</script>

<template>
  <div class="calls noprint" role="status">
    <p v-for="c in waiting" :key="c.n" class="card row">
      <span class="grow">☎ <b class="num">{{ c.phone || t('withheld') }}</b> <small class="soft">{{ hourMinute(c.at) }}</small></span>
      <button type="button" class="btn main" @click="take(c)">{{ t('takeCall') }}</button>
      <button type="button" class="btn" @click="dismiss(c)">{{ t('notMine') }}</button>
    </p>
  </div>
</template>

<style scoped>
.calls { position: fixed; right: 20px; bottom: 20px; z-index: 3000; display: grid; gap: 8px; }
.card { min-width: 380px; border: 2px solid var(--brand); box-shadow: 0 6px 24px rgba(0, 0, 0, .25); }
b { font-size: 20px; }
</style>
