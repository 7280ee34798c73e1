/** Controls the message of `boot/show-load-failure.js`. A failed `import()` shows it without a call. */

/** Shows the message and logs the error, a moment later, because leaving a page also fails its requests. */
export function reportLoadFailure(error: unknown): void {
  setTimeout(() => {
    dispatchEvent(new Event('faultline:load-failed'));
    reportError(error);
  }, 1000);
}

export function hideLoadFailure(): void {
  document.getElementById('load-failure')?.remove();
}
