// A modal dialog covers everything outside it, so the lists and calendars that open from its fields must stand inside it.
import type { InjectionKey, Ref } from 'vue'

export const enclosingDialog: InjectionKey<Ref<HTMLElement | undefined>> = Symbol('dialog')
