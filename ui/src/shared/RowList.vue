<script setup lang="ts">
// Matters as a list: one link each, with what a desk decides by: what it is,
// whose turn, how long still, what next. With `selected` several can be taken
// together.
import { computed, ref } from 'vue'
import BadgeTag from './BadgeTag.vue'
import CardTag from './CardTag.vue'
import ClockTag from './ClockTag.vue'
import { nthCall, shortTime, t } from './i18n'
import MatterName from './MatterName.vue'
import { notable } from './state'
import StateTag from './StateTag.vue'
import { useSession } from './stores/session'
import type { Row } from './types'
import UrgencyTag from './UrgencyTag.vue'
import WordLine from './WordLine.vue'

const box = useSession().session?.box
const alone = !box?.county
// With `most` the rest is folded away until somebody asks for it.
const props = defineProps<{ rows: Row[]; href: (r: Row) => string; empty: string; most?: number }>()
const whole = ref(false)
const shown = computed(() =>
  whole.value || !props.most || props.rows.length <= props.most + 1 ? props.rows : props.rows.slice(0, props.most),
)
const selected = defineModel<string[]>('selected')
function toggle(id: string) {
  const list = selected.value ?? []
  selected.value = list.includes(id) ? list.filter((x) => x !== id) : [...list, id]
}
const unitOf = (row: Row) => row.unit_name ?? row.holder_name
</script>

<template>
  <p v-if="!rows.length" class="none">{{ empty }}</p>
  <ul v-else class="rows">
    <li v-for="r in shown" :key="r.id" :class="{ many: selected }">
      <label v-if="selected" class="pick">
        <input
          v-if="!r.withheld"
          type="checkbox"
          :checked="selected.includes(r.id)"
          :aria-label="t('bulk.pick', { what: r.title || r.heading })"
          @change="toggle(r.id)"
        >
      </label>
      <component :is="r.withheld ? 'div' : 'a'" class="matter" :href="r.withheld ? undefined : href(r)">
        <span class="row first">
          <b class="grow wrap"><template v-if="r.task">{{ t('row.task', { task: r.task }) }} · </template><MatterName :row="r" /></b>
          <UrgencyTag :row="r" />
          <span v-if="r.calls" class="tag quiet">{{ nthCall(r.kind, r.calls) }}</span>
          <span v-if="r.helps" class="tag blue">{{ t('row.helps') }}</span>
          <span v-if="r.urged && !r.closed" class="tag amber">{{ t('list.urged') }}</span>
          <CardTag v-if="r.card && !r.closed" :colour="r.card" :clock="r.clock" />
          <ClockTag v-if="r.clock && r.clock.state !== 'stopped'" :clock="r.clock" />
        </span>
        <span class="row soft small">
          <span class="num">{{ r.number || r.kind_title }}</span>
          <span v-if="r.title && r.heading !== r.title" class="grow cut" :class="{ onscreen: r.restricted }">{{ r.heading }}</span>
          <span v-else class="grow" />
          <span v-if="r.custodian !== box?.organisation && r.custodian_name !== unitOf(r)">{{ r.custodian_name }}</span>
          <span v-if="r.withheld">{{ t('row.withheld') }}</span>
          <b v-else-if="r.underway" :class="{ onscreen: r.restricted }">{{ r.underway }}</b>
          <span v-else-if="!r.closed" :class="{ onscreen: r.restricted }">{{ t('row.holder', { who: unitOf(r) }) }}</span>
          <StateTag :title="r.state_title" :tone="r.tone" />
          <b v-if="r.next" class="next">→ {{ r.next.title }}</b>
          <BadgeTag v-if="notable(r.badge, alone)" :badge="r.badge" />
          <span v-if="r.unread" class="tag red">{{ t('row.unread') }}</span>
          <time v-if="r.created_at">{{ shortTime(r.created_at) }}</time>
        </span>
        <WordLine v-if="r.word" :word="r.word" :class="{ onscreen: r.restricted }" />
        <slot :row="r" />
      </component>
      <slot name="beside" :row="r" />
    </li>
  </ul>
  <button v-if="shown.length < rows.length" type="button" class="rest" @click="whole = true">
    ▾ {{ t('list.rest', { n: rows.length - shown.length }) }}
  </button>
</template>

<style scoped>
.rows { list-style: none; padding: 0; }
.rows li + li { border-top: 1px solid var(--line); }
.many { display: grid; grid-template-columns: 32px minmax(0, 1fr); }
.pick { display: grid; place-items: center; cursor: pointer; }
.pick input { width: 18px; height: 18px; }
.matter { display: block; padding: 9px 8px; color: inherit; text-decoration: none; border-radius: 4px; }
a.matter:hover, a.matter:focus-visible { background: var(--brand-pale); }
.first { margin-bottom: 3px; align-items: flex-start; }
.next { color: var(--brand); }
.cut { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.cut:lang(en) { flex-basis: 16em; white-space: normal; }
@media (max-width: 1000px) {
  .cut { white-space: normal; }
}
@media (max-width: 640px) {
  .first b, .cut { flex-basis: 100%; }
  .many { grid-template-columns: 44px minmax(0, 1fr); }
  .pick input { width: 22px; height: 22px; }
}
.rest {
  width: 100%; min-height: 40px; padding: 8px; border: 0; border-top: 1px solid var(--line); background: none;
  color: var(--brand); font: inherit; text-align: left; cursor: pointer;
}
.none { padding: 22px 12px; text-align: center; color: var(--soft); }
</style>
