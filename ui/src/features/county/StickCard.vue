<script setup lang="ts">
// Without a line work travels on a stick: saved at one desk, taken in at any
// other that has a line. The file is sealed, and may be taken in again.
import { ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import { api, download } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { t } from './words'

const emit = defineEmits<{ done: [] }>()
const { busy, problem, run } = useTask()
const got = ref<{ operations: number; new: number; from: string[]; agreed: number }>()
const save = () => run(() => download('/county/stick'))
const take = ([f]: File[]) => run(async () => {
  got.value = await api.post('/county/stick', { file: { data: f, type: 'application/octet-stream' } }) as unknown as typeof got.value
  emit('done')
})
</script>

<template>
  <section class="card stick">
    <h2>{{ t('stick.title') }}</h2>
    <p class="soft">{{ t('stick.hint') }}</p>
    <p class="row">
      <button type="button" class="btn" :disabled="busy" @click="save">{{ t('incident.stick') }}</button>
      <FilePick :text="t('stick.take')" accept=".relay" :disabled="busy" @pick="take" />
    </p>
    <p v-if="got" role="status" class="green">
      ✓ {{
        got.operations
          ? t('stick.got', { n: got.operations, more: got.new, from: (got.from ?? []).join(t('mark.and')) })
          : t('stick.agreed', { n: got.agreed })
      }}
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.stick { display: grid; gap: 8px; }
</style>
