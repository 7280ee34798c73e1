/** Whether somebody has ever laid a hand on a message: until then the first one says that one can. Kept by the browser. */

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

/** Somebody has dragged a message, or pressed one. */
export function knowsHands(): void {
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
export const useHandsKnown = (): boolean => useSyncExternalStore(subscribe, isKnown, () => true);
