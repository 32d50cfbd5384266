<script lang="ts">
export interface Message {
  note: string
  mentions: string[]
  /** The step that answers the citizen, if they are to read it. */
  reply: boolean
}
/** Sends a message and its files. It calls `gone` for the text and for each file once that has left, and throws at a failure. */
export type Send = (message: Message | undefined, files: File[], gone: (file?: File) => void) =>
  Promise<{ waits?: boolean; reached?: string[]; unreached?: string[] } | undefined>
</script>

<script setup lang="ts">
// The box in which one writes on a matter: text with mentions, files, pasted photos and reply templates. The text is kept as a draft.
import { computed, nextTick, onMounted, ref, shallowRef, watch } from 'vue'
import { answerStep } from './answer'
import { DraftKeeper, drafts } from '../drafts'
import { readPasted } from '../pasted'
import { useTask } from '../resource'
import { useReference } from '../stores/reference'
import type { RecordView } from '../types'
import { distinct, matching, mentionsIn, queryBefore, type Target } from './mentions'
import PhrasePicker from './PhrasePicker.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView; mayAttach: boolean; send: Send }>()
const reference = useReference()
const field = ref<HTMLTextAreaElement>()
const text = ref('')
const files = shallowRef<File[]>([])
const reply = ref(false)
const outcome = ref({ text: '', warns: false })
const { busy, problem, run } = useTask()
const mayReply = computed(() => props.record.actions.find((a) => a.step === answerStep(props.record) && a.allowed))

const keeper = new DraftKeeper(`${props.record.id}-message`, 'message')
onMounted(async () => {
  const before = (await drafts('message').catch(() => [])).find((d) => d.id === keeper.id) // Without storage there is no draft.
  if (before && !text.value) text.value = String(before.data.text)
})
// A draft that the box could not be told to forget is only offered once more.
watch(text, (now) => (now ? keeper.save({ text: now, record: props.record.id }) : void keeper.forget().catch(() => undefined)))

const readers = computed(() => distinct(props.record.mentionable ?? []))
const query = ref<string>()
const chosen = ref(0)
const choices = computed(() => (query.value === undefined ? [] : matching(readers.value, query.value).slice(0, 8)))
function typed() {
  query.value = props.record.mentionable ? queryBefore(field.value!.value.slice(0, field.value!.selectionStart)) : undefined
  chosen.value = 0
  outcome.value.text = ''
}
async function replaceBeforeCaret(length: number, words: string) {
  const end = field.value!.selectionStart
  text.value = text.value.slice(0, end - length) + words + text.value.slice(end)
  await nextTick()
  field.value!.focus()
  field.value!.setSelectionRange(end - length + words.length, end - length + words.length)
  typed()
}
const mention = (target: Target) => replaceBeforeCaret(query.value!.length, `${target.name} `)
function onKey(e: KeyboardEvent) {
  if (e.isComposing || e.keyCode === 229) return
  const n = choices.value.length
  if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) void submit()
  else if (n && (e.key === 'Enter' || e.key === 'Tab')) void mention(choices.value[chosen.value])
  else if (n && (e.key === 'ArrowDown' || e.key === 'ArrowUp')) chosen.value = (chosen.value + (e.key === 'ArrowDown' ? 1 : n - 1)) % n
  else if (e.key === 'Escape' && query.value !== undefined) query.value = undefined
  else return
  e.preventDefault()
}

const mostFiles = 9
function add(list?: FileList | File[] | null) {
  if (!props.mayAttach || !list?.length) return
  const all = [...files.value, ...Array.from(list)]
  problem.value = all.length > mostFiles ? t('talk.mostFiles', { n: mostFiles }) : ''
  files.value = all.slice(0, mostFiles)
}
function picked(e: Event) {
  add((e.target as HTMLInputElement).files)
  ;(e.target as HTMLInputElement).value = ''
}
const pasted = (e: ClipboardEvent) => add(readPasted(e.clipboardData).files)
function dropped(e: DragEvent) {
  if (e.dataTransfer?.files.length) e.preventDefault()
  add(e.dataTransfer?.files)
}

const submit = () => run(async () => {
  const [written, note] = [text.value, text.value.trim()]
  if (!note && !files.value.length) return field.value!.focus()
  // A known name that is not offered goes along too, so that the box says under the message that it was not reached.
  const others = [...reference.people, ...reference.organisations.map((o) => ({ id: o.code, name: o.name }))]
  const { ids, unknown } = mentionsIn(note, [...readers.value, ...others])
  const answers = reply.value && !!mayReply.value
  if (answers && ids.length) {
    problem.value = t('talk.publicAlone')
    return
  }
  query.value = undefined
  const answer = await props.send(note ? { note, mentions: ids, reply: answers } : undefined, files.value, (file) => {
    if (file) files.value = files.value.filter((f) => f !== file)
    else [text.value, reply.value] = [text.value.startsWith(written) ? text.value.slice(written.length) : text.value, false]
  })
  const names = (list: string[]) => ({ names: list.join(t('mark.and')) })
  const missed = [...(answer?.unreached ?? []), ...unknown]
  const lines = [
    answer?.waits && t('talk.waits'), answer?.reached?.length && t('talk.reached', names(answer.reached)),
    missed.length && t('talk.unreached', names(missed)),
  ]
  outcome.value = { text: lines.filter(Boolean).join(t('mark.also')), warns: missed.length > 0 }
})
</script>

<template>
  <form class="message-box noprint" @submit.prevent="submit" @dragover.prevent @drop="dropped">
    <ul v-if="choices.length" id="mention-choices" class="choices" role="listbox" :aria-label="t('talk.mention')">
      <li
        v-for="(target, i) in choices" :id="`mention-${i}`" :key="target.id" role="option" :aria-selected="i === chosen"
        @mousedown.prevent @click="mention(target)"
      >
        {{ target.name }} <small class="soft">{{ target.office }}</small>
      </li>
    </ul>
    <p v-else-if="query !== undefined" class="choices soft" role="status">{{ t('talk.nobody') }}</p>
    <textarea
      id="message" ref="field" v-model="text" :rows="Math.min(6, text.split('\n').length + Math.floor(text.length / 45))"
      :aria-label="t('talk.label')" :placeholder="t('talk.write')" aria-autocomplete="list"
      :aria-controls="choices.length ? 'mention-choices' : undefined"
      :aria-activedescendant="choices.length ? `mention-${chosen}` : undefined"
      @input="typed" @click="typed" @keydown="onKey" @paste="pasted" @blur="query = undefined"
    />
    <p v-if="files.length" class="row small">
      <span v-for="(file, i) in files" :key="i" class="file">
        {{ file.name }}
        <button
          type="button" class="bare" :aria-label="t('talk.remove', { name: file.name })" :disabled="busy"
          @click="files = files.filter((f) => f !== file)"
        >✕</button>
      </span>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="small outcome" :class="outcome.warns ? 'amber' : 'green'" role="status">{{ outcome.text }}</p>
    <div class="row tools">
      <PhrasePicker v-model="text" up @picked="nextTick(() => field!.focus())" />
      <label v-if="mayAttach" class="btn pick">{{ t('talk.files') }}<input class="sr" type="file" multiple @change="picked"></label>
      <button
        v-if="readers.length" type="button" class="btn" :aria-label="t('talk.mention')"
        @click="replaceBeforeCaret(0, /[\w.]$/.test(text) ? ' @' : '@')"
      >
        @
      </button>
      <slot />
      <span class="grow" />
      <label v-if="mayReply" class="small">
        <input v-model="reply" type="checkbox" @keydown.ctrl.enter="submit"> {{ mayReply.note_title ?? t('talk.public') }}
      </label>
      <button type="submit" class="btn send" title="Ctrl+Enter" :disabled="busy">{{ t('talk.send') }}</button>
    </div>
  </form>
</template>

<style scoped>
.message-box {
  position: relative; padding: 8px 10px; border: 1px solid var(--brand); border-radius: var(--radius); background: var(--card);
}
.message-box:focus-within { box-shadow: 0 0 0 2px var(--focus); }
textarea {
  display: block; width: 100%; padding: 2px; border: 0; outline: none; background: none; color: inherit; font: inherit; resize: none;
}
textarea::placeholder { color: var(--soft); opacity: 1; }
.tools { margin-top: 6px; gap: 6px; }
.tools :deep(.btn) { padding: 2px 9px; border-color: var(--edge); font-size: .875rem; }
.tools .btn.send { padding: 4px 16px; border-color: var(--brand); font-weight: 600; }
.pick { position: relative; display: inline-flex; align-items: center; }
.pick:focus-within { outline: 3px solid var(--focus); }
.file { padding-left: 8px; border-radius: 4px; background: var(--brand-pale); overflow-wrap: anywhere; }
.file button { min-width: 24px; min-height: 24px; text-align: center; }
.choices {
  position: absolute; bottom: calc(100% + 4px); left: 0; z-index: 20; min-width: 240px; max-width: 100%; padding: 4px; list-style: none;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--card); box-shadow: 0 6px 20px rgba(8, 30, 60, .2);
}
.choices li { padding: .4em 10px; border-radius: 4px; cursor: pointer; }
.choices li:hover, [aria-selected=true] { background: var(--brand-pale); }
</style>
