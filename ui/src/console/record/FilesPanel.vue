<script setup lang="ts">
import FoldCard from '../../kit/FoldCard.vue'
import { computed, ref } from 'vue'
import { t } from '../../list/words'
import { dateTime, say, size } from '../../shared/i18n'
import FileLink from '../../shared/FileLink.vue'
import FilePick from '../../forms/FilePick.vue'
import { lazy } from '../../shared/pending'
import type { DocumentType, RecordView } from '../../shared/types'

const props = defineProps<{
  record: RecordView
  documents: DocumentType[]
  mayAttach: boolean
  /** The page has a message box, which takes ordinary files. */
  hasBox: boolean
  progress: { name: string; percent: number } | null
  problem: string
}>()
const emit = defineEmits<{ attach: [files: File[], documentType: string]; lost: [hash: string] }>()
const ScanPage = lazy(() => import('../../list/ScanPage.vue'))
const reading = ref<RecordView['files'][number]>()
const documentType = ref('')
const scans = computed(() => props.documents.filter((d) => d.scan))
const adds = computed(() => props.mayAttach && (scans.value.length > 0 || !props.hasBox))
const lose = (name: string, hash: string) => confirm(t('record.lostAsk', { name })) && emit('lost', hash)
const titleOf = (id: string | undefined) => say(props.documents.find((d) => d.id === id)?.title)
</script>

<template>
  <FoldCard
    v-if="record.files.length || adds" class="files" :title="t('record.files')" :count="record.files.length"
    :open="record.files.some((f) => f.note)"
  >
    <ul>
      <li v-for="f in record.files" :key="f.hash" class="row">
        <FileLink v-if="f.readable" :record="record.id" :file="f" />
        <span v-else>{{ f.name || t('record.hidden') }}</span>
        <span v-if="f.document" class="tag blue">{{ titleOf(f.document) }}</span>
        <span class="soft small">
          {{ size(f.size) }} · {{ f.by }} · <time>{{ dateTime(f.at) }}</time><template v-if="f.copies">
            · {{ t('record.onboxes', { n: f.copies }) }}
          </template>
        </span>
        <button v-if="f.read_page" type="button" class="btn small link" @click="reading = f">{{ t('scan.read') }}</button>
        <span v-if="f.unread" class="soft small note">
          {{ t(f.reading === 'unread' ? 'scan.notRead' : 'scan.unread') }}{{ t('mark.colon') }}{{ f.unread }}
        </span>
        <span v-else-if="f.reading" class="soft small">{{ t(f.reading === 'waiting' ? 'scan.waiting' : 'scan.searchable') }}</span>
        <span v-if="f.note" class="soft small note">{{ f.note }}</span>
        <button v-if="f.may_declare_lost" type="button" class="btn small danger" @click="lose(f.name, f.hash)">
          {{ t('record.lost') }}
        </button>
      </li>
    </ul>
    <div v-if="adds" class="row add">
      <select v-if="scans.length" v-model="documentType" class="input kind" :aria-label="t('record.standsfor')">
        <option value="">{{ t('record.plainFile') }}</option>
        <option v-for="d in scans" :key="d.id" :value="d.id">{{ `${d.no} ${say(d.title)}` }}</option>
      </select>
      <FilePick multiple :disabled="!!progress" :text="t('record.attach')" @pick="(files) => emit('attach', files, documentType)" />
    </div>
    <progress v-if="progress" :value="progress.percent" max="100" :aria-label="progress.name" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <ScanPage
      v-if="reading?.read_page" :record="record.id" :at="{ file: reading.hash, page: reading.read_page }" :name="reading.name"
      @close="reading = undefined"
    />
  </FoldCard>
</template>

<style scoped>
.files ul { list-style: none; padding: 0; }
.files li { padding: 5px 0; border-top: 1px solid var(--line); }
.note { flex-basis: 100%; }
.kind { width: 260px; }
</style>
