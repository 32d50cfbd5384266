<script setup lang="ts">
// The roster, and the forms for a new shift and for an absence.
import { ref } from 'vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import HandOverButton from '../../shared/succession/HandOverButton.vue'
import RosterPanel from './RosterPanel.vue'
import { t } from './words'

const session = useSession()
const workbench = useWorkbench()
const adding = ref(false)
const { data, problem, trace, load } = useResource(() => api.get('/duty/roster'), [() => workbench.tick])
function added() {
  adding.value = false
  void load()
}
</script>

<template>
  <PageHead>
    <HandOverButton v-if="session.ownsDesk && !session.session?.break_glass" away @done="load" />
    <button v-if="session.ownsDesk" type="button" class="btn main" @click="adding = true">＋ {{ t('duty.newShift') }}</button>
  </PageHead>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="pile">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <RosterPanel :shifts="data.items" :loads="data.loads ?? []" />
  </div>
  <EntryDialog v-if="adding" kind="shift" :title="t('duty.newShift')" @done="added" @close="adding = false" />
</template>
