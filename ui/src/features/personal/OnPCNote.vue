<script setup lang="ts">
// The console has its own dialog for a review, so only a phone shows this.
import { t } from './words'
</script>

<template>
  <p class="note">{{ t('onPC') }}</p>
</template>
