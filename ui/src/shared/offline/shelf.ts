// Where the outbox lies: in IndexedDB, sealed under its person's key. What finds no room there
// lies in memory. Later releases must read these rows. An item and its files keep the format of
// cipher.ts that they were added in.
import { openDB, type DBSchema, type IDBPDatabase } from 'idb'
import { isTagged, openBytes, openValue, sealBytes, sealValue } from '../cipher'

interface Schema extends DBSchema {
  items: { key: number; value: { n?: number; id: string; person: string; item: Uint8Array }; indexes: { id: string; person: string } }
  files: { key: [string, number]; value: Uint8Array }
}
const filesOf = (id: string) => IDBKeyRange.bound([id, 0], [id, Infinity])

export class Shelf<T extends { id: string; loose?: boolean }> {
  private opened: Promise<IDBPDatabase<Schema>> | null = null
  private readonly loose = new Map<string, { item: T; files?: Uint8Array[] }>()

  constructor(private readonly name: string, private readonly person: string, private seal: string) {}

  private async database() {
    return (this.opened ??= openDB<Schema>(this.name, 1, {
      upgrade(db) {
        const items = db.createObjectStore('items', { keyPath: 'n', autoIncrement: true }) // their order, whatever the clock does
        items.createIndex('id', 'id', { unique: true })
        items.createIndex('person', 'person')
        db.createObjectStore('files')
      },
      terminated: () => { this.opened = null },
    }))
  }
  /** write waits for the disk itself, so that a battery that dies takes nothing along. */
  private async write() {
    const tx = (await this.database()).transaction(['items', 'files'], 'readwrite', { durability: 'strict' })
    tx.done.catch(() => undefined) // whoever writes hears of it
    return { items: tx.objectStore('items'), files: tx.objectStore('files'), done: tx.done }
  }

  async all(): Promise<T[]> {
    const rows = await this.database().then((db) => db.getAllFromIndex('items', 'person', this.person), () => [])
    const kept = rows.flatMap((r) => openValue<T>(this.seal, r.item) ?? [])
    return [...new Map([...kept, ...[...this.loose.values()].map((l) => l.item)].map((item) => [item.id, item])).values()]
  }

  /** add keeps an item and its files together or not at all. */
  async add(item: T, files: Uint8Array[]) {
    try {
      const sealed = files.map((f) => sealBytes(this.seal, f))
      const tx = await this.write()
      const row = { id: item.id, person: this.person, item: sealValue(this.seal, item) }
      await Promise.all([tx.items.add(row), ...sealed.map((f, n) => tx.files.add(f, [item.id, n])), tx.done])
    } catch {
      this.loose.set(item.id, { item: { ...item, loose: true }, files })
    }
  }

  /** change reads and writes in one transaction, since two pages may be at it. */
  async change(id: string, f: (item: T) => T | false): Promise<T | undefined> {
    const loose = this.loose.get(id)
    if (loose) return (loose.item = f(loose.item) || loose.item)
    const tx = await this.write()
    const row = await tx.items.index('id').get(id)
    const before = row && openValue<T>(this.seal, row.item)
    const item = before && f(before)
    if (!item) return before
    await Promise.all([tx.items.put({ ...row, item: sealValue(this.seal, item, isTagged(row.item)) }), tx.done])
      .catch(() => this.loose.set(id, { item })) // a full phone has to send in order to get room
    return item
  }

  async remove(id: string, may: (item: T) => boolean) {
    const loose = this.loose.get(id)?.item
    if (loose && (!may(loose) || (this.loose.delete(id) && loose.loose))) return
    const tx = await this.write()
    const row = await tx.items.index('id').get(id)
    const item = loose ?? (row && openValue<T>(this.seal, row.item))
    if (row && item && may(item)) await Promise.all([tx.items.delete(row.n!), tx.files.delete(filesOf(id)), tx.done])
  }

  async file(id: string, n: number): Promise<Uint8Array | 'damaged' | undefined> {
    const loose = this.loose.get(id)?.files
    if (loose) return loose[n]
    const db = await this.database()
    const [row, sealed] = await Promise.all([db.getFromIndex('items', 'id', id), db.get('files', [id, n])])
    return row && sealed && (openBytes(this.seal, sealed, isTagged(row.item)) ?? 'damaged')
  }

  async removeFiles(id: string) {
    const loose = this.loose.get(id)
    if (loose?.files) loose.files = []
    else await (await this.database()).delete('files', filesOf(id))
  }

  async reseal(seal: string) {
    const tx = await this.write()
    for (const row of await tx.items.index('person').getAll(this.person)) {
      const item = openValue<T>(this.seal, row.item)
      if (!item) continue
      const tagged = isTagged(row.item)
      await tx.items.put({ ...row, item: sealValue(seal, item, tagged) })
      for (let f = await tx.files.openCursor(filesOf(row.id)); f; f = await f.continue()) {
        const plain = openBytes(this.seal, f.value, tagged)
        if (plain) await f.update(sealBytes(seal, plain, tagged)) // a damaged one stays damaged
      }
    }
    await tx.done
    this.seal = seal
  }
}
