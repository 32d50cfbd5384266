<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, provide, ref, useTemplateRef, watch } from 'vue'
import { countdown, hourMinute, lang } from '../shared/i18n'
import { connected, line, lineBad, lost, notice, serverNow } from '../shared/live'
import { checkSound, ring, silent, useSound } from '../shared/sound'
import AlarmBanner from './AlarmBanner.vue'
import { muted, useBell } from './bell'
import { useBox } from './box'
import { briefPages, useBrief } from './brief'
import { followCameras } from './cameras'
import { isNight, lightAt, sweeps, useCare } from './care'
import { companionsOf } from './companions'
import { useBeat, useFeed, useOutlines, type Snapshot, type WallRunning } from './feed'
import { geometry, none, size, squeezed, unit, useFrame, type Page } from './frame'
import { t } from './i18n'
import InsideBand from './InsideBand.vue'
import { feedKey } from './keys'
import PageView from './PageView.vue'
import PairingCode from './PairingCode.vue'
import { panelsOf } from './panels'
import { framed, previewed } from './preview'
import { useLinger, useRotation } from './rotation'
import RunningBand from './RunningBand.vue'
import TitleBand from './TitleBand.vue'
import WarningBand from './WarningBand.vue'
import { date, names, seconds, span, subject, weekday, when } from './text'

/** of is the township that somebody looks at from the county. */
const of = ref('')
const { data, refused, problem, age, freshness } = useFeed(() => of.value)
const outlines = useOutlines(() => data.outline)
provide(feedKey, { data, freshness, outlines })
watch(() => data.screen?.geometry, (g) => { geometry.value = g ?? none })

const alarms = computed(() => (framed ? [] : data.alarms ?? []))
const mute = computed(() => (muted(data.screen?.mute, serverNow.value) ? data.screen!.mute! : null))
useSound(() => !framed)
const ringing = useBell(() => alarms.value, () => data.alarms_raised ?? 0, () => data.screen?.mute)
const sound = computed(() => (ringing.value ? (silent.value ? 'silenced' : 'ringing') : silent.value ? 'blocked' : 'on'))

const visitors = () => data.screen?.layout === 'visitor'
const county = computed(() => !!data.places?.some((p) => p.level === 'township'))
const countyLine = computed(() => (data.box?.county ? line.value?.[lang.value] ?? data.box.line : ''))
/** At the county, townships that are cut off have a bar of their own. */
const lineWarns = computed(() => (lineBad.value ?? data.box?.line_bad) && !(county.value && data.silent?.length))
/** faults say why this wall may miss an alarm. They have a band that grows with them. */
const faults = computed(() => [
  lost.value && !refused.value && t('wall.line.trying'),
  lineWarns.value && countyLine.value,
  silent.value && !visitors() && !framed && !refused.value && t('wall.sound.blocked'),
  mute.value && t('wall.sound.muted', { by: mute.value.by, left: countdown(mute.value.until - serverNow.value) }),
  data.box && !data.box.clock_ok && t('wall.line.clock'),
].filter(Boolean))
const incidentPage = { id: 'incident', panels: ['map', 'scene', 'incident'] }
followCameras(() => (data.incident?.title ? data.incident.id : undefined))
const listed = computed(() => (previewed.value ? [previewed.value] : data.screen?.pages ?? []))
const isBrief = (p: Page) => p.panels.includes('brief')
const lastWeek = useBrief(() => listed.value.some(isBrief))
const bands = useBox(useTemplateRef('lines'))
/** The brief has more pages while bands take much room, so that none of its rows is lost. */
const columnHeight = computed(() => Math.max(500, Math.min(800, (size.value.height - bands.value.height) / unit.value - 60)))
const brief = computed(() => lastWeek.value && briefPages(lastWeek.value, columnHeight.value))
const inMeeting = () => data.screen?.layout === 'meeting'
/** planned has the page of an emergency second while one runs, or last in a meeting, and the county's lines at the county alone. */
const planned = computed(() => {
  const all = listed.value.filter((p, _, pages) => p.id !== 'county' || county.value || pages.length === 1)
    .flatMap((p) => (isBrief(p) ? brief.value?.pages ?? [] : [p]))
  if (data.incident && !previewed.value && !all.some((p) => p.id === 'incident')) all.splice(inMeeting() ? all.length : 1, 0, incidentPage)
  return all
})
const panels = computed(() => Object.fromEntries(
  data.screen ? planned.value.map((p) => [p.id, { ...panelsOf(data as Snapshot, p.id, open), ...brief.value?.panels }]) : []))
const isKind = (id: string) => !!data.sections?.some((s) => s.kind === id)
const frame = useFrame(() => (data.screen ? planned.value : []).map((p) => ({
  ...p,
  spare: [...p.id === 'brief' ? brief.value?.spare ?? [] : [], ...companionsOf(p.id, visitors(), isKind(p.id))],
  fills: (name) => panels.value[p.id][name]?.fills ?? 0,
})))
const centre = computed(() => data.title?.name || (data.of_name ? t('wall.centre', { name: data.of_name }) : ''))
const emblem = computed(() => data.title?.emblem && `/api/v1/wall/emblem?v=${data.title.emblem}`)
const rotation = useRotation(() => ({ held: alarms.value.length > 0,
  seconds: inMeeting() ? Infinity : data.screen?.seconds ?? 30, count: frame.value.sheets.length }))
// A changed layout begins with its first page, not at the position that the old one had reached.
watch(() => JSON.stringify(data.screen?.pages), rotation.restart)
// An emergency takes the wall until a minute after somebody took it on; visitors see nothing of it.
const emergency = useLinger(() => alarms.value.some((a) => a.level === 1))
const taken = computed(() => (emergency.value && data.incident ? frame.value.sheets.find((s) => s.id === 'incident') : undefined))
const shown = computed(() => taken.value ?? frame.value.sheets[rotation.at.value])
/** running leaves out what the page itself tells. */
const running = computed(() => {
  const told = shown.value?.cells.some((c) => c.columns.flat().some((n) => n === 'incident' || n === 'head'))
  const others = (r: WallRunning) => r.id !== data.incident?.id && (data.running!.length > 1 || !data.incident?.response)
  const worded = (r: WallRunning) =>
    (r.id === data.incident?.id && !r.response && !r.cry ? { ...r, title: data.incident.title || subject(data.incident) } : r)
  return data.running?.filter((r) => !told || others(r)).map(worded) ?? []
})
/** inside is true while households remain that the page itself does not tell of. */
const inside = computed(() => {
  const hasScene = shown.value?.cells.some((c) => c.columns.flat().includes('scene'))
  return data.situation?.households && !(hasScene && data.incident?.households === data.situation.households)
})
const titleOf = (id: string) =>
  data.sections?.find((s) => s.kind === id && id !== 'incident')?.title
    ?? t(`wall.page.${id === 'villages' && county.value ? 'towns' : id}`)
const heading = computed(() => shown.value && titleOf(shown.value.id) +
  (inMeeting() && !taken.value ? ` ${rotation.at.value + 1}/${frame.value.sheets.length}` : ''))

/** open looks at a township for a while, and goes back by itself. */
let back = 0
function open(code: string) {
  clearTimeout(back)
  of.value = code
  if (code) back = window.setTimeout(open, 120_000, '')
}
onBeforeUnmount(() => clearTimeout(back))
/** turn goes on with a click in a meeting, and back with one in the left third. */
const turn = (e: MouseEvent) => inMeeting() && rotation.go(rotation.at.value + (e.clientX < innerWidth / 3 ? -1 : 1))
const shift = useCare(() => connected.value && freshness.value === 'fresh' && !alarms.value.length)
const place = computed(() => {
  const { x, y } = squeezed.value
  const [left, top] = frame.value.columns * frame.value.rows > 1 ? [0, 0] : shift.value // bezels leave no room to move
  const held = { left: `${left}px`, top: `${top}px` }
  return x * y === 1
    ? held
    : { ...held, width: `${size.value.width}px`, height: `${size.value.height}px`, transform: `scale(${1 / x}, ${1 / y})` }
})
// An emergency is shown as bright as by day, until nobody deals with it any more.
const peace = computed(() => !data.incident && !alarms.value.some((a) => a.level === 1))
const night = computed(() => peace.value && !framed && isNight(serverNow.value))
const sweeping = computed(() => !alarms.value.length && peace.value && !framed && sweeps(serverNow.value))
/** ruler shows a square and a circle, to see whether the wall keeps the ratio. */
const ruler = ref(false)
const press = (e: KeyboardEvent) => { if (e.key === 'c') ruler.value = !ruler.value }
onMounted(() => window.addEventListener('keydown', press))
onBeforeUnmount(() => window.removeEventListener('keydown', press))
let answered = 0
const beat = useBeat(async () => {
  await checkSound()
  return { audio: silent.value ? 'blocked' : 'on', layout: data.screen?.layout ?? '', version: data.box?.version ?? '', tried: answered }
})
// Somebody in the console wants to know whether this wall can be heard.
watch(() => data.screen?.tried, async (tried, before) => {
  if (tried === undefined || before === undefined) return // asked before this page began
  answered = tried
  await ring(2)
  void beat()
})
</script>

<template>
  <div
    class="wall"
    :class="[
      freshness,
      lightAt(serverNow),
      {
        parted: frame.columns * frame.rows > 1,
        two: frame.columns === 2,
        many: frame.columns > 2,
        head: frame.head,
        narrow: frame.narrow,
        slim: size.width < 1900 * frame.unit,
        crowded: size.height - bands.height < 880 * frame.unit,
        alarmed: alarms.length,
        squeezed: squeezed.x * squeezed.y !== 1,
        night,
      },
    ]"
    :data-sound="sound"
    :style="[place, { '--columns': frame.columns, '--rows': frame.rows, '--middle': Math.ceil(frame.columns / 2) }]"
  >
    <div v-if="sweeping" class="sweep" />
    <div v-if="ruler" class="ruler">
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <path d="M1 1H99V99H1ZM50 1V99M1 50H99" />
        <circle cx="50" cy="50" r="49" />
      </svg>
      <p>{{ t('wall.ruler') }}</p>
    </div>
    <div ref="lines" class="lines">
      <TitleBand :name="centre" :emblem="emblem" :page="heading" :live="connected && !refused">
        <button v-if="of" type="button" class="chip" @click="open('')">← {{ data.box?.organisation_name }}</button>
        <span v-if="data.box?.demo" class="chip">{{ t('wall.demo') }}</span>
        <span v-if="data.to_decide" class="chip warn">▲ {{ t('wall.decide', { n: data.to_decide }) }}</span>
        <span v-if="data.alarms_taken" class="chip">{{ t('wall.alarm.taken', { n: data.alarms_taken }) }}</span>
        <span v-if="countyLine && !lineWarns && !visitors()" class="chip county">{{ countyLine }}</span>
      </TitleBand>
      <div v-if="faults.length" class="faults strip">
        <p v-for="(fault, i) in faults" :key="i">▲ {{ fault }}</p>
      </div>
      <p v-if="data.server_time && freshness === 'cut'" class="bar cut" role="alert">
        ✕ {{ t('wall.line.cut', { time: seconds(data.server_time) }) }}
      </p>
      <p v-else-if="data.server_time && freshness !== 'fresh'" class="bar lag">▲ {{ t('wall.line.late', { age: span(age) }) }}</p>
      <p v-else-if="data.silent?.length" class="bar lag silent">
        ▲ {{ t('wall.cover.silent', { names: names(data.silent), time: when(data.as_of!, serverNow) }) }}
      </p>
      <p v-if="notice" class="bar lag" role="alert">▲ {{ notice[lang] }}</p>
      <p v-if="data.title?.welcome && shown" class="bar welcome">{{ data.title.welcome }}</p>
      <WarningBand :all="data.warnings" />
      <RunningBand v-if="running.length" :running="running" :all="data.situation" />
      <InsideBand v-if="inside" :all="data.situation!" />
      <AlarmBanner v-if="alarms.length" :alarms="alarms" :raised="data.alarms_raised ?? 0" />
    </div>
    <main v-if="data.server_time && shown" :data-sheets="taken ? 1 : frame.sheets.length" @click="turn">
      <PageView :sheet="shown" :panels="panels[shown.id]" :title="titleOf(shown.id)" />
    </main>
    <main v-else-if="data.server_time" data-sheets="0">
      <section v-if="data.outlook" class="page cover" data-page="cover">
        <img v-if="emblem" :src="emblem" alt="">
        <h2>{{ data.title?.welcome || centre }}</h2>
        <time>{{ hourMinute(serverNow) }}</time>
        <p>{{ date(serverNow) }} {{ weekday(serverNow) }}</p>
      </section>
    </main>
    <main v-else class="waiting">
      <PairingCode v-if="refused && !framed" />
      <template v-else>
        <h2>{{ t('wall.starting') }}</h2>
        <p>{{ problem }}</p>
      </template>
    </main>
  </div>
</template>
