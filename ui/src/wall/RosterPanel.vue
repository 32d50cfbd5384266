<script setup lang="ts">
// Who comes next.
import { computed, inject } from 'vue'
import { t } from './i18n'
import { feedKey } from './keys'
import WallPanel from './WallPanel.vue'
import { crewOf, weekday } from './text'

const { data } = inject(feedKey)!
/** nameOf leaves out the hours that a shift has in brackets. */
const nameOf = (slot = '') => slot.replace(/\s*[(\uff08].*$/, '')
const shifts = computed(() => (data.roster ?? []).filter((s) => s.start !== data.duty?.start).slice(0, 12))
</script>

<template>
  <WallPanel :title="t('wall.roster.title')" class="list roster">
    <ul>
      <li v-for="s in shifts" :key="s.start">
        <p>
          <b>{{ weekday(s.start) }} {{ nameOf(s.slot) }}</b>
          <span v-if="!s.staff.length" class="amber">▲ {{ t('wall.duty.uncovered') }}</span>
          <span v-else class="soft">{{ crewOf(s).map((p) => p.name).join(t('mark.and')) }}</span>
        </p>
      </li>
    </ul>
  </WallPanel>
</template>
