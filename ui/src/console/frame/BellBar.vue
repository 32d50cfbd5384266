<script setup lang="ts">
// Alarms of the box and arrivals of my own queue, in one line that is always
// there: nothing moves under a hand that types. The gravest alarm stands in it,
// the others open over the page. The sound is in the store.
import { computed, ref } from 'vue'
import { callOf } from '../../inbox/rows'
import { useTask } from '../../shared/resource'
import { ring, silent } from '../../shared/sound'
import { levelLook } from '../../shared/state'
import { useBell, type Signal } from '../../shared/stores/bell'
import { useSession } from '../../shared/stores/session'
import type { Alarm } from '../../shared/types'
import { t, type Key } from './words'
import AlarmLine from './AlarmLine.vue'

/** The list's view of overdue matters, whose number the bar repeats. */
defineProps<{ overdue?: { to: string; count?: number } }>()
const bell = useBell()
const session = useSession()
const { busy, problem, run } = useTask()
const open = ref(false)
const flood = 10 // alarms that people can take on one by one
const raised = computed(() => bell.alarms.find((a) => a.state === 'raised'))
/** An emergency of the person's own unit goes before every alarm but an urgent one that they must acknowledge. */
const emergency = computed(() => (bell.loud.length ? undefined : bell.emergencies[0]))
const first = computed(() => (emergency.value ? undefined : raised.value))
/** With nothing to acknowledge, the bar names the emergency that is still being handled. */
const running = computed(() => (first.value || session.onlyAdmin ? undefined : bell.alarms.find((a) => a.level <= 2 && a.record)))
const others = computed(() => bell.alarms.filter((a) => a !== first.value))
const rest = computed(() => Math.max(bell.raised + bell.taken - (first.value ? 1 : 0), others.value.length))
const shapes: [Signal['why'], string, string][] = [
  ['emergency', '●', 'red'],
  ['decide', '▲', 'amber'],
  ['offered', '◆', 'blue'],
  ['overdue', '●', 'red'],
  ['news', '●', 'blue'],
  ['new', '■', 'blue'],
]
const counts = computed(() => shapes.map(([why, shape, tone]) => ({ why, shape, tone, n: bell.count(why) })).filter((c) => c.n))
const loud = computed(() => !!emergency.value || (!!first.value && first.value.level <= 2))
// What has just come stands by name, unless a grave alarm needs the room to say whom
// to telephone; what is late is in the queue below.
const latest = computed(() => (loud.value ? undefined : bell.waiting.find((s) => s.why !== 'overdue' && s.record)))
const take = (a: Alarm) => run(() => bell.acknowledge(a))
</script>

<template>
  <section
    class="bell"
    :class="{ loud }"
    role="region"
    :aria-label="t('alarm.title')"
    @keydown.esc="open = false"
  >
    <div class="bar">
      <AlarmLine v-if="first" :key="first.id" :alarm="first" class="first" @take="take" />
      <p v-else-if="emergency" class="first go" role="alert">
        <b>● {{ callOf(emergency) }}</b>
        <RouterLink :to="`/r/${emergency.record}`" :title="emergency.text">{{ emergency.text }}</RouterLink>
      </p>
      <p v-else-if="running" class="running">
        <b class="red">{{ levelLook[running.level] }} {{ t(`alarm.level${running.level}` as Key) }}</b>
        <RouterLink :to="`/r/${running.record}`">{{ [bell.nameOf(running), running.underway].filter(Boolean).join(' · ') }}</RouterLink>
      </p>
      <span v-else-if="!counts.length" class="soft small">{{ t('alarm.none') }}</span>
      <button v-if="rest" type="button" class="btn small more" :aria-expanded="open" @click="open = !open">
        {{ first ? t('frame.others', { n: rest }) : t('alarm.taken', { n: rest }) }} <span aria-hidden="true">{{ open ? '▴' : '▾' }}</span>
      </button>
      <span class="grow" />
      <p v-if="silent" class="sound" role="status" :title="t('alarm.silent')">
        ▲ <span>{{ t('alarm.cannotRing') }}</span>
        <button type="button" class="btn small" @click="ring(3)">{{ t('alarm.sound') }}</button>
      </p>
      <div v-if="counts.length" class="arrivals" role="status" :aria-label="t('bell.title')">
        <span v-for="c in counts" :key="c.why" :class="c.tone">
          <span class="shape" aria-hidden="true">{{ c.shape }}</span>
          <RouterLink v-if="c.why === 'overdue' && overdue" class="late" :to="overdue.to">
            {{ t('bell.overdue') }} <b class="num">{{ overdue.count }}</b>
          </RouterLink>
          <template v-else>{{ t(`bell.${c.why}` as Key) }} <b class="num">{{ c.n }}</b></template>
        </span>
        <RouterLink v-if="latest" class="latest" :to="latest.why === 'decide' ? '/decisions' : `/r/${latest.record}`">
          {{ latest.text }}
        </RouterLink>
        <button type="button" class="btn small" @click="bell.takeNote">{{ t('bell.note') }}</button>
      </div>
    </div>
    <div v-if="open && rest || problem" class="list">
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <template v-if="open">
        <p v-if="bell.raised > flood" class="flood">
          <b>▲ {{ t('alarm.flood', { n: bell.raised }) }}</b>
          <span class="grow soft">{{ t('alarm.gravest') }}</span>
          <button v-if="session.runsDesk" type="button" class="btn small danger" :disabled="busy" @click="run(bell.takeAll)">
            {{ t('alarm.takeAll') }}
          </button>
        </p>
        <AlarmLine v-for="a in others" :key="a.id" :alarm="a" @take="take" />
        <p v-if="rest > others.length" class="soft small">{{ t('alarm.more', { n: rest - others.length }) }}</p>
      </template>
    </div>
  </section>
</template>

<style scoped>
.bell {
  position: sticky; top: calc(var(--frame-top) - 38px); z-index: 20; border-bottom: 1px solid var(--line); background: var(--inset);
  font-size: 14px;
}
.bar { display: flex; gap: 10px; align-items: center; height: 37px; padding: 0 18px; overflow: auto hidden; white-space: nowrap; }
/* On red, every tone is white. */
.loud > .bar {
  --red: #fff; --amber: #fff; --blue: #fff; --brand: #fff; --soft: #fff; --card: transparent;
  background: #961a20; color: #fff;
}
.bar > * { flex: none; }
.bar > .first { flex: 0 1 auto; }
.bar > .running, .bar > .go { flex: 0 1 auto; min-width: 0; overflow: hidden; text-overflow: ellipsis; }
.running a, .go a { margin-left: 10px; color: inherit; }
.bar > .grow { flex: 1 1 0; }
.sound { display: flex; gap: 6px; align-items: center; color: var(--amber); font-weight: 600; }
.sound .btn { border-color: var(--amber); color: inherit; }
.shape { margin-right: 4px; }
.late { padding: 4px 0; color: inherit; }
.arrivals { display: flex; gap: 10px; align-items: center; }
.latest { max-width: 12em; overflow: hidden; text-overflow: ellipsis; }
.list {
  position: absolute; z-index: 20; inset: 100% 0 auto; max-height: 60vh; overflow: auto; padding: 6px 18px;
  border-bottom: 1px solid var(--line); background: var(--card); box-shadow: 0 8px 24px rgba(16, 42, 80, .2);
}
.flood { display: flex; gap: 12px; align-items: center; height: 40px; }
.flood b { color: var(--red); }
@media (max-width: 1000px) {
  .latest, .running, .loud .sound span { display: none; }
  .bar { gap: 6px; padding: 0 8px; }
  .bar > .first { min-width: min(400px, 100%); }
}
</style>
