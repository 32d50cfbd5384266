<script setup lang="ts">
// When and where a training is, and its material. Files are on the page of its plan.
import { dateTime } from '../../shared/i18n'
import type { components } from '../../shared/schema'
import { t } from './words'

defineProps<{ training: components['schemas']['TrainingSession']; href: string }>()
</script>

<template>
  <p v-if="training.starts_at || training.place" class="wrap">
    <b v-if="training.starts_at" class="num">{{ dateTime(training.starts_at) }}</b> {{ training.place }}
  </p>
  <p v-if="training.material" class="wrap">{{ t('material') }}{{ t('mark.colon') }}{{ training.material }}</p>
  <p v-if="training.files"><a :href="href">{{ t('files', { n: training.files }) }}</a></p>
</template>
