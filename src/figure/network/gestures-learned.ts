/** Stores in the browser whether the user has ever dragged or pressed a message. A hint shows until they have. */

import { useSyncExternalStore } from 'react';

const KEY = 'faultline.hands';
const listeners = new Set<() => void>();
let known: boolean | null = null;

function read(): boolean {
  try {
    return localStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

const isKnown = (): boolean => {
  known ??= read();
  return known;
};

/** Records that the user has dragged or pressed a message. */
export function markGesturesLearned(): void {
  if (known) return;
  known = true;
  try {
    localStorage.setItem(KEY, 'known');
  } catch {
    // Then it is known for as long as the page is open.
  }
  for (const changed of listeners) changed();
}

function subscribe(changed: () => void): () => void {
  listeners.add(changed);
  return () => listeners.delete(changed);
}

/** True on the server, whose page says nothing of it. */
export const useHasLearnedGestures = (): boolean => useSyncExternalStore(subscribe, isKnown, () => true);
