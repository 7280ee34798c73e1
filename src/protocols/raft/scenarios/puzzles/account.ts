/**
 * Alice's and Bob's bank account on three Raft servers, for puzzles. The register starts at 0, so it holds the
 * dollars that have been withdrawn, and not the balance.
 */

import { defineScenario, ms, param, range, second, slider } from '#/engine/scenario/builders';
import { createLinks } from '../../scenario-builders';

/** In dollars. */
export const OPENING_BALANCE = 100;
export const PAYOUT = 60;
/** Succeeds only if nothing has been withdrawn yet. */
export const withdrawal = { f: 'cas', value: [0, PAYOUT] };

const servers = ['S1', 'S2', 'S3'];

/** With this seed, S2's timer ends first, then S3's, and then S2's again. Clients don't retry. */
export const accountScenario = defineScenario({
  protocol: 'raft',
  scene: 'account',
  name: 'raft-account',
  title: 'One account on three Raft servers',
  summary: 'Three servers keep an account with $100 in it. Alice asks S2 first, and Bob asks S3 first.',
  seed: 70,
  nodes: [
    ...servers.map((id) => ({ id, role: 'server' })),
    { id: 'alice', role: 'client', label: 'Alice' },
    { id: 'bob', role: 'client', label: 'Bob' },
  ],
  links: createLinks(servers, ['alice', 'bob']),
  durable: { alice: { home: 'S2' }, bob: { home: 'S3' } },
  params: { electionMinUs: second, heartbeatUs: 0, timeoutUs: 0, retryUs: 0 },
  stop: { atUs: 9 * second },
  playbackUsPerSecond: 240 * ms,
  knobs: [
    slider('election-max', 'Longest timeout', param('electionMaxUs'), range(1000, 3000, 100, 'ms'), {
      default: 3000,
    }),
  ],
  actions: [],
  faultDefaults: { atUs: 2 * second, downtimeUs: 3 * second, delayUs: 500 * ms },
});
