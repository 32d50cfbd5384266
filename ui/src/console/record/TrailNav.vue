<script setup lang="ts">
// Leads back to the list from which a matter was opened, and to the matters before and after it there.
import { computed, onBeforeUnmount, onMounted } from 'vue'
import { useRouter, type HistoryState } from 'vue-router'
import { t } from '../../shared/conversation/words'
import { trail } from '../../shared/trail'
import { shortcutOf } from '../keys'

const props = defineProps<{ id: string }>()
const router = useRouter()
const at = computed(() => trail.value?.ids.indexOf(props.id) ?? -1)
const beside = (by: number) => (at.value < 0 ? undefined : trail.value!.ids[at.value + by])
const go = (by: number) => beside(by) && router.replace(`/r/${beside(by)}`)
function back() {
  const address = trail.value!.address.replace(/^\/app/, '') || '/'
  if (window.history.state?.back === address) return router.back()
  const { path, query } = router.resolve(address)
  return router.push({ path, query, state: { q: trail.value!.state.q } as HistoryState })
}
function onKey(e: KeyboardEvent) {
  const shortcut = document.querySelector('dialog[open], .step') ? null : shortcutOf(e)
  if (shortcut === 'next' || shortcut === 'previous') void go(shortcut === 'next' ? 1 : -1)
}
onMounted(() => window.addEventListener('keydown', onKey))
onBeforeUnmount(() => window.removeEventListener('keydown', onKey))
</script>

<template>
  <button v-if="at >= 0" type="button" class="btn link noprint" @click="back">‹ {{ trail!.title }}</button>
  <slot />
  <span v-if="at >= 0" class="trail noprint">
    <span class="soft num">{{ at + 1 }} / {{ trail!.ids.length }}</span>
    <button type="button" class="btn link" :aria-label="t('talk.previous')" :disabled="!beside(-1)" @click="go(-1)">↑</button>
    <button type="button" class="btn link" :aria-label="t('talk.next')" :disabled="!beside(1)" @click="go(1)">↓</button>
  </span>
</template>

<style scoped>
.btn.link { min-width: 24px; min-height: 24px; padding: 0 2px; background: none; }
</style>
