<script setup lang="ts">
// A page that serves phones too, with the title that the console gives it.
import { computed } from 'vue'
import type { Page } from '../shared/features'
import PageHead from '../kit/PageHead.vue'
import { lazy } from '../shared/pending'

const props = defineProps<{ page: Page }>()
const View = computed(() => lazy(props.page.view))
</script>

<template>
  <PageHead />
  <View />
</template>
