/** Keys that work while focus is in the figure, and what they do. */

import type { KeyboardEvent } from 'react';
import { shortcutKey } from '#/ui';
import type { Run } from '../run';

export const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly does: string }[] = [
  { keys: ['Space'], does: 'play or pause' },
  { keys: ['←', '→'], does: 'one event back or on' },
  { keys: ['Page Down', 'Page Up'], does: 'on or back, as a presenter’s clicker does' },
  { keys: ['Home', 'End'], does: 'the start, the end of the run' },
  { keys: ['Esc'], does: 'stop a long run on its way to a moment' },
  { keys: ['Ctrl Z'], does: 'undo' },
  { keys: ['Ctrl Y'], does: 'redo' },
];

/** Where a key already means something else. */
const BUSY =
  'input, select, textarea, [contenteditable], [role="menuitem"], [role="tab"], [role="log"], dialog';
const PRESSED = 'button, a, summary';

/** Carries out a shortcut; false when the key is nobody's here. */
export function shortcut(event: KeyboardEvent, run: Run): boolean {
  const target = event.target as Element;
  // A slider has no use for these two; everything else it does with keys is its own.
  const takesBack = (event.ctrlKey || event.metaKey) && target.matches('input[type="range"]');
  // What scrolls takes the arrows itself.
  const scrolls = target.matches('section[tabindex]');
  if (event.defaultPrevented || scrolls || (!takesBack && target.closest(BUSY))) return false;
  const act = actionOf(event, run, target.closest(PRESSED) !== null);
  if (!act) return false;
  event.preventDefault();
  act();
  return true;
}

function actionOf(event: KeyboardEvent, run: Run, onButton: boolean): (() => void) | undefined {
  if (event.altKey) return undefined;
  if (event.ctrlKey || event.metaKey) {
    const key = shortcutKey(event);
    if (key === 'y' || (key === 'z' && event.shiftKey)) return () => run.redo();
    return key === 'z' ? () => run.undo() : undefined;
  }
  switch (event.key) {
    case ' ':
      // On a button, Space presses the button.
      return onButton ? undefined : () => run.toggle();
    case 'Escape':
      return (run.store.getState().towards ?? null) === null ? undefined : () => run.pause();
    case 'ArrowRight':
      return () => run.step();
    case 'ArrowLeft':
      return () => run.back();
    case 'PageDown':
      return () => onward(run);
    case 'PageUp':
      return () => backward(run);
    case 'Home':
      return () => run.start();
    case 'End':
      return () => run.seek(run.film().end);
    default:
      return undefined;
  }
}

/** Goes on and back with a presenter’s clicker, also where what has the focus would take its keys, as sliders do. */
export function clicked(event: KeyboardEvent, run: Run): void {
  if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === 'PageDown') onward(run);
  else backward(run);
}

/** The next step of a story, where one is told; else the next event. */
function onward(run: Run): void {
  if (run.store.getState().beat === null) run.step();
  else run.nextBeat(run.store.getState().mode === 'playing');
}

function backward(run: Run): void {
  const { beat } = run.store.getState();
  if (beat === null) run.back();
  else run.toBeat(beat - 1);
}
