<script setup lang="ts">
// Imports a hotline's tickets and sends its answers back. A dialog opens only for what needs a closer look.
import { computed, ref, toRef } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import { announce } from '../../forms/notice'
import ModalDialog from '../../kit/ModalDialog.vue'
import { useTask } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { importTickets, summary, ticketFiles, useOutbox } from './exchange'
import OutboxPanel from './OutboxPanel.vue'
import type { System } from './presets'
import TicketFiles from './TicketFiles.vue'
import { t } from './words'

const props = defineProps<{ system: System; named: boolean }>()
const emit = defineEmits<{ imported: [] }>()
const workbench = useWorkbench()
const { id, settings } = props.system
const byHand = !settings.address && !settings.folder
const { data: outbox, problem: unsent, busy, decide, workbook, load } = useOutbox(id, toRef(workbench, 'tick'))
const ready = computed(() => (outbox.value?.waiting ?? 0) - (outbox.value?.held ?? 0))
const details = ref<'import' | 'outbox'>()
const { busy: importing, problem: unimported, run } = useTask()

const upload = ([file]: File[]) => run(async () => {
  const batch = await importTickets(id, file).finally(() => emit('imported'))
  const unknownColumns = batch.unclear?.filter((d) => d.kind === 'column').length ?? 0
  if (batch.refused || batch.problem || batch.skipped || (batch.unclear?.length ?? 0) > unknownColumns) details.value = 'import'
  else announce(unknownColumns ? t('withUnknownColumns', { summary: summary(batch), n: unknownColumns }) : summary(batch))
})
async function download() {
  if (await workbook()) announce(t('downloaded', { name: settings.name }))
}
async function confirm(n: number) {
  if (await decide('handed_in')) announce(t('confirmed', { n, name: settings.name }))
}
function closeDetails() {
  details.value = undefined
  void load()
}
</script>

<template>
  <span class="row" role="group" :aria-label="settings.name">
    <b v-if="named">{{ settings.name }}</b>
    <span v-if="unsent || unimported" class="red small" role="alert">{{ unsent || unimported }}</span>
    <span v-if="settings.sends && !system.approved" class="amber small">▲ {{ t('needsConsent') }}</span>
    <template v-else-if="outbox">
      <button v-if="outbox.refused.length" type="button" class="btn danger" @click="details = 'outbox'">
        {{ t('answersRefused', { n: outbox.refused.length }) }}
      </button>
      <button v-if="byHand && ready" type="button" class="btn" :class="{ main: !outbox.in_file }" :disabled="busy" @click="download">
        {{ t('sendAnswers', { n: ready }) }}
      </button>
      <button v-else-if="outbox.waiting" type="button" class="btn" @click="details = 'outbox'">
        {{ t('answersUnsent', { n: outbox.waiting }) }}
      </button>
      <button v-if="ready && outbox.in_file" type="button" class="btn main" :disabled="busy" @click="confirm(outbox.in_file)">
        {{ t('handedIn', { n: outbox.in_file }) }}
      </button>
    </template>
    <FilePick :text="t(importing ? 'bringing' : 'bringFile')" :accept="ticketFiles" :disabled="importing" @pick="upload" />
    <ModalDialog v-if="details" :title="settings.name" wide @close="closeDetails">
      <TicketFiles v-if="details === 'import'" :id="id" :brings="false" :tick="0" />
      <OutboxPanel v-else :id="id" :by-hand="byHand" answers :tick="workbench.tick" />
    </ModalDialog>
  </span>
</template>
