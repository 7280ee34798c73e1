import { getRoleStates } from '#/engine/contracts/selectors';
import { isEveryJobAccountedFor, satisfiesLittlesLaw } from '#/engine/policies/pool.fixture';
import type { View } from '#/engine/sim';
import type { ClientState } from './client';
import type { TierState } from './tier';

const getClients = (view: View) => getRoleStates<ClientState>(view, 'client');
const getTiers = (view: View) => getRoleStates<TierState>(view, 'tier');
const getPools = (view: View) => getTiers(view).map(({ pool }) => pool);

const countCalls = ({ lastId, idBase }: ClientState): number => lastId - idBase;

const LAWS: Readonly<Record<string, (view: View) => boolean>> = {
  // Each request that came to a tier was finished, rejected, waits, or is at work.
  'every request is somewhere': (view) => getPools(view).every(isEveryJobAccountedFor),
  // The time spent in each tier by all its requests is the sum over time of how many were in it.
  'Little’s law': (view) => getPools(view).every(satisfiesLittlesLaw),
  // Each call was answered, was given up, or is being waited for.
  'every call ends once': (view) =>
    getClients(view).every(
      (client) =>
        countCalls(client) === client.answered + client.abandoned + Object.keys(client.calls).length,
    ),
  /** With r attempts per caller, the end of a chain of k callers gets at most r^k requests per call. */
  // No caller makes more tries than it is allowed for each of its calls.
  'no more tries than allowed': (view) =>
    getClients(view).every((client) => client.attempts <= client.maxAttempts * countCalls(client)) &&
    getTiers(view).every(
      (tier) => tier.attempts <= tier.maxAttempts * tier.callCount && tier.callCount <= tier.pool.arrived,
    ),
};

/** Returns the names of the laws that a state breaks. */
export const findBrokenLaws = (view: View): string[] =>
  Object.entries(LAWS).flatMap(([name, holds]) => (holds(view) ? [] : [name]));
