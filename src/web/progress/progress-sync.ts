/**
 * Synchronizes in-memory progress with browser storage. Never overwrites a value that it hasn't read: values
 * from other tabs are merged first, and unreadable ones are quarantined.
 */

import type { SafeStorage } from '#/web/ui/safe-storage';
import { MAX_CHARACTERS } from './limits';
import { mergeProgress } from './merge-progress';
import type { ParseResult } from './parse-progress';
import { emptyProgress, KEY_PREFIX, PROGRESS_KEY, type Progress, QUARANTINE_KEY } from './progress';
import { healthyStatus, type StorageStatus } from './storage-status';
import { clampTimestamps } from './timestamps';

export interface ProgressParser {
  parseProgress(text: string, maxKeys?: number): ParseResult;
}
/** The parser needs a schema library, so it is loaded only when there is something to parse. */
export type LoadParser = () => Promise<ProgressParser>;

/** The in-memory side of the synchronization. */
export interface SyncTarget {
  get(): Progress;
  set(progress: Progress): void;
  /** The progress that storage is known to hold. */
  getSaved(): Progress;
  setSaved(progress: Progress): void;
  setStatus(status: StorageStatus): void;
}

/**
 * A stored value that has been parsed. A `valid` one was merged completely. An `unreadable` one was not, so
 * its text must be preserved. A `newer` one was written by a later version of the app.
 */
type ParsedValue = { readonly text: string; readonly validity: 'valid' | 'unreadable' | 'newer' };

export class ProgressSync {
  private status: StorageStatus;
  /** Keyed by storage key. */
  private readonly parsedValues = new Map<string, ParsedValue>();
  private parser: ProgressParser | null = null;
  private pendingSync: Promise<void> | null = null;

  constructor(
    private readonly storage: SafeStorage,
    private readonly loadParser: LoadParser,
    private readonly target: SyncTarget,
    private readonly now: () => number,
  ) {
    this.status = { ...healthyStatus, isPersistent: storage.isPersistent() };
    target.setStatus(this.status);
  }

  private updateStatus(patch: Partial<StorageStatus>): void {
    this.status = { ...this.status, ...patch };
    this.target.setStatus(this.status);
  }

  private hasChanged(key: string): boolean {
    const text = this.storage.read(key);
    return text !== null && text !== this.parsedValues.get(key)?.text;
  }

  /** Returns the keys of quarantined values and of other formats. */
  private getSecondaryKeys(): readonly string[] {
    return this.storage.keys(KEY_PREFIX).filter((key) => key !== PROGRESS_KEY);
  }

  async getParser(): Promise<ProgressParser> {
    this.parser ??= await this.loadParser();
    return this.parser;
  }

  /** Merges stored values if any of `keys` changed. Runs synchronously if the parser is already loaded. */
  sync(keys: readonly string[] = [PROGRESS_KEY]): Promise<void> {
    if (this.pendingSync) return this.pendingSync;
    if (!keys.some((key) => this.hasChanged(key))) return Promise.resolve();
    if (this.parser) {
      this.mergeStored(this.parser);
      return Promise.resolve();
    }
    this.pendingSync = this.getParser().then(
      (parser) => {
        this.pendingSync = null;
        this.mergeStored(parser);
      },
      () => {
        this.pendingSync = null;
        this.updateStatus({ parserFailed: true });
      },
    );
    return this.pendingSync;
  }

  syncAll(): Promise<void> {
    return this.sync([PROGRESS_KEY, ...this.getSecondaryKeys()]);
  }

  private mergeStored(parser: ProgressParser): void {
    const { storage } = this;
    const nowMs = this.now();
    this.target.set(clampTimestamps(this.target.get(), nowMs));
    this.mergeCurrentKey(parser, nowMs);
    for (const key of this.getSecondaryKeys()) {
      if (!this.hasChanged(key)) continue;
      const text = storage.read(key) as string;
      const result = parser.parseProgress(text);
      this.parsedValues.set(key, { text, validity: getValidity(result) });
      if (!result.ok) continue;
      // A reset deletes these keys, so this value was written after the last one. Don't let the merge discard
      // it.
      const current = this.target.get();
      const stored = clampTimestamps(result.progress, nowMs);
      this.target.set(mergeProgress(current, { ...stored, resetAtMs: current.resetAtMs }));
    }
    const entries = [...this.parsedValues].filter(([key]) => storage.read(key) !== null);
    this.updateStatus({
      parserFailed: false,
      isBlocked: entries.some(([key, { validity }]) => key === PROGRESS_KEY && validity !== 'valid'),
      hasNewerVersion: entries.some(([, { validity }]) => validity === 'newer'),
      quarantinedKeys: entries.filter(([, { validity }]) => validity === 'unreadable').map(([key]) => key),
    });
    this.replaceMerged(entries.filter(([key, { validity }]) => key !== PROGRESS_KEY && validity === 'valid'));
  }

  /** Writes the progress, and removes the quarantined values and older formats that it now holds in full. */
  private replaceMerged(merged: readonly [key: string, value: ParsedValue][]): void {
    const { storage } = this;
    const isWritten = this.write();
    if (merged.length === 0 || !(isWritten || this.canWrite())) return;
    for (const [key] of merged) storage.remove(key);
    if (isWritten) return;
    // There may have been room for one copy, but not for two.
    if (this.reserveSpace(this.target.get())) this.write();
    else for (const [key, { text }] of merged) storage.write(key, text);
  }

  /** Merges the value at the current key, and quarantines it if overwriting it would lose data. */
  private mergeCurrentKey(parser: ProgressParser, nowMs: number): void {
    const text = this.storage.read(PROGRESS_KEY);
    if (text === null || !this.hasChanged(PROGRESS_KEY)) return;
    const result = parser.parseProgress(text);
    const validity = getValidity(result);
    if (result.ok) {
      const { resetAtMs, runsDeletedAtMs } = result.progress;
      const current = this.target.get();
      // Changes made before the first read are newer than any stored reset, so don't let the merge discard
      // them.
      this.target.set(
        mergeProgress(
          clampTimestamps(result.progress, nowMs),
          this.parsedValues.has(PROGRESS_KEY) ? current : { ...current, resetAtMs, runsDeletedAtMs },
        ),
      );
    }
    if (result.ok) this.target.setSaved(result.progress);
    if (validity === 'unreadable' && this.storage.quarantine(PROGRESS_KEY, QUARANTINE_KEY))
      this.parsedValues.delete(PROGRESS_KEY);
    else this.parsedValues.set(PROGRESS_KEY, { text, validity });
  }

  private canWrite(): boolean {
    const { parserFailed, isBlocked, isPersistent } = this.status;
    return isPersistent && !this.pendingSync && !parserFailed && !isBlocked;
  }

  /** Writes `progress` if storage is in use. Returns false, and changes nothing, if there is no space for it. */
  reserveSpace(progress: Progress): boolean {
    return !this.canWrite() || this.tryWrite(progress, JSON.stringify(progress)) || !this.status.isPersistent;
  }

  /**
   * Writes the in-memory progress, unless that would overwrite unread data. Returns true if everything was
   * saved.
   */
  write(): boolean {
    if (!this.canWrite()) return false;
    const progress = this.target.get();
    const text = JSON.stringify(progress);
    const isSaved = this.tryWrite(progress, text);
    if (!this.status.isPersistent) return false;
    if (isSaved) this.setOverflow(null);
    else {
      // Runs merged from an older format may not fit. They stay under their old key, so save the answers without them.
      const saved = this.target.getSaved();
      const withoutMergedRuns = {
        ...progress,
        runs: saved.runsDeletedAtMs === progress.runsDeletedAtMs ? saved.runs : {},
      };
      this.setOverflow(this.tryWrite(withoutMergedRuns, JSON.stringify(withoutMergedRuns)) ? 'runs' : 'all');
    }
    return isSaved;
  }

  private setOverflow(overflow: StorageStatus['overflow']): void {
    if (overflow !== this.status.overflow) this.updateStatus({ overflow });
  }

  private tryWrite(progress: Progress, text: string): boolean {
    if (text !== this.storage.read(PROGRESS_KEY)) {
      const error = text.length > MAX_CHARACTERS ? 'full' : this.storage.write(PROGRESS_KEY, text);
      if (error === 'forbidden') this.updateStatus({ isPersistent: false });
      if (error !== null) return false;
    }
    this.parsedValues.set(PROGRESS_KEY, { text, validity: 'valid' });
    this.target.setSaved(progress);
    return true;
  }

  readRaw(key: string): string | null {
    return this.storage.read(key);
  }

  deleteQuarantined(key: string): void {
    this.storage.remove(key);
    this.parsedValues.delete(key);
    const quarantinedKeys = this.status.quarantinedKeys.filter((other) => other !== key);
    this.updateStatus({ quarantinedKeys, isBlocked: this.status.isBlocked && key !== PROGRESS_KEY });
    this.write();
  }

  retry(): Promise<void> {
    this.parsedValues.clear();
    return this.syncAll();
  }

  /** Removes all stored progress, including quarantined values. */
  clear(): void {
    for (const key of this.storage.keys(KEY_PREFIX)) this.storage.remove(key);
    this.handleCleared();
  }

  /** Resets the state after storage was cleared, possibly by another tab. */
  handleCleared(): void {
    this.parsedValues.clear();
    this.target.setSaved(emptyProgress);
    this.updateStatus({ ...healthyStatus, isPersistent: this.status.isPersistent });
  }
}

function getValidity(result: ParseResult): ParsedValue['validity'] {
  if (!result.ok) return result.isNewerVersion ? 'newer' : 'unreadable';
  return result.invalidPaths.length === 0 ? 'valid' : 'unreadable';
}
