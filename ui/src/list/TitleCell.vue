<script setup lang="ts">
// A matter's name as a link, with the tags that a desk decides by. The link is the row's stop for the keys j and k.
import BadgeTag from '../shared/BadgeTag.vue'
import CardTag from '../shared/CardTag.vue'
import MatterName from '../shared/MatterName.vue'
import { href } from '../shared/place'
import { notable } from '../shared/state'
import { useSession } from '../shared/stores/session'
import type { Row } from '../shared/types'
import UrgencyTag from '../shared/UrgencyTag.vue'
import { t } from './words'

defineProps<{ row: Row }>()
const emit = defineEmits<{ open: [] }>()
const alone = !useSession().session?.box.county
const shortSources: Record<string, string> = { hotline: '12345', police: '110' }
</script>

<template>
  <span class="title-cell">
    <UrgencyTag :row="row" />
    <span v-if="row.withheld" class="name"><MatterName :row="row" /></span>
    <a v-else class="name" :href="href(`r/${row.id}`)" :title="row.title || row.heading" data-stop @click="emit('open')">
      <template v-if="row.task">{{ t('row.task', { task: row.task }) }} · </template><MatterName :row="row" />
    </a>
    <span v-if="row.unread" class="tag red">{{ t('row.unread') }}</span>
    <span v-if="shortSources[row.source ?? '']" class="tag quiet">{{ shortSources[row.source ?? ''] }}</span>
    <span v-else-if="row.kind !== 'event' && !row.withheld && row.title" class="tag quiet kind">{{ row.kind_title }}</span>
    <span v-if="row.calls" class="tag quiet">{{ t('row.calls', { n: row.calls }) }}</span>
    <span v-if="row.helps" class="tag blue">{{ t('row.helps') }}</span>
    <template v-if="!row.closed">
      <CardTag v-if="row.card" :colour="row.card" :clock="row.clock" />
      <span v-if="row.urged" class="tag quiet">{{ t('list.urged') }}</span>
    </template>
    <BadgeTag v-if="notable(row.badge, alone)" :badge="row.badge" />
    <slot />
  </span>
</template>

<style scoped>
.title-cell { display: flex; gap: 5px; align-items: center; }
.name { min-width: 4em; overflow: hidden; color: inherit; font-weight: 600; text-decoration: none; text-overflow: ellipsis; }
a.name:hover { color: var(--brand); text-decoration: underline; }
.title-cell :deep(.tag) { flex: none; padding: 0 5px; font-size: 12px; line-height: 18px; }
@media print {
  .title-cell { flex-wrap: wrap; }
}
</style>
