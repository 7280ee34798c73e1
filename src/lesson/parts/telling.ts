/** Whether the reader has asked for less motion; then steps are taken at once. */
export function stillPreferred(): boolean {
  return window.matchMedia('(prefers-reduced-motion: reduce)').matches;
}
