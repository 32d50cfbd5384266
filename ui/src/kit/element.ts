// What the kit's wrappers of Element Plus share: the page's language, the product's colours, and the place for popups.
import { localeContextKey } from 'element-plus'
import en from 'element-plus/es/locale/lang/en'
import zh from 'element-plus/es/locale/lang/zh-cn'
import { computed, inject, provide } from 'vue'
import { lang } from '../shared/i18n'
import './element.css'
import { enclosingDialog } from './popups'

export function useElement() {
  provide(localeContextKey, computed(() => (lang.value === 'en' ? en : zh)))
  return { popupParent: inject(enclosingDialog, undefined) }
}
