<script setup lang="ts">
// Asks whether one person or three administer the box, and who.
import { computed, watch } from 'vue'
import FormField from '../kit/FormField.vue'
import PasswordInput from '../kit/PasswordInput.vue'
import RadioGroup from '../kit/RadioGroup.vue'
import type { Key } from '../shared/i18n'
import { directors, repeats, type Admins } from './admins'
import { t } from './words'

defineProps<{ errors: Record<string, string> }>()
const admins = defineModel<Admins>({ required: true })
const people = computed(() => admins.value.people.slice(0, admins.value.sole ? 1 : undefined))
watch(() => directors(admins.value).includes(admins.value.director), (offered) => { if (!offered) admins.value.director = 'later' })
</script>

<template>
  <div class="admins">
    <FormField :label="t('admins.howMany')" :error="errors.admins">
      <RadioGroup
        v-model="admins.sole" :label="t('admins.howMany')"
        :choices="[{ value: true, text: t('admins.one') }, { value: false, text: t('admins.three') }]"
      />
    </FormField>
    <p class="note">{{ t(admins.sole ? 'admins.oneHint' : 'setup.adminsHint') }}</p>
    <fieldset v-for="(a, i) in people" :key="a.role">
      <legend>{{ admins.sole ? t('setup.admins') : t(`setup.${a.role}` as Key) }}</legend>
      <div class="three">
        <FormField :label="t('sign.user')" :control="`a-user-${i}`" required :error="errors[`admins/${i}/username`]">
          <input
            :id="`a-user-${i}`" v-model="a.username" class="input" :placeholder="t('admins.userHint')" maxlength="32" autocomplete="off"
          >
        </FormField>
        <FormField
          :label="t('sign.name')" :control="`a-name-${i}`" required
          :error="repeats(admins, i) ? t('admins.samePerson') : errors[`admins/${i}/name`]"
        >
          <input :id="`a-name-${i}`" v-model="a.name" class="input" maxlength="60" autocomplete="off">
        </FormField>
        <FormField :label="t('sign.password')" :control="`a-password-${i}`" required :error="errors[`admins/${i}/password`]">
          <PasswordInput :id="`a-password-${i}`" v-model="a.password" maxlength="128" autocomplete="new-password" />
        </FormField>
      </div>
    </fieldset>
    <p class="soft small">{{ t('setup.passwordHint') }}</p>
    <div v-if="admins.sole">
      <label><input v-model="admins.desk" type="checkbox"> {{ t('admins.desk') }}</label>
      <p class="soft small">{{ t('admins.oneFactor') }}</p>
    </div>
    <div v-else>
      <label><input v-model="admins.secondFactor" type="checkbox"> {{ t('first.factor') }}</label>
      <p class="soft small">{{ t('first.factorHint') }}</p>
    </div>
    <FormField :label="t('director.who')" :error="errors.director">
      <RadioGroup
        v-model="admins.director" :label="t('director.who')"
        :choices="directors(admins).map((value) => ({ value, text: t(`director.${value}`) }))"
      />
      <p class="soft small">{{ t('director.knows') }}</p>
    </FormField>
  </div>
</template>

<style scoped>
.admins { display: grid; gap: 14px; }
fieldset { margin: 0; padding: 10px 14px 14px; border: 1px solid var(--line); border-radius: 6px; }
legend { padding: 0 6px; font-weight: 600; }
.three { display: grid; grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: 12px; }
</style>
