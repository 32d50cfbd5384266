<script setup lang="ts">
// What a search says beside its hits: how it understood the words, and what it could not look at.
import { computed, ref } from 'vue'
import type { Schemas } from '../shared/behind'
import UnreadFiles from './UnreadFiles.vue'
import { t } from './words'

const props = defineProps<{ notes: Schemas['ListSearch'] }>()
const emit = defineEmits<{ search: [words: string] }>()
const files = computed(() => [
  props.notes.files_unread && t('files.unread', { n: props.notes.files_unread }),
  props.notes.files_waiting && t('files.waiting', { n: props.notes.files_waiting }),
].filter(Boolean).join(t('mark.comma')))
const listsFiles = ref(false)
</script>

<template>
  <div class="small amber">
    <button v-if="notes.instead" type="button" class="btn link" @click="emit('search', notes.instead)">
      {{ t('instead', { words: notes.instead }) }}
    </button>
    <p v-if="notes.alike">▲ {{ t('alike') }}</p>
    <p v-if="notes.also?.length" class="soft">{{ t('also', { words: notes.also.join(t('mark.and')) }) }}</p>
    <p v-if="notes.partial">▲ {{ t('partial') }}</p>
    <p v-if="notes.rebuilding">▲ {{ t('rebuilding', { n: notes.percent ?? 0 }) }}</p>
    <p v-else-if="notes.behind">▲ {{ t('behind') }}</p>
    <template v-if="files">
      <p>
        ▲ {{ t('files.unsearched', { files }) }}
        <button type="button" class="btn small link" :aria-expanded="listsFiles" @click="listsFiles = !listsFiles">
          {{ t('files.which') }}
        </button>
      </p>
      <UnreadFiles v-if="listsFiles" />
    </template>
  </div>
</template>
