/**
 * What keeps a saga safe. Each precaution is a parameter, so that a lesson can leave out several. The mistakes that people make
 * are these precautions left out one by one.
 */

import type { Context, Params } from '#/sim';
import { inForce } from '../in-force';
import type { Mutant } from '../module';

export const PRECAUTIONS = {
  /** When a transaction fails, those before it are compensated. */
  compensates: true,
  /** So is a transaction that may or may not have taken place. */
  compensatesInDoubt: true,
  /** How often a compensation is sent if nobody acknowledges it; 0 for ever. */
  compensationTries: 0,
  /** A service that has compensated a transaction refuses it if it comes later. */
  remembersCompensations: true,
  /** The saga execution component writes down which sagas have begun and ended. */
  keepsLog: true,
} as const;

export const MUTANTS = {
  'stops-halfway': {
    belief: 'If a step fails, it is enough to show an error.',
    breaks: 'the customer is told the truth',
    under: ['drop', 'cut', 'rule'],
    params: { compensates: false },
    hunt: { scenario: 'trip' },
  },
  'trusts-silence': {
    belief: 'If a service didn’t answer, it did nothing, so there is nothing to undo.',
    breaks: 'the customer is told the truth',
    under: ['drop', 'cut', 'rule'],
    params: { compensatesInDoubt: false },
    hunt: { scenario: 'trip' },
  },
  'cancels-once': {
    belief: 'A cancellation arrives if you send it.',
    breaks: 'all or nothing',
    under: ['drop', 'cut', 'rule'],
    params: { compensationTries: 1 },
    hunt: { scenario: 'trip' },
  },
  'forgets-cancellations': {
    belief: 'If there is nothing to cancel, there is nothing to remember.',
    breaks: 'the customer is told the truth',
    under: ['delay', 'duplicate', 'rule'],
    params: { remembersCompensations: false },
    // Little patience, so that a request is soon late.
    hunt: { scenario: 'trip', params: { patienceUs: 90_000 } },
  },
  'keeps-no-log': {
    belief: 'After a restart, the program goes on where it was.',
    breaks: 'all or nothing',
    under: ['crash', 'restart'],
    params: { keepsLog: false },
    hunt: { scenario: 'trip' },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

/** A precaution as it is in force. */
export const precaution: (ctx: Context, name: keyof typeof PRECAUTIONS) => Params[string] | undefined =
  inForce(MUTANTS);
