<script setup lang="ts">
// Matters that the meeting speaks of: what it is, what was demanded, who answers for it, and how it stands.
import { ownersOf, subjectOf, type Matter } from './briefrows'
import WallPanel from './WallPanel.vue'

defineProps<{ title: string; note: string; items: Matter[] }>()
const colours: Record<string, string> = { bad: 'red', good: 'green' }
</script>

<template>
  <WallPanel :title="title" :note="note" class="list agenda">
    <ul>
      <li v-for="m in items" :key="m.id">
        <b class="typed subject">{{ subjectOf(m) }}</b>
        <span v-if="m.demand" class="typed demand">{{ m.demand }}</span>
        <span v-if="m.answer" class="typed demand answer">{{ m.answer }}</span>
        <p><span class="soft">{{ ownersOf(m) }}</span><em :class="colours[m.tone ?? '']">{{ m.state }}</em></p>
      </li>
    </ul>
  </WallPanel>
</template>
