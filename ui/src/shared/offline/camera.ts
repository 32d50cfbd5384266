// The first tap opens the camera; what it took waits here for the form.
export const taken: File[] = []

export function photographed(camera: HTMLInputElement) {
  taken.push(...Array.from(camera.files ?? []))
  if (taken.length) location.hash = 'report'
}
