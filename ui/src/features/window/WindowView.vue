<script setup lang="ts">
// Where the public meets the office: whether it is reached, and the codes that lead there.
import { computed, onBeforeUnmount, ref } from 'vue'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { dateTime } from '../../shared/i18n'
import QrCode from '../../shared/QrCode.vue'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import StickCard from './StickCard.vue'
import { t } from './words'

const session = useSession()
const { data, problem, load } = useResource(() => api.get('/window'))
const codes = useResource(() => api.get('/window/codes'))
const { busy, problem: refused, run } = useTask()
const invitation = ref('')
const apart = ref(false)
const open = ref(false)
const ending = ref(false)
const manages = computed(() => session.has('system_admin'))
const state = computed(() => {
  if (data.value?.apart) return { tone: 'green', text: t('stick') }
  if (data.value?.fault) return { tone: 'red', text: data.value.fault }
  return data.value?.heard ? { tone: 'green', text: t('good') } : { tone: 'soft', text: t('waiting') }
})

const connect = () => run(async () => {
  data.value = await api.put('/window', { body: { invitation: invitation.value, apart: apart.value } })
  await codes.load()
  invitation.value = ''
  open.value = false
})
const end = () => run(async () => {
  data.value = await api.del('/window')
  ending.value = false
})
const saw = () => run(async () => { data.value = await api.post('/window/gaps') })

const looking = setInterval(() => { if (!document.hidden && !busy.value) void load() }, 10_000)
onBeforeUnmount(() => clearInterval(looking))
</script>

<template>
  <PageHead class="noprint" />
  <p v-if="!data" class="card soft" :aria-busy="!problem">
    {{ problem || t('common.loading') }}
    <button v-if="problem" type="button" class="btn" @click="load">{{ t('common.retry') }}</button>
  </p>
  <div v-else class="window">
    <section class="card noprint">
      <CountySetting v-if="manages" of="/window" :after="`${data.paired} ${data.address}`" @applies="load(), codes.load()" />
      <template v-if="data.paired">
        <p class="row">
          <a :href="data.public" target="_blank" rel="noopener noreferrer" class="grow">{{ data.public }}</a>
          <span class="tag" :class="state.tone">{{ state.text }}</span>
        </p>
        <p v-if="data.heard" class="soft small num">{{ t('heard', { time: dateTime(data.heard) }) }}</p>
        <p v-if="data.ahead" class="error">{{ t('ahead', { minutes: Math.round(data.ahead / 60_000) }) }}</p>
        <p v-if="data.gaps" class="error">
          {{ t('gaps', { gaps: data.gaps }) }}
          <button v-if="manages" type="button" class="btn" @click="saw">{{ t('saw') }}</button>
        </p>
      </template>
      <template v-else>
        <h2>{{ t('none') }}</h2>
        <p class="soft">{{ t('what') }}</p>
        <p v-if="!manages" class="soft">{{ t('ask') }}</p>
      </template>
      <form v-if="manages && (open || !data.paired)" @submit.prevent="connect">
        <p class="soft">{{ t('how') }}</p>
        <div class="field">
          <label for="invitation">{{ t('invitation') }}</label>
          <textarea id="invitation" v-model="invitation" rows="4" required maxlength="2000" spellcheck="false" />
        </div>
        <label class="row"><input v-model="apart" type="checkbox"> {{ t('apart') }}</label>
        <p><button type="submit" class="btn main" :disabled="busy">{{ t('connect') }}</button></p>
      </form>
      <p v-else-if="manages" class="row">
        <button type="button" class="btn" @click="open = true">{{ t('change') }}</button>
        <button v-if="!ending" type="button" class="btn danger" @click="ending = true">{{ t('end') }}</button>
        <template v-else>
          <span>{{ t('ended') }}</span>
          <button type="button" class="btn danger" :disabled="busy" @click="end">{{ t('sure') }}</button>
        </template>
      </p>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    </section>
    <StickCard v-if="data.apart" class="noprint" />
    <section v-if="codes.data.value?.items.length" class="card codes">
      <div class="row noprint">
        <div class="grow">
          <h2>{{ t('codes') }}</h2>
          <p class="soft">{{ t('post') }}</p>
        </div>
        <PrintButton :text="t('print')" />
      </div>
      <ul>
        <li v-for="c in codes.data.value.items" :key="c.url">
          <QrCode :rows="c.qr" :label="c.url" />
          <b>{{ c.name }}</b>
          <span class="soft small">{{ t('scan') }}</span>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.window, form { display: grid; gap: var(--gap); }
section.noprint { display: grid; gap: 10px; max-width: 760px; }
textarea { width: 100%; font-family: monospace; }
ul {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(150px, 1fr)); gap: 18px; margin-top: 14px; padding: 0;
  list-style: none;
}
li { display: grid; justify-items: center; text-align: center; break-inside: avoid; }
li :deep(svg) { width: 100%; max-width: 190px; }
@media print {
  ul { grid-template-columns: repeat(3, 1fr); gap: 12mm 8mm; }
}
</style>
