// What the list of waiting dossiers needs besides its markup.
import { uploadTo, newKey } from '../../shared/api'
import type { components } from '../../shared/schema'

type Schemas = components['schemas']
export type Dossiers = Schemas['Dossiers']
export type Dossier = Schemas['WaitingDossier']
export type Values = Schemas['DossierValues']
export type Added = Schemas['DossiersAdded']

/** The fields that the box proposes, in the order of the form. */
export const proposed = ['number', 'applicants', 'respondents', 'date', 'type'] as const

export const isOpen = (d: Dossier) => d.state === 'unread' || d.state === 'read'
export const sourceOf = (d: Dossier, field: string) => d.sources.find((s) => s.field === field)

/** Returns the dossier to confirm after this one. Those that are read come first, and the search wraps around. */
export function nextOpen(all: Dossier[], id: string): Dossier | undefined {
  const at = all.findIndex((d) => d.id === id)
  const others = [...all.slice(at + 1), ...all.slice(0, Math.max(at, 0))]
  return others.find((d) => d.state === 'read') ?? others.find(isOpen)
}

/** Sends files with their paths as one form. It is put together here because a FormData's type is not known before it is sent. */
export async function send(files: File[], progress: (percent: number) => void): Promise<Added> {
  const boundary = newKey()
  const escaped = (path: string) => encodeURIComponent(path).replace(/['()*]/g, (c) => `%${c.charCodeAt(0).toString(16)}`)
  const parts = files.flatMap((f) => [
    `--${boundary}\r\nContent-Disposition: form-data; name="file"; filename*=UTF-8''${escaped(f.webkitRelativePath || f.name)}\r\n\r\n`,
    f,
    '\r\n',
  ])
  const form = new File([...parts, `--${boundary}--\r\n`], 'form', { type: `multipart/form-data; boundary=${boundary}` })
  return JSON.parse(await uploadTo('/waiting-dossiers', form, progress)) as Added
}
