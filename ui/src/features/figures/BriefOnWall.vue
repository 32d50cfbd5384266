<script setup lang="ts">
// Releases the words of last week's brief for the command room's wall, and turns that wall to the meeting.
import { computed } from 'vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { hourMinute } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { t } from './words'

const props = defineProps<{ wall: Schemas['BriefOnWall'] }>()
const emit = defineEmits<{ changed: [] }>()
const { ownsDesk } = useSession()
const { data: displays, load } = useResource(async () => (ownsDesk ? (await api.get('/displays')).items : []))
const inRoom = computed(() => displays.value?.filter((d) => d.room) ?? [])
const { busy, problem, run } = useTask()

/** turn leaves alone a wall that shows an emergency or visitors. */
async function turn(from: string, to: 'normal' | 'meeting') {
  for (const { id } of inRoom.value.filter((d) => d.layout === from)) {
    await api.put('/displays/{id}/layout', { path: { id }, body: { layout: to } })
  }
}
const press = (act: () => Promise<void>) => run(async () => {
  await load()
  await act().finally(() => emit('changed'))
  await load()
})
const release = () => press(async () => {
  await api.put('/brief/wall', { body: { seen: props.wall.seen } })
  await turn('normal', 'meeting')
})
const withdraw = () => press(async () => {
  await api.del('/brief/wall')
  await turn('meeting', 'normal')
})
const begun = computed(() => props.wall.until || inRoom.value.some((d) => d.layout === 'meeting'))
</script>

<template>
  <p v-if="ownsDesk" class="row wall">
    <button v-if="!wall.until || wall.waiting" type="button" class="btn" :disabled="busy" @click="release">
      {{ t(wall.until ? 'brief.showNew' : 'brief.show') }}
    </button>
    <button v-if="begun" type="button" class="btn" :disabled="busy" @click="withdraw">{{ t('brief.endMeeting') }}</button>
    <span class="soft small grow">{{ wall.until ? t('brief.shownUntil', { time: hourMinute(wall.until) }) : t('brief.showHint') }}</span>
    <a href="/wall?layout=meeting" target="_blank" rel="noopener">{{ t('brief.openWall') }}</a>
    <span v-if="problem" class="error" role="alert">{{ problem }}</span>
  </p>
</template>

<style scoped>
.wall { padding-top: 10px; border-top: 1px solid var(--line); }
</style>
