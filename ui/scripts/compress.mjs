// Compresses assets beforehand, so that the box never does it for a request. Only the twins stay, to keep the binary small.
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync, gzipSync } from 'node:zlib'

const walk = (dir) => readdirSync(dir).flatMap((n) => (statSync(join(dir, n)).isDirectory() ? walk(join(dir, n)) : [join(dir, n)]))
for (const file of walk(fileURLToPath(new URL('../dist', import.meta.url)))) {
  if (!/\.(js|css|html|svg|txt)$/.test(file)) continue
  const data = readFileSync(file)
  writeFileSync(`${file}.gz`, gzipSync(data, { level: 9 }))
  writeFileSync(`${file}.br`, brotliCompressSync(data))
  rmSync(file)
}
