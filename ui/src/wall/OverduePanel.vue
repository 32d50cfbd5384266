<script setup lang="ts">
import { serverNow } from '../shared/live'
import type { Section } from './feed'
import { t } from './i18n'
import WallPanel from './WallPanel.vue'
import { span, subject } from './text'

defineProps<{ section: Section }>()
</script>

<template>
  <WallPanel
    :title="t('wall.overdue.title')"
    :note="section.today.overdue ? t('wall.overdue.more', { n: section.today.overdue }) : ''"
    class="list overdue"
  >
    <ul>
      <li v-for="r in section.overdue" :key="r.id">
        <p><b>{{ subject(r) }}</b><span>{{ r.village_name }}</span></p>
        <p>
          <em class="red">● {{ t('wall.overdue.by', { span: span(serverNow - r.due_at) }) }}</em>
          <span class="soft">{{ r.holder_name }}</span>
        </p>
      </li>
    </ul>
  </WallPanel>
</template>
