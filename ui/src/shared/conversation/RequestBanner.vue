<script setup lang="ts">
// A request for more time, a pause, a hand-over or help: who asks and why, and the reader's answers.
import { computed } from 'vue'
import type { Key } from '../i18n'
import OfferNote from '../OfferNote.vue'
import type { Given } from '../step'
import type { Action, RecordView } from '../types'
import type { Request } from './requests'
import { t } from './words'

const props = defineProps<{ record: RecordView; request: Request }>()
const emit = defineEmits<{ take: [Action, Given] }>()
const grounds = computed(() => {
  const e = props.request.entry
  const words = [e?.inputs?.reason?.text, !e?.note?.hidden && e?.note?.v].filter(Boolean).join(t('mark.also'))
  return e && words && `${e.actor.organisation_name}${t('mark.colon')}${words}`
})
const possible = computed(() => props.request.answers.filter((x) => x.action.allowed))
const obstacle = computed(() => props.request.answers.find((x) => !x.action.allowed)?.action.why)
</script>

<template>
  <div class="row note request">
    <p class="text" role="status">
      <OfferNote v-if="request.effect === 'offer'" :record="record" />
      <b v-else-if="request.effect === 'assist'">◆ {{ t('record.helps', { who: record.holder_name }) }}</b>
      <b v-else>
        {{ t('record.asked') }} {{ t(request.effect === 'ask_extension' ? 'record.extension' : 'record.suspension') }}
        {{ request.limit ? t(`limit.${request.limit}` as Key) : '' }}
      </b>
      <span v-if="grounds" class="grounds">{{ grounds }}</span>
      <span v-if="obstacle" class="soft">{{ obstacle }}</span>
    </p>
    <button
      v-for="{ action, given, agrees } in possible" :key="action.title" type="button" class="btn noprint" :class="{ main: agrees }"
      @click="emit('take', action, given ?? {})"
    >
      {{ action.title }}
    </button>
  </div>
</template>

<style scoped>
.text { flex: 1 1 16em; min-width: 0; }
/* The history has the whole text. */
.grounds { display: -webkit-box; overflow: hidden; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow-wrap: anywhere; }
</style>
