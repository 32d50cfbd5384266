<script setup lang="ts">
// What to do next on a page that is empty because the box is new: with a link for whoever may do it, and else who does.
import { computed } from 'vue'
import { t } from '../shared/i18n'
import { creatable } from '../shared/intake/kinds'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'

defineProps<{ matters?: boolean }>()
const session = useSession()
const reference = useReference()
const lacksVillages = computed(() => reference.organisations.every((o) => o.level !== 'village') &&
  reference.organisations.some((o) => o.code === session.session?.box.organisation && o.level === 'township'))
</script>

<template>
  <p v-if="lacksVillages" class="next">
    {{ t(session.has('system_admin') ? 'next.noVillages' : 'next.askForVillages') }}
    <RouterLink v-if="session.has('system_admin')" class="btn main" to="/start">{{ t('next.start') }}</RouterLink>
  </p>
  <p v-if="matters" class="next">
    {{ t(session.runsDesk ? 'next.calls' : 'next.fromDesk') }}
    <RouterLink v-if="creatable().length" class="btn" to="/new">{{ t('next.register') }}</RouterLink>
    <RouterLink v-if="session.ownsDesk" class="btn" to="/import">{{ t('next.import') }}</RouterLink>
  </p>
</template>

<style scoped>
.next { display: flex; flex-wrap: wrap; gap: 8px; align-items: center; justify-content: center; }
</style>
