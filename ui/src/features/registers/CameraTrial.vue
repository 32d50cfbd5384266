<script setup lang="ts">
// Tries a camera's snapshot address before an emergency needs it.
import { onBeforeUnmount, ref } from 'vue'
import { useTask } from '../../shared/resource'
import { fetchStill } from '../../shared/still'
import { t } from './words'

const props = defineProps<{ id: string }>()
const picture = ref('')
const { busy, problem, run } = useTask()
function show(next: string) {
  URL.revokeObjectURL(picture.value)
  picture.value = next
}
const look = () => run(async () => {
  show('')
  show(await fetchStill(`/cameras/${props.id}/still`))
})
onBeforeUnmount(() => show(''))
</script>

<template>
  <section class="card pile">
    <p class="soft small">{{ t('stillHint') }}</p>
    <p><button type="button" class="btn" :disabled="busy" @click="look">{{ t('tryStill') }}</button></p>
    <img v-if="picture" :src="picture" :alt="t('still')">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
img { max-width: 100%; border-radius: 6px; }
</style>
