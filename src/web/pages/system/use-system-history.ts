/** Saves the edits of the open system, and offers Undo and Redo, also on the keyboard. */

import { useEffect, useEffectEvent, useState } from 'react';
import type { System } from '#/course/system/system';
import { useToast } from '#/web/ui';
import { getShortcutKey } from '#/web/ui/shortcut-key';
import { type Direction, emptyHistory, saveEdit, saveStep } from './system-history';

/** A text field has an undo of its own, and a dialog hides the system. */
const KEEPS_ITS_KEYS = 'dialog, textarea, input:not([type=checkbox], [type=radio], [type=range])';

function getDirection(event: KeyboardEvent): Direction | null {
  if (event.defaultPrevented || event.altKey || !(event.ctrlKey || event.metaKey)) return null;
  if (event.target instanceof Element && event.target.closest(KEEPS_ITS_KEYS)) return null;
  const key = getShortcutKey(event);
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo';
  // On a Mac, Cmd+Y opens the browser's history.
  return key === 'y' && event.ctrlKey && !event.shiftKey ? 'redo' : null;
}

/**
 * @param savedKey Null for a shared system.
 * @param onAdopt Called when the first edit of a shared system has saved it under this key.
 * @returns `undo` and `redo` are null while there is no such step.
 */
export function useSystemHistory(savedKey: string | null, system: System, onAdopt: (key: string) => void) {
  const [history, setHistory] = useState(emptyHistory);
  const showToast = useToast();

  function step(direction: Direction): void {
    const next = saveStep(history, direction);
    setHistory(next ?? emptyHistory);
    if (!next)
      showToast({
        text: `You changed this system in another tab, or opened a file. To keep that work, ${direction === 'undo' ? 'Undo' : 'Redo'} stops here.`,
      });
  }

  const handleKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const direction = getDirection(event);
    if (!direction) return;
    event.preventDefault();
    step(direction);
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => handleKeyDown(event);
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, []);

  return {
    save(edited: System): void {
      const next = saveEdit(history, savedKey, system, edited);
      setHistory(next);
      if (savedKey === null) onAdopt(next.saved.key);
    },
    undo: history.undo.length > 0 ? () => step('undo') : null,
    redo: history.redo.length > 0 ? () => step('redo') : null,
  };
}
