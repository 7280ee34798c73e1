/**
 * Keeps the focus near a control that is removed, hidden or disabled while it has the focus. Browsers drop it on the
 * body, where a screen reader loses its place and a frame's shortcuts stop working.
 */

const isUsable = (element: Element): boolean =>
  element.getClientRects().length > 0 &&
  !element.closest(':disabled, [inert]') &&
  getComputedStyle(element).visibility === 'visible';

function focusContainer(container: HTMLElement): void {
  if (container.tabIndex < 0 && !container.hasAttribute('tabindex')) {
    container.tabIndex = -1;
    container.addEventListener('blur', () => container.removeAttribute('tabindex'), { once: true });
  }
  container.focus({ preventScroll: true });
}

/** Hands such a control's focus to its closest remaining ancestor, unless the page has moved it. Call it once. */
export function installFocusGuard(): void {
  /** The last focused element, and then its ancestors, which a removed element no longer knows. */
  let path: readonly Element[] = [];

  function restoreFocus(): void {
    const [control, ...ancestors] = path;
    if (!control || document.activeElement !== document.body) return;
    path = [];
    // The reader has left it, by a click on the page or a step into the browser's toolbar.
    if (isUsable(control)) return;
    const container = ancestors.filter((element) => element instanceof HTMLElement).find(isUsable);
    if (container && container !== document.body) focusContainer(container);
  }

  addEventListener('focusin', (event) => {
    path = event.composedPath().filter((target) => target instanceof Element);
  });
  // During this event, the next element doesn't have the focus yet.
  addEventListener('focusout', () => setTimeout(restoreFocus));
  // Not every browser fires it for a removed element.
  new MutationObserver(() => path[0]?.isConnected === false && restoreFocus()).observe(document.body, {
    childList: true,
    subtree: true,
  });
}
