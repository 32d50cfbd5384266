<script setup lang="ts">
import { nextTick, onMounted, ref, watch } from 'vue'
import { dateTime, say, type Key } from '../shared/i18n'
import { limits, useStep, type Given, type StepBody } from '../shared/step'
import type { Action, RecordView } from '../shared/types'
import ChangesNote from './ChangesNote.vue'
import DraftNote from './DraftNote.vue'
import ProposalList from '../features/registers/ProposalList.vue'
import { useAcceptKey, useSubmitKey } from './submitkey'
import FieldInput from './FieldInput.vue'
import { t } from './words'

// With `alike` the step is for so many matters: what was said is handed over.
const props = defineProps<{ record: RecordView; action: Action; given?: Given; alike?: number }>()
const emit = defineEmits<{ done: [RecordView]; said: [StepBody]; close: [] }>()
const step = useStep(props.record, props.action, props.given)
const {
  kind, values, inputs, note, errors, problem, changes, busy, found, asked, extra, clocks, colours, amendable,
  amended, documentFields, protection,
} = step
const body = ref<HTMLElement>()
const late = ref(false) // it was not just now
watch(() => props.record, step.moved)
const fitting = 'input:not([type=hidden]), textarea'
onMounted(() => nextTick(() => body.value?.querySelector<HTMLElement>(fitting)?.focus()))

async function send() {
  if (props.alike) {
    const body = step.said()
    if (body) {
      step.forget()
      emit('said', body)
    }
    return
  }
  const r = await step.send()
  if (r) emit('done', r)
}
useSubmitKey(send)
useAcceptKey(step.protect)
const final = props.action.effect === 'erase'
const filedItems = (props.record.documents ?? []).filter((d) => !d.void)
</script>

<template>
  <el-dialog :model-value="true" class="step" width="760px" top="max(6vh, 104px)" :close-on-click-modal="false" @close="emit('close')">
    <template #header>
      <h1>
        {{ given?.first ? t('both', { first: given.first.title, what: action.title }) : action.title }}
        <small class="soft">{{ alike ? t('bulk.count', { n: alike }) : record.number || record.kind_title }}</small>
      </h1>
    </template>
    <div ref="body">
      <ChangesNote v-if="changes.length" :changes="changes" />
      <DraftNote v-if="found" :draft="found" @restore="step.restore" @discard="step.discard" />
      <p v-if="step.accusing" class="note">◆ {{ step.accusing }}</p>
      <p v-if="final" class="error final">{{ t('step.erases') }}</p>
      <ProposalList v-if="!alike" :record="record.id" :asks="step.asks.value" @take="step.take" />
      <el-form label-position="top" class="fields" @submit.prevent>
        <el-form-item v-if="step.amends" :label="t('step.which')" label-for="f-which">
          <el-select id="f-which" :model-value="amended" filterable default-first-option @update:model-value="step.chooseAmended">
            <el-option v-for="f in amendable" :key="f.key" :value="f.key" :label="say(f.title)" />
          </el-select>
        </el-form-item>
        <el-form-item
          v-if="step.picksDocument && !action.document && action.effect === 'document'"
          :label="t('step.document')"
          label-for="f-document"
        >
          <el-select id="f-document" :model-value="inputs.document as string" @update:model-value="step.chooseDocument">
            <el-option v-for="d in kind.documents" :key="d.id" :value="d.id" :label="`${d.no} ${say(d.title)}`" />
          </el-select>
        </el-form-item>
        <el-form-item v-if="action.effect === 'void_document'" :label="t('step.document')" label-for="f-document">
          <el-select
            id="f-document"
            :model-value="`${inputs.document}/${inputs.item}`"
            @update:model-value="(v: string) => step.chooseDocument(v.split('/')[0], Number(v.split('/')[1]))"
          >
            <el-option
              v-for="d in filedItems"
              :key="`${d.type}/${d.n}`"
              :value="`${d.type}/${d.n}`"
              :label="`${d.title} ${dateTime(d.filed_at)}`"
            />
          </el-select>
        </el-form-item>

        <FieldInput
          v-for="a in [...asked, ...documentFields]" :key="a.path" :field="a.field" :path="a.path" :values="values" :errors="errors"
          :standing="record.fields" :required="a.required" :brief="a.brief" @change="step.set"
        />
        <FieldInput
          v-for="f in extra"
          :key="`in-${f.key}`"
          :field="f"
          :path="f.key"
          :values="inputs"
          :errors="errors"
          :required="f.required"
          @change="step.setInput"
        />

        <el-form-item v-if="step.wantsClock" :label="t('step.clock')" label-for="f-clock">
          <el-select id="f-clock" v-model="inputs.clock">
            <el-option v-for="c in clocks" :key="c.id" :value="c.id" :label="`${c.title}${t('mark.aside', { text: c.text })}`" />
          </el-select>
        </el-form-item>
        <el-form-item v-if="step.wantsLimit" :label="t('step.limit')" label-for="f-limit">
          <el-select id="f-limit" v-model="inputs.limit">
            <el-option v-for="l in limits" :key="l" :value="l" :label="t(`limit.${l}` as Key)" />
          </el-select>
        </el-form-item>
        <el-form-item v-if="step.wantsColour" :label="t('step.colour')">
          <el-radio-group v-model="inputs.colour" :aria-label="t('step.colour')">
            <el-radio-button v-for="c in colours" :key="c" :value="c">{{ t(`card.${c}` as Key) }}</el-radio-button>
          </el-radio-group>
        </el-form-item>

        <FieldInput
          v-if="step.whenField && (late || inputs.start)"
          :field="step.whenField"
          path="start"
          :values="inputs"
          :errors="errors"
          @change="step.setInput"
        />
        <el-form-item
          v-if="action.note"
          class="wide"
          :label="t('step.note')"
          label-for="step-note"
          :required="action.note === 'required'"
          :error="errors.note"
        >
          <el-input id="step-note" v-model="note" type="textarea" :rows="3" maxlength="4000" />
        </el-form-item>
      </el-form>
      <button v-if="step.whenField && !late && !inputs.start" type="button" class="btn link late" @click="late = true">
        {{ t('step.late') }}
      </button>
      <p v-if="protection" class="row note proposed" role="status">
        <span class="grow">▲ {{ t('protect.ask', { what: protection.text, why: protection.why }) }}</span>
        <el-button type="primary" @click="step.protect">{{ t('protect.set') }} <kbd>Alt+R</kbd></el-button>
      </p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </div>
    <template #footer>
      <el-button @click="emit('close')">{{ changes.length ? t('step.drop') : t('common.cancel') }}</el-button>
      <el-button :type="final ? 'danger' : 'primary'" class="send" :loading="busy" @click="send">
        {{ changes.length ? t('step.again') : action.title }}
        <kbd>Ctrl+Enter</kbd>
      </el-button>
    </template>
  </el-dialog>
</template>

<style scoped>
h1 small { font-weight: 400; font-size: 14px; }
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(240px, 1fr)); gap: 12px 16px; margin-bottom: 12px; }
.final { margin-bottom: 12px; }
.late { padding: 4px 0; }
.proposed { position: sticky; bottom: 0; z-index: 1; } /* in sight also in a long form */
.wide { grid-column: 1 / -1; }
</style>
