<script setup lang="ts">
// A matter that waits for me: what and where, then the next step, a call and the way there.
import { computed } from 'vue'
import { keptMatters } from '../shared/offline/along'
import { asItWillBe, placeOf, waitingOn } from '../shared/offline/matter'
import FeatureSlot from '../kit/FeatureSlot.vue'
import NewsLine from '../inbox/NewsLine.vue'
import type { InboxRow } from '../inbox/rows'
import BadgeTag from '../shared/BadgeTag.vue'
import CardTag from '../shared/CardTag.vue'
import ClockTag from '../shared/ClockTag.vue'
import { shortTime, t } from '../shared/i18n'
import PeopleLine from '../shared/PeopleLine.vue'
import { notable } from '../shared/state'
import StateTag from '../shared/StateTag.vue'
import { useSession } from '../shared/stores/session'
import type { Row } from '../shared/types'
import WordLine from '../shared/WordLine.vue'
import { slots } from './dayslots'

const props = defineProps<{ row: Row; mine: boolean; task?: InboxRow }>()
const alone = !useSession().session?.box.county
const record = computed(() => {
  const kept = props.mine ? keptMatters.recall(props.row.id) : undefined
  return kept && kept.changed_at >= props.row.changed_at && !kept.response ? asItWillBe(kept) : undefined
})
const state = computed(() => (waitingOn(props.row.id).length && record.value) || props.row)
const phone = computed(() => props.task?.action.contacts?.[0])
</script>

<template>
  <article class="card task" :class="{ grave: row.scene }">
    <b v-if="row.task" class="wrap">{{ t('row.task', { task: row.task }) }}</b>
    <b class="wrap" :class="{ red: row.scene }">
      {{ row.scene ? `● ${t('alarm.level1')} ` : '' }}<a class="open" :href="`#r/${row.id}`">{{ row.title || row.heading }}</a>
    </b>
    <p v-if="record && !row.scene && placeOf(record)" class="wrap">{{ placeOf(record) }}</p>
    <WordLine v-if="row.word" :word="row.word" />
    <NewsLine v-if="task?.news && task.news.at !== row.word?.at" :news="task.news" />
    <PeopleLine v-if="row.counts && !row.task" :counts="row.counts" />
    <div v-if="row.scene" class="above"><FeatureSlot at="scene" :slots="slots" :context="{ row }" /></div>
    <span class="row">
      <StateTag :title="(state === row && task?.progress) || state.state_title" :tone="state.tone" />
      <span v-if="row.helps" class="tag blue">{{ t('row.helps') }}</span>
      <span v-if="row.urged" class="tag amber">{{ t('list.urged') }}</span>
      <CardTag v-if="row.card" :colour="row.card" />
      <ClockTag v-if="row.clock && row.clock.state !== 'stopped'" :clock="row.clock" />
      <BadgeTag v-if="notable(row.badge, alone)" :badge="row.badge" />
      <span v-if="row.unread && !task?.news?.unread" class="tag red">{{ t('row.unread') }}</span>
    </span>
    <a v-if="phone" class="btn above" :href="`tel:${phone.phone}`">☎ {{ phone.name }} {{ phone.phone }}</a>
    <FeatureSlot v-else-if="record" at="buttons" :slots="slots" :context="{ row, record }" />
    <a v-else-if="row.scene" class="btn above" :href="`#r/${row.id}`">{{ row.next?.title ?? t('alarm.open') }} ›</a>
    <span v-else class="soft small row">
      <span class="num">{{ row.number || row.kind_title }}</span>
      <span class="grow">{{ row.underway || `${t('row.with')} ${row.holder_name}` }}</span>
      <time>{{ shortTime(row.created_at) }}</time>
    </span>
    <slot />
  </article>
</template>

<style scoped>
.task { position: relative; display: grid; gap: 7px; margin-bottom: 10px; }
.grave { border: 2px solid var(--red); }
.open { color: inherit; font-size: 1.0625rem; text-decoration: none; }
.open::after { content: ""; position: absolute; top: 0; right: 0; bottom: 0; left: 0; } /* the whole card opens it */
.above { position: relative; }
</style>
