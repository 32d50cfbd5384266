<script setup lang="ts">
// The top of every page: what the page shows, the centre's name and emblem, and the time.
import { hourMinute } from '../shared/i18n'
import { serverNow } from '../shared/live'
import { t } from './i18n'
import { date, seconds, weekday } from './text'

defineProps<{ name: string; emblem?: string; page?: string; live: boolean }>()
</script>

<template>
  <header class="top strip">
    <div class="wing">
      <h2>{{ page }}</h2>
      <p class="chips optional"><slot /></p>
    </div>
    <h1><img v-if="emblem" :src="emblem" alt=""><span class="typed">{{ name }}</span></h1>
    <div class="wing">
      <p class="chips optional"><span v-if="live" class="chip green">● {{ t('wall.line.live') }}</span></p>
      <p class="clock">
        <span>{{ date(serverNow).slice(5) }} {{ weekday(serverNow) }}</span>
        <time class="hands" :datetime="seconds(serverNow)">{{ hourMinute(serverNow) }}</time>
      </p>
    </div>
  </header>
</template>
