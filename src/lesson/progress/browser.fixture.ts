/**
 * A browser for tests, with so much room. Each tab sees the storage as it was when it last heard of it, as in browsers
 * whose tabs are processes of their own: two may write at once, and then one text is gone before anybody has read it.
 */

import { cupboardOn } from '#/storage/cupboard';
import { createProgressStore, type ProgressStore } from './progress-store';
import { readProgress } from './reading';

interface Written {
  readonly by: object | null;
  readonly key: string;
  readonly text: string | null;
}

/** The storage as one tab sees it, or (with no tab) as it is. */
class SeenStorage implements Storage {
  constructor(
    private readonly browser: Browser,
    private readonly by: object | null,
    readonly kept = new Map<string, string>(),
  ) {}
  get length() {
    return this.kept.size;
  }
  key = (i: number) => [...this.kept.keys()][i] ?? null;
  getItem = (key: string) => this.kept.get(key) ?? null;
  setItem(key: string, text: string) {
    let used = key.length + text.length;
    for (const [other, kept] of this.kept) if (other !== key) used += other.length + kept.length;
    if (used > this.browser.room) {
      throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
    }
    this.write(key, text);
  }
  removeItem = (key: string) => this.write(key, null);
  clear = () => {
    for (const key of [...this.kept.keys()]) this.removeItem(key);
  };

  private write(key: string, text: string | null): void {
    if (this.getItem(key) === text) return;
    this.put(key, text);
    this.browser.heard({ by: this.by, key, text });
  }
  put(key: string, text: string | null): void {
    if (text === null) this.kept.delete(key);
    else this.kept.set(key, text);
  }
}

interface Tab extends ProgressStore {
  /** Tells the tab of the next thing that was written; false when it has heard of all. */
  hear(): Promise<boolean>;
}

export class Browser {
  /** Characters for all names and texts together. */
  room = Number.POSITIVE_INFINITY;
  readonly storage = new SeenStorage(this, null);
  private readonly log: Written[] = [];
  /** Milliseconds since 1970; each look takes one. */
  now = Date.UTC(2026, 2, 9, 12);

  /** How often something was written. */
  get writes(): number {
    return this.log.length;
  }

  heard(written: Written): void {
    this.log.push(written);
    this.storage.put(written.key, written.text);
  }

  async open(): Promise<Tab> {
    const { log } = this;
    const tab = new EventTarget();
    const seen = new SeenStorage(this, tab, new Map(this.storage.kept));
    let next = log.length;
    const store = createProgressStore(
      cupboardOn(() => seen),
      async () => ({ readProgress }),
      () => ++this.now,
    );
    store.listen(tab as never);
    await store.ready;
    const hear = async () => {
      const written = log[next];
      if (!written) return false;
      next++;
      const { by, key, text } = written;
      if (by === tab) return true;
      // What the tab has written itself comes after this, and will stand.
      if (!log.slice(next).some((later) => later.by === tab && later.key === key)) seen.put(key, text);
      tab.dispatchEvent(Object.assign(new Event('storage'), { key }));
      // What reads is fetched when it is first needed.
      for (let i = 0; i < 9; i++) await null;
      return true;
    };
    return { ...store, hear };
  }
}

/** All tabs hear all there is to hear. It must come to an end. */
export async function hearAll(tabs: readonly Tab[], most = 1_000): Promise<void> {
  for (let left = most; left > 0; left--) {
    let quiet = true;
    for (const tab of tabs) if (await tab.hear()) quiet = false;
    if (quiet) return;
  }
  throw new Error(`The tabs still talk after ${most} rounds.`);
}
