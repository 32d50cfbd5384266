<script setup lang="ts">
// A token by which one box of a township comes in: text to copy or print,
// and the same as a QR code for a scanner.
import { computed, ref } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import { api, newKey } from '../../shared/api'
import { copyTextOf } from '../../shared/copy'
import { dateTime } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { CountyToken } from '../../shared/types'
import QrCode from '../../shared/QrCode.vue'
import { t } from './words'

const props = defineProps<{ inside: string[] }>()
const reference = useReference()
const organisation = ref('')
const fresh = ref<CountyToken | null>(null)
const copied = ref(false)
const { busy, problem, run } = useTask()
const townships = computed(() =>
  reference.orgChoices(['township']).map((c) => (props.inside.includes(c.value) ? { ...c, hint: t('county.inside') } : c)),
)

// A township that the county does not know yet is added here, so no list of divisions is needed.
const county = useSession().session!.box.organisation.slice(0, 6)
const unlisted = ref(false)
const adding = computed(() => unlisted.value || !townships.value.length)
const added = ref({ name: '', code: county })
const code = computed(() => added.value.code.normalize('NFKC'))
const ready = computed(() =>
  adding.value ? !!added.value.name && /^\d{9}$/.test(code.value) && code.value.startsWith(county) : !!organisation.value,
)
const namesake = computed(() =>
  reference.organisations.find((o) => o.level === 'township' && !o.closed && o.name === added.value.name))
async function addTownship() {
  const body = { name: added.value.name, code: code.value, level: 'township' as const, parent: county }
  organisation.value = (await api.post('/organisations', { body, key: newKey() })).code
  await reference.loadOrganisations()
  unlisted.value = false
  added.value = { name: '', code: county }
}

const invite = () => run(async () => {
  if (adding.value) await addTownship()
  fresh.value = await api.post('/county/tokens', { body: { organisation: organisation.value } })
  copied.value = false
  organisation.value = ''
})
const token = ref<HTMLElement>()
</script>

<template>
  <section class="card">
    <h2>{{ t('county.invite') }}</h2>
    <form class="row" @submit.prevent="invite">
      <template v-if="adding">
        <label class="field">{{ t('county.newName') }} <input v-model.trim="added.name" maxlength="60"></label>
        <label class="field">{{ t('county.newCode') }} <input v-model.trim="added.code" maxlength="9" inputmode="numeric"></label>
      </template>
      <ChoiceSelect
        v-else
        v-model="organisation"
        class="organisation"
        :choices="townships"
        :label="t('county.township')"
        :placeholder="t('county.township')"
      />
      <button type="submit" class="btn main" :disabled="!ready || busy">{{ t('county.give') }}</button>
      <button v-if="townships.length" type="button" class="btn link" @click="unlisted = !unlisted">
        {{ t(unlisted ? 'county.listed' : 'county.unlisted') }}
      </button>
    </form>
    <p v-if="adding" class="soft small">{{ t('county.newHint', { county }) }}</p>
    <p v-if="adding && namesake && !busy" class="amber" role="alert">
      ▲ {{ t('county.namesake', { name: namesake.name, code: namesake.code }) }}
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div v-if="fresh" class="given" role="status">
      <QrCode :rows="fresh.qr" :label="t('county.token')" class="qr" />
      <div>
        <p>{{ t('county.given', { name: reference.orgName(fresh.organisation), time: dateTime(fresh.expires) }) }}</p>
        <p ref="token" class="token num">{{ fresh.token }}</p>
        <p class="row">
          <button type="button" class="btn" @click="copied = copyTextOf(token!)">{{ t('county.copy') }}</button>
          <span v-if="copied" class="green">✓ {{ t('county.copied') }}</span>
        </p>
        <p class="soft small">{{ t('county.use') }}</p>
      </div>
    </div>
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
form.row { align-items: flex-end; }
form .field { margin: 0; }
.organisation { width: 280px; }
.given {
  display: grid; grid-template-columns: 200px minmax(0, 1fr); gap: 18px; align-items: start; margin-top: 14px;
  padding-top: 14px; border-top: 1px solid var(--line);
}
.given p { margin-bottom: 8px; }
.qr { width: 200px; }
.token { padding: 8px 12px; border-radius: 5px; background: var(--inset); font-size: 16px; overflow-wrap: anywhere; user-select: all; }
.error { margin-top: 10px; }
</style>
