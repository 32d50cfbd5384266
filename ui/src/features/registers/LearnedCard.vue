<script setup lang="ts">
// The likely types and units of a report, each with the closed matters that speak for it.
import { computed } from 'vue'
import type { Schemas } from '../../shared/behind'
import { t } from './words'

/** `type` is the one that the report has. With `choose` the types are buttons, and `firstKey` is the digit of the first. */
const props = defineProps<{
  learned: Schemas['Learned']
  type?: string
  units: boolean
  firstKey?: number
  href: (id: string) => string
  choose?: (type: string) => unknown
}>()
const groups = computed(() => [
  { ...props.learned.types, title: t('likelyTypes'), choose: props.choose },
  ...(props.units ? [{ ...props.learned.units, title: t('likelyUnits'), choose: undefined }] : []),
].filter((group) => group.choices.length))
const keyOf = (index: number) => (props.firstKey ? `Alt+${props.firstKey + index}` : undefined)
</script>

<template>
  <section v-if="groups.length" class="learned" :aria-label="t('learned')">
    <h2>{{ t('learned') }}</h2>
    <div v-for="group in groups" :key="group.title" role="group" :aria-label="group.title">
      <h3 class="soft">{{ group.title }}</h3>
      <ul>
        <li v-for="(choice, i) in group.choices" :key="choice.value">
          <button
            v-if="group.choose" type="button" class="btn small" :aria-pressed="choice.value === type" :aria-keyshortcuts="keyOf(i)"
            @click="group.choose(choice.value)"
          >
            <span v-if="choice.value === type" aria-hidden="true">✓</span> {{ choice.text }}
            <kbd v-if="firstKey" aria-hidden="true">{{ keyOf(i) }}</kbd>
          </button>
          <b v-else>{{ choice.text }}</b>
          <a v-for="past in choice.cases" :key="past.id" :href="href(past.id)" :title="past.number">{{ past.title }}</a>
        </li>
      </ul>
    </div>
    <p class="soft small">{{ t('learnedFrom', { n: learned.matters }) }}</p>
  </section>
</template>

<style scoped>
.learned, ul { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
h3 { margin: 0; font-size: 14px; font-weight: 400; }
ul { margin: 4px 0; padding: 0; list-style: none; }
a {
  display: block; padding-left: 12px; font-size: 14px; line-height: 24px;
  overflow: hidden; text-overflow: ellipsis; white-space: nowrap;
}
@media (hover: none) {
  kbd { display: none; }
  a { line-height: 44px; }
}
</style>
