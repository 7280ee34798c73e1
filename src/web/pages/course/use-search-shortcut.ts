import { useEffect, useEffectEvent } from 'react';
import { getShortcutKey, isSlashKey } from '#/web/ui';

/** Elements that use typed characters themselves. Menus and selects jump to an item. */
const TYPING_TARGETS =
  'input:not([type=range], [type=radio], [type=checkbox]), textarea, select, [role=menu]';

/** Calls `onPress` when the user presses `/`, Ctrl+K or ⌘K, unless they are typing. */
export function useSearchShortcut(onPress: () => void): void {
  const handleKeyDown = useEffectEvent((event: KeyboardEvent) => {
    // Some layouts type a slash with AltGr, which Windows reports as Control and Alt.
    const hasModifier = event.metaKey || (event.ctrlKey && !event.altKey);
    const isShortcut = hasModifier ? getShortcutKey(event) === 'k' && !event.shiftKey : isSlashKey(event);
    if (!isShortcut) return;
    const { target } = event;
    if (target instanceof Element && target.closest(TYPING_TARGETS)) return;
    // Keeps the slash out of the search field, and Firefox's Quick Find closed.
    event.preventDefault();
    onPress();
  });
  useEffect(() => {
    document.addEventListener('keydown', handleKeyDown);
    return () => document.removeEventListener('keydown', handleKeyDown);
  }, []);
}
