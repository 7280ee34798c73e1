/**
 * The theme setting, stored as `data-theme` on the root. `boot/boot.js` reads the same storage key before the
 * first paint.
 */
import { useSyncExternalStore } from 'react';
import type { ThemeChoice } from '#/web/ui';

const STORAGE_KEY = 'faultline.theme';
/** `boot/replace-dark-reader.js` sends it too. */
const CHANGE_EVENT = 'faultline:theme-changed';

function getTheme(): ThemeChoice {
  const theme = document.documentElement.dataset.theme;
  return theme === 'light' || theme === 'dark' ? theme : 'system';
}

/** Applies the theme, and saves it if storage is available. */
export function setTheme(theme: ThemeChoice): void {
  if (theme === 'system') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
  try {
    if (theme === 'system') localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, theme);
  } catch {
    // The choice then lasts until the page is reloaded.
  }
  dispatchEvent(new Event(CHANGE_EVENT));
}

function subscribe(listener: () => void): () => void {
  addEventListener(CHANGE_EVENT, listener);
  return () => removeEventListener(CHANGE_EVENT, listener);
}

/** Returns 'system' in the first render, to match the prerendered page. */
export function useTheme(): ThemeChoice {
  return useSyncExternalStore(subscribe, getTheme, () => 'system');
}
