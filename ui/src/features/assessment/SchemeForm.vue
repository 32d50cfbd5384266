<script setup lang="ts">
// Scheme, items, rules. What the box refuses stands at its rule, with the reason.
import { onMounted, ref, watch } from 'vue'
import { api, fieldErrors } from '../../shared/api'
import { DraftKeeper, drafts } from '../../shared/drafts'
import { useTask } from '../../shared/resource'
import ScaledInput from '../../shared/ScaledInput.vue'
import type { Schemas } from '../../shared/behind'
import { t } from './words'

type Scheme = Schemas['Scheme']
type Rule = Schemas['SchemeRule']

const props = defineProps<{ from: Schemas['SchemeInput']; list: Schemas['AssessmentList'] }>()
const emit = defineEmits<{ done: [id: string]; cancel: [] }>()
const scheme = ref<Scheme>(JSON.parse(JSON.stringify(props.from.scheme)))
const keeper = new DraftKeeper(props.from.version ? `scheme-${scheme.value.year}-${scheme.value.level}` : 'scheme', 'scheme')
onMounted(async () => {
  const kept = (await drafts('scheme')).find((d) => d.id === keeper.id)
  if (kept) scheme.value = kept.data as Scheme
})
watch(scheme, (s) => keeper.save(s), { deep: true })

const newRule = (): Rule => ({ key: 0, how: 'hand', target: 900, points: 100, cap: 0 })
const isRate = (r: Rule) => props.list.figures.some((f) => f.id === r.figure && f.rate)
function fit(r: Rule) {
  if (r.figure) r.how = isRate(r) ? 'short' : 'each'
  else r.how = 'hand'
}
const wrong = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const issue = () => run(async () => {
  const made = await api.post('/assessments', { body: { scheme: scheme.value, version: props.from.version } }).catch((e) => {
    wrong.value = fieldErrors(e)
    throw e
  })
  await keeper.forget()
  emit('done', made.id)
})
const cancel = () => run(() => keeper.forget().then(() => emit('cancel')))
</script>

<template>
  <form class="pile scheme" @submit.prevent="issue">
    <div class="card row">
      <label class="field name">{{ t('name') }}<input v-model="scheme.title" required maxlength="60"></label>
      <label class="field">{{ t('year') }}<input v-model.number="scheme.year" type="number" required :disabled="!!from.version"></label>
      <label class="field">
        {{ t('level') }}
        <select v-model="scheme.level" :disabled="!!from.version">
          <option v-for="l in (list.levels as Scheme['level'][])" :key="l" :value="l">{{ t(l) }}</option>
        </select>
      </label>
    </div>
    <section v-for="(item, i) in scheme.items" :key="i" class="card pile">
      <div class="row">
        <label class="field name"><b class="small">{{ t('item') }}</b><input v-model="item.title" required maxlength="60"></label>
        <ScaledInput v-model="item.full" :label="t('full')" :scale="100" />
        <button type="button" class="btn link" @click="scheme.items.splice(i, 1)">{{ t('remove') }}</button>
      </div>
      <p v-if="wrong[`items/${i}`]" class="error">{{ wrong[`items/${i}`] }}</p>
      <div v-for="(r, j) in item.rules" :key="j" class="row rule">
        <label class="field">
          <span class="small">{{ t('by') }}</span>
          <select v-model="r.figure" @change="fit(r)">
            <option v-for="f in list.figures" :key="f.id" :value="f.id">{{ f.title }}</option>
            <option :value="undefined">{{ t('points') }}</option>
          </select>
        </label>
        <label v-if="!r.figure" class="field name">
          <span class="small">{{ t('forWhat') }}</span><input v-model="r.title" required maxlength="60">
        </label>
        <template v-if="isRate(r)">
          <ScaledInput v-model="r.target" :label="t('target')" :scale="10" />
          <label class="field">
            <span class="small">{{ t('how') }}</span>
            <select v-model="r.how">
              <option value="short">{{ t('short') }}</option>
              <option value="threshold">{{ t('threshold') }}</option>
            </select>
          </label>
        </template>
        <ScaledInput v-if="r.figure" v-model="r.points" :label="isRate(r) ? t('takes') : t('each')" :scale="100" />
        <ScaledInput v-model="r.cap" :label="t('cap')" :scale="100" />
        <button type="button" class="btn link" @click="item.rules.splice(j, 1)">{{ t('remove') }}</button>
        <p v-if="wrong[`items/${i}/rules/${j}`]" class="error">{{ wrong[`items/${i}/rules/${j}`] }}</p>
      </div>
      <p><button type="button" class="btn link" @click="item.rules.push(newRule())">＋ {{ t('rule') }}</button></p>
    </section>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="button" class="btn" @click="scheme.items.push({ title: '', full: 1000, rules: [newRule()] })">＋ {{ t('item') }}</button>
      <b class="grow num">{{ t('full') }} {{ scheme.items.reduce((n, i) => n + i.full, 0) / 100 }}</b>
      <button type="button" class="btn" @click="cancel">{{ t('common.cancel') }}</button>
      <button type="submit" class="btn main" :disabled="busy">{{ t('issue') }}</button>
    </p>
  </form>
</template>

<style scoped>
.scheme { max-width: 980px; }
.row { align-items: flex-end; }
.name { flex: 1 1 200px; }
.rule { padding-left: 12px; border-left: 3px solid var(--line); }
.rule .error { width: 100%; }
</style>
