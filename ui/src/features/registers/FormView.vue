<script setup lang="ts">
// A register of the township's own: begun as a copy of one that exists, and
// described in a form. The box writes the definition.
import { computed, ref, type Ref } from 'vue'
import CheckGroup from '../../kit/CheckGroup.vue'
import NumberInput from '../../kit/NumberInput.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, fieldErrors } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { say } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import type { Kind } from '../../shared/types'
import { optionText, useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import FieldLine from './FieldLine.vue'
import { t } from './words'

type Form = components['schemas']['RegisterForm']

const reference = useReference()
const session = useSession()
const all = computed(() =>
  reference.catalogue?.kinds.filter((k) => k.family === 'register' && (k.columns || k.id.includes('/'))) ?? [])
const own = (id: string) => id.startsWith(`${session.session?.box.organisation}/`)
const form = ref<Form>()
const text = ref('')
const done = ref('')
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()

const places = { menuNone: 0, menuFirst: 1, menuBehind: 4, menuLast: 9 }
const desk = ['duty_officer', 'leader'] // see to every register
const office = (role: string) => !role.endsWith('_admin') && role !== 'county_officer'
const roles = computed(() => reference.table('role').filter((r) => office(r.code)))

let register = ''
const basis = useBasis(form, (version) => api.get('/registers/form', { query: { register }, version }))

/** begin opens a register: to change it, or as the beginning of another one. */
const begin = (id: string, copy: boolean) => run(async () => {
  register = id
  const f = await basis.load()
  if (copy && f) form.value = { ...f, id: undefined, title: '', beside: f.beside || id }
  text.value = done.value = ''
  errors.value = {}
})
const put = (dry: boolean) => run(async () => {
  if (!form.value) return
  errors.value = {}
  try {
    const body = { form: form.value, dry }
    const send = (version?: Ref<string>) => api.post('/registers/form', { body, version })
    const replaces = form.value.id && !dry
    const made = await (replaces ? basis.save(send) : send())
    text.value = dry ? made.yaml : ''
    if (!made.adopted) return
    await reference.loadCatalogue()
    done.value = form.value.title
    form.value = undefined
  } catch (e) {
    errors.value = fieldErrors(e)
    throw e
  }
})
const retired = (k: Kind) => !k.steps.some((s) => s.effect === 'create' && s.roles.some((r) => r !== 'box'))
/** retire ends a register, or brings it back: its entries stay as they are. */
const retire = (k: Kind, ends: boolean) => run(async () => {
  const version = ref('')
  const f = await api.get('/registers/form', { query: { register: k.id }, version })
  await api.post('/registers/form', { body: { form: { ...f, retired: ends }, dry: false }, version })
  await reference.loadCatalogue()
})
function move(i: number, by: number) {
  const fields = form.value?.fields ?? []
  if (fields[i + by]) fields.splice(i + by, 0, ...fields.splice(i, 1))
}
</script>

<template>
  <PageHead :hint="t('formHint')" />
  <p v-if="done" class="card green" role="status">✓ {{ t('formDone', { title: done }) }}</p>
  <section v-if="!form" class="card">
    <ul class="all">
      <li v-for="k in all" :key="k.id">
        <span class="grow"><b>{{ say(k.title) }}</b> <small v-if="retired(k)" class="tag">{{ t('retired') }}</small></span>
        <template v-if="own(k.id)">
          <button v-if="!retired(k)" type="button" class="btn" @click="begin(k.id, false)">{{ t('change') }}</button>
          <button
            type="button"
            class="btn"
            :disabled="busy"
            :aria-label="`${t(retired(k) ? 'bringBack' : 'retire')}${t('mark.colon')}${say(k.title)}`"
            @click="retire(k, !retired(k))"
          >
            {{ t(retired(k) ? 'bringBack' : 'retire') }}
          </button>
        </template>
        <button type="button" class="btn" :aria-label="`${t('copy')}${t('mark.colon')}${say(k.title)}`" @click="begin(k.id, true)">
          ＋ {{ t('copy') }}
        </button>
      </li>
    </ul>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
  <form v-else class="card form" novalidate @submit.prevent="put(false)">
    <div class="row top">
      <label class="grow">
        {{ t('formTitle') }}
        <input id="r-title" v-model="form.title" class="input" :maxlength="30" :placeholder="t('formExample')" autocomplete="off">
      </label>
      <label>{{ t('formDays') }} <NumberInput id="r-days" v-model="form.days" :min="7" :max="1095" /></label>
      <label>
        {{ t('formBeside') }}
        <select v-model="form.beside" class="input">
          <option :value="undefined" />
          <option v-for="k in all.filter((x) => !own(x.id))" :key="k.id" :value="k.id">{{ say(k.title) }}</option>
        </select>
      </label>
      <label>
        {{ t('formMenu') }}
        <select id="r-menu" class="input" :value="form.menu ?? 0" @change="form.menu = Number(($event.target as HTMLSelectElement).value)">
          <option v-for="(place, name) in places" :key="name" :value="place">{{ t(name) }}</option>
        </select>
      </label>
    </div>
    <fieldset v-for="who in (['keepers', 'readers'] as const)" :key="who">
      <legend>{{ t(who) }}</legend>
      <CheckGroup
        v-model="form[who]" :choices="roles.map((r) => ({ value: r.code, text: optionText(r), disabled: desk.includes(r.code) }))"
      />
    </fieldset>
    <table class="data">
      <thead>
        <tr>
          <th scope="col">{{ t('fieldTitle') }}</th>
          <th scope="col">{{ t('fieldKind') }}</th>
          <th v-for="c in (['required', 'listed', 'unique'] as const)" :key="c" scope="col" :title="t(`${c}Hint`)">{{ t(c) }}</th>
          <th scope="col" />
        </tr>
      </thead>
      <FieldLine
        v-for="(f, i) in form.fields"
        :key="i"
        v-model="form.fields[i]"
        :no="i"
        :table="f.table ? say(reference.catalogue?.kinds.flatMap((k) => k.fields).find((x) => x.table === f.table)?.title) : ''"
        :problem="Object.entries(errors).find(([at]) => `${at}/`.startsWith(`form/fields/${i}/`))?.[1]"
        @move="(by) => move(i, by)"
        @remove="form.fields.splice(i, 1)"
      />
    </table>
    <p>
      <button id="r-more" type="button" class="btn" @click="form.fields.push({ title: '', kind: 'text', listed: true })">
        ＋ {{ t('fieldAdd') }}
      </button>
    </p>
    <p class="soft small">{{ t('formPeople') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy || !form.title.trim()">{{ t('formSave') }}</button>
      <button type="button" class="btn" :disabled="!form.title.trim()" @click="put(true)">{{ t('formText') }}</button>
      <button type="button" class="btn" @click="form = undefined">{{ t('formLeave') }}</button>
    </p>
    <details v-if="text" open>
      <summary>{{ t('formTextHint') }}</summary>
      <pre tabindex="0">{{ text }}</pre>
    </details>
  </form>
</template>

<style scoped>
.all { padding: 0; list-style: none; }
.all li { display: flex; gap: 8px; align-items: center; padding: 9px 0; border-top: 1px solid var(--line); }
.all li:first-child { border: 0; }
.form { display: grid; gap: 16px; }
.top { align-items: flex-end; gap: 16px; flex-wrap: wrap; }
.top label { display: grid; gap: 5px; min-width: 200px; }
fieldset { padding: 0; border: 0; }
legend { margin-bottom: 4px; font-weight: 600; }
pre { max-height: 50vh; padding: 12px; overflow: auto; border: 1px solid var(--line); background: var(--inset); font-size: 13px; }
.card + .card { margin-top: var(--gap); }
</style>
