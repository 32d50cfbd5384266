<script setup lang="ts">
// What people seldom do with a list. Its views and its columns unfold inside the menu.
import { ref } from 'vue'
import MenuButton from '../kit/MenuButton.vue'
import { t } from './words'

const slots = defineSlots<{ default(): unknown; views(): unknown; columns?(): unknown }>()
const parts = ['views', 'columns'] as const
const unfolded = ref('')
</script>

<template>
  <MenuButton :text="t('menu')" class="list-menu">
    <slot />
    <template v-for="part in parts.filter((name) => slots[name])" :key="part">
      <button type="button" class="part" :aria-expanded="unfolded === part" @click.stop="unfolded = unfolded === part ? '' : part">
        {{ t(part) }} <span aria-hidden="true">{{ unfolded === part ? '▾' : '▸' }}</span>
      </button>
      <slot v-if="unfolded === part" :name="part" />
    </template>
  </MenuButton>
</template>

<style scoped>
.list-menu { margin-left: auto; }
.part { display: flex; justify-content: space-between; min-width: 12em; }
.list-menu :deep(.part ~ :not(.part)) { margin-left: 12px; }
</style>
