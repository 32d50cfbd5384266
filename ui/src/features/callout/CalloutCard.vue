<script setup lang="ts">
// One call-out: how many are coming, there and cannot, and for each person what was tried.
import { computed } from 'vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import { dateTime, hourMinute } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { t } from './words'

type S = components['schemas']
const props = defineProps<{ callout: S['Callout'] }>()
const emit = defineEmits<{ changed: [] }>()
const marks = { there: '✓', coming: '➜', cannot: '✕', silent: '▲', unreached: '☎' }
const tones = { there: 'green', coming: 'blue', cannot: 'plain', silent: 'amber', unreached: 'red' }
const order = ['unreached', 'silent', 'coming', 'there', 'cannot']
const choices = { none: ['coming', 'cannot'], coming: ['there', 'cannot'], cannot: ['coming'], there: [] } as const
const called = computed(() => props.callout.people.filter((p) => p.called_at || p.answer)
  .map((p) => ({ ...p, state: p.answer ?? (p.unreached ? 'unreached' as const : 'silent' as const) }))
  .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)))
const next = computed(() => props.callout.people.filter((p) => !p.called_at && !p.answer).map((p) => p.name))
const count = (state: string) => called.value.filter((p) => p.state === state).length
const toTelephone = computed(() => called.value.filter((p) => p.telephone).length)
const replies = computed(() => props.callout.people.flatMap((p) => (p.replies ?? []).map((r) => ({ ...r, name: p.name })))
  .sort((a, b) => b.at - a.at))
/** tried says how each message stands; a closed page is no failure. */
function tried(p: S['Called']): string {
  const rang = p.tries.filter((x) => x.way === 'page' && !x.failed).map((x) => `${t('way.page')} ${hourMinute(x.at)}`)
  const sent = (p.messages ?? []).map((m) => [t(`way.${m.way}`), m.at && hourMinute(m.at), m.words, m.again && t('sentAgain')])
  return [...rang, ...sent.map((parts) => parts.filter(Boolean).join(' '))].join(' · ')
}
const { busy, problem, run } = useTask()
const act = (f: (path: { id: string }) => Promise<unknown>) => run(async () => {
  await f({ id: props.callout.id })
  emit('changed')
})
const note = (who: string, answer: 'coming' | 'there' | 'cannot') =>
  act((path) => api.post('/callouts/{id}/answer', { path, body: { who, answer } }))
const end = () => act((path) => api.post('/callouts/{id}/end', { path }))
</script>

<template>
  <section class="card pile callout">
    <div class="row">
      <span v-if="callout.drill" class="tag blue">{{ t('drill') }}</span>
      <h2 class="grow wrap">{{ t('called') }} · {{ callout.title }}</h2>
      <time class="soft">{{ dateTime(callout.at) }}</time>
    </div>
    <div class="turnout">
      <p v-for="(mark, state) in marks" :key="state" :class="count(state) ? tones[state] : 'soft'">
        <b class="num">{{ count(state) }}</b>{{ mark }} {{ t(`answer.${state}`) }}
      </p>
    </div>
    <p v-if="callout.running && callout.lacking.length" class="note" role="status">
      ▲ {{ t('lacking', { units: callout.lacking.join(t('mark.and')) }) }}
    </p>
    <p v-if="toTelephone" class="note" role="status">☎ {{ t('toTelephone', { n: toTelephone }) }}</p>
    <p v-if="callout.wordless" class="note">▲ {{ t('wordless') }}</p>
    <p v-for="(r, i) in replies" :key="i" class="wrap">
      <span class="soft">{{ hourMinute(r.at) }} {{ t(r.late ? 'repliedLate' : 'replied', { name: r.name }) }}</span> <b>{{ r.text }}</b>
    </p>
    <details :open="callout.running">
      <summary>{{ t('people') }}</summary>
      <p v-for="p in called" :key="p.id" class="row person">
        <b :class="tones[p.state]">{{ marks[p.state] }} {{ t(!p.answer && p.replies ? 'seeReply' : `answer.${p.state}`) }}</b>
        <span>{{ p.name }} <span class="soft small">{{ p.office }}</span></span>
        <span class="grow soft small tried">{{ tried(p) }}</span>
        <span v-if="p.telephone" class="tag red">{{ t('noWay') }}</span>
        <template v-if="callout.running && (!p.answer || p.answer === 'coming' || p.replies)">
          <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
          <button
            v-for="r in choices[p.answer ?? 'none']" :key="r" type="button" class="btn"
            :disabled="busy" :aria-label="`${t(`answer.${r}`)}: ${p.name}`" @click="note(p.id, r)"
          >
            {{ t(`answer.${r}`) }}
          </button>
        </template>
      </p>
      <p v-if="callout.running && next.length" class="soft wrap person">{{ t('next', { names: next.join(t('mark.and')) }) }}</p>
    </details>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button v-if="callout.running" type="button" class="btn" :disabled="busy" @click="end">{{ t('end') }}</button>
      <PrintButton :href="`/api/v1/callouts/${callout.id}/paper`" :text="t(callout.drill ? 'drillReport' : 'report')" />
    </p>
  </section>
</template>

<style scoped>
.turnout { display: grid; grid-template-columns: repeat(5, 1fr); text-align: center; }
.turnout b { display: block; font-size: 30px; line-height: 1.2; }
.person { padding: 6px 0; border-top: 1px solid var(--line); }
.tried { flex-basis: 8em; }
summary { padding: 4px 0; color: var(--brand); cursor: pointer; }
</style>
