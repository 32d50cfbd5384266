<script setup lang="ts">
// The emergency that is being dealt with: place, time, who leads, who does what by when, who is on the way.
import { inject } from 'vue'
import { serverNow } from '../shared/live'
import type { Snapshot } from './feed'
import { t } from './i18n'
import { feedKey } from './keys'
import WallPanel from './WallPanel.vue'
import { since, span, subject, when } from './text'

/** part: between bezels one picture has the head, and another the tasks. */
defineProps<{ part?: 'head' | 'tasks' }>()
const { data } = inject(feedKey)!

function stand(u: NonNullable<Snapshot['incident']>['units'][0]) {
  const left = (u.due_at ?? 0) - serverNow.value
  if (u.stage === 'done') return { shape: '✓', tone: 'green', far: t('wall.incident.done'), time: when(u.done_at!, serverNow.value) }
  const far = u.stage
  const late = !!u.due_at && left < 0
  return {
    shape: { there: '●', way: '➜', signed: '◐', told: '☎', desk: '◐', unsigned: '○' }[far],
    tone: { there: 'green', way: 'amber', signed: '', told: '', desk: '', unsigned: 'red' }[far],
    far: t(`wall.incident.${far}`),
    time: late ? t('wall.overdue.by', { span: span(-left) })
      : u.due_at ? t('wall.incident.until', { time: when(u.due_at, serverNow.value) }) : '',
    late,
  }
}
</script>

<template>
  <WallPanel class="list incident" :class="{ runs: data.incident }">
    <template v-if="data.incident">
      <div v-if="part !== 'tasks'" class="what">
        <p>
          <b>{{ data.incident.village_name || data.incident.holder_name }}</b>
          <time>{{ since('incident', serverNow - data.incident.at) }}</time>
        </p>
        <strong class="typed">{{ (!data.incident.cry && data.incident.title) || subject(data.incident) }}</strong>
        <span v-if="data.incident.cry && data.incident.title" class="typed">{{ data.incident.title }}</span>
        <span v-if="data.incident.place" class="typed">{{ data.incident.place }}</span>
      </div>
      <p v-if="part !== 'tasks'" class="facts">
        <span>{{ data.incident.response || data.incident.state_title }}</span>
        <span v-if="data.incident.tasks">{{ t('wall.incident.tasks', { done: data.incident.done, n: data.incident.tasks }) }}</span>
        <b>{{ t('wall.running.leads', { name: data.incident.leader || data.incident.holder_name }) }}</b>
      </p>
      <ul v-if="part !== 'head' && data.incident.units.length">
        <li v-for="(u, i) in data.incident.units.map((x) => ({ ...x, ...stand(x) }))" :key="i">
          <p>
            <i :class="u.tone">{{ u.shape }}</i><b class="typed">{{ u.task || u.name || t('wall.incident.noUnit') }}</b>
            <span :class="u.tone">{{ u.far }}</span>
          </p>
          <p class="soft">
            <span class="typed">{{ u.unsigned ? t('wall.incident.waits', { units: u.unsigned }) : u.task ? u.name : '' }}</span>
            <time :class="{ red: u.late }">{{ u.time }}</time>
          </p>
        </li>
      </ul>
      <ul v-else-if="part !== 'head'">
        <li v-for="s in data.incident.steps" :key="`${s.at} ${s.title}`">
          <p><b>{{ s.title }}</b><time>{{ when(s.at, serverNow) }}</time></p>
          <p class="soft"><span>{{ s.office }}</span></p>
        </li>
      </ul>
    </template>
    <p v-else-if="part !== 'tasks'" class="none">✓ {{ t('wall.incident.none') }}</p>
  </WallPanel>
</template>
