<script setup lang="ts" generic="Place extends string, Context">
// Draws what features contribute to one place of a page.
import type { Slot } from './slots'

defineProps<{ at: NoInfer<Place>; slots: Slot<Place, Context>[]; context: Context }>()
</script>

<template>
  <template v-for="(slot, i) in slots" :key="i">
    <component :is="slot.view" v-if="slot.at === at && (!slot.when || slot.when(context))" v-bind="slot.props?.(context)" />
  </template>
</template>
