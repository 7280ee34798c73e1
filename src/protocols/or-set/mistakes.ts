/** What people get wrong when they merge copies: each is a parameter, and the search makes one at a time. */

import type { Context, Params } from '#/sim';
import { inForce } from '../in-force';
import type { Mutant } from '../module';

/** As it should be. */
export const RIGHT = {
  merge: 'observed-remove set',
  /** A change is sent again until the other copy has it. */
  repeats: true,
  /** Which additions were deleted is remembered for ever. */
  keepsDeletions: true,
} as const;

export const MUTANTS = {
  'keeps-the-latest': {
    belief: 'If two lists differ, the latest one is right.',
    breaks: 'nothing added gets lost',
    under: ['drop', 'delay', 'cut', 'mend'],
    params: { merge: 'last writer wins' },
    hunt: { scenario: 'two-phones' },
  },
  'joins-the-lists': {
    belief: 'If you keep every item of both lists, nothing can go wrong.',
    breaks: 'nothing deleted comes back',
    under: ['delay'],
    params: { merge: 'grow-only set' },
    hunt: { scenario: 'two-phones' },
  },
  'deletes-for-ever': {
    belief: 'It is enough to remember the names of deleted items.',
    breaks: 'nothing added gets lost',
    under: ['delay'],
    params: { merge: 'two-phase set' },
    hunt: { scenario: 'two-phones' },
  },
  'sends-once': {
    belief: 'A change arrives if you send it.',
    breaks: 'the lists agree',
    under: ['drop', 'cut', 'mend'],
    params: { repeats: false },
    hunt: { scenario: 'two-phones' },
  },
  'forgets-deletions': {
    belief: 'Once every device knows of a deletion, you can forget it.',
    breaks: 'nothing deleted comes back',
    under: ['delay', 'duplicate', 'rule'],
    params: { keepsDeletions: false },
    hunt: { scenario: 'two-phones' },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

export const setting: (ctx: Context, name: keyof typeof RIGHT) => Params[string] | undefined =
  inForce(MUTANTS);
