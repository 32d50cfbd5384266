<script setup lang="ts">
// The notables who have not answered yet. Whoever asked can hand them their link.
import QrCode from '../../shared/QrCode.vue'
import type { RecordView } from '../../shared/types'
import CopyLink from './CopyLink.vue'
import { t } from './words'

defineProps<{ record: RecordView }>()
</script>

<template>
  <section v-for="(q, i) in record.portal?.questions" :key="q.link ?? i" class="card question">
    <h2>{{ t('awaited', { name: q.name }) }}</h2>
    <p class="soft small">{{ q.texted ? t('linkTexted', { state: q.texted }) : t('handLink') }}</p>
    <div v-if="q.link && q.qr" class="row">
      <QrCode :rows="q.qr" :label="t('scanToAnswer')" />
      <CopyLink :link="q.link" />
    </div>
  </section>
</template>

<style scoped>
svg { width: 140px; height: 140px; }
</style>
