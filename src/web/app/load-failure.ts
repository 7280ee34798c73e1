/** Controls the message of `boot/show-load-failure.js`. A failed `import()` shows it without a call. */

/** Shows the message and logs the error, a moment later, because leaving a page also fails its requests. */
export function reportLoadFailure(error: unknown): void {
  setTimeout(() => {
    dispatchEvent(new Event('faultline:load-failed'));
    reportError(error);
  }, 1000);
}

const importErrors = new Set<unknown>();

/** Starts to record the errors of failed imports. Each browser words them differently, so only Vite's event tells. */
export function watchImportErrors(): void {
  addEventListener('vite:preloadError', ({ payload }) => importErrors.add(payload));
}

/** Whether an `import()` has thrown this: its file was missing, or a filter has answered with a page of its own. */
export const isImportError = (error: unknown): boolean => importErrors.has(error);

export function hideLoadFailure(): void {
  document.getElementById('load-failure')?.remove();
}
