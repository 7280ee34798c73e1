/**
 * A tab of another release. All releases up to 3.0.0 follow storage in the same way: whenever a progress key has
 * changed, they merge it, write their own copy if its text differs, and remove the older keys that they have read.
 */

import type { FakeBrowser } from './fake-browser.fixture';
import { mergeProgress } from './merge-progress';
import { parseProgress } from './parse-progress';
import { emptyProgress, KEY_PREFIX, type Progress, VERSION } from './progress';

export interface Release {
  /** Of its format. It leaves higher ones alone. */
  readonly version: number;
  /** By default, the key of its version. */
  readonly key?: string;
  /**
   * Returns the progress as this release stores it.
   * @param writeCount How often the tab has written so far.
   */
  readonly toStored: (progress: Progress, writeCount: number) => object;
}

export function openReleasedTab(browser: FakeBrowser, release: Release) {
  const { version, key: ownKey = `${KEY_PREFIX}.${version}`, toStored } = release;
  const { storage, target, deliverEvent } = browser.connect();
  const lastTexts = new Map<string, string>();
  let progress = emptyProgress;

  function write(): void {
    const text = JSON.stringify({ ...toStored(progress, storage.writeCount), version });
    storage.setItem(ownKey, text);
    lastTexts.set(ownKey, text);
  }

  function sync(): void {
    const changed = [...storage.entries].filter(
      ([key, text]) => key.startsWith(KEY_PREFIX) && text !== lastTexts.get(key),
    );
    if (changed.length === 0) return;
    const mergedKeys: string[] = [];
    for (const [key, text] of changed) {
      lastTexts.set(key, text);
      const stored = JSON.parse(text);
      if (stored.version > version) continue;
      const result = parseProgress(JSON.stringify({ ...stored, version: Math.min(stored.version, VERSION) }));
      if (!result.ok) throw new Error(result.reason);
      progress = mergeProgress(result.progress, progress);
      if (key !== ownKey && result.invalidPaths.length === 0) mergedKeys.push(key);
    }
    write();
    for (const key of mergedKeys) storage.removeItem(key);
  }

  target.addEventListener('storage', sync);
  sync();
  return {
    storage,
    deliverEvent,
    getProgress: () => progress,
    update(change: (progress: Progress) => Progress): void {
      progress = change(progress);
      write();
    },
  };
}
