<script setup lang="ts">
// The page for whoever takes over this minute.
import PageHead from '../../kit/PageHead.vue'
import NowBoard from './NowBoard.vue'
import { t } from './words'
</script>

<template>
  <PageHead :hint="t('now.hint')" />
  <NowBoard :href="(id) => `/app/r/${id}`" />
</template>
