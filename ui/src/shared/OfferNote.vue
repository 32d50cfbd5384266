<script setup lang="ts">
// To whom a matter is offered, and whether they have the offer: while their line is
// down only a telephone reaches them.
import { computed } from 'vue'
import { t } from './i18n'
import { useSession } from './stores/session'
import type { RecordView } from './types'

const props = defineProps<{ record: RecordView }>()
const ours = computed(() => props.record.custodian === useSession().session?.box.organisation)
</script>

<template>
  <span>
    ◆ {{ t('record.offered') }} {{ record.offered_to }}
    <template v-if="ours && record.badge.arrived"> · ✓ {{ t('offer.arrived') }}</template>
    <b v-else-if="ours" class="amber">
      · ▲ {{ t('offer.away') }}
      <a v-if="record.offered_phone" class="num" :href="`tel:${record.offered_phone}`">☎ {{ record.offered_phone }}</a>
    </b>
  </span>
</template>
