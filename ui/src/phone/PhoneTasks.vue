<script setup lang="ts">
// What waits for me, as cards for a thumb.
import { computed } from 'vue'
import BadgeTag from '../shared/BadgeTag.vue'
import CardTag from '../shared/CardTag.vue'
import ClockTag from '../shared/ClockTag.vue'
import ErasingList from '../shared/ErasingList.vue'
import { say, shortTime, t } from '../shared/i18n'
import { notable } from '../shared/state'
import PeopleLine from '../shared/PeopleLine.vue'
import SceneBox from '../features/responses/SceneBox.vue'
import StateTag from '../shared/StateTag.vue'
import WordLine from '../shared/WordLine.vue'
import { useBell } from '../shared/stores/bell'
import { useDecisions } from '../shared/stores/decisions'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import PhonePosition from '../features/duty/PhonePosition.vue'
import { pages } from '../features/figures'
import DueList from '../features/registers/DueList.vue'

const [glance] = pages
const workbench = useWorkbench()
const decisions = useDecisions()
const bell = useBell()
const session = useSession()
const alone = !session.session?.box.county
const queues = computed(() => workbench.bench?.queues.filter((q) => q.id === 'mine' || q.items.length) ?? [])
/** runs: an emergency stands before all that can wait for days. */
const runs = computed(() => queues.value.some((q) => q.items.some((r) => r.scene || r.kind === 'incident')))
</script>

<template>
  <p v-if="bell.blocked && bell.waiting.length" class="note silent">▲ {{ t('alarm.silent') }}</p>
  <p><a class="new" href="#new">＋ {{ t('nav.new') }}</a></p>
  <p v-if="session.has('leader', 'county_officer')" class="desk"><a class="btn whole" href="#leader">{{ say(glance.title) }} ›</a></p>
  <p v-if="session.runsDesk" class="desk">
    <a class="btn" href="#now">{{ t('now.title') }}</a> <a class="btn" href="#handover">{{ t('duty.handover') }}</a>
    <a class="btn danger" href="#relief">{{ t('relief.title') }}</a>
  </p>
  <p v-if="decisions.list?.items.length" class="note decide">
    <a href="#decisions">▲ {{ t('nav.decisions') }} <b class="num">{{ decisions.list.items.length }}</b></a>
  </p>
  <ErasingList v-if="!runs" class="erasings" :href="(id) => `#r/${id}`" :tick="workbench.tick" />
  <p v-if="!workbench.bench && !workbench.problem" class="soft" aria-busy="true">{{ t('common.loading') }}</p>
  <section v-for="q in queues" :key="q.id">
    <h1>
      {{ q.title }} <span class="num soft">{{ q.count }}{{ q.more ? '+' : '' }}</span>
      <small v-if="q.overdue" class="red">● {{ t('bench.overdue') }} {{ q.overdue }}</small>
    </h1>
    <p v-if="!q.items.length" class="card soft none">{{ t('phone.nothing') }}</p>
    <component
      :is="r.scene ? 'article' : 'a'"
      v-for="r in q.items"
      :key="r.id"
      class="card task"
      :class="{ grave: r.scene }"
      :href="r.scene ? undefined : `#r/${r.id}`"
    >
      <b v-if="r.task" class="wrap">{{ t('row.task', { task: r.task }) }}</b>
      <b v-if="r.scene" class="wrap red">● {{ t('alarm.level1') }} <a :href="`#r/${r.id}`">{{ r.title || r.heading }}</a></b>
      <b v-else class="wrap">{{ r.title || r.heading }}</b>
      <WordLine v-if="r.word" :word="r.word" />
      <PeopleLine v-if="r.counts && !r.task" :counts="r.counts" />
      <SceneBox v-if="r.scene" :scene="r.scene" brief />
      <a v-if="r.scene" class="btn next" :href="`#r/${r.id}`">{{ r.next?.title ?? t('alarm.open') }} ›</a>
      <span class="row">
        <StateTag :title="r.state_title" :tone="r.tone" />
        <span v-if="r.helps" class="tag blue">{{ t('row.helps') }}</span>
        <span v-if="r.urged" class="tag amber">{{ t('list.urged') }}</span>
        <CardTag v-if="r.card" :colour="r.card" />
        <ClockTag v-if="r.clock && r.clock.state !== 'stopped'" :clock="r.clock" />
        <BadgeTag v-if="notable(r.badge, alone)" :badge="r.badge" />
        <span v-if="r.unread" class="tag red">{{ t('row.unread') }}</span>
      </span>
      <span class="soft small row">
        <span class="num">{{ r.number || r.kind_title }}</span>
        <span class="grow">{{ r.underway || `${t('row.with')} ${r.holder_name}` }}</span>
        <time>{{ shortTime(r.created_at) }}</time>
      </span>
    </component>
    <DueList v-if="q.id === 'mine'" :href="(id) => `#r/${id}`" :tick="workbench.tick" />
  </section>
  <ErasingList v-if="runs" class="erasings" :href="(id) => `#r/${id}`" :tick="workbench.tick" />
  <PhonePosition />
</template>

<style scoped>
.new {
  display: block; padding: 15px; border-radius: 10px; background: var(--brand); color: #fff; font-size: 18px;
  font-weight: 600; text-align: center; text-decoration: none;
}
section { margin-top: 18px; }
.decide, .erasings { margin-top: 12px; }
.decide a { display: block; padding: 6px 0; }
h1 { margin-bottom: 8px; font-size: 18px; }
h1 small { margin-left: 6px; font-size: 14px; }
.silent { margin-bottom: 12px; }
.desk { display: grid; grid-template-columns: 1fr 1fr; gap: 10px; margin-top: 12px; }
.desk .danger, .desk .whole { grid-column: 1 / -1; }
.desk a, .next { text-align: center; text-decoration: none; line-height: 28px; }
.grave { border: 2px solid var(--red); }
.grave b a { color: inherit; }
.task { display: grid; gap: 7px; margin-bottom: 10px; color: inherit; text-decoration: none; }
.none { padding: 22px; text-align: center; }
</style>
