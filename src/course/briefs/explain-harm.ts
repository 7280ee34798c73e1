import { formatProperty } from '#/engine/designs/format-design';
import type { Program } from '#/engine/designs/program';
import type { Attack } from '#/engine/designs/search/attacks';
import { explainAttack } from '#/engine/designs/verdict/problems';
import { canonicalJson } from '#/engine/sim';
import type { Deck, Reaction } from '../schema/puzzle';
import type { Arrangement } from './arrangement';
import { compileBrief } from './compile-brief';

type BrokenRun = Omit<Attack, 'failures'>;

/** For the two promises that every deck makes. */
const UNSTATED_REASONS = {
  completion: 'Each new try ends without the confirmation that would stop the repeats.',
  success: 'Refusing everyone is no solution. When nothing fails, someone must succeed.',
};

export interface Harm {
  /** What it means for people, as a headline. */
  readonly harm: string;
  readonly reason: string;
  readonly reaction?: Reaction | undefined;
}

/** Returns a promise's first case that fits a design, or else the promise, which has the general reason. */
export function findReason(promise: Deck['promises'][number], arrangement: Arrangement) {
  const ids = arrangement.flat();
  return (
    promise.cases?.find(({ cards }) => ids.filter((id) => cards.includes(id)).join() === cards.join()) ??
    promise
  );
}

/** Words a broken promise for which no author has words. */
export const explainOwnHarm = (program: Program, run: BrokenRun): Harm => ({
  harm: explainAttack(program, run).title,
  reason: `That breaks this promise: ${formatProperty(run.property)}`,
});

/** Returns the author's words for a broken promise, with the first reason that fits the design. */
export function explainHarm(deck: Deck, arrangement: Arrangement, run: BrokenRun): Harm {
  const { property } = run;
  if (typeof property === 'string')
    return {
      harm: explainAttack(compileBrief(deck, arrangement) as Program, run).title,
      reason: UNSTATED_REASONS[property],
    };
  // A report from a worker has copies of the promises.
  const promise = deck.promises.find((other) => canonicalJson(other.promise) === canonicalJson(property));
  if (!promise) throw new Error(`${deck.id} doesn't promise this: ${formatProperty(property)}`);
  return { harm: promise.harm, reason: findReason(promise, arrangement).reason, reaction: promise.reaction };
}
