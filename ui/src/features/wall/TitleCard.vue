<script setup lang="ts">
// What walls say of the centre: a welcome line for visitors, its name, and an emblem, which an administrator uploads.
import { computed, ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ClearableInput from '../../kit/ClearableInput.vue'
import { api } from '../../shared/api'
import { same, useBasis } from '../../shared/basis'
import { useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { t } from './words'

defineProps<{ mayBuild: boolean }>()
const { busy, problem, run } = useTask()
const form = ref({ name: '', welcome: '' })
const emblem = ref<string>()
const basis = useBasis(form, async (version) => {
  const title = await api.get('/wall/title', { version })
  emblem.value = title.emblem
  return { name: title.name ?? '', welcome: title.welcome ?? '' }
})
void run(basis.load)
const changed = computed(() => !same(form.value, basis.base.value))
const usual = computed(() => t('title.usual', { name: useSession().session!.box.organisation_name }))
const save = () => run(() => basis.save((version) => api.put('/wall/title', { body: form.value, version })))
const bring = ([file]: File[]) => run(async () => {
  emblem.value = (await api.put('/wall/emblem', { file: { data: file, type: 'application/octet-stream' } })).emblem
})
const remove = () => run(async () => {
  await api.del('/wall/emblem')
  emblem.value = undefined
})
</script>

<template>
  <section class="card title">
    <h2>{{ t('title.heading') }}</h2>
    <form class="row" @submit.prevent="save">
      <label class="row">
        {{ t('title.welcome') }}
        <ClearableInput v-model="form.welcome" maxlength="40" class="welcome" :placeholder="t('title.welcomeHint')" />
      </label>
      <label class="row">
        {{ t('title.name') }}
        <input v-model="form.name" class="input centre" maxlength="24" :placeholder="usual" autocomplete="off">
      </label>
      <button type="submit" class="btn" :disabled="!changed || busy">{{ t('title.save') }}</button>
    </form>
    <p v-if="mayBuild" class="row">
      <img v-if="emblem" :src="`/api/v1/wall/emblem?v=${emblem}`" :alt="t('title.emblem')">
      <FilePick accept="image/png,image/jpeg" :disabled="busy" :text="t('title.bring')" @pick="bring" />
      <button v-if="emblem" type="button" class="btn" :disabled="busy" @click="remove">{{ t('title.remove') }}</button>
      <span class="soft">{{ t('title.emblemHint') }}</span>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.title { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.welcome { width: 360px; max-width: 100%; }
.centre { width: 240px; max-width: 100%; }
img { height: 56px; padding: 4px; border-radius: 6px; background: #0f3c80; }
</style>
