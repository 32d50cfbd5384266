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

/** Saves what the page shows as $LOOK/NAME.png, for somebody who wants to look at a walk. Without LOOK it does nothing. */
export async function look(page, name) {
  if (process.env.LOOK) await page.screenshot({ path: `${process.env.LOOK}/${name}.png`, animations: 'disabled' })
}

/** Prints the page to $LOOK/NAME.pdf, for the same purpose. */
export async function lookAtPrint(page, name) {
  if (process.env.LOOK) await page.pdf({ path: `${process.env.LOOK}/${name}.pdf`, preferCSSPageSize: true })
}
