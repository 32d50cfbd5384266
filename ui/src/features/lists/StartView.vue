<script setup lang="ts">
// The first page of a new box: it takes the office's own sheets, and lists what else is needed.
import { ref } from 'vue'
import PageHead from '../../kit/PageHead.vue'
import FirstDay from '../../shared/admin/FirstDay.vue'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import MoveIn from './MoveIn.vue'
import { t } from './words'

const session = useSession()
const reference = useReference()
const brought = ref(0)
</script>

<template>
  <PageHead :hint="t(session.soleAdmin ? 'start.hint' : 'start.hintThree')" />
  <div class="start">
    <MoveIn bare @brought="brought++" />
    <p v-if="!session.onlyAdmin && reference.organisations.some((o) => o.level === 'village')" class="card row">
      <span class="grow">{{ t('start.ready') }}</span>
      <RouterLink class="btn main" to="/new">{{ t('start.call') }}</RouterLink>
    </p>
    <FirstDay :key="brought" page="start" />
  </div>
</template>

<style scoped>
.start { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
</style>
