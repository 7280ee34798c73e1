import { describeRun } from '#/engine/cards/describe-run';
import { formatProperty } from '#/engine/cards/format-design';
import type { Program } from '#/engine/cards/program';
import type { Attack } from '#/engine/cards/search/attacks';
import { createInitialState } from '#/engine/cards/state';
import { canonicalJson } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { Deck, Reaction } from '../../schema/puzzle';
import type { Arrangement } from './arrangement';
import { compileBrief } from './compile-brief';

type BrokenRun = Omit<Attack, 'failures'>;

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

const NO_SUCCESS: Harm = {
  harm: 'No user is told ok',
  reason: 'Refusing everyone is no solution. When nothing fails, someone must succeed.',
};

/** Says what a run never finishes: a message if one is left, or else a user's request. */
function explainUnfinished(program: Program, { moves }: BrokenRun): Harm {
  const { messages, users } = describeRun(program, moves).events.at(-1)?.state ?? createInitialState(program);
  const queues = [...new Set(messages.map(({ queue }) => queue))];
  const user = program.users[users.findIndex(({ phase }) => phase !== 'done')];
  return {
    harm:
      queues.length > 0
        ? `A message stays in ${formatList(queues)} for ever`
        : `${user?.name} retries for ever`,
    reason: 'Each new try ends without the confirmation that would stop the repeats.',
  };
}

/** Returns the author's words for a broken promise, with the first reason that fits the design. */
export function explainHarm(deck: Deck, arrangement: Arrangement, run: BrokenRun): Harm {
  const { property } = run;
  // Every deck makes these two promises, without stating them.
  if (property === 'success') return NO_SUCCESS;
  if (property === 'completion') return explainUnfinished(compileBrief(deck, arrangement) as Program, run);
  // A report from a worker has copies of the promises.
  const promise = deck.promises.find((other) => canonicalJson(other.promise) === canonicalJson(property));
  if (!promise) throw new Error(`${deck.id} doesn't promise this: ${formatProperty(property)}`);
  return { harm: promise.harm, reason: findReason(promise, arrangement).reason, reaction: promise.reaction };
}
