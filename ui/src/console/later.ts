import type { Component } from 'vue'
import type { RouteRecordRaw } from 'vue-router'
import { later, loadAll as load } from '../shared/later'

export const BulkBar = later(() => import('../list/BulkBar.vue'))
export const SearchResults = later(() => import('./frame/SearchResults.vue'))
export const HelpOverlay = later(() => import('./frame/HelpOverlay.vue'))
export const SignIn = later(() => import('./parts/SignIn.vue'))

/** loadAll loads these parts and every page of the console. */
export const loadAll = (pages: RouteRecordRaw[]) =>
  load(false, pages.map((p) => p.component).filter((c) => typeof c === 'function') as (() => Promise<Component>)[])
