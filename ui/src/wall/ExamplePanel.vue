<script setup lang="ts">
// The model case that was issued last. Its paragraphs end in an ellipsis where the panel does.
import { computed, inject, useTemplateRef } from 'vue'
import { useBox } from './box'
import { unit } from './frame'
import { t } from './i18n'
import { feedKey } from './keys'
import { widthOf } from './signs'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const box = useBox(useTemplateRef('target'))
const example = computed(() => data.outlook!.example!)
const [leading, gap] = [1.45, 14]

/** fitted takes the largest text in which all fits, or else as many lines of the smallest as do. */
const fitted = computed(() => {
  const [width, height] = [box.value.width / unit.value, box.value.height / unit.value]
  const all = (['title', 'result', 'points'] as const).filter((part) => example.value[part])
    .map((part) => ({ part, label: part === 'title' ? '' : t(`wall.example.${part}`), text: example.value[part]! }))
  function at(size: number) {
    let left = height
    return all.map((p) => {
      const own = p.label ? size : size + 4
      const needs = Math.ceil(widthOf(`${p.label}  ${p.text}`, own) / (width - own))
      const lines = Math.max(0, Math.min(needs, Math.floor(left / (own * leading))))
      left -= lines * own * leading + gap
      return { ...p, size: own, lines, whole: lines === needs }
    })
  }
  return ([40, 36, 32, 30, 28].map(at).find((parts) => parts.every((p) => p.whole)) ?? at(26)).filter((p) => p.lines)
})
</script>

<template>
  <WallPanel :title="t('wall.example.title')" :note="example.type" class="example">
    <div ref="target" class="fill">
      <p v-for="p in fitted" :key="p.part" class="typed" :class="p.part" :style="{ '--size': p.size, '--lines': p.lines }">
        <b v-if="p.label">{{ p.label }}</b>{{ p.text }}
      </p>
    </div>
  </WallPanel>
</template>
