/** Derives all that a brief's panel shows from the saved play, and offers the learner's actions. */

import { useEffect, useMemo, useState } from 'react';
import {
  type Arrangement,
  formatArrangement,
  getStartArrangement,
  parseArrangement,
} from '#/course/briefs/arrangement';
import { compileBrief, findCardId } from '#/course/briefs/compile-brief';
import {
  getCurrentDesign,
  listTriedDesigns,
  withDraft,
  withTriedDesign,
} from '#/course/briefs/saved-designs';
import { isSolvedBy } from '#/course/puzzles/solution';
import { describeRun, type RunDescription } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import type { Attack, FailureMark } from '#/engine/designs/search/attacks';
import type { DesignReport } from '#/engine/designs/search/check-design';
import { getStep } from '#/engine/designs/state';
import { recordShownSolution } from '#/web/puzzle/help';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { listCardMarks } from './card-marks';
import { createQuotedFormat } from './stage-words';
import { getActor } from './stage-workers';
import { useDesignReport } from './use-design-report';
import { useReplay } from './use-replay';

/** What is shown of a result. `cards` keeps its marks beside the tray, until the first edit. */
type View = 'replay' | 'map' | 'cards';

/** Returns the marks of one attack's own failures. */
function listAttackMarks(program: Program, { events }: RunDescription, attack: Attack): FailureMark[] {
  return events.flatMap((event) => {
    const actor = getActor(event);
    return event.failure && actor
      ? [{ kind: event.failure, place: getStep(program, actor), attacks: [attack] }]
      : [];
  });
}

/** A lost reply tells a step and its failure in one move. A crash after that step is as short, and easier to follow. */
function selectFirstAttack({ attack, failureMap }: DesignReport): Attack | null {
  if (!attack?.moves.some(({ kind }) => kind === 'lost reply')) return attack;
  const crashes = failureMap.flatMap(({ kind, attacks }) => (kind === 'crash' ? attacks : []));
  return (
    crashes.find(
      ({ failures, moves }) => failures === attack.failures && moves.length <= attack.moves.length + 1,
    ) ?? attack
  );
}

export function useBrief({ loaded, saved, onChange, startsWithSolution = false }: BriefPanelProps) {
  const { puzzle: brief } = loaded;
  // The solution takes the board for a while, and leaves the learner's design as it is.
  const [isSolution, setIsSolution] = useState(startsWithSolution);
  const shownDesign = isSolution ? loaded.solution.moves[0] : getCurrentDesign(saved.moves);
  const { arrangement, isDamaged } = useMemo(() => {
    const start = getStartArrangement(brief);
    const parsed = shownDesign === undefined ? start : parseArrangement(brief, shownDesign);
    return { arrangement: parsed ?? start, isDamaged: parsed === null };
  }, [brief, shownDesign]);
  const design = formatArrangement(brief, arrangement);
  const compiled = useMemo(() => compileBrief(brief, arrangement), [brief, arrangement]);
  const program = typeof compiled === 'string' ? null : compiled;

  const [undoStack, setUndoStack] = useState<readonly string[]>([]);
  const [view, setView] = useState<View>('replay');
  const [picked, setPicked] = useState<{ design: string; attack: Attack } | null>(null);
  const [hintNumber, setHintNumber] = useState<number | null>(null);
  // A result that was saved earlier opens on its last frame.
  const [isRestored, setIsRestored] = useState(true);

  const isAttacked = isSolution || saved.moves.at(-1) === design;
  const result = useDesignReport(isAttacked ? program : null);
  const report = result instanceof Error ? null : result;
  const isWon = report?.verdict === 'holds';
  const attack = report && picked?.design === design ? picked.attack : report && selectFirstAttack(report);
  const run = useMemo(() => {
    if (!program || !report) return null;
    return describeRun(program, attack?.moves ?? report.goodRun, createQuotedFormat(brief.looks));
  }, [brief, program, report, attack]);
  const replay = useReplay(view === 'cards' ? null : run, isWon || isRestored);

  const isWinUnsaved =
    isWon && !isSolution && isSolvedBy(loaded, saved.moves) && !isSolvedBy(loaded, saved.best ?? []);
  useEffect(() => {
    if (isWinUnsaved) onChange({ ...saved, best: listTriedDesigns(saved.moves) });
  }, [isWinUnsaved, saved, onChange]);

  const event = isWon ? undefined : run?.events[replay.position - 1];
  const actor = event && getActor(event);
  const attackMarks = program && run && attack ? listAttackMarks(program, run, attack) : [];
  function saveMoves(moves: readonly string[]): void {
    setIsSolution(false);
    onChange({ ...saved, moves });
  }
  const saveDraft = (id: string) => saveMoves(withDraft(saved.moves, id));

  return {
    brief,
    arrangement,
    isDamaged,
    isRestored,
    isSolution,
    program,
    /** Why the cards can't run in this order. */
    problem: typeof compiled === 'string' ? compiled : null,
    isNew: saved.moves.length === 0,
    isSearching: isAttacked && program !== null && result === null,
    hasSearchFailed: result instanceof Error || report?.verdict === 'too large',
    report,
    attack,
    run,
    replay,
    view,
    setView,
    litCardId: program && actor ? findCardId(brief, arrangement, getStep(program, actor)) : undefined,
    marks: listCardMarks(brief, arrangement, view === 'map' && report ? report.failureMap : attackMarks),
    hintNumber,
    canUndo: undoStack.length > 0,
    edit(next: Arrangement) {
      setUndoStack([
        ...undoStack,
        getCurrentDesign(saved.moves) ?? formatArrangement(brief, getStartArrangement(brief)),
      ]);
      saveDraft(formatArrangement(brief, next));
    },
    undo() {
      setUndoStack(undoStack.slice(0, -1));
      saveDraft(undoStack.at(-1) ?? design);
    },
    reopen: () => (isSolution ? setIsSolution(false) : saveDraft(design)),
    reset() {
      setUndoStack([]);
      setHintNumber(null);
      saveMoves([]);
    },
    startAttack() {
      setView('replay');
      setPicked(null);
      setHintNumber(null);
      setIsRestored(false);
      saveMoves(withTriedDesign(saved.moves, design));
    },
    watch(chosen: Attack) {
      // A copy, so that the same mark plays again.
      setPicked({ design, attack: { ...chosen } });
      setIsRestored(false);
      setView('replay');
    },
    showSolution() {
      setIsSolution(true);
      setView('replay');
      setHintNumber(null);
      recordShownSolution({ saved, onChange }, isSolvedBy(loaded, saved.moves));
    },
    /** Shows the last hint again before it gives the next one. A hint stays while the learner moves cards. */
    showHint() {
      const { length } = brief.hints;
      const number =
        hintNumber === null ? Math.min(Math.max(1, saved.hints), length) : (hintNumber % length) + 1;
      if (attack) setView('cards');
      setHintNumber(number);
      if (number > saved.hints) onChange({ ...saved, hints: number });
    },
  };
}

export type BriefState = ReturnType<typeof useBrief>;
