/** Safari ends a composition before the `keydown` of its last key, which only this code then marks. */
const INPUT_METHOD_KEY_CODE = 229;

/**
 * Leaves the keys to an input method while it composes text in a field, as for Japanese. Its Enter picks a word and
 * its Escape drops one, so neither may end the field, submit a form or close a dialog.
 */
export function installCompositionGuard(): void {
  function handleKeyDown(event: KeyboardEvent): void {
    if (!event.isComposing && event.keyCode !== INPUT_METHOD_KEY_CODE) return;
    event.stopImmediatePropagation();
    if (event.key === 'Escape' || (event.key === 'Enter' && event.target instanceof HTMLInputElement))
      event.preventDefault();
  }
  addEventListener('keydown', handleKeyDown, { capture: true });
}
