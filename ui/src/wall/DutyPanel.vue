<script setup lang="ts">
// Who is on duty: by name and telephone in their own room, masked elsewhere.
import { computed, inject } from 'vue'
import { t } from './i18n'
import { feedKey } from './keys'
import { crewOf, spaced } from './text'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const people = computed(() => (data.duty?.slot ? crewOf(data.duty) : []))
</script>

<template>
  <WallPanel :title="t('wall.duty.title')" class="duty">
    <template v-if="data.duty?.slot">
      <p class="shift soft">{{ data.duty.slot }} · {{ t(`wall.duty.state.${data.duty.state}`) }}</p>
      <p v-for="(p, i) in people" :key="i" class="person">
        <span class="soft">{{ t(p.leads ? 'wall.duty.leader' : 'wall.duty.staff') }}</span>
        <b>{{ p.name }}</b><em>{{ spaced(p.phone) }}</em>
      </p>
      <p v-if="!data.duty.staff.length" class="amber">▲ {{ t('wall.duty.uncovered') }}</p>
      <p v-if="data.duty.phone" class="person desk"><span class="soft">{{ t('wall.duty.desk') }}</span><em>{{ data.duty.phone }}</em></p>
    </template>
    <p v-else class="amber">▲ {{ t('wall.duty.none') }}</p>
  </WallPanel>
</template>
