<script setup lang="ts">
// A menu that only chooses the columns of a list.
import MenuButton from '../kit/MenuButton.vue'
import ColumnChoices from './ColumnChoices.vue'
import { t } from './words'

defineProps<{ columns: { id: string; title: string }[]; always: string }>()
const shown = defineModel<string[]>({ required: true })
</script>

<template>
  <MenuButton :text="t('columns')" stay><ColumnChoices v-model="shown" :columns="columns" :always="always" /></MenuButton>
</template>
