<script setup lang="ts">
// One system: how it stands, and what each role does about it.
import { computed, ref } from 'vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { say } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import OutboxPanel from './OutboxPanel.vue'
import { choosesKinds, does, type System } from './presets'
import SignalMapping from './SignalMapping.vue'
import TicketFiles from './TicketFiles.vue'
import TicketMapper from './TicketMapper.vue'
import UseLog from './UseLog.vue'
import { t } from './words'

type Schemas = components['schemas']

const props = defineProps<{ system: System; sets: Schemas['DataSet'][]; tick: number }>()
const emit = defineEmits<{ changed: []; edit: []; key: [given: Schemas['SystemKey']] }>()
const session = useSession()
const reference = useReference()
const s = computed(() => props.system.settings)
const path = { id: props.system.id }
const logged = ref(false)
const mapsTickets = ref(false)
const mapsSignals = ref(false)
const { busy, problem, run } = useTask()
const tones = { active: 'green', unapproved: 'amber', over: 'red', revoked: 'plain' }
const lives = computed(() => ['active', 'unapproved'].includes(props.system.state))

/** outward is what a leader agrees to. */
const outward = computed(() => [
  ...(choosesKinds(s.value) ? s.value.kinds ?? [] : []).map((k) => say(reference.kind(k)?.title)),
  ...props.sets.filter((set) => s.value.may.includes('datasets') && s.value.sets?.includes(set.id)).map((set) => set.title),
  ...props.system.columns,
].join(t('mark.and')))
const change = (what: () => Promise<unknown>) => run(() => what().finally(() => emit('changed')))
const approve = (agreed: boolean) => change(() => api.put('/systems/{id}/approval', { path, body: { agreed, seen: props.system.version } }))
const revoke = () => change(() => api.del('/systems/{id}/key', { path }))
const renew = () => change(async () => emit('key', await api.post('/systems/{id}/key', { path })))
</script>

<template>
  <section class="card pile one" :aria-labelledby="`system-${system.id}`">
    <header class="row">
      <h2 :id="`system-${system.id}`" lang="zh-CN">{{ s.name }}</h2>
      <span class="tag" :class="tones[system.state]">{{ t(system.state) }}</span>
      <span class="soft grow">{{ does(s).join(' · ') }}</span>
      <small class="soft num">{{ system.used_at ? t('usedAt', { time: shortTime(system.used_at) }) : t('unused') }}</small>
    </header>
    <p v-for="why in system.troubles" :key="why" class="note">▲ {{ why }}</p>
    <p v-if="lives && (outward || s.may.includes('calendars'))" class="row" :class="{ note: !system.approved }">
      <span class="grow wrap">
        {{ t(system.approved ? 'goesOut' : 'wouldGoOut') }}{{ outward }}
        <template v-if="s.sends && (s.address || s.folder)"> → <code>{{ s.address || s.folder }}</code></template>
        <small v-if="s.may.includes('read_matters')" class="soft scope">
          {{ t('programReads') }}<template v-if="s.may.includes('write_matters')"> {{ t('programWrites') }}</template>
        </small>
      </span>
      <button
        v-if="session.has('leader')" type="button" class="btn" :class="{ main: !system.approved }" :disabled="busy"
        @click="approve(!system.approved)"
      >
        {{ t(system.approved ? 'withhold' : 'approve') }}
      </button>
    </p>
    <TicketFiles
      v-if="s.may.includes('tickets')" :id="system.id" :brings="lives && session.runsDesk" :tick="tick" @brought="emit('changed')"
    />
    <OutboxPanel
      v-if="s.sends && system.state === 'active' && session.runsDesk" :id="system.id" :by-hand="!s.address && !s.folder"
      :answers="s.sends === 'answers'" :tick="tick"
    />
    <p class="row">
      <button type="button" class="btn small" :aria-expanded="logged" @click="logged = !logged">{{ t('log') }}</button>
      <template v-if="session.has('system_admin')">
        <button type="button" class="btn small" @click="emit('edit')">{{ t('edit') }}</button>
        <button v-if="lives && s.may.includes('tickets')" type="button" class="btn small" @click="mapsTickets = true">
          {{ t('mapTickets') }}
        </button>
        <button
          v-if="lives && s.may.includes('alarms')" type="button" class="btn small" :aria-expanded="mapsSignals"
          @click="mapsSignals = !mapsSignals"
        >
          {{ t('mapSignals') }}
        </button>
        <ConfirmButton class="small" :disabled="busy" :text="t('renew')" :question="t('renewAsk')" @confirm="renew" />
      </template>
      <ConfirmButton
        v-if="system.state !== 'revoked'" class="small" :disabled="busy" :text="t('revoke')" :question="t('revokeAsk')" @confirm="revoke"
      />
      <small class="soft num">{{ t('until') }} {{ s.until }}</small>
    </p>
    <TicketMapper v-if="mapsTickets" :system="system" @close="mapsTickets = false; emit('changed')" />
    <SignalMapping v-if="mapsSignals" :system="system" :tick="tick" @saved="emit('changed')" @close="mapsSignals = false" />
    <UseLog v-if="logged" :id="system.id" :tick="tick" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped src="./door.css" />
<style scoped>
.scope { display: block; }
</style>
