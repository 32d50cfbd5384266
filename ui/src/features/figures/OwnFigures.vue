<script setup lang="ts">
// A county adds figures by YAML.
import { ref } from 'vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import LoadState from '../../kit/LoadState.vue'
import { useResource, useTask } from '../../shared/resource'
import { example, t } from './words'

// Administrators have no drafts at the box; the text is public, so the tab may keep it.
const draft = 'own-figures'
const text = ref('')
const basis = useBasis(text, async (version) => (await api.get('/figures', { version })).own)
const { data, problem, load } = useResource(async () => {
  const kept = sessionStorage.getItem(draft)
  if (kept) [text.value, basis.base.value, basis.version.value] = JSON.parse(kept)
  else await basis.load()
  return api.get('/figures')
})
const adopted = ref(false)
function typed() {
  adopted.value = false
  sessionStorage.setItem(draft, JSON.stringify([text.value, basis.base.value, basis.version.value]))
}
const { busy, problem: refused, run } = useTask()
const adopt = () => run(async () => {
  data.value = await basis.save((version) => api.post('/figures', { body: { text: text.value }, version }))
  adopted.value = true
  sessionStorage.removeItem(draft)
})
</script>

<template>
  <PageHead />
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <div v-else class="panels">
    <form class="card pile" @submit.prevent="adopt">
      <p v-if="!data.writes" class="note">{{ t('elsewhere', { name: data.author }) }}</p>
      <label class="field">
        YAML
        <textarea v-model="text" rows="22" spellcheck="false" :readonly="!data.writes" @input="typed" />
      </label>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p v-if="adopted" class="green" role="status">✓ {{ t('adopted') }}</p>
      <p v-if="data.writes" class="row">
        <button type="submit" class="btn main" :disabled="busy">{{ t('adopt') }}</button>
        <button v-if="!text" type="button" class="btn" @click="text = example">{{ t('example') }}</button>
      </p>
    </form>
    <section class="card pile">
      <h2>{{ t('figures') }}</h2>
      <p v-for="f in [...data.items].sort((a, b) => +b.own - +a.own)" :key="f.id" :class="{ blue: f.own }">
        <b>{{ f.title }}</b> <code>{{ f.id }}</code> <span class="soft small">{{ f.says }}</span>
      </p>
    </section>
  </div>
</template>

<style scoped src="./panels.css" />
<style scoped>
.field textarea { font: 14px/1.5 monospace; }
</style>
