import { getRoleStates } from '#/engine/contracts/selectors';
import { isEveryJobAccountedFor, satisfiesLittlesLaw } from '#/engine/policies/pool.fixture';
import type { View } from '#/engine/sim';
import type { ClientState } from './client';
import type { ServerState } from './server';

const getPools = (view: View) =>
  getRoleStates<ServerState>(view, 'service').flatMap(({ pools }) => Object.values(pools));

const LAWS: Readonly<Record<string, (view: View) => boolean>> = {
  // Each request that came was finished, rejected, waits, or is at work.
  'every request is somewhere': (view) => getPools(view).every(isEveryJobAccountedFor),
  // The time spent in a service by all its requests is the sum over time of how many were in it.
  'Little’s law': (view) => getPools(view).every(satisfiesLittlesLaw),
  // Each call was answered, was given up, or is being waited for.
  'every call ends once': (view) =>
    getRoleStates<ClientState>(view, 'client').every(
      ({ callCount, answered, abandoned, calls }) =>
        callCount === answered + abandoned + Object.keys(calls).length,
    ),
};

/** Returns the names of the laws that a state breaks. */
export const findBrokenLaws = (view: View): string[] =>
  Object.entries(LAWS).flatMap(([name, holds]) => (holds(view) ? [] : [name]));
