<script setup lang="ts">
import { computed, ref } from 'vue'
import { dateTime, say, size, t } from '../../shared/i18n'
import FileLink from '../../shared/FileLink.vue'
import PhotoGallery from '../../shared/PhotoGallery.vue'
import FilePick from '../../forms/FilePick.vue'
import type { DocumentType, RecordView } from '../../shared/types'

const props = defineProps<{
  record: RecordView
  documents: DocumentType[]
  mayAttach: boolean
  progress: { name: string; percent: number } | null
  problem: string
}>()
const emit = defineEmits<{ attach: [files: File[], documentType: string]; lost: [hash: string] }>()
const documentType = ref('')
const scans = computed(() => props.documents.filter((d) => d.scan))
const titleOf = (id: string | undefined) => say(props.documents.find((d) => d.id === id)?.title)
</script>

<template>
  <section class="card files">
    <h2>{{ t('record.files') }} <span class="soft num">{{ record.files.length }}</span></h2>
    <PhotoGallery :record="record.id" :files="record.files" />
    <p v-if="!record.files.length" class="soft">{{ t('record.nofiles') }}</p>
    <ul v-else>
      <li v-for="f in record.files" :key="f.hash" class="row">
        <FileLink v-if="f.readable" :record="record.id" :file="f" />
        <span v-else>{{ f.name || t('record.hidden') }}</span>
        <span v-if="f.document" class="tag blue">{{ titleOf(f.document) }}</span>
        <span class="soft small">
          {{ size(f.size) }} · {{ f.by }} · <time>{{ dateTime(f.at) }}</time><template v-if="f.copies">
            · {{ t('record.onboxes', { n: f.copies }) }}
          </template>
        </span>
        <span v-if="f.note" class="soft small note">{{ f.note }}</span>
        <el-popconfirm
          v-if="f.may_declare_lost"
          :title="t('record.lostAsk', { name: f.name })"
          :confirm-button-text="t('record.lost')"
          width="260"
          @confirm="emit('lost', f.hash)"
        >
          <template #reference>
            <el-button size="small" type="danger" plain>{{ t('record.lost') }}</el-button>
          </template>
        </el-popconfirm>
      </li>
    </ul>
    <div v-if="mayAttach" class="row add">
      <el-select v-if="scans.length" v-model="documentType" :aria-label="t('record.standsfor')" class="kind">
        <el-option value="" :label="t('record.plainFile')" />
        <el-option v-for="d in scans" :key="d.id" :value="d.id" :label="`${d.no} ${say(d.title)}`" />
      </el-select>
      <FilePick multiple :disabled="!!progress" :text="t('record.attach')" @pick="(files) => emit('attach', files, documentType)" />
    </div>
    <div v-if="progress" role="status">
      <p>{{ progress.name }}</p>
      <el-progress :percentage="progress.percent" :aria-label="t('record.files')" />
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
.files { display: grid; gap: 8px; }
.files ul { list-style: none; padding: 0; }
.files li { padding: 5px 0; border-top: 1px solid var(--line); }
.note { flex-basis: 100%; }
.kind { width: 260px; }
</style>
