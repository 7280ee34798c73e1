/** Accounting invariants of the service and its clients. */

import type { View } from '#/sim';
import type { Property } from '../module';
import { isEveryJobAccountedFor, satisfiesLittlesLaw } from '../policies/pool';
import { getRoleStates } from '../selectors';
import type { ClientState } from './client';
import type { ServerState } from './server';

const getPools = (view: View) =>
  getRoleStates<ServerState>(view, 'service').flatMap(({ pools }) => Object.values(pools));

export const requestsAreAccountedFor: Property = {
  description: 'Each request that came was finished, rejected, waits, or is at work.',
  holds: (view) => getPools(view).every(isEveryJobAccountedFor),
};

export const littlesLaw: Property = {
  description: 'The time spent in a service by all its requests is the sum over time of how many were in it.',
  holds: (view) => getPools(view).every(satisfiesLittlesLaw),
};

export const everyCallEndsOnce: Property = {
  description: 'Each call was answered, was given up, or is being waited for.',
  holds: (view) =>
    getRoleStates<ClientState>(view, 'client').every(
      ({ callCount, answered, abandoned, calls }) =>
        callCount === answered + abandoned + Object.keys(calls).length,
    ),
};
