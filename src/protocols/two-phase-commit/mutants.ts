/** Deliberately broken variants of two-phase commit. Each omits or misreads one rule. */

import type { Mutant } from '../module';
import type { CommitContext, CommitDisk } from './types';

type MutantName =
  | 'counts-copies'
  | 'majority-is-enough'
  | 'prepared-may-abort'
  | 'forgets'
  | 'says-before-writing';

export const MUTANTS: Readonly<Record<MutantName, Mutant>> = {
  'counts-copies': {
    misconception: 'As many Prepared messages as resource managers mean that each of them is prepared.',
    breaks: 'consistent',
    faults: ['duplicate'],
    // A timed run needs a resource manager that aborts.
    params: { refusing: 1 },
  },
  'majority-is-enough': {
    misconception: 'When more than half are prepared, the transaction may commit.',
    breaks: 'consistent',
    faults: ['slow'],
    params: { refusing: 1 },
  },
  'prepared-may-abort': {
    misconception: 'As long as nobody has said commit, a resource manager may still change its mind.',
    breaks: 'consistent',
    faults: ['delay'],
  },
  forgets: {
    misconception: 'Who comes back after a crash can begin again.',
    breaks: 'consistent',
    faults: ['crash', 'restart'],
  },
  'says-before-writing': {
    misconception: 'Saying it first and writing it down afterwards comes to the same.',
    breaks: 'consistent',
    faults: ['crash', 'restart'],
  },
};

export const hasMutation = (ctx: CommitContext, mutant: MutantName): boolean => ctx.params.mutant === mutant;

/** Persists the state and then announces it. The order matters, because a crash can come in between. */
export function persistThenSend(ctx: CommitContext, state: CommitDisk['state'], send: () => void): void {
  const persist = () => {
    if (!hasMutation(ctx, 'forgets')) ctx.persist('state', state);
  };
  const [first, second] = hasMutation(ctx, 'says-before-writing') ? [send, persist] : [persist, send];
  first();
  second();
}
