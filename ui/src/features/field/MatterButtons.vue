<script setup lang="ts">
// The three things that one does on the way: the next step, a call, the way there.
import ActionButton from '../../forms/ActionButton.vue'
import type { Steps } from '../../forms/useSteps'
import { useTask } from '../../shared/resource'
import type { Action, RecordView } from '../../shared/types'
import { call, hasWay, offersCall } from '../../shared/offline/matter'
import { t } from '../../shared/offline/words'

defineProps<{ record: RecordView; steps: Steps; next?: Action }>()
const { busy, problem, run } = useTask()
</script>

<template>
  <p class="buttons">
    <ActionButton v-if="next" class="next" :steps="steps" :action="next" main />
    <button v-if="offersCall(record)" type="button" class="btn" :disabled="busy" @click="run(() => call(record))">
      <span aria-hidden="true">☎</span> {{ t('call') }}
    </button>
    <a v-if="hasWay(record)" class="btn" :href="`#map/${record.id}`">➤ {{ t('way') }}</a>
  </p>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
</template>

<style scoped>
.buttons { position: relative; display: flex; flex-wrap: wrap; gap: 8px; }
.buttons:empty { display: none; }
.btn { flex: 1 1 auto; white-space: nowrap; }
.next { flex: 4 1 auto; }
</style>
