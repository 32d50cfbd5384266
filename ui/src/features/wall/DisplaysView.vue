<script setup lang="ts">
// Walls: addresses that show the wall without signing in, what each shows
// and how it is built, the layouts, and the map of outlines that they draw.
// Whoever runs the desk switches walls; the rest is the administrator's.
import { ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { countdown, dateTime, size } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Display } from '../../shared/types'
import DisplayDialog from './DisplayDialog.vue'
import LayoutsCard from './LayoutsCard.vue'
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
</script>

<template>
  <PageHead :hint="t('admin.displaysHint')" />
  <div class="stack">
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <section class="card">
      <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
      <template v-else>
        <form v-if="mayBuild" class="row add" @submit.prevent="add">
          <el-input v-model="name" maxlength="60" class="name" :placeholder="t('admin.displayName')" :aria-label="t('admin.displayName')" />
          <el-input v-model="code" maxlength="12" class="code" :placeholder="t('screen.code')" :aria-label="t('screen.code')" />
          <el-checkbox v-model="room">{{ t('screen.room') }}</el-checkbox>
          <el-button type="primary" native-type="submit" :disabled="!name.trim()" :loading="busy">{{ t('admin.create') }}</el-button>
        </form>
        <p v-if="fresh?.url" class="note" role="status">
          {{ t('admin.displayURL') }} <b class="wrap url">{{ origin }}{{ fresh.url }}</b>
          <br>{{ t('admin.displayStart') }} <code class="wrap">{{ kiosk }} '{{ origin }}{{ fresh.url }}'</code>
        </p>
        <el-table :data="data.displays" :empty-text="t('admin.noDisplays')">
          <el-table-column :label="t('admin.displayName')" min-width="200">
            <template #default="{ row }: { row: Display }">
              {{ row.name }} <span v-if="row.room" class="tag blue">{{ t('screen.inRoom') }}</span>
              <small v-if="row.address" class="soft num">{{ row.address }}</small>
              <p v-if="row.refused" class="amber">
                ▲ {{ t('screen.refused', { from: row.refused.address, time: dateTime(row.refused.at) }) }}
              </p>
            </template>
          </el-table-column>
          <el-table-column :label="t('duty.when')" width="170">
            <template #default="{ row }: { row: Display }"><time>{{ dateTime(row.created_at) }}</time></template>
          </el-table-column>
          <el-table-column :label="t('screen.shows')" width="170">
            <template #default="{ row }: { row: Display }">
              <el-select
                :model-value="row.layout"
                :disabled="busy"
                :aria-label="t('screen.shows')"
                @change="(l: string) => show(row, l)"
              >
                <el-option
                  v-for="l in data!.layouts.layouts"
                  :key="l.id"
                  :value="l.id"
                  :label="t(`screen.layout.${l.id}` as 'screen.layout.normal')"
                />
              </el-select>
            </template>
          </el-table-column>
          <el-table-column :label="t('admin.audio')" min-width="260">
            <template #default="{ row }: { row: Display }">
              <p :class="{ amber: row.wall?.audio === 'blocked' }">
                {{ t(`screen.audio.${row.wall?.audio ?? 'none'}` as Key) }} <time v-if="row.wall" class="soft">
                  {{ dateTime(row.wall.seen_at) }}
                </time>
              </p>
              <p v-if="row.mute && row.mute.until > serverNow" class="amber" role="status">
                ▲ {{ t('screen.muted', { by: row.mute.by, left: countdown(row.mute.until - serverNow) }) }}
              </p>
              <el-button size="small" :disabled="busy" @click="hear(row)">{{ t('screen.try') }}</el-button>
              <el-button v-if="row.mute && row.mute.until > serverNow" size="small" :disabled="busy" @click="mute(row, 0)">
                {{ t('screen.unmute') }}
              </el-button>
              <el-button v-else size="small" :disabled="busy" :title="t('screen.muteHint')" @click="mute(row, 30)">
                {{ t('screen.mute') }}
              </el-button>
            </template>
          </el-table-column>
          <el-table-column v-if="mayBuild" :label="t('admin.do')" width="190">
            <template #default="{ row }: { row: Display }">
              <el-button size="small" @click="building = row">{{ t('screen.build') }}</el-button>
              <el-popconfirm :title="t('admin.displayAsk')" width="240" @confirm="remove(row)">
                <template #reference><el-button size="small" type="danger" plain>{{ t('form.remove') }}</el-button></template>
              </el-popconfirm>
            </template>
          </el-table-column>
        </el-table>
      </template>
    </section>
    <LayoutsCard v-if="data && mayBuild" :key="data.layouts.version" :layouts="data.layouts" @saved="load" />
    <section v-if="data?.outlines" class="card map">
      <h2>{{ t('admin.outlines') }}</h2>
      <p class="soft">{{ t('admin.outlinesHint') }}</p>
      <p v-if="data.outlines.areas">
        {{ t('admin.outlinesHave', { n: data.outlines.areas, size: size(data.outlines.size), time: dateTime(data.outlines.imported_at) }) }}
      </p>
      <p v-else class="soft">{{ t('admin.outlinesNone') }}</p>
      <ul v-if="remarks.length" class="note"><li v-for="r in remarks" :key="r">{{ r }}</li></ul>
      <p v-if="data.outlines.missing.length" class="amber">
        ▲ {{ t('admin.outlinesMissing') }} {{ data.outlines.missing.slice(0, 20).join(t('mark.and')) }}
      </p>
      <p class="row">
        <FilePick :disabled="busy" :text="t('admin.outlinesImport')" @pick="bringOutlines" />
        <el-button v-if="data.outlines.areas" :disabled="busy" @click="removeOutlines">{{ t('admin.outlinesRemove') }}</el-button>
      </p>
    </section>
    <section v-if="data?.base" class="card map">
      <h2>{{ t('admin.baseMap') }}</h2>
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
        <el-button v-if="data.base.version" :disabled="busy" @click="removeBase">{{ t('admin.baseMapRemove') }}</el-button>
      </p>
    </section>
    <DisplayDialog v-if="building" :display="building" @done="built" @close="building = null" />
  </div>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.add { margin-bottom: 12px; }
.name, .code { width: 240px; }
.url { user-select: all; }
.map { display: grid; gap: 8px; }
</style>
