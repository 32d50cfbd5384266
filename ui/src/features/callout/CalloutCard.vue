<script setup lang="ts">
// Who was called to one emergency: each person once with their state and what was tried, and then its call-outs.
import { computed } from 'vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import { dateTime, hourMinute } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { stateOf } from './state'
import { t } from './words'

type S = components['schemas']
/** open: the matter goes on, so that answers still count after its call-outs. */
const props = defineProps<{ roll: S['CalloutRoll']; open?: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const marks = { there: '✓', coming: '➜', cannot: '✕', silent: '▲', unreached: '☎' }
const tones = { there: 'green', coming: 'blue', cannot: 'plain', silent: 'amber', unreached: 'red' }
const order = ['unreached', 'silent', 'coming', 'there', 'cannot']
const counted = ['there', 'coming', 'cannot', 'silent'] as const
const choices = { none: ['coming', 'cannot'], coming: ['there', 'cannot'], cannot: ['coming'], there: [] } as const
const choicesOf = (p: S['PersonState']) => (p.awaited && p.answer ? ['coming', 'there', 'cannot'] as const : choices[p.answer ?? 'none'])
const running = computed(() => props.roll.callouts.some((c) => c.running))
const only = computed(() => (props.roll.callouts.length === 1 ? props.roll.callouts[0] : undefined))
const called = computed(() => props.roll.people.map((p) => ({ ...p, state: stateOf(p) }))
  .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)))
const severalPlaces = computed(() => new Set(called.value.map((p) => p.village)).size > 1)
const unreached = computed(() => called.value.filter((p) => p.unreached).length)
const toTelephone = computed(() => called.value.filter((p) => p.telephone).length)
const replies = computed(() => props.roll.people.flatMap((p) => (p.replies ?? []).map((r) => ({ ...r, name: p.name })))
  .sort((a, b) => b.at - a.at))
/** tried says how each message stands; a closed page is no failure. */
function tried(p: S['PersonState']): string {
  const rang = p.tries.filter((x) => x.way === 'page' && !x.failed).map((x) => `${t('way.page')} ${hourMinute(x.at)}`)
  const sent = (p.messages ?? []).map((m) => [t(`way.${m.way}`), m.at && hourMinute(m.at), m.words, m.again && t('sentAgain')])
  return [...rang, ...sent.map((parts) => parts.filter(Boolean).join(' '))].join(' · ')
}
const { busy, problem, run } = useTask()
const act = (f: () => Promise<unknown>) => run(async () => {
  await f()
  emit('changed')
})
const note = (p: S['PersonState'], answer: 'coming' | 'there' | 'cannot') =>
  act(() => api.post('/callouts/{id}/answer', { path: { id: p.callout }, body: { who: p.id, answer } }))
const end = (id: string) => act(() => api.post('/callouts/{id}/end', { path: { id } }))
</script>

<template>
  <section class="card pile callout">
    <div class="row">
      <span v-if="only?.drill" class="tag blue">{{ t('drill') }}</span>
      <h2 class="grow wrap">{{ t('called') }} · {{ only ? only.title : t('everybody', { n: called.length }) }}</h2>
      <time v-if="only" class="soft">{{ dateTime(only.at) }}</time>
    </div>
    <div class="turnout">
      <p v-for="state in counted" :key="state" :class="roll.turnout[state] ? tones[state] : 'soft'">
        <b class="num">{{ roll.turnout[state] }}</b>{{ marks[state] }} {{ t(`answer.${state}`) }}
        <span v-if="state === 'silent' && unreached" class="red small">{{ t('ofThemUnreached', { n: unreached }) }}</span>
      </p>
    </div>
    <p v-if="toTelephone" class="note" role="status">☎ {{ t('toTelephone', { n: toTelephone }) }}</p>
    <p v-for="(r, i) in replies" :key="i" class="wrap">
      <span class="soft">{{ hourMinute(r.at) }} {{ t(r.late ? 'repliedLate' : 'replied', { name: r.name }) }}</span> <b>{{ r.text }}</b>
    </p>
    <details :open="running || open">
      <summary>{{ t('people') }}</summary>
      <p v-for="p in called" :key="p.id" class="row person">
        <b :class="tones[p.state]">{{ marks[p.state] }} {{ t(!p.answer && p.replies ? 'seeReply' : `answer.${p.state}`) }}</b>
        <span>{{ p.name }} <span class="soft small">{{ p.office }}</span></span>
        <span v-if="severalPlaces && p.village" class="tag plain">{{ t('calledTo', { village: p.village }) }}</span>
        <span class="grow soft small tried">{{ tried(p) }}</span>
        <span v-if="p.awaited && p.answer" class="tag amber">{{ t('awaited') }}</span>
        <span v-if="p.telephone" class="tag red">{{ t('noWay') }}</span>
        <template v-if="(running || open) && (p.awaited || !p.answer || p.answer === 'coming' || p.replies)">
          <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
          <button
            v-for="r in choicesOf(p)" :key="r" type="button" class="btn"
            :disabled="busy" :aria-label="`${t(`answer.${r}`)}: ${p.name}`" @click="note(p, r)"
          >
            {{ t(`answer.${r}`) }}
          </button>
        </template>
      </p>
    </details>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div v-for="c in roll.callouts" :key="c.id" class="pile person">
      <p v-if="!only" class="wrap">
        <time class="soft">{{ dateTime(c.at) }}</time> {{ c.title.startsWith(c.village ?? '') ? '' : c.village }} <b>{{ c.title }}</b>
        <span v-if="!c.running" class="tag plain">{{ t('ended') }}</span>
      </p>
      <p v-if="c.running && c.lacking.length" class="note" role="status">▲ {{ t('lacking', { units: c.lacking.join(t('mark.and')) }) }}</p>
      <p v-if="c.wordless" class="note">▲ {{ t('wordless') }}</p>
      <p v-if="c.next" class="soft wrap">{{ t('next', { names: c.next.join(t('mark.and')) }) }}</p>
      <p class="row">
        <button v-if="c.running" type="button" class="btn" :disabled="busy" @click="end(c.id)">{{ t('end') }}</button>
        <PrintButton :href="`/api/v1/callouts/${c.id}/paper`" :text="t(c.drill ? 'drillReport' : 'report')" />
      </p>
    </div>
  </section>
</template>

<style scoped>
.turnout { display: grid; grid-template-columns: repeat(4, 1fr); text-align: center; }
.turnout span { display: block; }
.turnout b { display: block; font-size: 30px; line-height: 1.2; }
.person { padding: 6px 0; border-top: 1px solid var(--line); }
.tried { flex-basis: 8em; }
summary { padding: 4px 0; color: var(--brand); cursor: pointer; }
</style>
