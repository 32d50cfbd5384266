<script setup lang="ts">
// The first run of a machine that takes the place of a lost one: setup code, backup, key of the emergency sheet.
import { ref } from 'vue'
import FormField from '../kit/FormField.vue'
import { api } from '../shared/api'
import { dateTime, size, t as common } from '../shared/i18n'
import { useTask } from '../shared/resource'
import type { StoredBackup } from '../shared/types'
import { t } from './words'

const code = ref('')
const key = ref('')
const found = ref<StoredBackup[]>()
const chosen = ref('')
const restored = ref<StoredBackup>()
const doing = ref<'restore.uploading' | 'restore.running'>()
const { busy, problem, run } = useTask()

async function list() {
  found.value = (await api.post('/setup/backups', { body: { code: code.value }, anonymous: true })).items
  chosen.value = found.value[0]?.id ?? ''
}
const during = (what: typeof doing.value, work: () => Promise<void>) => run(async () => {
  doing.value = what
  await work().finally(() => { doing.value = undefined })
})
function upload(e: Event) {
  const input = e.target as HTMLInputElement
  const data = input.files?.[0]
  if (!data) return
  void during('restore.uploading', async () => {
    const file = { data, type: 'application/octet-stream' }
    const kept = await api.post('/setup/upload', { file, bearer: code.value.trim(), anonymous: true }).finally(() => { input.value = '' })
    await list()
    chosen.value = kept.id
  })
}
const restore = () => during('restore.running', async () => {
  await api.post('/setup/restore', { body: { code: code.value, backup: chosen.value, key: key.value }, anonymous: true })
  key.value = ''
  restored.value = found.value?.find((b) => b.id === chosen.value)
})
</script>

<template>
  <section v-if="restored" class="card restore" role="status">
    <h2>{{ t('restore.done', { time: dateTime(restored.created_at) }) }}</h2>
    <p>{{ t('restore.next') }}</p>
    <p class="soft">{{ t('restore.certificate') }}</p>
    <p><a href="/app/admin/health">{{ common('sign.in') }}</a></p>
  </section>
  <form v-else class="card restore" @submit.prevent="found ? restore() : run(list)">
    <p class="note">{{ t('restore.hint') }}</p>
    <FormField :label="common('setup.code')" control="r-code" required>
      <input id="r-code" v-model="code" class="input" autocomplete="off" maxlength="16">
      <p class="soft">{{ t('restore.codeHint') }}</p>
    </FormField>
    <template v-if="found">
      <fieldset>
        <legend>{{ t('restore.which') }}</legend>
        <p v-if="!found.length" class="soft">{{ t('restore.none') }}</p>
        <div class="found">
          <label v-for="b in found" :key="b.id">
            <input v-model="chosen" type="radio" name="backup" :value="b.id">
            <b>{{ dateTime(b.created_at) }}</b> {{ b.organisation }} · {{ size(b.size) }} <span class="soft small">{{ b.id }}</span>
          </label>
        </div>
        <p class="row">
          <button type="button" class="btn" :disabled="busy" @click="run(list)">{{ t('restore.again') }}</button>
          <label>{{ t('restore.upload') }} <input type="file" accept=".fqb" :disabled="busy" @change="upload"></label>
        </p>
      </fieldset>
      <FormField :label="common('setup.key')" control="r-key" required>
        <textarea id="r-key" v-model="key" class="input" :rows="2" autocomplete="off" spellcheck="false" maxlength="300" />
        <p class="soft">{{ t('restore.keyHint') }}</p>
      </FormField>
    </template>
    <p v-if="doing" role="status">{{ t(doing) }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <footer class="row">
      <span class="grow" />
      <button v-if="found" type="submit" class="btn main" :disabled="busy || !chosen || !key.trim()">{{ t('restore.do') }}</button>
      <button v-else type="submit" class="btn main" :disabled="busy || code.trim().length < 4">{{ t('restore.find') }}</button>
    </footer>
  </form>
</template>

<style scoped>
.restore { display: grid; gap: 14px; padding: 26px; }
fieldset { display: grid; gap: 10px; min-width: 0; padding: 0; border: 0; }
legend { margin-bottom: 8px; }
.found { display: grid; gap: 6px; max-height: 220px; overflow: auto; overflow-wrap: anywhere; }
.row { flex-wrap: wrap; }
</style>
