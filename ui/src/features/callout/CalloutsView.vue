<script setup lang="ts">
// The call-outs of the township, or those of one matter on its page.
import { ref } from 'vue'
import { api } from '../../shared/api'
import LoadState from '../../kit/LoadState.vue'
import { dateTime } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { lazy } from '../../shared/pending'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import CalloutCard from './CalloutCard.vue'
import { t } from './words'

const CalloutForm = lazy(() => import('./CalloutForm.vue'))
const props = defineProps<{ record?: string; village?: string; closed?: boolean; flood?: boolean }>()
const workbench = useWorkbench()
const halfMinutes = () => Math.floor(serverNow.value / 30_000) // somebody's time may be over with no change
const { data, problem, load } = useResource(() => api.get('/callouts', { query: { record: props.record } }), [
  () => props.record, () => workbench.tick, halfMinutes,
])
const calling = ref<'real' | 'drill'>()
</script>

<template>
  <p v-if="data?.waits && !closed" class="card amber noprint" role="status">▲ {{ t('later') }}</p>
  <div v-else-if="!closed || data?.rolls.length" class="pile">
    <p v-if="!record" class="soft">{{ t('hint') }}</p>
    <p v-if="!closed" class="row noprint">
      <button type="button" class="btn" :class="{ main: !record }" @click="calling = 'real'">{{ t('begin') }}</button>
      <button v-if="!record" type="button" class="btn" @click="calling = 'drill'">{{ t('beginDrill') }}</button>
    </p>
    <LoadState v-if="!data && (problem || !record)" :problem="problem" @retry="load" />
    <p v-else-if="!record && !data?.rolls.length" class="card soft">{{ t('none') }}</p>
    <section v-if="data?.strays" class="card pile strays" tabindex="0">
      <h2>{{ t('strays') }}</h2>
      <p v-for="(r, i) in data.strays" :key="i" class="wrap">
        <time class="soft">{{ dateTime(r.at) }}</time> <a class="num" :href="`tel:${r.phone}`">☎ {{ r.phone }}</a> {{ r.text }}
      </p>
    </section>
    <CalloutCard v-for="roll in data?.rolls" :key="roll.callouts[0].id" :roll="roll" :open="!!record && !closed" @changed="load" />
    <CalloutForm
      v-if="calling" :record="record" :village="village" :flood="flood" :drill="calling === 'drill'"
      @done="calling = undefined; load()" @close="calling = undefined"
    />
  </div>
</template>

<style scoped>
.strays { max-height: 30vh; overflow: auto; }
</style>
