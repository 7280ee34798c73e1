/** Judges a design for a brief, and chooses the run that the learner watches. */

import { type DesignVerdict, judgePromises } from '#/engine/cards/judge-promises';
import type { Program } from '#/engine/cards/program';
import type { Attack } from '#/engine/cards/search/attacks';
import type { DesignReport } from '#/engine/cards/search/check-design';
import type { Brief } from '../../schema/puzzle';
import type { Arrangement } from './arrangement';
import { compileBrief } from './compile-brief';
import { playRematch, type Rematch } from './play-rematch';

export interface BriefAttempt {
  readonly brief: Brief;
  /** Its cards must be able to run in this order. */
  readonly arrangement: Arrangement;
}

export interface BriefResult {
  readonly verdict: DesignVerdict;
  /** Set if the design breaks. */
  readonly attack: Attack | null;
  /** Set if it holds. */
  readonly rematch: Rematch | null;
}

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

/** Searches a design in slices, like `searchDesign`. A design that holds then faces the brief's rematch. */
export function* attackBrief({ brief, arrangement }: BriefAttempt): Generator<number, BriefResult> {
  const verdict = yield* judgePromises(compileBrief(brief, arrangement) as Program);
  if (verdict.status !== 'holds') return { verdict, attack: selectAttack(verdict.report), rematch: null };
  return { verdict, attack: null, rematch: playRematch(brief, arrangement) };
}
