<script setup lang="ts">
// The households that are still in a danger zone, and who was called, whatever else the wall shows.
import type { Snapshot } from './feed'
import { t } from './i18n'

defineProps<{ all: NonNullable<Snapshot['situation']> }>()
const answers = ['there', 'coming', 'cannot', 'silent'] as const
</script>

<template>
  <section class="running strip inside">
    <p class="grow"><b class="typed">▲ {{ all.households }}</b></p>
    <p v-if="answers.some((a) => all.turnout[a])" class="optional">
      <span>{{ t('wall.scene.called') }} {{ answers.map((a) => `${t(`wall.answer.${a}`)} ${all.turnout[a]}`).join(' · ') }}</span>
    </p>
  </section>
</template>
