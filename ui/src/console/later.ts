import type { Component } from 'vue'
import type { RouteRecordRaw } from 'vue-router'
import { later, loadAll as load } from '../shared/later'

export const BulkBar = later(() => import('../list/BulkBar.vue'))
export const SummonsCards = later(() => import('../features/callout/SummonsCards.vue'))
export const CallBar = later(() => import('../features/door/CallBar.vue'))
export const HeldSends = later(() => import('../features/door/HeldSends.vue'))
export const CommandPalette = later(() => import('./parts/CommandPalette.vue'))
export const HelpOverlay = later(() => import('./parts/HelpOverlay.vue'))
export const SignIn = later(() => import('./parts/SignIn.vue'))

/** loadAll loads these parts and every page of the console. */
export const loadAll = (pages: RouteRecordRaw[]) =>
  load(false, pages.map((p) => p.component).filter((c) => typeof c === 'function') as (() => Promise<Component>)[])
