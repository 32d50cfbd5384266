<script setup lang="ts">
// The wordings of several matters in the form of one step. Each counts as seen once it has been scrolled into view.
import { computed, onBeforeUnmount, onMounted, ref } from 'vue'
import WordingBox from '../forms/wording/WordingBox.vue'
import { goes, type Worded } from './bulk'
import { t } from './words'

const props = defineProps<{ all: Worded[] }>()
const bare = computed(() => props.all.filter((one) => !goes(one)).length)
const list = ref<HTMLElement>()
const observer = new IntersectionObserver((entries) => {
  const texts = [...list.value!.querySelectorAll('textarea')]
  for (const entry of entries.filter((e) => e.isIntersecting)) props.all[texts.indexOf(entry.target as HTMLTextAreaElement)].see()
}, { threshold: 0.9 })
onMounted(() => list.value!.querySelectorAll('textarea').forEach((text) => observer.observe(text)))
onBeforeUnmount(() => observer.disconnect())
</script>

<template>
  <section class="pile" :aria-label="t('wordings')">
    <p class="count">
      <b>{{ t('wordings') }}</b> <span class="amber small" role="status">{{ bare ? `▲ ${t('willGoBare', { n: bare })}` : '' }}</span>
    </p>
    <div ref="list" class="pile">
      <WordingBox
        v-for="{ record, wording } in all" :id="`wording-${record.id}`" :key="record.id" :wording="wording" :rows="2"
        :title="record.number || record.heading"
      />
    </div>
  </section>
</template>

<style scoped>
.pile { gap: 6px; }
.count { position: sticky; top: -4px; z-index: 1; background: var(--card); }
</style>
