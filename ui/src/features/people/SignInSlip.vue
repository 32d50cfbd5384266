<script setup lang="ts">
// The slip that a colleague gets with a first password. Its QR code holds the phone's address only.
import { onMounted, ref } from 'vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import { copyTextOf } from '../../shared/copy'
import QrCode from '../../shared/QrCode.vue'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Account } from '../../shared/types'
import { t } from './words'

defineProps<{ account: Account }>()
const emit = defineEmits<{ close: [] }>()
const box = useSession().session!.box
// At the box's own screen, the browser's address leads nowhere for a phone, so the slip asks for the right one.
const loopback = /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)
const origin = ref((loopback && localStorage.getItem('slip-origin')) || location.origin)
const { data: address, problem } = useResource(() => api.get('/accounts/address', { query: { origin: origin.value } }), [origin])
const remember = () => localStorage.setItem('slip-origin', origin.value)

const root = ref<HTMLElement>()
const facts = ref<HTMLElement>()
const copied = ref<boolean>()
onMounted(() => root.value?.focus())
</script>

<template>
  <section ref="root" class="card slip pile" tabindex="-1" :aria-label="t('slip.title', { box: box.organisation_name })">
    <div class="sheet">
      <div ref="facts" class="facts">
        <h2>{{ t('slip.title', { box: box.organisation_name }) }}</h2>
        <p><span class="soft">{{ t('sign.name') }}{{ t('mark.colon') }}</span><b>{{ account.name }}</b></p>
        <p>
          <span class="soft">{{ t('admin.role') }}{{ t('mark.colon') }}</span>
          {{ account.grants.map((g) => `${g.organisation_name} ${g.role_title}`).join(t('mark.and')) }}
        </p>
        <p>
          <span class="soft">{{ t('sign.user') }}{{ t('mark.colon') }}</span><b class="code">{{ account.sign_in ?? account.username }}</b>
        </p>
        <p><span class="soft">{{ t('slip.password') }}{{ t('mark.colon') }}</span><b class="code">{{ account.initial_password }}</b></p>
        <template v-if="address">
          <p><span class="soft">{{ t('slip.console') }}{{ t('mark.colon') }}</span>{{ address.console }}</p>
          <p><span class="soft">{{ t('slip.phone') }}{{ t('mark.colon') }}</span>{{ address.phone }}</p>
        </template>
        <p class="small">{{ t('slip.first') }}</p>
      </div>
      <figure v-if="address">
        <QrCode :rows="address.qr" :label="address.phone" />
        <figcaption class="small">{{ t('slip.scan') }}</figcaption>
      </figure>
    </div>
    <div class="pile noprint">
      <label v-if="loopback" class="field small">
        {{ t('slip.loopback') }}
        <input v-model.lazy="origin" type="url" maxlength="200" @change="remember">
      </label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <p class="row">
        <PrintButton main />
        <button type="button" class="btn" @click="copied = copyTextOf(facts!)">{{ t('slip.copy') }}</button>
        <button type="button" class="btn" @click="emit('close')">{{ t('slip.done') }}</button>
        <span role="status" class="small" :class="copied ? 'green' : 'amber'">
          {{ copied === undefined ? t('slip.once') : t(copied ? 'slip.copied' : 'slip.notCopied') }}
        </span>
      </p>
    </div>
  </section>
</template>

<style scoped>
.slip { max-width: 720px; }
.sheet { display: flex; flex-wrap: wrap; gap: 16px; padding: 16px; border: 1px dashed var(--edge); }
.facts { flex: 1 1 300px; min-width: 0; overflow-wrap: anywhere; }
.facts p { margin-top: 4px; }
.code { font: 700 20px/1.4 Consolas, "DejaVu Sans Mono", "Liberation Mono", monospace; letter-spacing: 1px; }
figure { width: 160px; margin: 0; text-align: center; }
@media print {
  .slip { padding: 0; border: 0; outline: 0; box-shadow: none; background: none; }
  .sheet, .sheet .soft { color: #000; }
}
</style>
