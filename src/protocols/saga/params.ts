/**
 * The saga's parameters, messages and mutants. Each safeguard is a parameter, so that a lesson can disable
 * several at once. Each mutant disables one.
 */

import type { Params } from '#/sim';
import { createParamGetter, type Mutant } from '../module';

export const SAFEGUARDS = {
  /** When a transaction fails, compensate the earlier ones. */
  compensates: true,
  /** Also compensate a transaction that timed out. */
  compensatesInDoubt: true,
  /** The maximum number of attempts per compensation; 0 for no limit. */
  compensationTries: 0,
  /** A service ignores a transaction that arrives after its compensation. */
  remembersCompensations: true,
  /** The coordinator logs the start and end of each saga. */
  keepsLog: true,
};

export const MUTANTS = {
  'stops-halfway': {
    misconception: 'If a step fails, it is enough to show an error.',
    breaks: 'the customer is told the truth',
    faults: ['drop', 'cut', 'rule'],
    params: { compensates: false },
    setup: { scenario: 'trip' },
  },
  'trusts-silence': {
    misconception: 'If a service didn’t answer, it did nothing, so there is nothing to undo.',
    breaks: 'the customer is told the truth',
    faults: ['drop', 'cut', 'rule'],
    params: { compensatesInDoubt: false },
    setup: { scenario: 'trip' },
  },
  'cancels-once': {
    misconception: 'A cancellation arrives if you send it.',
    breaks: 'all or nothing',
    faults: ['drop', 'cut', 'rule'],
    params: { compensationTries: 1 },
    setup: { scenario: 'trip' },
  },
  'forgets-cancellations': {
    misconception: 'If there is nothing to cancel, there is nothing to remember.',
    breaks: 'the customer is told the truth',
    faults: ['delay', 'duplicate', 'rule'],
    params: { remembersCompensations: false },
    // A short timeout makes late requests likely.
    setup: { scenario: 'trip', params: { patienceUs: 90_000 } },
  },
  'keeps-no-log': {
    misconception: 'After a restart, the program goes on where it was.',
    breaks: 'all or nothing',
    faults: ['crash', 'restart'],
    params: { keepsLog: false },
    setup: { scenario: 'trip' },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

/** Returns a safeguard's value, as overridden by the active mutant. */
export const getSafeguard: (
  ctx: { readonly params: SagaParams },
  name: keyof typeof SAFEGUARDS,
) => Params[string] | undefined = createParamGetter(MUTANTS);

export type SagaParams = Readonly<typeof SAFEGUARDS> & {
  /** The timeout of a transaction. */
  readonly patienceUs: number;
  /** The retry interval of a compensation. */
  readonly againUs: number;
  /** Makes the last service refuse its transaction. */
  readonly lastRefuses: boolean;
  readonly mutant: string;
};

/** Every body is a saga's ID, which is the ID of the operation that started it. */
export type SagaMessages = Record<
  'transaction' | 'done' | 'refused' | 'compensation' | 'compensated',
  string
>;
