<script setup lang="ts">
// Which township this box is for: from the imported list, or typed in.
import { computed } from 'vue'
import ChoiceSelect from '../forms/ChoiceSelect.vue'
import { t } from '../shared/i18n'
import type { Organisation } from '../shared/types'

const props = defineProps<{ known: Organisation[]; errors: Record<string, string> }>()
const organisation = defineModel<string>('organisation', { required: true })
const name = defineModel<string>('name', { required: true })
const county = defineModel<string>('county', { required: true })
const older = defineModel<boolean>('older', { required: true })
const choices = computed(() =>
  props.known.map((o) => ({
    value: o.code, text: o.name + t('mark.aside', { text: o.code }), pinyin: o.pinyin, initials: o.initials,
  })),
)
</script>

<template>
  <div class="form">
    <template v-if="known.length">
      <el-form-item :label="t('setup.pick')" label-for="s-org" required :error="errors.organisation">
        <ChoiceSelect
          id="s-org"
          :model-value="organisation"
          :choices="choices"
          @update:model-value="(v) => (organisation = (v as string) ?? '')"
        />
      </el-form-item>
      <p class="soft">{{ t('setup.known', { n: known.length }) }}</p>
    </template>
    <template v-else>
      <p class="note">{{ t('setup.unknown') }}</p>
      <el-form-item :label="t('setup.orgCode')" label-for="s-org" required :error="errors.organisation">
        <el-input id="s-org" v-model="organisation" maxlength="9" inputmode="numeric" />
      </el-form-item>
      <el-form-item :label="t('setup.orgName')" label-for="s-name" required :error="errors.name">
        <el-input id="s-name" v-model="name" maxlength="60" />
      </el-form-item>
      <el-form-item :label="t('setup.county')" label-for="s-county" :error="errors.county_name">
        <el-input id="s-county" v-model="county" maxlength="60" />
      </el-form-item>
    </template>
    <el-checkbox v-model="older">{{ t('setup.olderCounty') }}</el-checkbox>
  </div>
</template>

<style scoped>
.form { display: grid; gap: 14px; }
</style>
