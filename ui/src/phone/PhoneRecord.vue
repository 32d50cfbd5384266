<script setup lang="ts">
import { computed, ref, shallowRef, toRef } from 'vue'
import { unasked } from '../shared/accuse'
import AddressedNote from '../shared/AddressedNote.vue'
import BadgeTag from '../shared/BadgeTag.vue'
import ClockTag from '../shared/ClockTag.vue'
import ErasingNote from '../shared/ErasingNote.vue'
import ErasureNote from '../shared/ErasureNote.vue'
import FileLink from '../shared/FileLink.vue'
import { dateTime, size } from '../shared/i18n'
import PhotoGallery from '../shared/PhotoGallery.vue'
import { shows } from '../shared/photos'
import { useTask } from '../shared/resource'
import { useRecord } from '../shared/record'
import RecordNotes from '../shared/RecordNotes.vue'
import OfferNote from '../shared/OfferNote.vue'
import { keptMatters } from '../shared/offline/along'
import { asItWillBe, placeOf } from '../shared/offline/matter'
import MatterButtons from '../features/field/MatterButtons.vue'
import type { Attachment } from '../shared/offline/outbox'
import OutboxList from '../shared/offline/OutboxList.vue'
import PhotoPicker from '../shared/offline/PhotoPicker.vue'
import { post } from '../shared/offline/post'
import { t } from '../shared/offline/words'
import SceneBox from '../features/responses/SceneBox.vue'
import StateTag from '../shared/StateTag.vue'
import { useWorkbench } from '../shared/stores/workbench'
import type { Action, RecordView } from '../shared/types'
import PhoneReveal from './PhoneReveal.vue'
import PhoneIncident from '../features/responses/PhoneIncident.vue'
import PhoneStep from './PhoneStep.vue'

/** step is one whose form opens with the page. */
const props = defineProps<{ id: string; step?: string }>()
const r = useRecord(toRef(props, 'id'), toRef(useWorkbench(), 'tick'), undefined, { ...keptMatters, ahead: asItWillBe })
const { shown: record, kind, facts, problem, gone, mainActions, moreActions, firstMove, mayAttach, revealed, title } = r
const action = ref<Action | null>(record.value?.actions.find((a) => a.step === props.step) ?? null)
const revealing = ref('')
/** One button leads on; where the box names no next step, those that move the matter stand beside one another. */
const leads = computed(() => !!firstMove.value?.allowed)
const others = computed(() => [...(leads.value ? mainActions.value.filter((a) => a !== firstMove.value) : []), ...moreActions.value])

function done(after: RecordView) {
  action.value = null
  if (after.timeline && after.version) r.record.value = after
  void r.load()
}
const files = shallowRef<Attachment[]>([])
const picker = ref<InstanceType<typeof PhotoPicker>>()
const { busy, run } = useTask()
const attach = () => run(async () => {
  if (!(await picker.value!.ready())) return
  await post({ record: props.id, title: `${t('photo')} · ${record.value!.title || record.value!.heading}` }, files.value)
  files.value = []
})
</script>

<template>
  <div v-if="!record" class="card stack">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p v-else class="soft" aria-busy="true">{{ t('common.loading') }}</p>
    <button v-if="problem && !gone" type="button" class="btn main" @click="r.load">{{ t('common.retry') }}</button>
  </div>
  <article v-else class="stack">
    <header class="card stack">
      <p class="row soft">
        <span class="num">{{ record.number || record.kind_title }}</span>
        <span class="grow" />
        <StateTag :title="record.state_title" :tone="record.tone" />
        <BadgeTag :badge="record.badge" />
      </p>
      <h1 class="wrap">{{ record.title || record.heading }}</h1>
      <SceneBox v-if="record.scene" :scene="record.scene" />
      <p v-else-if="placeOf(record)" class="wrap place">{{ placeOf(record) }}</p>
      <PhotoGallery :record="record.id" :files="record.files" />
      <AddressedNote :record="record" />
      <OfferNote :record="record" />
      <p>{{ t('row.with') }} <b>{{ record.holder_name }}</b></p>
      <p v-if="record.helps && !record.response" class="note" role="status">◆ {{ t('record.helps', { who: record.holder_name }) }}</p>
      <p class="row"><ClockTag v-for="c in record.clocks.filter((x) => x.state !== 'stopped')" :key="c.id" :clock="c" titled /></p>
      <RecordNotes :record="record" @done="r.load" />
      <p v-if="unasked(kind, record)" class="note" role="status">▲ {{ t('accuse.open') }}</p>
      <p v-for="u in (record.unreached ?? []).slice(0, 5)" :key="u.id" class="note" role="status">▲ {{ u.text }}</p>
      <p v-if="(record.unreached?.length ?? 0) > 5" class="note">{{ t('record.unreached', { n: record.unreached!.length - 5 }) }}</p>
      <p v-if="record.restricted && record.sight === 'summary'" class="note">{{ t('record.follows') }}</p>
      <ErasingNote v-if="record.erasing" :id="record.id" :erasing="record.erasing" @done="r.load" />
      <ErasureNote v-if="record.erasure" :erasure="record.erasure" />
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <MatterButtons :record="record" @ask="action = $event" @done="done" />
      <template v-for="a in leads ? [] : mainActions" :key="a.step">
        <button type="button" class="btn" :disabled="!a.allowed" @click="action = a">
          {{ a.title }}
        </button>
        <p v-if="!a.allowed && a.why" class="soft small">{{ a.why }}</p>
      </template>
      <details v-if="others.length">
        <summary>{{ t('record.more') }}</summary>
        <p class="row">
          <button v-for="a in others" :key="a.step" type="button" class="btn" :disabled="!a.allowed" @click="action = a">
            {{ a.title }}
          </button>
        </p>
      </details>
    </header>

    <OutboxList :record="id" />
    <PhoneIncident v-if="record.response" :record="record" @done="r.load" />

    <section v-if="facts" class="card">
      <h2>{{ t('record.facts') }}</h2>
      <dl>
        <template
          v-for="f in [...facts.single, ...(record.response ? [] : facts.groups).flatMap((g) => g.items.flatMap((i) => i.facts))]"
          :key="f.path"
        >
          <dt>{{ title(f.path) }}</dt>
          <dd class="wrap">
            {{ revealed[f.path] ?? f.text }}
            <button v-if="f.revealable && !revealed[f.path]" type="button" class="btn link" @click="revealing = f.path">
              {{ t('record.reveal') }}
            </button>
          </dd>
        </template>
      </dl>
    </section>

    <section v-if="record.children?.length" class="card">
      <h2>{{ t('record.children') }}</h2>
      <p v-for="l in record.children" :key="l.id"><a :href="`#r/${l.id}`">{{ l.number }} {{ l.heading }}</a></p>
    </section>

    <section class="card stack">
      <h2>{{ t('record.files') }}</h2>
      <p v-if="!record.files.length" class="soft">{{ t('record.nofiles') }}</p>
      <p v-for="f in record.files.filter((x) => !shows(x))" :key="f.hash">
        <FileLink v-if="f.readable" :record="record.id" :file="f" /><span v-else>{{ f.name }}</span>
        <span class="soft small"> {{ size(f.size) }} {{ f.note }}</span>
      </p>
      <PhotoPicker v-if="mayAttach" ref="picker" v-model="files" />
      <button v-if="files.length" type="button" class="btn main" :disabled="busy" @click="attach">{{ t('sendPhotos') }}</button>
    </section>

    <section class="card">
      <h2>{{ t('record.timeline') }}</h2>
      <ol class="timeline">
        <li v-for="e in [...record.timeline].reverse()" :key="e.op">
          <p class="row"><b>{{ e.title }}</b><span class="grow" /><time class="soft small">{{ dateTime(e.happened_at || e.at) }}</time></p>
          <p v-if="e.happened_at" class="soft small">{{ t('record.written', { time: dateTime(e.at) }) }}</p>
          <p class="soft small">{{ e.actor.organisation_name }} {{ e.actor.name }}</p>
          <p v-if="e.note" class="wrap">{{ e.note.hidden ? t('record.hidden') : e.note.v }}</p>
        </li>
      </ol>
    </section>

    <PhoneStep v-if="action" :record="record" :action="action" :may-attach="mayAttach" @done="done" @close="action = null" />
    <PhoneReveal v-if="revealing" :title="title(revealing)" :reveal="(reason) => r.reveal(revealing, reason)" @close="revealing = ''" />
  </article>
</template>

<style scoped>
dl { display: grid; grid-template-columns: minmax(90px, 32%) 1fr; gap: 6px 12px; margin-top: 6px; }
dt { color: var(--soft); }
.timeline { list-style: none; padding: 0; margin-top: 6px; }
.timeline li { padding: 8px 0; border-top: 1px solid var(--line); }
.place { font-size: 1.125rem; }
</style>
