<script setup lang="ts">
// Kinds of matter in force, and a new one as YAML: checked with line and
// reason, then adopted.
import { computed, ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import DataTable from '../../kit/DataTable.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import { say } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { readText } from '../../shared/textfile'
import type { DefinitionResult } from '../../shared/types'
import { t } from './words'

const reference = useReference()
const yaml = ref('')
const result = ref<DefinitionResult | null>(null)
const { busy, problem, run } = useTask()
const lines = computed(() => Math.max(14, yaml.value.split('\n').length))
const wrongLines = computed(() => new Set(result.value?.problems?.map((p) => p.line)))
const area = ref<HTMLTextAreaElement>()

const put = (dry: boolean) => run(async () => {
  result.value = await api.post('/definitions', { body: { yaml: yaml.value, dry } })
  if (result.value.adopted) await reference.loadCatalogue()
})
const read = ([f]: File[]) => run(async () => {
  yaml.value = await readText(f)
  result.value = null
})
/** goTo puts the cursor on a line that is wrong. */
function goTo(line: number) {
  const start = yaml.value.split('\n').slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0)
  area.value?.focus()
  area.value?.setSelectionRange(start, start)
}
const kinds = computed(() => reference.catalogue?.kinds ?? [])
const columns = computed<Column<(typeof kinds.value)[number]>[]>(() => [
  { id: 'kind', title: t('form.kind') },
  { id: 'version', title: t('admin.version'), numeric: true, text: (k) => `v${k.version}` },
  { id: 'fields', title: t('admin.fields'), numeric: true, text: (k) => k.fields.length },
  { id: 'states', title: t('admin.states'), numeric: true, text: (k) => k.states.length },
  { id: 'steps', title: t('admin.steps'), numeric: true, text: (k) => k.steps.length },
])
</script>

<template>
  <PageHead :hint="t('admin.kindsHint')" />
  <div class="kinds">
    <section class="card">
      <DataTable :label="t('form.kind')" :columns="columns" :rows="kinds" :row-key="(k) => k.id">
        <template #kind="{ row }"><b>{{ say(row.title) }}</b> <span class="soft">{{ row.id }}</span></template>
      </DataTable>
    </section>
    <section class="card yaml">
      <div class="row">
        <h2 class="grow">{{ t('admin.yaml') }}</h2>
        <FilePick accept=".yaml,.yml,.txt" :text="t('admin.openFile')" @pick="read" />
      </div>
      <div class="editor">
        <div class="numbers" aria-hidden="true"><span v-for="n in lines" :key="n" :class="{ wrong: wrongLines.has(n) }">{{ n }}</span></div>
        <textarea ref="area" v-model="yaml" :rows="lines" spellcheck="false" wrap="off" :aria-label="t('admin.yaml')" />
      </div>
      <p class="row">
        <button type="button" class="btn" :disabled="!yaml || busy" @click="put(true)">{{ t('admin.check') }}</button>
        <button type="button" class="btn main" :disabled="!yaml || busy" @click="put(false)">{{ t('admin.adopt') }}</button>
      </p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <ul v-if="result?.problems?.length" class="error problems" role="alert">
        <li v-for="(p, i) in result.problems" :key="i">
          <button type="button" @click="goTo(p.line)">{{ t('admin.line', { l: p.line, c: p.column }) }}</button> {{ p.message }}
        </li>
      </ul>
      <p v-else-if="result" class="green" role="status">
        ✓ {{ result.id }} v{{ result.version }} {{ result.title }} · {{ t(result.adopted ? 'admin.adopted' : 'admin.correct') }}
      </p>
    </section>
  </div>
</template>

<style scoped>
.kinds { display: grid; grid-template-columns: minmax(380px, 1fr) minmax(0, 1.4fr); gap: var(--gap); align-items: start; }
.yaml { display: grid; gap: 10px; }
.editor {
  display: grid; grid-template-columns: auto minmax(0, 1fr); max-height: 60vh; overflow: auto;
  border: 1px solid var(--edge); border-radius: 5px;
  font: 14px/21px Consolas, "Noto Sans Mono CJK SC", monospace;
}
.numbers { display: grid; align-content: start; padding: 8px 0; background: var(--inset); color: var(--soft); text-align: right; }
.numbers span { padding: 0 8px; }
.numbers .wrong { background: var(--red); color: var(--on-brand); }
textarea { padding: 8px; border: 0; resize: none; font: inherit; outline-offset: -3px; overflow-y: hidden; }
.problems { list-style: none; }
.problems button {
  padding: 0; border: 0; background: none; color: var(--red); font: inherit; font-weight: 600;
  text-decoration: underline; cursor: pointer;
}
@media (max-width: 1200px) {
  .kinds { grid-template-columns: minmax(0, 1fr); }
}
</style>
