<script setup lang="ts">
// My day: the camera, what has not left the phone, what waits for me, where I am to go.
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef, watch } from 'vue'
import ErasingList from '../shared/ErasingList.vue'
import { connected, lost } from '../shared/live'
import { lang, say } from '../shared/i18n'
import { useBell } from '../shared/stores/bell'
import { useDecisions } from '../shared/stores/decisions'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import { photographed } from '../shared/offline/camera'
import { looks } from '../shared/offline/looks'
import OutboxList from '../shared/offline/OutboxList.vue'
import { t } from '../shared/offline/words'
import { pages } from '../features/figures'
import { keepGlimpse } from './glimpse'
import TaskCard from './TaskCard.vue'

const PhoneRounds = defineAsyncComponent(() => import('../features/rounds/PhoneRounds.vue'))
const PhoneMore = defineAsyncComponent(() => import('./PhoneMore.vue'))
const [glance] = pages
const workbench = useWorkbench()
const decisions = useDecisions()
const bell = useBell()
const session = useSession()
const reference = useReference()
/** reports: until the catalogue has come, those do who always could. */
const reports = computed(() => session.has(...reference.kind('event')?.steps[0].roles ?? ['grid_member', 'village_cadre']))
const queues = computed(() => workbench.bench?.queues.filter((q) => q.id === 'mine' || q.items.length) ?? [])
const mine = computed(() => new Set(queues.value.find((q) => q.id === 'mine')?.items.map((r) => r.id)))
/** shown has no matter twice. */
const shown = computed(() => queues.value
  .map((q) => ({ ...q, items: q.items.filter((r) => q.id === 'mine' || !mine.value.has(r.id)) }))
  .filter((q) => q.id === 'mine' || q.items.length))
/** runs: an emergency stands before all that can wait for days. */
const runs = computed(() => queues.value.some((q) => q.items.some((r) => r.scene || r.kind === 'incident')))
/** whole: the first picture has what fits the screen, and the next one the rest. */
const whole = ref(false)
onMounted(() => requestAnimationFrame(() => setTimeout(() => { whole.value = true })))
const day = useTemplateRef<HTMLElement>('day')
watch([whole, () => workbench.bench, lang, looks], () => !session.signInNeeded && keepGlimpse(day.value!), { flush: 'post' })
</script>

<template>
  <div ref="day" class="stack">
    <p v-if="bell.blocked && (bell.waiting.length || bell.summoned.length)" class="note silent">▲ {{ t('alarm.silent') }}</p>
    <label v-if="reports" class="camera">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M3 7h4l2-3h6l2 3h4v13H3Z" /><circle cx="12" cy="13" r="4" /></svg>
      {{ t('camera') }}
      <input class="sr" type="file" accept="image/*" capture="environment" @change="photographed($event.target as HTMLInputElement)">
    </label>
    <p class="pair">
      <a v-if="reports" class="btn" href="#report">{{ t('noPhoto') }}</a>
      <a class="btn" href="#new">{{ t('nav.new') }}</a>
    </p>
    <a v-if="session.has('leader', 'county_officer')" class="btn" href="#leader">{{ say(glance.title) }} ›</a>
    <p v-if="session.runsDesk" class="pair">
      <a class="btn" href="#now">{{ t('now.title') }}</a> <a class="btn" href="#handover">{{ t('duty.handover') }}</a>
      <a class="btn danger" href="#relief">{{ t('relief.title') }}</a>
    </p>
    <OutboxList />
    <p v-if="decisions.list?.items.length" class="note decide">
      <a href="#decisions">▲ {{ t('nav.decisions') }} <b class="num">{{ decisions.list.items.length }}</b></a>
    </p>
    <ErasingList v-if="connected && !runs" :href="(id) => `#r/${id}`" :tick="workbench.tick" />
    <p v-if="!workbench.bench && !workbench.problem && !lost" class="soft" aria-busy="true">{{ t('common.loading') }}</p>
    <template v-for="q in whole ? shown : shown.slice(0, 1)" :key="q.id">
      <section class="queue">
        <h1>
          {{ q.title }} <span class="num soft">{{ q.count }}{{ q.more ? '+' : '' }}</span>
          <small v-if="q.overdue" class="red">● {{ t('bench.overdue') }} {{ q.overdue }}</small>
        </h1>
        <p v-if="!q.items.length" class="card soft none">{{ t('phone.nothing') }}</p>
        <TaskCard v-for="r in whole ? q.items : q.items.slice(0, 3)" :key="r.id" :row="r" :mine="q.id === 'mine'" />
      </section>
      <PhoneRounds v-if="whole && q.id === 'mine'" />
    </template>
    <ErasingList v-if="connected && runs" :href="(id) => `#r/${id}`" :tick="workbench.tick" />
    <PhoneMore v-if="whole" />
  </div>
</template>

<style scoped>
.camera {
  display: flex; align-items: center; justify-content: center; gap: 12px; min-height: 5rem; border-radius: 12px;
  background: var(--brand); color: var(--on-brand); font-size: 1.5rem; font-weight: 700;
}
.camera:focus-within { outline: 3px solid var(--focus); }
.camera svg { width: 2.2rem; fill: none; stroke: currentColor; stroke-width: 2; stroke-linejoin: round; }
.pair { display: flex; flex-wrap: wrap; gap: 10px; }
.pair a { flex: 1 1 auto; }
.decide a { display: block; padding: 6px 0; }
h1 { margin: 6px 0 8px; font-size: 1.125rem; }
h1 small { margin-left: 6px; font-size: .875rem; }
.none { padding: 22px; text-align: center; }
</style>
