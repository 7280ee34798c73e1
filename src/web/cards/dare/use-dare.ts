/** Connects a dare's statechart to the saved play, the search and the replay, and offers the learner's actions. */

import { useMachine } from '@xstate/react';
import { useEffect, useLayoutEffect, useMemo } from 'react';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import { Narrator } from '#/course/cards/briefs/narrator';
import { isDareSolved, REVEAL, splitMoves } from '#/course/cards/dares/dare-play';
import type { SavedPlay } from '#/course/puzzles/solution';
import { listChoices } from '#/engine/cards/by-hand/choices';
import { getMoveId } from '#/engine/cards/by-hand/referee';
import { describeRun } from '#/engine/cards/describe-run';
import { createQuotedFormat } from '../replay/stage-words';
import { useReplay } from '../replay/use-replay';
import { useDesignJob } from '../use-design-job';
import { type DareInput, dareMachine, GUIDING_HINT, getPlayableAttack } from './dare-machine';
import { useReferee } from './use-referee';

/** Only `saved` and `onChange` may change. Another dare needs another `key`. */
export interface DareSession extends DareInput {
  readonly onChange: (saved: SavedPlay) => void;
}

export function useDare(session: DareSession) {
  const { saved, onChange } = session;
  const [phase, send] = useMachine(dareMachine, { input: session });
  useEffect(() => send({ type: 'change play', saved }), [send, saved]);
  const { loaded, position, verdict, firstNewEvent, hintNumber } = phase.context;
  const { dare, program } = loaded;

  const needsVerdict = phase.matches('revealed') || phase.matches('attacking');
  const result = useDesignJob('attackDesign', needsVerdict ? program : null);
  useEffect(() => {
    if (result && !(result instanceof Error)) send({ type: 'end search', verdict: result });
  }, [send, result]);

  const attack = getPlayableAttack(phase.context);
  const shownAttack = phase.matches('revealed') ? attack : null;
  const moves = (shownAttack ?? position)?.moves;
  const formatValue = useMemo(() => createQuotedFormat(dare.looks), [dare]);
  const narrator = useMemo(
    () => dare.brief && new Narrator(dare.brief, dare.arrangement, program),
    [dare, program],
  );
  const broken = shownAttack?.property ?? position?.broken[0];
  const source = useMemo(
    () => ({
      program,
      looks: dare.looks,
      brief: dare.brief,
      run: moves ? (narrator?.describeRun(moves) ?? describeRun(program, moves, formatValue)) : null,
      broken,
      reaction: moves && broken && explainHarm(dare, dare.arrangement, { property: broken, moves }).reaction,
    }),
    [program, dare, moves, broken, formatValue, narrator],
  );
  const replay = useReplay(source, firstNewEvent === null, firstNewEvent ?? 1);
  const hasReplayEnded = phase.hasTag('replaying') && replay.isFinished;
  useLayoutEffect(() => {
    if (hasReplayEnded) send({ type: 'end replay' });
  }, [send, hasReplayEnded]);

  const guide = hintNumber === GUIDING_HINT ? attack : null;
  const guidance = useReferee(
    'findGuidance',
    useMemo(
      () => guide && position && { program, position, attack: guide.moves },
      [program, position, guide],
    ),
  );

  // A win is saved before its replay ends, so that leaving early doesn't lose it.
  const played = saved.moves.join(' ');
  const isJudged = phase.context.judged?.join(' ') === played;
  const isNewWin =
    !phase.matches('sent') &&
    isDareSolved(dare, saved.moves, isJudged ? position : null) &&
    saved.best?.join(' ') !== played;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a win is saved once, when the referee confirms it.
  useEffect(() => {
    if (isNewWin) onChange({ ...saved, best: saved.moves });
  }, [isNewWin]);

  const save = (next: readonly string[], hints = saved.hints) => onChange({ ...saved, moves: next, hints });

  return {
    phase,
    dare,
    program,
    position,
    choices: position ? listChoices(program, position, formatValue, narrator) : [],
    moves,
    broken,
    verdict,
    hasSearchFailed: result instanceof Error,
    source,
    replay,
    answers: splitMoves(phase.context.saved.moves).answers,
    hintNumber,
    guidance: guidance.result instanceof Error ? { rewindTo: 0 } : guidance.result,
    isGuidancePending: guidance.isPending,
    commit: (prediction: SavedPlay['prediction']) => onChange({ ...saved, prediction }),
    /** Ignores a move that was chosen in an outdated position. */
    play(id: string) {
      if (isJudged) save([...saved.moves, id]);
    },
    answer: (reason: number) => save([...saved.moves, String(reason)]),
    undo: () => save(saved.moves.slice(0, -1)),
    /** Goes back to the position after this many moves. */
    rewind: (count: number) => save(position?.moves.slice(0, count).map(getMoveId) ?? []),
    /** Seeing the search's attack counts as all hints. */
    reveal: () => save([...saved.moves, REVEAL], dare.isSafe ? saved.hints : GUIDING_HINT),
    showHint() {
      const number = Math.min(GUIDING_HINT, Math.max(hintNumber + 1, saved.hints));
      send({ type: 'show hint', hintNumber: number });
      if (number > saved.hints) onChange({ ...saved, hints: number });
    },
  };
}

export type DareState = ReturnType<typeof useDare>;
