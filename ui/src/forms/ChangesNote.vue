<script setup lang="ts">
// What somebody else did meanwhile, before this person repeats or drops.
import { dateTime, t } from '../shared/i18n'
import type { TimelineEntry } from '../shared/types'

defineProps<{ changes: TimelineEntry[] }>()
</script>

<template>
  <section class="note changes" role="alert">
    <h2>{{ t('step.changed') }}</h2>
    <ul>
      <li v-for="c in changes" :key="c.op">
        <time>{{ dateTime(c.at) }}</time> {{ c.actor.organisation_name }} {{ c.actor.name }}{{ t('mark.colon') }}<b>{{ c.title }}</b>
        <span v-for="x in c.changed" :key="x.path" class="soft">
          {{ x.title }} {{ x.before?.text || x.before?.v }} → {{ x.after?.text || x.after?.v }}
        </span>
        <i v-if="c.note"> {{ c.note.v }}</i>
      </li>
    </ul>
    <p>{{ t('step.repeat') }}</p>
  </section>
</template>
