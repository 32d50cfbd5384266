// Signing in: by password and second factor, or by a code of the emergency sheet. Before entering, a person may have to
// choose a new password or set up a second factor. A session that is locked is opened by the duty PIN, or by the
// password, which may set a new PIN.
import { computed, ref } from 'vue'
import { api, ApiError } from './api'
import { t } from './i18n'
import { abandonPage, belongsTo, mayKeepPage } from './person'
import { useTask } from './resource'
import { useSession } from './stores/session'
import type { Session } from './types'

export type Mode = 'password' | 'code' | 'factor' | 'glass' | 'change' | 'pin' | 'open'

/** A phone may reload the page on the way back from the authenticator app, and then goes on with the set-up. */
function firstMode(s: Session | null): Mode {
  if (s?.locked) return s.pin ? 'pin' : 'open'
  return s?.second_factor_due && !s.must_change_password ? 'factor' : 'password'
}

export function useSignIn() {
  const store = useSession()
  const username = ref(store.session?.user.username ?? '')
  const password = ref('')
  const fresh = ref('')
  const again = ref('')
  const code = ref('')
  const name = ref('')
  const pin = ref('')
  const mode = ref(firstMode(store.session))
  const { busy, problem, run } = useTask()
  /** organisation is whose box this is. */
  const organisation = ref('')
  /** provider is another server that may say who somebody is; it sends back why it did not. */
  const provider = ref<string>()
  const why = new URLSearchParams(location.search).get('provider')
  let vouched = why === 'code_required' // The provider knows the person, whose code is still missing.
  if (vouched) mode.value = 'code'
  else if (why) problem.value = t(why === 'away' ? 'sign.providerAway' : 'sign.providerRefused')
  void api.get('/box', { anonymous: true }).then((box) => {
    organisation.value = box.organisation_name + (box.trial ? t('mark.aside', { text: t('app.trial') }) : '')
    provider.value = box.provider
  }, () => undefined) // a name less, nothing worse
  let anew = false // The page holds what the new session may not see.

  function enter(s: Session) {
    if (why) history.replaceState(history.state, '', location.pathname + location.hash) // The next sign-in begins afresh.
    belongsTo(s.user.id)
    if (anew) abandonPage()
    else store.signedIn(s)
  }
  function arrived(s: Session) {
    anew ||= !mayKeepPage(s)
    code.value = ''
    if (!s.must_change_password && !s.second_factor_due) return enter(s)
    store.session = s
    mode.value = s.must_change_password ? 'change' : 'factor'
  }
  /** restart returns to name and password. */
  function restart(reason = '') {
    vouched = false
    code.value = ''
    problem.value = reason
    mode.value = 'password'
  }
  async function byPassword() {
    const body = { username: username.value, password: password.value, code: mode.value === 'code' ? code.value : undefined }
    try {
      arrived(await api.post('/session', { body, anonymous: true }))
    } catch (e) {
      if (!(e instanceof ApiError) || e.problem.code !== 'code_required' || mode.value === 'code') throw e
      code.value = ''
      mode.value = 'code'
    }
  }
  async function afterProvider() {
    arrived(await api.post('/session/provider/code', { body: { code: code.value }, anonymous: true }))
  }
  async function change() {
    if (fresh.value !== again.value) throw new Error(t('sign.differ'))
    await api.post('/session/password', { body: { old: password.value, new: fresh.value } })
    arrived({ ...store.session!, must_change_password: false })
  }
  const instead: Record<string, Mode> = { pin_spent: 'open', session_expired: 'password' }
  async function open(by: { pin?: string; password?: string; new_pin?: string }) {
    try {
      arrived(await api.put('/session/lock', { body: { locked: false, ...by }, anonymous: true }))
    } catch (e) {
      pin.value = ''
      if (e instanceof ApiError) mode.value = instead[e.problem.code] ?? mode.value
      throw e
    }
  }
  const ways: Record<Mode, () => Promise<unknown>> = {
    password: byPassword,
    code: () => (vouched ? afterProvider() : byPassword()),
    factor: async () => enter({ ...store.session!, second_factor_due: undefined }),
    glass: async () => arrived(await api.post('/session/break-glass', { body: { code: code.value, name: name.value }, anonymous: true })),
    change,
    pin: () => open({ pin: pin.value }),
    open: () => open({ password: password.value, new_pin: pin.value || undefined }),
  }
  const locked = computed(() => mode.value === 'pin' || mode.value === 'open')
  const notice = computed(() => (locked.value ? t('sign.locked', { name: store.session!.user.name }) : t('sign.kept')))
  const submit = () => run(ways[mode.value])
  const verb = computed(() => t(mode.value === 'change' ? 'sign.change' : locked.value ? 'sign.open' : 'sign.in'))
  const due = computed(() => store.session?.second_factor_due ?? '')
  return {
    organisation, provider, username, password, fresh, again, code, name, pin, mode, locked, notice, busy, problem, submit, verb,
    due, restart,
  }
}
