import { useMachine } from '@xstate/react';
import { useEffect, useRef } from 'react';
import { DEFAULT_BUDGET, type ModelName, modelNames } from '#/engine/checkers';
import { draftToHistory } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { useEditorState } from '../editor/editor-store';
import { checkMachine, type Verdicts } from './check-machine';

export interface DraftCheck {
  readonly verdicts: Verdicts;
  /** The models whose verdict belongs to the current draft. */
  readonly currentModels: readonly ModelName[];
  readonly mode: 'idle' | 'waiting' | 'checking' | 'done' | 'cancelled' | 'failed';
  readonly progress: { readonly model: ModelName; readonly steps: number } | null;
  readonly isOnMainThread: boolean;
  readonly reason: string;
  cancel(): void;
  retry(): void;
}

/** Checks the editor's draft after each change. `initial` holds the verdicts on the first draft. */
export function useDraftCheck(editor: EditorStore, initial: Verdicts): DraftCheck {
  const draft = useEditorState(editor, (state) => state.draft);
  const [snapshot, send] = useMachine(checkMachine, { input: { verdicts: initial } });
  const openCount = useEditorState(editor, (state) => state.openCount);
  const lastChecked = useRef({ draft, openCount });
  useEffect(() => {
    const previous = lastChecked.current;
    if (previous.draft === draft) return;
    lastChecked.current = { draft, openCount };
    const request = {
      history: draftToHistory(draft),
      object: draft.object,
      models: modelNames,
      budget: DEFAULT_BUDGET,
    };
    const ids = draft.operations.map(({ id }) => id);
    send({ type: 'CHECK', request, ids, isNewHistory: previous.openCount !== openCount });
  }, [draft, openCount, send]);
  const { verdicts, currentModels, progress, isOnMainThread, reason } = snapshot.context;
  return {
    verdicts,
    currentModels: snapshot.value === 'idle' ? modelNames : currentModels,
    mode: snapshot.value,
    progress,
    isOnMainThread,
    reason,
    cancel: () => send({ type: 'CANCEL' }),
    retry: () => send({ type: 'RETRY' }),
  };
}
