import { createApp } from 'vue'
import '../shared/base.css'
import { languageReady } from '../shared/i18n'
import { tracked } from '../shared/pending'
import { pinia } from '../shared/pinia'
import SetupApp from './SetupApp.vue'

void tracked('start', languageReady).then(() => createApp(SetupApp).use(pinia).mount('#app'))
