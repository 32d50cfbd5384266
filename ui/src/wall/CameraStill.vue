<script setup lang="ts">
// One camera's still picture, fetched again every two seconds. A picture that cannot be renewed is taken away.
import { onBeforeUnmount, ref } from 'vue'
import { ApiError } from '../shared/api'
import { fetchStill } from '../shared/still'
import { t } from './i18n'

const props = defineProps<{ id: string; name: string; record: string }>()
const [every, patience] = [2000, 10_000]
const picture = ref('')
const problem = ref('')
let request = new AbortController()
let timer = 0
let gone = false

function show(next: string) {
  URL.revokeObjectURL(picture.value)
  picture.value = next
}
async function renew() {
  const began = performance.now()
  request = new AbortController()
  timer = window.setTimeout(() => request.abort(), patience)
  try {
    show(await fetchStill(`/wall/cameras/${props.id}?record=${props.record}`, request.signal))
    problem.value = ''
  } catch (e) {
    show('')
    problem.value = e instanceof ApiError && e.problem.code.startsWith('camera_') ? e.message : t('wall.camera.none')
  }
  window.clearTimeout(timer)
  if (gone) show('')
  else timer = window.setTimeout(renew, Math.max(0, every - (performance.now() - began)))
}
void renew()
onBeforeUnmount(() => {
  gone = true
  window.clearTimeout(timer)
  request.abort()
  show('')
})
</script>

<template>
  <figure class="still" :class="{ dark: !picture }">
    <img v-if="picture" :src="picture" :alt="t('wall.camera.picture', { name })">
    <figcaption>{{ name }} <span v-if="problem" class="amber">▲ {{ problem }}</span></figcaption>
  </figure>
</template>
