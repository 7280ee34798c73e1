import { type RefObject, useEffect } from 'react';

/** If the focused button goes away, as a delivered message does, focuses its part of the panel instead of the page. */
export function useKeptFocus(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const panel = ref.current as HTMLElement;
    let focused: { readonly element: Element; readonly part: HTMLElement | null } | null = null;
    const onFocus = ({ target }: FocusEvent) => {
      const element = target as Element;
      focused = { element, part: element.closest('[data-keeps-focus]') };
    };
    const observer = new MutationObserver(() => {
      if (focused && !focused.element.isConnected && document.activeElement === document.body)
        focused.part?.focus({ preventScroll: true });
    });
    panel.addEventListener('focusin', onFocus);
    observer.observe(panel, { childList: true, subtree: true });
    return () => {
      panel.removeEventListener('focusin', onFocus);
      observer.disconnect();
    };
  }, [ref]);
}
