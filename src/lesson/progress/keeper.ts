/**
 * Keeps progress in the browser in step with what the page has. Nothing is written over a text that has not been read:
 * what other tabs and older versions wrote is put together with the rest first, and what cannot be read is put aside.
 */

import type { Cupboard } from '#/storage/cupboard';
import { ENOUGH_CHARACTERS, MOST_CHARACTERS } from './limits';
import { merge } from './merge';
import { ASIDE_KEY, isOfNewerLab, KEY, OLD_KEY } from './places';
import { nothing, type Progress } from './progress';
import type { Read } from './reading';
import { allWell, type Keeping } from './troubles';

export interface Reader {
  readProgress(text: string): Read;
}
/** Reading takes a checker of its own, which is fetched when there is something to read. */
export type LoadReader = () => Promise<Reader>;

/** What the page has, and hears. */
export interface Kept {
  get(): Progress;
  set(progress: Progress): void;
  tell(keeping: Keeping): void;
}

/** `whole`: all of it is part of the progress. `unreadable`: not all of it, so the text is kept. */
type Taken = { readonly text: string; readonly is: 'whole' | 'unreadable' | 'newer' };

export class Keeper {
  private keeping: Keeping;
  /** The texts that have been read, by their names. */
  private readonly taken = new Map<string, Taken>();
  /** What was last written, or read from where it is written. */
  private written = nothing;
  private reader: Reader | null = null;
  private reading: Promise<void> | null = null;
  /** More runs would leave no room for answers. */
  isFullOfRuns = false;

  constructor(
    private readonly cupboard: Cupboard,
    private readonly load: LoadReader,
    private readonly page: Kept,
  ) {
    this.keeping = { ...allWell, lasts: cupboard.lasts(), newer: this.isNewerThere() };
    page.tell(this.keeping);
  }

  private tell(change: Partial<Keeping>): void {
    this.keeping = { ...this.keeping, ...change };
    this.page.tell(this.keeping);
  }

  private isNewerThere(): boolean {
    return this.cupboard.names(OLD_KEY).some(isOfNewerLab);
  }

  private isNew(name: string): boolean {
    const text = this.cupboard.read(name);
    return text !== null && text !== this.taken.get(name)?.text;
  }

  /** Where older versions wrote, and what was put aside. */
  private olderPlaces(): readonly string[] {
    const old = this.cupboard.read(OLD_KEY) === null ? [] : [OLD_KEY];
    return [...old, ...this.cupboard.names(ASIDE_KEY)];
  }

  async fetchReader(): Promise<Reader> {
    this.reader ??= await this.load();
    return this.reader;
  }

  /** Takes up what is new, if anything is: at once if the reader is there, and else when it has come. */
  catchUp(places: readonly string[] = [KEY]): Promise<void> {
    if (this.reading) return this.reading;
    if (!places.some((name) => this.isNew(name))) return Promise.resolve();
    if (this.reader) {
      this.takeUp(this.reader);
      return Promise.resolve();
    }
    this.reading = this.fetchReader().then(
      (reader) => {
        this.reading = null;
        this.takeUp(reader);
      },
      () => {
        this.reading = null;
        this.tell({ unread: true });
      },
    );
    return this.reading;
  }

  catchUpWithAll(): Promise<void> {
    return this.catchUp([KEY, ...this.olderPlaces()]);
  }

  private takeUp(reader: Reader): void {
    const { cupboard } = this;
    this.takeOwn(reader);
    for (const name of this.olderPlaces()) {
      if (!this.isNew(name)) continue;
      const text = cupboard.read(name) as string;
      const read = reader.readProgress(text);
      this.taken.set(name, { text, is: standing(read) });
      if (!read.ok) continue;
      // Had it been there when all was forgotten, it would be gone.
      const mine = this.page.get();
      this.page.set(merge(mine, { ...read.progress, forgotten: mine.forgotten }));
    }
    const all = [...this.taken].filter(([name]) => cupboard.read(name) !== null);
    this.tell({
      unread: false,
      blocked: all.some(([name, { is }]) => name === KEY && is !== 'whole'),
      newer: all.some(([, { is }]) => is === 'newer') || this.isNewerThere(),
      aside: all.filter(([, { is }]) => is === 'unreadable').map(([name]) => name),
    });
    if (!this.write()) return;
    // What was put aside once and can be read now is part of the rest. What an older lab wrote stays as long as there is
    // room: it may still run in another tab, or come back.
    for (const name of this.needless()) if (name !== OLD_KEY) cupboard.remove(name);
  }

  /** What lies where this version writes: there, nothing may stay that cannot be written over. */
  private takeOwn(reader: Reader): void {
    const text = this.cupboard.read(KEY);
    if (text === null || !this.isNew(KEY)) return;
    const read = reader.readProgress(text);
    const is = standing(read);
    if (read.ok) {
      const { forgotten } = read.progress;
      const mine = this.page.get();
      // What was done before anything was read is newer than what was forgotten.
      this.page.set(merge(read.progress, this.taken.has(KEY) ? mine : { ...mine, forgotten }));
    }
    if (read.ok && is === 'whole') this.written = read.progress;
    if (is === 'unreadable' && this.cupboard.setAside(KEY, ASIDE_KEY)) this.taken.delete(KEY);
    else this.taken.set(KEY, { text, is });
  }

  private needless(): readonly string[] {
    const whole = [...this.taken].filter(([name, { is }]) => name !== KEY && is === 'whole');
    return whole.map(([name]) => name);
  }

  /** Writes what the page has, if nothing unread stands in its place. Whether all of it is kept. */
  write(): boolean {
    const { unread, blocked, lasts } = this.keeping;
    if (this.reading || unread || blocked || !lasts) return false;
    const progress = this.page.get();
    const text = JSON.stringify(progress);
    this.isFullOfRuns = text.length > ENOUGH_CHARACTERS;
    const isWhole = this.put(progress, text) || this.putInPlaceOf(this.needless(), progress, text);
    if (!this.keeping.lasts) return false;
    if (isWhole) this.tellFull(this.isFullOfRuns ? 'runs' : null);
    else {
      // Runs take the most room. Those that were kept stay, and answers go before new ones.
      const fewer = { ...progress, runs: this.written.runs };
      this.tellFull(this.put(fewer, JSON.stringify(fewer)) ? 'runs' : 'all');
    }
    return isWhole;
  }

  private tellFull(full: Keeping['full']): void {
    if (full !== this.keeping.full) this.tell({ full });
  }

  private put(progress: Progress, text: string): boolean {
    if (text !== this.cupboard.read(KEY)) {
      const trouble = text.length > MOST_CHARACTERS ? 'full' : this.cupboard.write(KEY, text);
      if (trouble === 'forbidden') this.tell({ lasts: false });
      if (trouble !== null) return false;
    }
    this.taken.set(KEY, { text, is: 'whole' });
    this.written = progress;
    return true;
  }

  /** Does without some texts if there is room then; else they are put back. */
  private putInPlaceOf(names: readonly string[], progress: Progress, text: string): boolean {
    const texts = names.map((name) => [name, this.cupboard.read(name)] as const);
    for (const [name] of texts) this.cupboard.remove(name);
    const done = texts.length > 0 && this.put(progress, text);
    if (!done) for (const [name, old] of texts) if (old !== null) this.cupboard.write(name, old);
    return done;
  }

  textOf(name: string): string | null {
    return this.cupboard.read(name);
  }

  deleteAside(name: string): void {
    this.cupboard.remove(name);
    this.taken.delete(name);
    const aside = this.keeping.aside.filter((other) => other !== name);
    this.tell({ aside, blocked: this.keeping.blocked && name !== KEY });
    this.write();
  }

  tryAgain(): Promise<void> {
    this.taken.clear();
    return this.catchUpWithAll();
  }

  /** Removes all there is, put aside or not. */
  clear(): void {
    for (const name of this.cupboard.names(OLD_KEY)) this.cupboard.remove(name);
    this.wasCleared();
  }

  /** Another tab has emptied the whole storage. */
  wasCleared(): void {
    this.taken.clear();
    this.written = nothing;
    this.tell({ ...allWell, lasts: this.keeping.lasts });
  }
}

function standing(read: Read): Taken['is'] {
  if (!read.ok) return read.newer ? 'newer' : 'unreadable';
  return read.lost.length === 0 ? 'whole' : 'unreadable';
}
