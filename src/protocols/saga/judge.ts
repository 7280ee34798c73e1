/** What has become of a saga: who carried out its transaction, and what its customer was told. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { Property } from '../module';
import { type End, logIn, type SecState } from './sec';
import { deedIn } from './service';

export interface Fate {
  /** Services whose transaction is done and not compensated. */
  readonly done: readonly string[];
  readonly isWhole: boolean;
  /** Null: nothing, or nobody remembers. */
  readonly told: End | null;
  /** Whether the SEC still does something about it. */
  readonly isOpen: boolean;
}

const ENDS: readonly string[] = ['completed', 'compensated', 'left halfway'] satisfies End[];

/** Every saga that anybody knows of, in the order in which services heard of them. */
const sagasIn = (view: View): readonly string[] => {
  const [sec] = of(view, 'sec');
  const known = Object.keys((sec?.state as SecState | null)?.sagas ?? {});
  const done = of(view, 'service').flatMap(({ durable }) => Object.keys(durable));
  return [...new Set([...known, ...done])];
};

function fateOf(view: View, saga: string): Fate {
  const [sec] = of(view, 'sec');
  const services = of(view, 'service');
  const done = services.filter(({ durable }) => deedIn(durable, saga) === 'done').map(({ id }) => id);
  const noted = logIn(sec?.durable ?? {}).findLast((record) => record.saga === saga)?.is;
  const known = (sec?.state as SecState | null)?.sagas[saga];
  const is = known?.is ?? noted;
  const hasGivenUp = known?.is === 'compensating' && known.tries === view.params.compensationTries;
  const told = is !== undefined && ENDS.includes(is) ? (is as End) : null;
  return {
    done,
    isWhole: done.length === 0 || done.length === services.length,
    told,
    isOpen: told === null && is !== undefined && !hasGivenUp,
  };
}

export const fatesIn = (view: View): readonly Fate[] => sagasIn(view).map((saga) => fateOf(view, saga));

export const allOrNothing: Property = {
  words: 'Once nobody works on a trip any more, it has all of its bookings or none.',
  holds: (view) => fatesIn(view).every(({ isOpen, isWhole }) => isOpen || isWhole),
};

export const toldTheTruth: Property = {
  words: 'If a customer is told “booked”, everything is booked. Otherwise nothing is.',
  holds: (view) =>
    fatesIn(view).every(
      ({ done, isWhole, told }) => told === null || (isWhole && done.length > 0 === (told === 'completed')),
    ),
  tells: (view) => {
    const wrong = fatesIn(view).find(
      ({ told, done }) => told !== null && told !== 'completed' && done.length > 0,
    );
    return wrong
      ? `The customer was told that it didn’t work, and has a ${wrong.done.join(' and a ')}.`
      : null;
  },
};
