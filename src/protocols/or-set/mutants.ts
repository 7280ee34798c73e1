/** Deliberately broken merge and delivery rules. Each mutant overrides one parameter. */

import type { Context, Params } from '#/sim';
import type { Mutant } from '../module';
import { createParamGetter } from '../module';

/** The parameters of a correct observed-remove set. */
export const CORRECT_PARAMS = {
  merge: 'observed-remove set',
  repeats: true,
  keepsDeletions: true,
} as const;

export const MUTANTS = {
  'keeps-the-latest': {
    misconception: 'If two lists differ, the latest one is right.',
    breaks: 'nothing added gets lost',
    faults: ['drop', 'delay', 'cut', 'mend'],
    params: { merge: 'last writer wins' },
    setup: { scenario: 'two-phones' },
  },
  'joins-the-lists': {
    misconception: 'If you keep every item of both lists, nothing can go wrong.',
    breaks: 'nothing deleted comes back',
    faults: ['delay'],
    params: { merge: 'grow-only set' },
    setup: { scenario: 'two-phones' },
  },
  'deletes-for-ever': {
    misconception: 'It is enough to remember the names of deleted items.',
    breaks: 'nothing added gets lost',
    faults: ['delay'],
    params: { merge: 'two-phase set' },
    setup: { scenario: 'two-phones' },
  },
  'sends-once': {
    misconception: 'A change arrives if you send it.',
    breaks: 'the lists agree',
    faults: ['drop', 'cut', 'mend'],
    params: { repeats: false },
    setup: { scenario: 'two-phones' },
  },
  'forgets-deletions': {
    misconception: 'Once every device knows of a deletion, you can forget it.',
    breaks: 'nothing deleted comes back',
    faults: ['delay', 'duplicate', 'rule'],
    params: { keepsDeletions: false },
    setup: { scenario: 'two-phones' },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

export const getParam: (
  ctx: Pick<Context, 'params'>,
  name: keyof typeof CORRECT_PARAMS,
) => Params[string] | undefined = createParamGetter(MUTANTS);
