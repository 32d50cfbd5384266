// A still picture that the box fetches from a camera.
import { readProblem } from './api'
import { lang } from './i18n'

/** fetchStill gives an object URL, which the caller revokes. Its error says why there is no picture. */
export async function fetchStill(path: string, signal?: AbortSignal): Promise<string> {
  const headers = { 'Accept-Language': lang.value === 'en' ? 'en' : 'zh-CN' }
  const answer = await fetch(`/api/v1${path}`, { headers, signal, cache: 'no-store' })
  if (!answer.ok) throw await readProblem(answer)
  return URL.createObjectURL(await answer.blob())
}
