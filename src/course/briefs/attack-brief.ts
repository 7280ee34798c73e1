/** Judges a design for a brief, and chooses the run that the learner watches. */

import { describeRun, type RunDescription } from '#/engine/designs/describe-run';
import type { Move } from '#/engine/designs/moves';
import type { Program, Step } from '#/engine/designs/program';
import { matchesFacts } from '#/engine/designs/promises';
import type { FailureKind } from '#/engine/designs/schema';
import type { Attack } from '#/engine/designs/search/attacks';
import { type DesignReport, searchDesign } from '#/engine/designs/search/check-design';
import { findBlocker } from '#/engine/designs/statements';
import { type DesignVerdict, judgePromises } from '#/engine/designs/verdict/judge-design';
import type { LoadedBrief } from '../puzzles/solution';
import type { Brief, BriefCard } from '../schema/puzzle';
import { type Arrangement, getStartArrangement, listNeedlessCards, parseArrangement } from './arrangement';
import { compileBrief, findCardId } from './compile-brief';
import { findRematch, type Rematch, type RematchGoal } from './find-rematch';

export interface BriefAttempt {
  readonly loaded: LoadedBrief;
  /** Its cards must be able to run in this order. */
  readonly arrangement: Arrangement;
  /** The ids of the designs that were attacked so far, oldest first. */
  readonly tried: readonly string[];
}

export interface NamedRematch extends Rematch {
  /** What the design faces: "the same crash". */
  readonly name: string;
}

export interface BriefResult {
  readonly verdict: DesignVerdict;
  /** Set if the design breaks. */
  readonly attack: Attack | null;
  /** Set if it holds. */
  readonly rematch: NamedRematch | null;
}

const FAILURE_NOUNS: Readonly<Record<FailureKind, string>> = {
  crash: 'crash',
  'lost request': 'lost request',
  'lost reply': 'lost reply',
  late: 'late request',
  outage: 'outage',
  slow: 'delay',
  'early expiry': 'expiry',
  eviction: 'eviction',
};

/** A timeout tells a step and its failure in one move. A crash or a slow worker is as short, and easier to follow. */
function selectAttack({ attack, failureMap }: DesignReport): Attack | null {
  if (!attack?.moves.some(({ kind }) => kind === 'lost reply' || kind === 'late')) return attack;
  const plainer = ['crash', 'slow'].flatMap((plain) =>
    failureMap.flatMap(({ kind, attacks }) => (kind === plain ? attacks : [])),
  );
  return (
    plainer.find(
      ({ failures, moves }) => failures === attack.failures && moves.length <= attack.moves.length + 1,
    ) ?? attack
  );
}

/** A safeguard is at work when a try waits for a lock, a write or call is turned down, or a timer sends something. */
function createGoal(
  brief: Brief,
  arrangement: Arrangement,
  program: Program,
  ignored: readonly BriefCard[],
): RematchGoal {
  const isCounted = (step: Step) => !ignored.some(({ id }) => id === findCardId(brief, arrangement, step));
  const isOnTimer = (step: Step) => brief.flows.some(({ name, on }) => name === step.flow && on === 'timer');
  return {
    isGoodEnding: (state) => matchesFacts(program, state, brief.goodEnding.facts),
    isSafeguard({ state, step, outcome }) {
      if (state.executions.some((execution) => findBlocker(program, state, execution))) return true;
      if (!step || step.kind === 'reply' || 'delete' in step.card) return false;
      return step.kind === 'publish' ? isOnTimer(step) : outcome !== 'ok' && isCounted(step);
    },
  };
}

function nameRematch({ likeness, extraFailure }: Rematch, { events }: RunDescription): string {
  const nouns = events.flatMap(({ failure }) => (failure ? FAILURE_NOUNS[failure] : []));
  const extra = extraFailure && FAILURE_NOUNS[extraFailure];
  const prefix = likeness === 'same' ? 'the same' : 'a similar';
  if (likeness === 'different') return 'another attack';
  if (nouns.length > 1) return `${prefix} pair of failures`;
  if (nouns.length === 1) return `${prefix} ${nouns[0]}${extra ? ` plus an extra ${extra}` : ''}`;
  if (extra) return `one ${extra}`;
  const wasRace = events.some(({ state }) => new Set(state.executions.map(({ user }) => user)).size > 1);
  return wasRace ? `${prefix} race` : 'a new run';
}

/**
 * Plays the moves that broke `oldProgram` against a design that holds.
 * @throws If no run shows a safeguard and has the brief's good ending.
 */
export function playRematch(
  loaded: LoadedBrief,
  arrangement: Arrangement,
  oldProgram: Program,
  oldMoves: readonly Move[],
): NamedRematch {
  const { puzzle: brief, solution } = loaded;
  const program = compileBrief(brief, arrangement) as Program;
  const search = (ignored: readonly BriefCard[]) =>
    findRematch(program, createGoal(brief, arrangement, program, ignored), oldProgram, oldMoves);
  // A needless card gets the credit only if it keeps every try away from the card that matters.
  const rematch = search(listNeedlessCards(brief, arrangement, solution.holding ?? [])) ?? search([]);
  if (!rematch) throw new Error(`No run of “${arrangement}” shows a safeguard and reaches the good ending.`);
  return { ...rematch, name: nameRematch(rematch, describeRun(oldProgram, oldMoves)) };
}

/** Returns the last tried design that broke, or else the brief's first design. */
function compileLastLoss({ loaded: { puzzle: brief, solution }, tried }: BriefAttempt): Program {
  for (const design of tried.toReversed()) {
    const arrangement = solution.holding?.includes(design) ? null : parseArrangement(brief, design);
    const program = arrangement && compileBrief(brief, arrangement);
    if (program && typeof program !== 'string') return program;
  }
  return compileBrief(brief, getStartArrangement(brief)) as Program;
}

/** Searches a design in slices, like `searchDesign`. A design that holds then faces the attack of the last loss. */
export function* attackBrief(attempt: BriefAttempt): Generator<number, BriefResult> {
  const { loaded, arrangement } = attempt;
  const verdict = yield* judgePromises(compileBrief(loaded.puzzle, arrangement) as Program);
  if (verdict.status !== 'holds') return { verdict, attack: selectAttack(verdict.report), rematch: null };
  const oldProgram = compileLastLoss(attempt);
  const moves = selectAttack(yield* searchDesign(oldProgram))?.moves ?? [];
  return { verdict, attack: null, rematch: playRematch(loaded, arrangement, oldProgram, moves) };
}
