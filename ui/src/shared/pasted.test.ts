import { expect, test } from 'vitest'
import { readPasted } from './pasted'

const photo = new File(['photo'], 'photo.jpg', { type: 'image/jpeg' })
const read = (text: string, html: string, ...files: File[]) =>
  readPasted({ getData: (type: string) => (type === 'text/html' ? html : text), files } as unknown as DataTransfer)

test('a paste with words and photos gives both', () => {
  expect(read('done', '', photo)).toEqual({ text: 'done', files: [photo], unread: 0 })
  expect(read('done', 'done<img src="file:///C:/1.jpg">', photo)).toEqual({ text: 'done', files: [photo], unread: 0 })
})

test('the picture that an office program makes of its text is no photo', () => {
  expect(read('done', '<table><tr><td>done</table>', photo)).toEqual({ text: 'done', files: [], unread: 0 })
})

test('pictures inside the markup are taken, and those that it only names or that are broken are counted', async () => {
  const sources = [`data:image/png;base64,${btoa('photo')}`, 'file:///C:/1.jpg', 'data:image/png;base64,AAAAA']
  const { files, unread } = read('done', sources.map((src) => `<img src="${src}">`).join(''))
  expect([await Promise.all(files.map((f) => f.text())), unread]).toEqual([['photo'], 2])
})
