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
const marks = { there: '✓', coming: '➜', cannot: '✕', silent: '▲' }
const tones = { there: 'green', coming: 'blue', cannot: 'plain', silent: 'amber' }
const order = ['silent', 'coming', 'there', 'cannot']
const called = computed(() => props.callout.people.filter((p) => p.called_at || p.answer)
  .map((p) => ({ ...p, state: p.answer ?? 'silent' as const })).sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)))
const next = computed(() => props.callout.people.filter((p) => !p.called_at && !p.answer).map((p) => p.name))
/** tried says what got through and what did not; a closed page is no failure. */
function tried(p: S['Called']): string {
  const last = new Map(p.tries.filter((x) => x.way !== 'page' || !x.failed).map((x) => [x.way, x]))
  const said = [...last.values()].map((x) => `${t(`way.${x.way}`)} ${x.failed ? t('lost') : hourMinute(x.at)}`)
  return said.join(' · ') || (p.answer ? '' : t(p.ways.length ? 'sending' : 'noWay'))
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
      <p v-for="(mark, state) in marks" :key="state" :class="callout.turnout[state] ? tones[state] : 'soft'">
        <b class="num">{{ callout.turnout[state] }}</b>{{ mark }} {{ t(`answer.${state}`) }}
      </p>
    </div>
    <p v-if="callout.running && callout.lacking.length" class="note" role="status">
      ▲ {{ t('lacking', { units: callout.lacking.join(t('mark.and')) }) }}
    </p>
    <details :open="callout.running">
      <summary>{{ t('people') }}</summary>
      <p v-for="p in called" :key="p.id" class="row person">
        <b :class="tones[p.state]">{{ marks[p.state] }} {{ t(`answer.${p.state}`) }}</b>
        <span>{{ p.name }} <span class="soft small">{{ p.office }}</span></span>
        <span class="grow soft small tried">{{ tried(p) }}</span>
        <template v-if="callout.running && (!p.answer || p.answer === 'coming')">
          <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">☎ {{ p.phone }}</a>
          <button
            v-for="r in p.answer ? (['there'] as const) : (['coming', 'cannot'] as const)" :key="r" type="button" class="btn"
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
.turnout { display: grid; grid-template-columns: repeat(4, 1fr); text-align: center; }
.turnout b { display: block; font-size: 30px; line-height: 1.2; }
.person { padding: 6px 0; border-top: 1px solid var(--line); }
.tried { flex-basis: 8em; }
summary { padding: 4px 0; color: var(--brand); cursor: pointer; }
</style>
