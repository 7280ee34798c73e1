/**
 * The code in the editor. Only edits are saved, to a draft of their own per visit and per opened draft, so
 * neither a second tab nor Reset can overwrite earlier work.
 */

import { useState } from 'react';
import {
  createDraftId,
  type ExerciseProgress,
  getProgressStore,
  useHasUnsavedDrafts,
  useIsDraftSaved,
} from '#/web/progress';
import { useLeaveWarning } from '#/web/ui';

interface OpenDraft {
  /** The id that edits are saved to. */
  readonly id: string;
  readonly source: string;
  readonly isEdited: boolean;
}

const openDraft = (source: string): OpenDraft => ({ id: createDraftId(), source, isEdited: false });

/** @param saved The stored progress, which must have loaded. */
export function useDraft(slug: string, starter: string, { drafts }: ExerciseProgress) {
  const latest = drafts.at(-1);
  const [current, setCurrent] = useState(() => openDraft(latest?.source ?? starter));
  /** The draft before the last `replace`, until the next edit. */
  const [previous, setPrevious] = useState<OpenDraft | null>(null);
  const listSources = () => drafts.map((draft) => draft.source);
  /** The code of the drafts that existed when this tab last changed or chose its code. */
  const [seen, setSeen] = useState(listSources);
  const { source } = current;

  const isListed = drafts.some((draft) => draft.source === source);
  const isUnsaved = !useIsDraftSaved(slug, source) && source !== starter && (current.isEdited || isListed);
  const hasUnsavedDrafts = useHasUnsavedDrafts();
  useLeaveWarning(() =>
    isUnsaved || hasUnsavedDrafts ? 'Your code isn’t saved in this browser. Leave this page anyway?' : null,
  );

  function save(id: string, newSource: string): void {
    setCurrent({ id, source: newSource, isEdited: true });
    getProgressStore().saveDraft(slug, id, newSource);
    setSeen([...listSources(), newSource]);
  }

  function show(draft: OpenDraft, replaced: OpenDraft | null): void {
    // If another tab has deleted the edited code, the editor holds its only copy.
    if (isUnsaved && !isListed) getProgressStore().saveDraft(slug, current.id, source);
    setCurrent(draft);
    setPrevious(replaced);
    setSeen([...listSources(), source]);
  }

  return {
    source,
    /** True if storage doesn't hold the code in the editor. */
    isUnsaved,
    canUndoReplace: previous !== null,
    /** A draft that another tab or an import has saved since this tab last changed or chose its code. */
    newerDraft: latest && latest.source !== source && !seen.includes(latest.source) ? latest : null,
    edit(newSource: string) {
      setPrevious(null);
      save(current.id, newSource);
    },
    save: () => save(current.id, source),
    /** Shows other code without storing it. The current draft stays as it is. */
    replace(newSource: string) {
      if (newSource !== source) show(openDraft(newSource), current);
    },
    undoReplace() {
      if (previous) show(previous, null);
    },
    /** Shows code from elsewhere, and stores it as a new draft. */
    saveCopy(newSource: string) {
      show(openDraft(newSource), current);
      save(createDraftId(), newSource);
    },
  };
}
