// Takes the pictures of the manual. A walk calls `picture` where its page shows a task well;
// `make pictures` runs the walks with MANUAL_PICTURES=1, and only then are the files written.
import { fileURLToPath } from 'node:url'

/** Saves what the page shows, or one part of it, as ui/manual/pictures/NAME.jpg. */
export async function picture(page, name, part = page) {
  if (!process.env.MANUAL_PICTURES) return
  await page.mouse.move(0, 0)
  const path = fileURLToPath(new URL(`../manual/pictures/${name}.jpg`, import.meta.url))
  await part.screenshot({ path, quality: 70, animations: 'disabled' })
}
