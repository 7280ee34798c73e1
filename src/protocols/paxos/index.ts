/** Single-decree Paxos (Lamport, "Paxos Made Simple", 2001). Proposers also act as learners. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { CLUSTER_SIZES } from '#/engine/scenario/builders/cluster';
import { defineProtocol, MAX_RANDOM_DURATION_US, NETWORK_VERBS } from '#/engine/sim';
import { acceptor } from './acceptor';
import { invariants } from './invariants';
import { paxosLabels } from './labels';
import { mutants } from './mutants';
import { proposer } from './proposer';
import { createPaxosScene } from './scene';
import { createSeatScene } from './seat-scene';
import { seatSpec } from './spec';
import type { PaxosDisk, PaxosMessages, PaxosParams } from './types';
import { valueSpec } from './value-spec';

export const paxos: ProtocolModule = {
  protocol: defineProtocol<PaxosMessages, PaxosParams, PaxosDisk>({
    name: 'paxos',
    roles: { proposer, acceptor },
    // Crashes may interrupt a handler, but disks survive.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: {
      diskWriteUs: 50_000,
      timeoutUs: 1_000_000,
      backoffUs: 0,
      sendsRejections: true,
      sendsAccepted: true,
      proposesAgain: false,
      maxBallot: 0,
      guard: 'promise',
      mutant: 'none',
    },
  }),
  labels: paxosLabels,
  scenes: {
    seat: createSeatScene(230),
    'tall-seat': createSeatScene(350),
    ...Object.fromEntries(
      CLUSTER_SIZES.map((size) => [`cluster-${size}`, createPaxosScene(size, ['alice', 'bob'])]),
    ),
  },
  specs: { seat: seatSpec, value: valueSpec },
  invariants,
  limitations: [
    'It decides a single value. Real systems run it again for each entry of a log, and mostly with one proposer.',
    'Proposers learn what is chosen. There are no other learners.',
    'A proposer that crashes forgets whom it was working for.',
    'A crash leaves the disk as it was: with a lost disk it breaks.',
  ],
  maximums: { backoffUs: MAX_RANDOM_DURATION_US },
  choices: { mutant: ['none', ...Object.keys(mutants)], guard: ['promise', 'lock', 'first value'] },
  mutants,
};
