<script setup lang="ts">
// A token by which one box of a township comes in: text to copy or print,
// and the same as a QR code for a scanner.
import { computed, ref } from 'vue'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import { api } from '../../shared/api'
import { copyTextOf } from '../../shared/copy'
import { dateTime } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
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

const invite = () => run(async () => {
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
      <ChoiceSelect
        v-model="organisation"
        class="organisation"
        :choices="townships"
        :label="t('county.township')"
        :placeholder="t('county.township')"
      />
      <button type="submit" class="btn main" :disabled="!organisation || busy">{{ t('county.give') }}</button>
    </form>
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
