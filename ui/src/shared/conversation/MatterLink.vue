<script setup lang="ts">
// A link to a record in the console, which has a router, or on the phone, which has none.
import { getCurrentInstance } from 'vue'

defineProps<{ id: string }>()
const routerLink = getCurrentInstance()!.appContext.components.RouterLink
</script>

<template>
  <component :is="routerLink" v-if="routerLink" :to="`/r/${id}`"><slot /></component>
  <a v-else :href="`#r/${id}`"><slot /></a>
</template>
