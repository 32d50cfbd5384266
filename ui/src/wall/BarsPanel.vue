<script setup lang="ts">
// A composition as bars with their names and numbers beside them: read
// directly, without a legend. What finds no room is summed up in the last.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useBox } from './box'
import { unit } from './frame'
import { t } from './i18n'
import WallPanel from './WallPanel.vue'

const props = defineProps<{ title: string; bars: { name: string; n: number }[]; ranking?: boolean }>()
const height = 66 // units of a row
const list = useTemplateRef<HTMLElement>('target')
const box = useBox(list)
/** lost counts the rows that give way because long names have made others higher. */
const lost = ref(0)
const room = computed(() => Math.max(1, Math.min(12, Math.floor(box.value.height / (height * unit.value))) - lost.value))
const shown = computed(() => {
  if (props.bars.length <= room.value || props.ranking) return props.bars.slice(0, room.value)
  const first = props.bars.filter((b) => b.name !== t('wall.types.other')).slice(0, room.value - 1)
  return [...first, { name: t('wall.types.other'), n: props.bars.reduce((sum, b) => sum + (first.includes(b) ? 0 : b.n), 0) }]
})
/** scale lets a few bars fill a tall panel. */
const scale = computed(() =>
  Math.max(1, Math.min(1.5, box.value.height / unit.value / props.bars.length / 90, box.value.width / unit.value / 340)))
const most = computed(() => Math.max(1, ...shown.value.map((b) => b.n)))
watch([box, () => JSON.stringify(props.bars)], () => { lost.value = 0 })
watch([box, shown], () => {
  if (room.value > 1 && list.value!.scrollHeight > list.value!.clientHeight + 1) lost.value++
}, { flush: 'post' })
</script>

<template>
  <WallPanel :title="title" :note="ranking && bars.length > room ? t('wall.places.of', { n: bars.length }) : ''" class="bars">
    <ul ref="target" :style="{ '--scale': scale }">
      <li v-for="b in shown" :key="b.name">
        <span>{{ b.name }}</span>
        <b>{{ b.n }}</b>
        <i :style="{ '--part': b.n / most }" />
      </li>
    </ul>
  </WallPanel>
</template>
