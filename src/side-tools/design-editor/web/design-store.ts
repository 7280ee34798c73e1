/**
 * The open design with its undo steps, and the list of saved ones. Every edit is saved to the progress, and replaces
 * only the version that it started from: if two tabs edit one design, both versions are kept.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  cleanDesignName,
  decodeDesign,
  encodeDesign,
  MAX_DESIGN_NAME_LENGTH,
  MAX_ENCODED_LENGTH,
  type NamedDesign,
} from '#/course/designs/design-link';
import { type Design, DesignError } from '#/engine/designs/schema';
import { createDraftId } from '#/web/progress/exercise-progress';
import type { ProgressStore } from '#/web/progress/progress-store';
import { deleteDesign, type StoredDesigns, writeDesign } from '#/web/progress/stored-designs';
import type { SafeStorage } from '#/web/ui/safe-storage';
import { TEMPLATES } from '../model/templates';

const OPEN_DESIGN_KEY = 'faultline.open-design';
export const MAX_UNDO_STEPS = 200;

export interface SavedDesign {
  /** The encoded design, which identifies this version. */
  readonly source: string;
  readonly name: string;
  /** Null if this release can't read it. It stays in the list. */
  readonly design: Design | null;
  readonly updatedAtMs: number;
}

export interface OpenDesign extends NamedDesign {
  /** Where edits are saved. Each opening has its own, and an edit or undo keeps it. */
  readonly id: string;
  /** The version that the next edit replaces, if it is among the saved ones. */
  readonly source: string;
  readonly past: readonly NamedDesign[];
  readonly future: readonly NamedDesign[];
}

/** An action throws a `DesignError` if a design is unreadable or too large to keep, and then changes nothing. */
export interface DesignState {
  readonly open: OpenDesign;
  /** Newest first. Follows other tabs and imports. */
  readonly saved: readonly SavedDesign[];
  openSaved(saved: SavedDesign): void;
  /** Opens a template, which is saved with its first edit. */
  start(template: NamedDesign): void;
  /** Saves and opens a design from elsewhere, beside any other of the same name. */
  add(named: NamedDesign): void;
  /** Like `add`, even if the same design is already saved. */
  addCopy(named: NamedDesign): void;
  edit(design: Design): void;
  /** A name that is taken gets a number. */
  rename(name: string): void;
  undo(): void;
  redo(): void;
  /** Deletes the open design, and opens the latest. */
  deleteOpen(): void;
}

export type DesignStore = StoreApi<DesignState>;

/** Lists the saved designs with the open one's name, which another tab or a progress file has made. */
export const listOtherVersions = ({ open, saved }: DesignState): SavedDesign[] =>
  saved.filter(({ name, source }) => name === open.name && source !== open.source);

const isEqual = (a: Design | null, b: Design): boolean => JSON.stringify(a) === JSON.stringify(b);

function readSource(source: string): Pick<SavedDesign, 'name' | 'design'> {
  try {
    return decodeDesign(source);
  } catch {
    return { name: 'A design that can’t be read', design: null };
  }
}

/** @param previous The last result, whose designs need no decoding. */
function listSaved(stored: StoredDesigns, previous: readonly SavedDesign[]): SavedDesign[] {
  const decoded = new Map(previous.map((saved) => [saved.source, saved]));
  const bySource = new Map<string, SavedDesign>();
  for (const { source, updatedAtMs } of stored.toReversed())
    if (source !== null && !bySource.has(source))
      bySource.set(source, { ...(decoded.get(source) ?? readSource(source)), source, updatedAtMs });
  return [...bySource.values()];
}

function findFreeName(wanted: string, saved: readonly SavedDesign[]): string {
  const taken = new Set(saved.map(({ name }) => name));
  const stem = cleanDesignName(wanted);
  let name = stem;
  for (let number = 2; taken.has(name); number++)
    name = `${stem.slice(0, MAX_DESIGN_NAME_LENGTH - 5)} ${number}`;
  return name;
}

function createOpening({ name, design }: NamedDesign, source = encodeDesign({ name, design })): OpenDesign {
  return { name, design, id: createDraftId(), source, past: [], future: [] };
}

function openLatest(saved: readonly SavedDesign[]): OpenDesign {
  for (const { name, design, source } of saved) if (design) return createOpening({ name, design }, source);
  return createOpening(TEMPLATES[0] as NamedDesign);
}

/** Opens the version that this tab showed before a reload, unless its design has been deleted. */
function reopen(source: string, saved: readonly SavedDesign[]): OpenDesign | null {
  const { name, design } = readSource(source);
  return design && saved.some((other) => other.name === name)
    ? createOpening({ name, design }, source)
    : null;
}

/**
 * @param progress Must have loaded.
 * @param tabStorage Outlasts a reload, and isn't shared with other tabs.
 */
export function createDesignStore(progress: ProgressStore, tabStorage: SafeStorage): DesignStore {
  const store = createStore<DesignState>((set, get) => {
    function save(open: OpenDesign): void {
      const source = encodeDesign(open);
      if (source.length > MAX_ENCODED_LENGTH)
        throw new DesignError('The design is too large to keep. Remove some cards or notes.');
      // One write, so that a full storage can't take the deletion without the new version.
      progress.updateDesigns((designs, updatedAtMs) =>
        writeDesign(deleteDesign(designs, open.source), { id: open.id, source, updatedAtMs }),
      );
      set({ open: { ...open, source } });
    }

    function change(changes: Partial<NamedDesign>): void {
      const { open } = get();
      save({ ...open, ...changes, past: [...open.past, getVersion()].slice(-MAX_UNDO_STEPS), future: [] });
    }

    const getVersion = (): NamedDesign => ({ name: get().open.name, design: get().open.design });
    const openAsNew = ({ name, design }: NamedDesign) =>
      createOpening({ name: findFreeName(name, get().saved), design });
    const initial = listSaved(progress.store.getState().progress.designs, []);

    return {
      open: reopen(tabStorage.read(OPEN_DESIGN_KEY) ?? '', initial) ?? openLatest(initial),
      saved: initial,
      openSaved({ name, design, source }) {
        if (!design) throw new DesignError('It is damaged, or was saved by a newer version of Faultline.');
        if (source !== get().open.source) set({ open: createOpening({ name, design }, source) });
      },
      start: (template) => set({ open: openAsNew(template) }),
      add(named) {
        const same = get().saved.find(
          ({ name, design }) => name.startsWith(named.name) && isEqual(design, named.design),
        );
        if (same) get().openSaved(same);
        else get().addCopy(named);
      },
      addCopy: (named) => save(openAsNew(named)),
      edit(design) {
        if (!isEqual(design, get().open.design)) change({ design });
      },
      rename(wanted) {
        const { open, saved } = get();
        const others = saved.filter(({ source }) => source !== open.source);
        if (cleanDesignName(wanted) !== open.name) change({ name: findFreeName(wanted, others) });
      },
      undo() {
        const { open } = get();
        const previous = open.past.at(-1);
        if (previous)
          save({
            ...open,
            ...previous,
            past: open.past.slice(0, -1),
            future: [getVersion(), ...open.future],
          });
      },
      redo() {
        const { open } = get();
        const [next, ...future] = open.future;
        if (next) save({ ...open, ...next, past: [...open.past, getVersion()], future });
      },
      deleteOpen() {
        progress.updateDesigns((designs) => deleteDesign(designs, get().open.source));
        set({ open: openLatest(get().saved) });
      },
    };
  });

  progress.store.subscribe(({ progress: { designs } }, previous) => {
    if (designs !== previous.progress.designs)
      store.setState(({ saved }) => ({ saved: listSaved(designs, saved) }));
  });
  const rememberOpen = () => tabStorage.write(OPEN_DESIGN_KEY, store.getState().open.source);
  store.subscribe(rememberOpen);
  rememberOpen();
  return store;
}
