<script setup lang="ts">
// Three administrators, three persons: none of them works on matters.
import type { Key } from '../shared/i18n'
import { t } from './words'

interface Admin {
  role: 'system_admin' | 'security_admin' | 'audit_admin'
  username: string
  name: string
  password: string
}
defineProps<{ errors: Record<string, string> }>()
const admins = defineModel<Admin[]>({ required: true })
const secondFactor = defineModel<boolean>('secondFactor', { required: true })
</script>

<template>
  <div class="admins">
    <p class="note">{{ t('setup.adminsHint') }}</p>
    <fieldset v-for="(a, i) in admins" :key="a.role">
      <legend>{{ t(`setup.${a.role}` as Key) }}</legend>
      <div class="three">
        <el-form-item :label="t('sign.user')" :label-for="`a-user-${i}`" required :error="errors[`admins/${i}/username`]">
          <el-input :id="`a-user-${i}`" v-model="a.username" maxlength="32" autocomplete="off" />
        </el-form-item>
        <el-form-item :label="t('sign.name')" :label-for="`a-name-${i}`" required :error="errors[`admins/${i}/name`]">
          <el-input :id="`a-name-${i}`" v-model="a.name" maxlength="60" />
        </el-form-item>
        <el-form-item :label="t('sign.password')" :label-for="`a-password-${i}`" required :error="errors[`admins/${i}/password`]">
          <el-input
            :id="`a-password-${i}`"
            v-model="a.password"
            type="password"
            show-password
            maxlength="128"
            autocomplete="new-password"
          />
        </el-form-item>
      </div>
    </fieldset>
    <p class="soft small">{{ t('setup.passwordHint') }}</p>
    <div>
      <label><input v-model="secondFactor" type="checkbox"> {{ t('first.factor') }}</label>
      <p class="soft small">{{ t('first.factorHint') }}</p>
    </div>
  </div>
</template>

<style scoped>
.admins { display: grid; gap: 14px; }
fieldset { margin: 0; padding: 10px 14px 14px; border: 1px solid var(--line); border-radius: 6px; }
legend { padding: 0 6px; font-weight: 600; }
.three { display: grid; grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: 12px; }
</style>
