import { createApp } from 'vue'
import { tracked } from '../shared/pending'
import { fitScreen } from './frame'
import { speak } from './i18n'
import WallApp from './WallApp.vue'
import './wall.css'
import './panels.css'
import './map.css'

fitScreen()
void tracked('start', speak()).then(() => createApp(WallApp).mount('#app'))
