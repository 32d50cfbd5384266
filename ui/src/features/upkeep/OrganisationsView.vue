<script setup lang="ts">
// The tree of organisations: county, townships, villages, grids, stations
// and committees; divisions come from a list.
import { computed, ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ImportErrors from '../../forms/ImportErrors.vue'
import ImportMapping from '../../forms/ImportMapping.vue'
import ClearableInput from '../../kit/ClearableInput.vue'
import PageHead from '../../kit/PageHead.vue'
import TreeView from '../../kit/TreeView.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { DivisionCounts, Organisation } from '../../shared/types'
import { officialCode } from './officialCode'
import OrganisationForm from './OrganisationForm.vue'
import { t, type Key } from './words'

interface Node extends Organisation {
  children: Node[]
}
const reference = useReference()
const word = ref('')
const done = ref('')
const { busy, problem, run } = useTask()
const home = useSession().session!.box.organisation
/** editing is the organisation in the form, unless a new one is made there. */
const editing = ref<Organisation | null>(null)
const making = ref(false)
/** last is the unit that was made last. The next one begins with its level and parent. */
const last = ref<Organisation>()
const saves = ref(0) // the form begins anew with each
function open(o: Organisation) {
  making.value = false
  editing.value = o
}
function make() {
  making.value = true
  editing.value = null
}
function saved(code: string) {
  saves.value++
  editing.value = reference.organisations.find((o) => o.code === code) ?? null
  if (making.value) last.value = editing.value ?? undefined
  making.value = false
  done.value = t('org.saved', { name: reference.orgName(code) })
}

const tree = computed(() => {
  const nodes = new Map<string, Node>(reference.organisations.map((o) => [o.code, { ...o, children: [] }]))
  const roots: Node[] = []
  for (const n of nodes.values()) (nodes.get(n.parent ?? '')?.children ?? roots).push(n)
  return roots
})
const counts = computed(() => {
  const by = new Map<string, number>()
  for (const o of reference.organisations) by.set(o.level, (by.get(o.level) ?? 0) + 1)
  return [...by]
})
const unfolded = computed(() =>
  reference.organisations.length <= 80 ? reference.organisations.map((o) => o.code) : tree.value.map((n) => n.code),
)
const fits = (w: string, n: Node) => !w || n.name.includes(w) || n.code.startsWith(w) || (n.initials ?? '').includes(w.toLowerCase())

// A list is read and shown first; it counts when somebody says so.
const file = ref<File | null>(null)
const columns = ref<Record<string, string>>({})
const list = ref<DivisionCounts | null>(null)
const send = (dry: boolean) =>
  api.post('/divisions', {
    query: { name: file.value!.name, dry, columns: JSON.stringify(columns.value) },
    file: { data: file.value!, type: 'text/csv' },
  })
const read = () =>
  run(async () => {
    done.value = ''
    list.value = await send(true)
  })
function pick([f]: File[]) {
  file.value = f
  columns.value = {}
  list.value = null
  return read()
}
function map(more: Record<string, string>) {
  Object.assign(columns.value, more)
  return read()
}
const importList = () => run(async () => {
  const c = await send(false)
  list.value = null
  done.value = [t('admin.divisionsDone', { n: c.new, c: c.changed, s: c.same }), ...c.notes ?? []].join(' · ')
  await reference.loadOrganisations()
})
</script>

<template>
  <PageHead :hint="t('admin.divisionsFile')">
    <ClearableInput v-model="word" class="find" :placeholder="t('picker.hint')" :aria-label="t('picker.hint')" />
    <button type="button" class="btn main" @click="make">＋ {{ t('org.new') }}</button>
    <RouterLink class="btn" :to="{ path: '/import', query: { kind: 'villages' } }">{{ t('org.importVillages') }}</RouterLink>
    <FilePick :disabled="busy" :text="t('admin.importDivisions')" @pick="pick" />
  </PageHead>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <p v-if="done" class="note" role="status">✓ {{ done }}</p>
  <section v-if="list?.read" class="card read">
    <h2>{{ list.read.file }} · {{ t('import.rows', { n: list.read.rows }) }}</h2>
    <ImportMapping :job="list.read" @map="map" />
    <ImportErrors v-if="list.read.error_count" :job="list.read" />
    <p v-for="a in list.read.asides" :key="`${a.sheet} ${a.row}`" class="soft small">
      {{ t('import.aside', { r: a.row, why: a.why }) }} {{ a.text }}
    </p>
    <p v-for="note in [...list.read.notes ?? [], ...list.notes ?? []]" :key="note" class="note">{{ note }}</p>
    <p class="row">
      <template v-if="!list.read.error_count">
        <b>{{ t('admin.divisionsWill', { n: list.new, c: list.changed, s: list.same }) }}</b>
        <button type="button" class="btn main" :disabled="busy || !list.new && !list.changed" @click="importList">
          {{ t('admin.importDivisions') }}
        </button>
      </template>
      <button type="button" class="btn" :disabled="busy" @click="list = null">{{ t('common.cancel') }}</button>
    </p>
  </section>
  <p class="row counts">
    <span v-for="[level, n] in counts" :key="level" class="tag plain">{{ t(`level.${level}` as Key) }} <b class="num">{{ n }}</b></span>
  </p>
  <div class="halves">
    <section class="card">
      <TreeView v-slot="{ node }" :nodes="tree" :unfolded="unfolded" :word="word" :fits="fits" @pick="open">
        <span class="node">
          <b :class="{ closed: node.closed }">{{ node.name }}</b> <span class="soft small">
            {{ t(`level.${node.level}` as Key) }}
          </span> <span class="soft small num">{{ officialCode(node) }}</span>
        </span>
      </TreeView>
    </section>
    <OrganisationForm
      v-if="editing"
      :key="`${editing.code} ${saves}`"
      class="beside"
      :organisation="editing"
      @done="saved"
      @close="editing = null"
    />
    <OrganisationForm
      v-else-if="making" class="beside" :level="last?.level" :parent="last?.parent ?? home" @done="saved" @close="making = false"
    />
    <p v-else class="card soft beside">{{ t('org.pick') }}</p>
  </div>
</template>

<style scoped>
.find { width: 260px; }
.read { display: grid; gap: var(--gap); margin-top: 10px; }
.counts { margin: 10px 0; }
.halves { display: grid; grid-template-columns: minmax(0, 1fr) minmax(360px, 460px); gap: var(--gap); align-items: start; }
.beside { position: sticky; top: 56px; }
.closed { text-decoration: line-through; color: var(--soft); }
@media (max-width: 1100px) {
  .halves { grid-template-columns: minmax(0, 1fr); }
}
.node { display: flex; gap: 12px; align-items: baseline; }
</style>
