/** Derives all that a brief's panel shows from the saved play, and offers the learner's actions. */

import { useMachine } from '@xstate/react';
import { useMemo } from 'react';
import { formatArrangement, getStartArrangement, parseArrangement } from '#/course/cards/briefs/arrangement';
import { compileBrief } from '#/course/cards/briefs/compile-brief';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import { Narrator } from '#/course/cards/briefs/narrator';
import {
  getCurrentDesign,
  listTriedDesigns,
  withDraft,
  withTriedDesign,
} from '#/course/cards/briefs/saved-designs';
import { isSolvedBy } from '#/course/puzzles/solution';
import { recordShownSolution } from '#/web/puzzle/frame/help';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { useCardEditor } from '../board/use-card-editor';
import { useReplay } from '../replay/use-replay';
import { useDesignJob } from '../use-design-job';
import { briefMachine } from './brief-machine';

export function useBrief({ loaded, saved, onChange, startsWithSolution = false }: BriefPanelProps) {
  const { puzzle: brief, solution } = loaded;
  const [{ value: view, context }, send] = useMachine(briefMachine, {
    input: { isSolution: startsWithSolution },
  });
  const { isSolution, isRestored, picked, hintNumber, undoStack } = context;

  const ownDesign = getCurrentDesign(saved.moves) ?? formatArrangement(brief, getStartArrangement(brief));
  const shownDesign = (isSolution && solution.moves[0]) || ownDesign;
  const { arrangement, isDamaged } = useMemo(() => {
    const parsed = parseArrangement(brief, shownDesign);
    return { arrangement: parsed ?? getStartArrangement(brief), isDamaged: parsed === null };
  }, [brief, shownDesign]);
  const design = formatArrangement(brief, arrangement);
  const compiled = useMemo(() => compileBrief(brief, arrangement), [brief, arrangement]);
  const program = typeof compiled === 'string' ? null : compiled;

  const isAttacked = program !== null && (isSolution || saved.moves.at(-1) === design);
  const settled = useDesignJob(
    'attackBriefDesign',
    useMemo(() => (isAttacked ? { brief, arrangement } : null), [isAttacked, brief, arrangement]),
  );
  const result = settled instanceof Error ? null : settled;
  const attack = result && (picked?.design === design ? picked.attack : result.attack);
  const played = attack ?? result?.rematch;
  const isEditing = view === 'editing';
  // biome-ignore lint/correctness/useExhaustiveDependencies: unchanged cards get a new run, which plays from its start.
  const source = useMemo(() => {
    if (!program || !played) return null;
    return {
      program,
      looks: brief.looks,
      brief,
      run: new Narrator(brief, arrangement, program).describeRun(played.moves),
      ...('property' in played
        ? { broken: played.property, reaction: explainHarm(brief, arrangement, played).reaction }
        : { safeguard: { index: played.safeguardIndex, text: brief.rematch.caption } }),
    };
  }, [brief, arrangement, program, played, isEditing]);
  const replay = useReplay(source, isRestored || isEditing);

  function saveDraft(id: string, nextUndoStack: readonly string[]): void {
    send({ type: 'edit', undoStack: nextUndoStack });
    onChange({ ...saved, moves: withDraft(saved.moves, id) });
  }
  const editor = useCardEditor(brief, arrangement, (next) =>
    saveDraft(formatArrangement(brief, next), [...undoStack, ownDesign]),
  );
  const hasWon = isSolvedBy(loaded, saved.best ?? []);

  return {
    ...context,
    view,
    send,
    brief,
    arrangement,
    design,
    editor,
    isDamaged,
    program,
    /** Why the cards can't run in this order. */
    problem: typeof compiled === 'string' ? compiled : null,
    isNew: saved.moves.length === 0 && !isEditing,
    isSearching: isAttacked && settled === null,
    hasSearchFailed: settled !== null && !played,
    /** Whether the learner has ever built a design that holds, and said why. */
    hasWon,
    result,
    attack,
    loss: attack && explainHarm(brief, arrangement, attack),
    source,
    replay,
    undo() {
      editor.clear();
      saveDraft(undoStack.at(-1) ?? design, undoStack.slice(0, -1));
    },
    reset() {
      editor.clear();
      send({ type: 'reset', undoStack: saved.moves.length > 0 ? [...undoStack, ownDesign] : undoStack });
      onChange({ ...saved, moves: [] });
    },
    startAttack() {
      editor.clear();
      send({ type: 'attack', isSolution: false });
      onChange({ ...saved, moves: withTriedDesign(saved.moves, design) });
    },
    /** The win is saved only now, because it puts the answer into a lesson's outline. */
    answer(index: number) {
      if (brief.reasons[index]?.rebuttal) return send({ type: 'wrong answer', index });
      onChange({ ...saved, best: listTriedDesigns(saved.moves) });
      send({ type: 'right answer' });
      replay.seek(Infinity);
    },
    showSolution() {
      editor.clear();
      send({ type: 'attack', isSolution: true });
      recordShownSolution({ saved, onChange }, hasWon && isSolvedBy(loaded, saved.moves));
    },
    /** Shows the last hint again before it gives the next one. */
    showHint() {
      const { length } = brief.hints;
      const number =
        hintNumber === null ? Math.min(Math.max(1, saved.hints), length) : (hintNumber % length) + 1;
      send({ type: 'hint', number });
      if (number > saved.hints) onChange({ ...saved, hints: number });
    },
  };
}

export type BriefState = ReturnType<typeof useBrief>;
