// Builds the UI once more and fails where a byte differs from dist: what is
// in a package can be made again from its sources.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { build } from 'vite'

const made = /\.br$|^\.built$/ // after the build
const filesOf = (dir) =>
  readdirSync(dir, { recursive: true })
    .filter((f) => !made.test(f) && statSync(join(dir, f)).isFile())
    .map((f) => f.replace(/\.gz$/, ''))
    .sort()
const read = (file) => (existsSync(file) ? readFileSync(file) : gunzipSync(readFileSync(`${file}.gz`)))

const first = fileURLToPath(new URL('../dist', import.meta.url))
const second = mkdtempSync(join(tmpdir(), 'fengqiao-ui-'))
try {
  await build({ root: fileURLToPath(new URL('..', import.meta.url)), logLevel: 'error', build: { outDir: second } })
  const [had, has] = [filesOf(first), filesOf(second)]
  const differ = [...new Set([...had, ...has])].filter(
    (f) => !had.includes(f) || !has.includes(f) || !read(join(first, f)).equals(read(join(second, f))),
  )
  if (differ.length) {
    console.error(`two builds differ in ${differ.length} files: ${differ.slice(0, 10).join(' ')}`)
    process.exitCode = 1
  } else console.log(`two builds are equal: ${has.length} files`)
} finally {
  rmSync(second, { recursive: true })
}
