<script setup lang="ts">
// Says on a page of settings whether the county's or the township's own applies. The county
// offers its setting here, and a township follows it or keeps its own. A lone box shows nothing.
import { computed, onBeforeUnmount, watch } from 'vue'
import { api } from './api'
import { dictionary } from './i18n'
import { useResource, useTask } from './resource'

const t = dictionary({
  offer: { zh: '全县通用：乡镇没有自己的设置时，就用这里的', en: 'Use across the county: townships without a setting of their own get this one' },
  empty: { zh: '县里还没有可以通用的设置，乡镇用的仍是各自的。', en: 'The county has nothing to give yet, so townships use their own.' },
  using: { zh: '已在使用：{names}', en: 'In use at: {names}' },
  others: { zh: '用自己的设置，或还没有取到：{names}', en: 'With their own, or not reached yet: {names}' },
  county: { zh: '现在用的是县里的设置', en: 'The county’s setting applies' },
  own: { zh: '现在用的是本单位自己的设置', en: 'This organisation’s own setting applies' },
  none: { zh: '县里没有统一设置。', en: 'The county has set none for all.' },
  coming: { zh: '正在从县中心取来……', en: 'Fetching the county’s…' },
  overrides: { zh: '在下面保存，就改用本单位自己的。', en: 'Saving below switches to this organisation’s own.' },
  useCounty: { zh: '改用县里的', en: 'Use the county’s' },
  useOwn: { zh: '改用本单位的', en: 'Use our own' },
  'note./gateway': {
    zh: '乡镇的机器直接连接网关，费用计入这个账号；短信回复不会回到乡镇。',
    en: 'Townships’ boxes reach the gateway themselves and send on this account. Replies do not come back to them.',
  },
  'note./sign-in': {
    zh: '登录服务器上的用户可以进入每个乡镇的同名账号（管理员除外），请先确认全县用户名不重复；OpenID 还要登记各乡镇的回调地址。',
    en:
      'A user of the server opens the account of that name in every township, administrators excepted, so make sure that user ' +
      'names are unique in the county. An OpenID provider also needs each township’s return address.',
  },
  'note./clock': { zh: '请填写各乡镇都能连到的时间服务器。', en: 'Name a time server that every township reaches.' },
  'note./basemap': { zh: '底图经现有线路传给乡镇，应当覆盖全县。', en: 'The map travels over the existing lines, and should cover the whole county.' },
  'note./window': {
    zh: '乡镇不用接入码，自动接入这个窗口；取消后，已接入的仍然保持。',
    en: 'Townships connect to this window without an invitation. Those that did stay connected if you switch this off.',
  },
})

const props = defineProps<{
  of: '/gateway' | '/sign-in' | '/clock' | '/basemap' | '/window'
  /** after changes whenever the page has saved its own setting. */
  after?: unknown
}>()
const emit = defineEmits<{ applies: [boolean] }>()
const path = `${props.of}/county` as const
const { data, problem: unread, load } = useResource(() => api.get(path), [() => props.after])
const { busy, problem, run } = useTask()
const turn = (on: boolean) => run(async () => { data.value = await api.put(path, { body: { on } }) })
const available = computed(() => !!data.value?.offered && !data.value.empty)
watch(() => !!data.value?.applies, (applies) => emit('applies', applies))

const looking = setInterval(() => { if (!document.hidden && !busy.value && data.value?.place !== 'alone') void load() }, 5_000)
onBeforeUnmount(() => clearInterval(looking))
</script>

<template>
  <p v-if="!data && unread" class="error" role="alert">{{ unread }}</p>
  <div v-else-if="data && data.place !== 'alone'" class="county-setting noprint">
    <template v-if="data.place === 'county'">
      <label class="row">
        <input type="checkbox" :checked="data.offered" :disabled="busy" @click.prevent="turn(!data.offered)"> <b>{{ t('offer') }}</b>
      </label>
      <p class="soft small">{{ t(`note.${of}`) }}</p>
      <p v-if="data.empty" class="amber">▲ {{ t('empty') }}</p>
      <p v-if="data.using">{{ t('using', { names: data.using.join(t('mark.and')) }) }}</p>
      <p v-if="data.others" class="soft">{{ t('others', { names: data.others.join(t('mark.and')) }) }}</p>
    </template>
    <template v-else>
      <p class="row">
        <b>{{ t(data.applies ? 'county' : 'own') }}</b>
        <span v-if="data.summary" class="num">{{ data.summary }}</span>
        <span class="soft grow">
          {{ data.applies ? t('overrides') : !available ? t('none') : data.follows && !data.problem ? t('coming') : '' }}
        </span>
        <button v-if="available" type="button" class="btn small" :disabled="busy" @click="turn(!data.follows)">
          {{ t(data.follows ? 'useOwn' : 'useCounty') }}
        </button>
      </p>
      <p v-if="data.problem" class="amber">▲ {{ data.problem }}</p>
    </template>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>

<style scoped>
.county-setting { display: grid; gap: 6px; padding-bottom: 12px; border-bottom: 1px solid var(--line); }
</style>
