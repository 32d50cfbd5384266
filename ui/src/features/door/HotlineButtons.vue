<script setup lang="ts">
// Imports a hotline's tickets and sends its answers back.
import { computed, ref, toRef } from 'vue'
import { announce } from '../../forms/notice'
import ModalDialog from '../../kit/ModalDialog.vue'
import { useWorkbench } from '../../shared/stores/workbench'
import { useOutbox } from './exchange'
import OutboxPanel from './OutboxPanel.vue'
import type { System } from './presets'
import TicketUpload from './TicketUpload.vue'
import { t } from './words'

const props = defineProps<{ system: System; named: boolean }>()
const emit = defineEmits<{ imported: [] }>()
const workbench = useWorkbench()
const { id, settings } = props.system
const byHand = !settings.address && !settings.folder
const { data: outbox, problem: unsent, busy, decide, workbook, load } = useOutbox(id, toRef(workbench, 'tick'))
const ready = computed(() => (outbox.value?.waiting ?? 0) - (outbox.value?.held ?? 0))
const details = ref(false)

async function download() {
  if (await workbook()) announce(t('downloaded', { name: settings.name }))
}
async function confirm(n: number) {
  if (await decide('handed_in')) announce(t('confirmed', { n, name: settings.name }))
}
function closeDetails() {
  details.value = false
  void load()
}
</script>

<template>
  <span class="row" role="group" :aria-label="settings.name">
    <b v-if="named">{{ settings.name }}</b>
    <span v-if="unsent" class="red small" role="alert">{{ unsent }}</span>
    <span v-if="settings.sends && !system.approved" class="amber small">▲ {{ t('needsConsent') }}</span>
    <template v-else-if="outbox">
      <button v-if="outbox.refused.length" type="button" class="btn danger" @click="details = true">
        {{ t('answersRefused', { n: outbox.refused.length }) }}
      </button>
      <button v-if="byHand && ready" type="button" class="btn" :class="{ main: !outbox.in_file }" :disabled="busy" @click="download">
        {{ t('sendAnswers', { n: ready }) }}
      </button>
      <button v-else-if="outbox.waiting" type="button" class="btn" @click="details = true">
        {{ t('answersUnsent', { n: outbox.waiting }) }}
      </button>
      <button v-if="ready && outbox.in_file" type="button" class="btn main" :disabled="busy" @click="confirm(outbox.in_file)">
        {{ t('handedIn', { n: outbox.in_file }) }}
      </button>
    </template>
    <TicketUpload :system="id" @imported="emit('imported')" />
    <ModalDialog v-if="details" :title="settings.name" wide @close="closeDetails">
      <OutboxPanel :id="id" :by-hand="byHand" answers :tick="workbench.tick" />
    </ModalDialog>
  </span>
</template>
