// Writes the TypeScript types of the HTTP API; with --check it fails if they are out of date.
// The document declares the enums of answers as open, for programs that outlive a release.
// The pages ship with the box and know every value, so their types keep the exact lists.
import { readFileSync, writeFileSync } from 'node:fs'
import openapiTS, { astToString, COMMENT_HEADER } from 'openapi-typescript'

const source = new URL('../../node/internal/host/httpapi/openapi.json', import.meta.url)
const target = new URL('../src/shared/schema.d.ts', import.meta.url)
const document = JSON.parse(readFileSync(source, 'utf8').replaceAll('"x-extensible-enum":', '"enum":'))
const types = COMMENT_HEADER + astToString(await openapiTS(document))

if (!process.argv.includes('--check')) writeFileSync(target, types)
else if (readFileSync(target, 'utf8') !== types) {
  console.error('src/shared/schema.d.ts does not match openapi.json: run `make api`')
  process.exitCode = 1
}
