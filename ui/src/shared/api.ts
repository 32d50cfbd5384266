// The one way to the server: credentials, CSRF, idempotency keys, problems
// as sentences. Nothing typed is lost when a session ends: the request
// waits until somebody has signed in again and goes out with the same key.
import createClient from 'openapi-fetch'
import { lang, t } from './i18n'
import { beginWork, tracked } from './pending'
import type { paths } from './schema'
import { announceWrite, denials } from './screening'
import { useSession } from './stores/session'
import type { Problem } from './types'

export type * from './types'

const base = `${location.origin}/api/v1`

/** ApiError carries the server's sentence; `message` is fit for people. */
export class ApiError extends Error {
  constructor(readonly problem: Problem) {
    super(problem.detail)
  }
}
const away = (code: 'offline' | 'silent') =>
  new ApiError({ type: 'about:blank', title: '', code, detail: t(`error.${code}`), status: 0, request_id: '' })
const unreadable = (status: number, request: string) =>
  new ApiError({ type: 'about:blank', title: '', code: 'unreadable', detail: t('error.unreadable'), status, request_id: request })

export function newKey(): string {
  const b = new Uint8Array(16)
  crypto.getRandomValues(b) // randomUUID is missing on plain http
  return Array.from(b, (x) => x.toString(16).padStart(2, '0')).join('')
}
const language = () => (lang.value === 'en' ? 'en' : 'zh-CN')

const patience = { GET: 20_000, write: 60_000 } // ms until a box that says nothing counts as away
/** isFile tells a body that takes as long as the line needs; the box itself
 *  ends one that does not go on. */
const isFile = (r: Request) => r.method !== 'GET' && !/^$|^application.json/.test(r.headers.get('Content-Type') ?? '')

/** reach gives up where no answer comes; the rest of a slow one counts too. */
async function reach(request: Request): Promise<Response> {
  const limit = new AbortController()
  const stop = () => limit.abort()
  request.signal.addEventListener('abort', stop)
  const timer = isFile(request) ? 0 : window.setTimeout(stop, request.method === 'GET' ? patience.GET : patience.write)
  try {
    const response = await fetch(request, { signal: limit.signal })
    if (response.headers.has('Content-Disposition')) clearTimeout(timer) // a file takes as long as the line needs
    const body = await response.blob()
    return new Response([204, 304].includes(response.status) ? null : body, response)
  } catch {
    if (request.signal.aborted) throw new DOMException('', 'AbortError')
    throw away(limit.signal.aborted ? 'silent' : 'offline')
  } finally {
    clearTimeout(timer)
    request.signal.removeEventListener('abort', stop)
  }
}
export async function readProblem(response: Response): Promise<ApiError> {
  try {
    const p = (await response.json()) as Problem
    if (p?.detail) return new ApiError(p)
  } catch {
    // Not JSON: an answer from something in between, told as such below.
  }
  return unreadable(response.status, response.headers.get('X-Request-ID') ?? '')
}
const ended = (p: Problem) => ['session_expired', 'session_locked', 'csrf'].includes(p.code)

/** savesNothing matches the questions that are posted because their words must stay out of URLs, and the signs of life. */
const savesNothing = /\/(search|similar|screening|wording|figures|preview|username|presence|beat|reveal|lists\/(counts|matters|rows))$/

const busyRetries = 3 // How often a request is repeated when the box says that it is catching up.

/** send delivers one request; with a session that ended, after a new sign-in. */
async function send(request: Request, retries = busyRetries): Promise<Response> {
  const store = useSession()
  const signIn = request.headers.has('X-Anonymous')
  request.headers.delete('X-Anonymous')
  if (request.method !== 'GET' && store.session) request.headers.set('X-CSRF-Token', store.session.csrf)
  const again = request.clone()
  const sentIn = store.session?.csrf
  const signIns = store.signIns
  const response = await tracked('request', reach(request))
  if (response.ok) return response
  const error = await readProblem(response)
  if (error.problem.code === 'catching_up' && retries > 0) {
    await new Promise((resume) => setTimeout(resume, (error.problem.retry_after ?? 1) * 1000))
    if (signIn) again.headers.set('X-Anonymous', '1')
    return send(again, retries - 1)
  }
  if (!ended(error.problem) || signIn || !store.session) throw error
  // Where somebody signed in or unlocked meanwhile, this refusal is out of date.
  if (store.session.csrf === sentIn && store.signIns === signIns) {
    store.session.locked = error.problem.code === 'session_locked'
    await store.askAgain(request.method !== 'GET' && !savesNothing.test(new URL(request.url).pathname))
  }
  return send(again)
}

const client = createClient<paths>({ baseUrl: base, fetch: (request) => send(request), credentials: 'same-origin' })
client.use({
  onRequest({ request }) {
    request.headers.set('Accept-Language', language())
    return request
  },
})

type Method = 'get' | 'post' | 'put' | 'delete'
type PathOf<M extends Method> = { [P in keyof paths]: paths[P][M] extends { responses: unknown } ? P : never }[keyof paths]
type Success<R> = R[keyof R & (200 | 201 | 204)]
/** Answer is what the document promises for a path and a method. */
export type Answer<P extends keyof paths, M extends Method> =
  paths[P][M] extends { responses: infer R } ? (Success<R> extends { content: { 'application/json': infer T } } ? T : undefined) : never
type BodyOf<P extends keyof paths, M extends Method> =
  paths[P][M] extends { requestBody: { content: { 'application/json': infer B } } } ? B : undefined

export interface Options<Body = unknown> {
  /** path fills the places of the path by name. */
  path?: Record<string, string>
  query?: Record<string, string | number | boolean | undefined>
  body?: Body
  /** file is sent as it is, under its own media type. */
  file?: { data: Blob | string; type: string }
  /** key repeats a request that may already have arrived. */
  key?: string
  /** bearer is a secret that goes with a file, and so has no place in the body. */
  bearer?: string
  /** anonymous requests are never held back for a sign-in. */
  anonymous?: boolean
  /** version is the one on which a write is based. The answer's version takes its place. See basis.ts. */
  version?: { value: string }
  signal?: AbortSignal
}

/** Steps whose fate is unknown, by what they said, with their keys: sent once
 *  more they are the same request, so that nothing is done twice. */
const doubtful = new Map<string, string>()
/** answered tells that the box has refused, so that nothing was done. */
export const answered = (e: unknown) =>
  e instanceof ApiError && e.problem.status >= 400 && e.problem.status < 500 && e.problem.code !== 'in_progress'
/** arrived tells that an earlier try under the same key was done after all,
 *  with other words. */
export const arrived = (e: unknown) => e instanceof ApiError && e.problem.code === 'idempotency_mismatch'

async function call<P extends keyof paths, M extends Method>(method: M, path: P, o: Options<BodyOf<P, M>> = {}): Promise<Answer<P, M>> {
  const said = method === 'post' && !o.key && !o.file && !o.anonymous ? JSON.stringify([path, o.path, o.body]) : ''
  const key = o.key ?? doubtful.get(said) ?? newKey()
  const headers: Record<string, string> = method === 'get' ? {} : { 'Idempotency-Key': key }
  if (method !== 'get' && denials()) headers['X-Screening'] = denials()
  if (o.anonymous) headers['X-Anonymous'] = '1'
  if (o.bearer) headers.Authorization = `Bearer ${o.bearer}`
  if (o.version?.value && method !== 'get') headers['If-Match'] = `"${o.version.value}"`
  if (o.file) headers['Content-Type'] = o.file.type
  const end = beginWork(`${method} ${path}`)
  try {
    const { data, response } = await client.request(method, path as never, {
      params: { path: o.path, query: o.query },
      body: o.file?.data ?? o.body,
      bodySerializer: o.file ? (x: unknown) => x : undefined,
      headers,
      signal: o.signal,
    } as never)
    doubtful.delete(said)
    if (method !== 'get' && !savesNothing.test(path)) announceWrite()
    if (o.version) o.version.value = response.headers.get('ETag')?.replace(/^W\/|"/g, '') ?? o.version.value
    return data as Answer<P, M>
  } catch (e) {
    if (answered(e)) doubtful.delete(said)
    else if (said && !o.signal?.aborted) doubtful.set(said, key)
    throw e
  } finally {
    end()
  }
}
export const api = {
  get: <P extends PathOf<'get'>>(path: P, o?: Options<undefined>) => call<P, 'get'>('get', path, o as never),
  post: <P extends PathOf<'post'>>(path: P, o?: Options<BodyOf<P, 'post'>>) => call<P, 'post'>('post', path, o),
  put: <P extends PathOf<'put'>>(path: P, o?: Options<BodyOf<P, 'put'>>) => call<P, 'put'>('put', path, o),
  del: <P extends PathOf<'delete'>>(path: P, o?: Options<undefined>) => call<P, 'delete'>('delete', path, o as never),
}

/** unnamed are types that some systems have no name for. */
const unnamed: Record<string, string> = { heic: 'image/heic', heif: 'image/heif', mov: 'video/quicktime' }

/** upload sends a file with progress in percent, which only XMLHttpRequest gives. */
export async function upload(id: string, file: File, documentType: string, progress: (percent: number) => void): Promise<void> {
  await uploadTo(`/records/${id}/files?${new URLSearchParams({ name: file.name, document: documentType })}`, file, progress)
}
/** uploadTo puts a file to any path in the same way, and returns the text of the answer. */
export async function uploadTo(path: string, file: File, progress: (percent: number) => void): Promise<string> {
  const key = newKey()
  for (;;) {
    const answer = await tracked('upload', transfer(base + path, file, key, progress))
    if (!(answer instanceof ApiError)) return answer
    if (!ended(answer.problem)) throw answer
    await useSession().askAgain(true)
  }
}
function transfer(url: string, file: File, key: string, progress: (percent: number) => void): Promise<ApiError | string> {
  return new Promise((resolve) => {
    const x = new XMLHttpRequest()
    x.open('PUT', url)
    x.setRequestHeader('Content-Type', file.type || unnamed[file.name.split('.').pop()!.toLowerCase()] || 'application/octet-stream')
    x.setRequestHeader('Idempotency-Key', key)
    x.setRequestHeader('X-CSRF-Token', useSession().session?.csrf ?? '')
    x.setRequestHeader('Accept-Language', language())
    x.upload.onprogress = (e) => {
      if (e.lengthComputable) progress(Math.round((e.loaded / e.total) * 100))
    }
    x.onerror = () => resolve(away('offline'))
    x.onload = () => resolve(x.status < 300 ? x.responseText : transferProblem(x))
    x.send(file)
  })
}
function transferProblem(x: XMLHttpRequest): ApiError {
  try {
    return new ApiError(JSON.parse(x.responseText) as Problem)
  } catch {
    return unreadable(x.status, x.getResponseHeader('X-Request-ID') ?? '')
  }
}

/** fileOf reads one for the page to show. */
export const fileOf = async (path: string) => (await send(new Request(base + path, { headers: { 'Accept-Language': language() } }))).blob()

/** download saves a file, whose answer may be a refusal, under the name that
 *  the box gives it. With a body it is asked for by POST. */
export async function download(path: string, body?: object): Promise<void> {
  const headers = { 'Accept-Language': language(), ...(body && { 'Content-Type': 'application/json', 'Idempotency-Key': newKey() }) }
  const response = await send(new Request(base + path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) }))
  const link = document.createElement('a')
  link.href = URL.createObjectURL(await response.blob())
  link.download = decodeURIComponent(response.headers.get('Content-Disposition')?.split("''")[1] ?? '')
  link.click()
  window.setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

/** sentence says any error for a person. */
export function sentence(e: unknown): string {
  if (!(e instanceof ApiError)) return e instanceof Error ? e.message : String(e)
  const details = e.problem.errors?.map((f) => f.message).filter(Boolean) ?? []
  const trace = e.problem.status >= 500 && e.problem.request_id ? ` (${t('error.trace')} ${e.problem.request_id})` : ''
  const only = e.problem.status === 422 && details.length === 1 // it says more than that something is wrong
  return [...(only ? [] : [e.problem.detail]), ...details].join(t('mark.stop')) + trace
}
/** fieldErrors gives the sentence of each field that an error names. */
export function fieldErrors(e: unknown): Record<string, string> {
  const list = e instanceof ApiError ? (e.problem.errors ?? []) : []
  return Object.fromEntries(list.map((f) => [f.field, f.message]))
}
