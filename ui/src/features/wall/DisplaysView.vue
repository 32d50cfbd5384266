<script setup lang="ts">
// Walls: addresses that show the wall without signing in, what each shows
// and how it is built, the layouts, and the map of outlines that they draw.
// Whoever runs the desk switches walls; the rest is the administrator's.
import { computed, ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import { countdown, dateTime, size } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Display } from '../../shared/types'
import DisplayDialog from './DisplayDialog.vue'
import LayoutsCard from './LayoutsCard.vue'
import TitleCard from './TitleCard.vue'
import { t, type Key } from './words'

const mayBuild = useSession().has('system_admin')
const { data, problem, trace, load } = useResource(async () => {
  const [displays, layouts, outlines, base] = await Promise.all([
    api.get('/displays'),
    api.get('/wall/layouts'),
    mayBuild ? api.get('/outlines') : null,
    mayBuild ? api.get('/basemap') : null,
  ])
  return { displays: displays.items, layouts, outlines, base }
})
const building = ref<Display | null>(null)
function built() {
  building.value = null
  void load()
}
const { busy, problem: refused, run } = useTask()
const name = ref('')
const code = ref('')
const room = ref(true)
const fresh = ref<Display | null>(null)
const origin = location.origin
const kiosk =
  'chromium --kiosk --autoplay-policy=no-user-gesture-required --noerrdialogs --disable-session-crashed-bubble'

const add = () => run(async () => {
  fresh.value = await api.post('/displays', { body: { name: name.value, code: code.value.trim() || undefined, room: room.value } })
  name.value = code.value = ''
  await load()
})
const remove = (d: Display) => run(async () => {
  await api.del('/displays/{id}', { path: { id: d.id } })
  if (fresh.value?.id === d.id) fresh.value = null
  await load()
})
const show = (d: Display, layout: string) => run(async () => {
  await api.put('/displays/{id}/layout', { path: { id: d.id }, body: { layout: layout as 'normal' } })
  await load()
})
const mute = (d: Display, minutes: number) => run(async () => {
  await api.put('/displays/{id}/mute', { path: { id: d.id }, body: { minutes } })
  await load()
})
const answerWithin = 10 // seconds
/** hear has a wall sound, and waits until its page has said whether it did. */
const hear = (d: Display) => run(async () => {
  const { tried } = await api.post('/displays/{id}/sound', { path: { id: d.id } })
  for (let i = 0; i < answerWithin; i++) {
    await new Promise((r) => setTimeout(r, 1000))
    await load()
    if (data.value?.displays.find((x) => x.id === d.id)?.wall?.tried === tried) return
  }
  throw new Error(t('screen.noAnswer', { name: d.name }))
})
// What the last file of outlines left out, or had moved.
const remarks = ref<string[]>([])
const bringOutlines = ([f]: File[]) => run(async () => {
  const { straightened, left = [] } = await api.post('/outlines', { file: { data: f, type: 'application/geo+json' } })
  remarks.value = [...(straightened ? [t('admin.outlinesShifted')] : []), ...left.map((why) => t('admin.outlinesLeft', { why }))]
  await load()
})
const countysBase = ref(false)
const bringBase = ([f]: File[]) => run(async () => {
  await api.put('/basemap', { file: { data: f, type: 'application/octet-stream' } })
  await load()
})
const removeBase = () => run(async () => {
  await api.del('/basemap')
  await load()
})
const removeOutlines = () => run(async () => {
  await api.del('/outlines')
  await load()
})
const columns = computed<Column<Display>[]>(() => [
  { id: 'name', title: t('admin.displayName') },
  { id: 'when', title: t('duty.when'), text: (d) => dateTime(d.created_at) },
  { id: 'shows', title: t('screen.shows'), width: '170px' },
  { id: 'audio', title: t('admin.audio') },
  ...(mayBuild ? [{ id: 'do', title: t('admin.do'), actions: true }] : []),
])
const layouts = computed(() =>
  (data.value?.layouts.layouts ?? []).map((l) => ({ value: l.id, text: t(`screen.layout.${l.id}` as 'screen.layout.normal') })))
</script>

<template>
  <PageHead :hint="t('admin.displaysHint')" />
  <div class="stack">
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <section class="card">
      <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
      <template v-else>
        <form v-if="mayBuild" class="row add" @submit.prevent="add">
          <input
            v-model="name" class="input name" maxlength="60" :placeholder="t('admin.displayName')" :aria-label="t('admin.displayName')"
            autocomplete="off"
          >
          <input
            v-model="code" class="input code" maxlength="12" :placeholder="t('screen.code')" :aria-label="t('screen.code')"
            autocomplete="off"
          >
          <label class="check"><input v-model="room" type="checkbox">{{ t('screen.room') }}</label>
          <button type="submit" class="btn main" :disabled="!name.trim() || busy">{{ t('admin.create') }}</button>
        </form>
        <p v-if="fresh?.url" class="note" role="status">
          {{ t('admin.displayURL') }} <b class="wrap url">{{ origin }}{{ fresh.url }}</b>
          <br>{{ t('admin.displayStart') }} <code class="wrap">{{ kiosk }} '{{ origin }}{{ fresh.url }}'</code>
        </p>
        <EmptyState v-if="!data.displays.length" :text="t('admin.noDisplays')" />
        <DataTable v-else :label="t('admin.displayName')" :columns="columns" :rows="data.displays" :row-key="(d) => d.id">
          <template #name="{ row }">
            {{ row.name }} <span v-if="row.room" class="tag blue">{{ t('screen.inRoom') }}</span>
            <small v-if="row.address" class="soft num">{{ row.address }}</small>
            <p v-if="row.refused" class="amber">
              ▲ {{ t('screen.refused', { from: row.refused.address, time: dateTime(row.refused.at) }) }}
            </p>
          </template>
          <template #shows="{ row }">
            <ChoiceSelect
              :model-value="row.layout" class="layout" required :choices="layouts" :disabled="busy" :label="t('screen.shows')"
              @update:model-value="show(row, $event as string)"
            />
          </template>
          <template #audio="{ row }">
            <p :class="{ amber: row.wall?.audio === 'blocked' }">
              {{ t(`screen.audio.${row.wall?.audio ?? 'none'}` as Key) }} <time v-if="row.wall" class="soft">
                {{ dateTime(row.wall.seen_at) }}
              </time>
            </p>
            <p v-if="row.mute && row.mute.until > serverNow" class="amber" role="status">
              ▲ {{ t('screen.muted', { by: row.mute.by, left: countdown(row.mute.until - serverNow) }) }}
            </p>
            <button type="button" class="btn small" :disabled="busy" @click="hear(row)">{{ t('screen.try') }}</button>
            <button v-if="row.mute && row.mute.until > serverNow" type="button" class="btn small" :disabled="busy" @click="mute(row, 0)">
              {{ t('screen.unmute') }}
            </button>
            <button v-else type="button" class="btn small" :disabled="busy" :title="t('screen.muteHint')" @click="mute(row, 30)">
              {{ t('screen.mute') }}
            </button>
          </template>
          <template #do="{ row }">
            <button type="button" class="btn small" @click="building = row">{{ t('screen.build') }}</button>
            <ConfirmButton class="small danger" :text="t('form.remove')" :question="t('admin.displayAsk')" @confirm="remove(row)" />
          </template>
        </DataTable>
      </template>
    </section>
    <TitleCard :may-build="mayBuild" />
    <LayoutsCard v-if="data && mayBuild" :layouts="data.layouts" @saved="load" />
    <section v-if="data?.outlines" class="card map">
      <h2>{{ t('admin.outlines') }}</h2>
      <p class="soft">{{ t('admin.outlinesHint') }}</p>
      <p v-if="data.outlines.areas">
        {{ t('admin.outlinesHave', { n: data.outlines.areas, size: size(data.outlines.size), time: dateTime(data.outlines.imported_at) }) }}
      </p>
      <p v-else class="soft">{{ t('admin.outlinesNone') }}</p>
      <ul v-if="remarks.length" class="note"><li v-for="r in remarks" :key="r">{{ r }}</li></ul>
      <p v-if="data.outlines.missing.length" class="amber">
        ▲ {{ t('admin.outlinesMissing') }} {{ data.outlines.missing.join(t('mark.and')) }}
      </p>
      <p class="row">
        <FilePick :disabled="busy" :text="t('admin.outlinesImport')" @pick="bringOutlines" />
        <button v-if="data.outlines.areas" type="button" class="btn" :disabled="busy" @click="removeOutlines">
          {{ t('admin.outlinesRemove') }}
        </button>
      </p>
    </section>
    <section v-if="data?.base" class="card map">
      <h2>{{ t('admin.baseMap') }}</h2>
      <CountySetting of="/basemap" :after="data.base.version" @applies="(countysBase = $event), load()" />
      <p class="soft">{{ t('admin.baseMapHint') }}</p>
      <p :class="{ soft: !data.base.version }">
        {{
          data.base.version
            ? t('admin.baseMapHave', { size: size(data.base.size), time: dateTime(data.base.imported_at) })
            : t('admin.baseMapNone')
        }}
      </p>
      <p class="row">
        <FilePick accept=".pmtiles" :disabled="busy" :text="t('admin.baseMapImport')" @pick="bringBase" />
        <button v-if="data.base.version && !countysBase" type="button" class="btn" :disabled="busy" @click="removeBase">
          {{ t('admin.baseMapRemove') }}
        </button>
      </p>
    </section>
    <DisplayDialog v-if="building" :display="building" @done="built" @close="building = null" />
  </div>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.add { margin-bottom: 12px; }
.name, .code { width: 240px; }
.layout { min-width: 130px; }
td .btn + .btn { margin-left: 6px; }
.url { user-select: all; }
.map { display: grid; gap: 8px; }
</style>
