<script setup lang="ts">
// The wall itself, small, with the page as it is being arranged.
import { computed, onBeforeUnmount, ref, watch } from 'vue'
import TabBar from '../../kit/TabBar.vue'
import type { WallLayouts } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ layout: string; page: WallLayouts['layouts'][0]['pages'][0] }>()
const shapes = { usual: [960, 540], broad: [1120, 315], tall: [405, 720] }
type Shape = keyof typeof shapes
const shape = ref<Shape>('usual')
const tabs = computed(() => (Object.keys(shapes) as Shape[]).map((id) => ({ id, text: t(`screen.shape.${id}`) })))
const frame = ref<HTMLIFrameElement>()
const tell = () => frame.value?.contentWindow?.postMessage({ id: props.page.id, panels: [...props.page.panels] }, location.origin)
watch(() => props.page, tell, { deep: true })
window.addEventListener('message', tell) // the wall says that it is ready
onBeforeUnmount(() => window.removeEventListener('message', tell))
</script>

<template>
  <div class="row">
    <TabBar :model-value="shape" :tabs="tabs" :label="t('screen.look')" @update:model-value="shape = $event as Shape" />
    <a :href="`/wall?layout=${layout}`" target="_blank" rel="noopener">{{ t('screen.open') }}</a>
  </div>
  <iframe
    ref="frame" :key="layout" :src="`/wall?layout=${layout}`" :title="t('screen.look')" :width="shapes[shape][0]" :height="shapes[shape][1]"
    tabindex="-1"
  />
</template>

<style scoped>
iframe { max-width: 100%; border: 0; border-radius: 6px; }
</style>
