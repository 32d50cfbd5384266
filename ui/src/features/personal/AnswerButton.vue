<script setup lang="ts">
import PrintButton from '../../kit/PrintButton.vue'
import { t } from './words'

defineProps<{ id: string }>()
</script>

<template>
  <PrintButton :href="`/api/v1/data-requests/${id}/answer`" :text="t('answer')" />
</template>
