<script setup lang="ts">
import { inject } from 'vue'
import { serverNow } from '../shared/live'
import { t } from './i18n'
import { feedKey } from './keys'
import { urgencyMark } from './palette'
import WallPanel from './WallPanel.vue'
import { subject, when } from './text'

defineProps<{ visitors: boolean }>()
const { data } = inject(feedKey)!
</script>

<template>
  <WallPanel :title="t('wall.live.title')" class="list live">
    <ul>
      <li v-for="e in data.live" :key="e.id" :data-record="e.id">
        <p><b>{{ subject(e) }}</b><time>{{ when(e.at, serverNow) }}</time></p>
        <p>
          <span v-if="e.village_name">{{ e.village_name }}</span>
          <em v-if="urgencyMark[e.urgency]" :class="urgencyMark[e.urgency].tone">
            {{ urgencyMark[e.urgency].shape }} {{ t(`wall.urgency.${e.urgency}`) }}
          </em>
          <span v-if="!visitors" class="soft">{{ e.state_title }}</span>
        </p>
      </li>
    </ul>
  </WallPanel>
</template>
