// Reads what was copied in a chat or an office program.

export interface Pasted {
  text: string
  files: File[]
  /** How many pictures the clipboard only names. They lie on a disk or a server, where a page cannot read them. */
  unread: number
}

function inlinePictures(html: string): File[] {
  return [...html.matchAll(/["']data:image\/(png|jpeg|gif|webp);base64,([A-Za-z0-9+/]+)={0,2}["']/g)]
    .filter(([, , base64]) => base64.length % 4 !== 1) // No data has such a length.
    .map(([, type, base64], i) =>
      new File([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], `image-${i + 1}.${type}`, { type: `image/${type}` }))
}

export function readPasted(data: DataTransfer | null): Pasted {
  const [text, html] = [data?.getData('text/plain') ?? '', data?.getData('text/html') ?? '']
  const pictures = html.match(/<img\b/gi)?.length ?? 0
  if (text && html && !pictures) return { text, files: [], unread: 0 } // An office program adds a picture of the text itself.
  const [given, inline] = [Array.from(data?.files ?? []), inlinePictures(html)]
  const files = inline.length > given.length ? inline : given
  return { text, files, unread: Math.max(0, pictures - files.length) }
}
