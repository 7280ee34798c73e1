/**
 * The state of the history editor, with undo and redo. A drag is one undo step, and so is opening another
 * history.
 */

import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Draft, findOperation } from './draft';
import type { DraftStore, SavedItems } from './draft-store';

const MAX_UNDO_STEPS = 200;
/** Debounce delay for saving. Storage writes are synchronous, and a drag makes many edits. */
const SAVE_DELAY_MS = 300;

export interface EditorState {
  readonly draft: Draft;
  readonly past: readonly Draft[];
  readonly future: readonly Draft[];
  /** The ID of the selected operation. */
  readonly selected: number | null;
  /** Incremented when another history is opened, so that views can reset their zoom. */
  readonly openCount: number;
  /** True between `beginBatch` and its commit or cancellation. */
  readonly isBatching: boolean;
  /** A message about a storage problem, if there is one. */
  readonly warning: string | null;
  readonly saved: SavedItems;
}

export interface EditorStore {
  readonly store: StoreApi<EditorState>;
  /** Applies an edit. Returns false, and adds no undo step, if nothing changed. */
  edit(change: (draft: Draft) => Draft, select?: number | null): boolean;
  select(id: number | null): void;
  /** Groups the following edits into one undo step, until `commitBatch` or `cancelBatch`. */
  beginBatch(): void;
  commitBatch(): void;
  cancelBatch(): void;
  undo(): void;
  redo(): void;
  /** Opens another history. A preview is not saved unless it is edited. */
  open(draft: Draft, mode?: 'preview'): void;
  /** Opens another saved draft. */
  openSaved(key: string): void;
  /** Deletes a saved draft or quarantined data. */
  remove(key: string): void;
  readRaw(key: string): string | null;
  /** Returns the current draft if it is an unedited preview, and therefore not in storage. */
  preview(): Draft | null;
  /** Loads the saved draft. Call once, after hydration. */
  restore(): void;
  /** Handles a `storage` event from another tab. A null key means that storage was cleared. */
  handleStorageEvent(key: string | null): void;
  /** Saves pending changes immediately. */
  flush(): void;
  /** Tries to save, and returns true if the open draft has edits that storage doesn't hold. */
  hasUnsavedEdits(): boolean;
}

/** @param confirmReplace Asks whether to open another history although the open one can't be saved. */
export function createEditorStore(
  initial: Draft,
  drafts: DraftStore,
  confirmReplace: () => boolean = () => true,
): EditorStore {
  const store = createStore<EditorState>(() => ({
    draft: initial,
    past: [],
    future: [],
    selected: null,
    openCount: 0,
    isBatching: false,
    warning: null,
    saved: { others: [], quarantined: [] },
  }));
  /** False for a history that was only opened, not edited. */
  let isEdited = false;
  /** The warning from loading, shown until the unreadable data is deleted. */
  let loadWarning: string | null = null;
  /** True if the last save failed, or another tab has overwritten it since. */
  let isUnsaved = false;
  /** Another tab's write causes at most one save per change here, or two tabs could answer each other for ever. */
  let canSaveAgain = true;
  /** The undo steps that opened another history. */
  const openedDrafts = new WeakSet<Draft>();
  let preview: Draft | null = null;
  let batchStart: Draft | null = null;
  let saveTimer: ReturnType<typeof setTimeout> | undefined;

  function cancelSave(): void {
    clearTimeout(saveTimer);
    saveTimer = undefined;
  }
  function save(): void {
    cancelSave();
    const previous = drafts.currentKey();
    const error = drafts.write(store.getState().draft, isEdited);
    isUnsaved = error !== null;
    canSaveAgain = true;
    const warning = error ?? loadWarning;
    if (warning !== store.getState().warning) store.setState({ warning });
    if (drafts.currentKey() !== previous) refreshSaved();
  }
  const refreshSaved = (): void => store.setState({ saved: drafts.listSaved() });
  function scheduleSave(): void {
    clearTimeout(saveTimer);
    saveTimer = setTimeout(save, SAVE_DELAY_MS);
  }
  function hasUnsavedEdits(): boolean {
    if (isEdited && (saveTimer !== undefined || isUnsaved)) save();
    return isEdited && isUnsaved;
  }
  /** Keeps an edited history under its key when undo or redo leads to another history. */
  function detachEdited(): void {
    if (!isEdited) return;
    save();
    drafts.detach();
  }
  const keepValidSelection = (draft: Draft, id: number | null) => (findOperation(draft, id) ? id : null);

  function setDraft(draft: Draft, rest: Partial<EditorState>): void {
    const { selected } = { ...store.getState(), ...rest };
    store.setState({ ...rest, draft, selected: keepValidSelection(draft, selected) });
    scheduleSave();
  }
  function pushDraft(draft: Draft, rest: Partial<EditorState> = {}): void {
    const { past, draft: previous, isBatching } = store.getState();
    if (isBatching) setDraft(draft, rest);
    else setDraft(draft, { past: [...past, previous].slice(-MAX_UNDO_STEPS), future: [], ...rest });
  }

  return {
    store,
    edit(apply, select) {
      const { draft } = store.getState();
      const next = apply(draft);
      if (next !== draft) isEdited = true;
      if (next !== draft) pushDraft(next, select === undefined ? {} : { selected: select });
      else if (select !== undefined) store.setState({ selected: keepValidSelection(draft, select) });
      return next !== draft;
    },
    select: (id) => store.setState(({ draft }) => ({ selected: keepValidSelection(draft, id) })),
    beginBatch() {
      if (batchStart) return;
      batchStart = store.getState().draft;
      store.setState({ isBatching: true });
    },
    commitBatch() {
      const previous = batchStart;
      batchStart = null;
      const { draft, past } = store.getState();
      if (previous === null || previous === draft) return store.setState({ isBatching: false });
      store.setState({ isBatching: false, past: [...past, previous].slice(-MAX_UNDO_STEPS), future: [] });
    },
    cancelBatch() {
      const previous = batchStart;
      batchStart = null;
      store.setState({ isBatching: false });
      if (previous) setDraft(previous, {});
    },
    undo() {
      const { past, future, draft, openCount, isBatching } = store.getState();
      const previousDraft = past.at(-1);
      if (isBatching || !previousDraft) return;
      if (openedDrafts.has(draft)) detachEdited();
      isEdited = true;
      setDraft(previousDraft, {
        past: past.slice(0, -1),
        future: [draft, ...future],
        openCount: openCount + Number(previousDraft.name !== draft.name),
      });
    },
    redo() {
      const { past, future, draft, openCount, isBatching } = store.getState();
      const [next] = future;
      if (isBatching || !next) return;
      if (openedDrafts.has(next)) detachEdited();
      isEdited = true;
      setDraft(next, {
        past: [...past, draft],
        future: future.slice(1),
        openCount: openCount + Number(next.name !== draft.name),
      });
    },
    open(draft, mode) {
      if (hasUnsavedEdits() && !confirmReplace()) return;
      openedDrafts.add(draft);
      if ((mode || isEdited) && saveTimer !== undefined) save();
      if (mode || isEdited) {
        drafts.detach();
        refreshSaved();
      }
      isEdited = false;
      preview = mode ? draft : null;
      pushDraft(draft, { selected: null, openCount: store.getState().openCount + 1 });
      if (mode) cancelSave();
    },
    openSaved(key) {
      if (hasUnsavedEdits() && !confirmReplace()) return;
      if (saveTimer !== undefined) save();
      const draft = drafts.open(key);
      if (!draft) return refreshSaved();
      openedDrafts.add(draft);
      isEdited = true;
      pushDraft(draft, { selected: null, openCount: store.getState().openCount + 1 });
      refreshSaved();
    },
    remove(key) {
      drafts.remove(key);
      refreshSaved();
      if (store.getState().saved.quarantined.length === 0) loadWarning = null;
      // Deleting may have freed enough space to save.
      if (store.getState().warning && isEdited) save();
      else store.setState({ warning: loadWarning });
    },
    readRaw: drafts.readRaw,
    preview: () => (store.getState().draft === preview ? preview : null),
    restore() {
      const { draft, warning } = drafts.read();
      const { openCount } = store.getState();
      isEdited = draft !== null;
      if (draft) store.setState({ draft, openCount: openCount + 1, selected: null });
      loadWarning = warning;
      if (warning) store.setState({ warning });
      refreshSaved();
    },
    handleStorageEvent(key) {
      if (drafts.isOverwritten(key)) {
        if (canSaveAgain) save();
        else isUnsaved = true;
        canSaveAgain = false;
      }
      refreshSaved();
    },
    hasUnsavedEdits,
    flush() {
      if (saveTimer !== undefined || isUnsaved) save();
    },
  };
}

/** Subscribes a component to part of the editor's state. */
export const useEditorState = <T>(editor: EditorStore, selector: (state: EditorState) => T): T =>
  useStore(editor.store, selector);
