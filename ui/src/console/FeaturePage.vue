<script setup lang="ts">
// A page that serves phones too, with the title that the console gives it.
import { computed, defineAsyncComponent } from 'vue'
import type { Page } from '../shared/features'
import PageHead from '../kit/PageHead.vue'

const props = defineProps<{ page: Page }>()
const View = computed(() => defineAsyncComponent(props.page.view))
</script>

<template>
  <PageHead />
  <View />
</template>
