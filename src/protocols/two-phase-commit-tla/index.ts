/**
 * Two-phase commit, following the TwoPhase specification in Gray and Lamport, "Consensus on Transaction
 * Commit" (2006), with every decision persisted.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { commitLabels } from './labels';
import { MUTANTS } from './mutants';
import { getResourceStates, resourceManager } from './resource-manager';
import { transactionSpec } from './spec';
import { transactionManager } from './transaction-manager';
import type { CommitDisk, CommitMessages, CommitParams } from './types';

export const twoPhaseCommitTla: ProtocolModule = {
  protocol: defineProtocol<CommitMessages, CommitParams, CommitDisk>({
    name: 'two-phase-commit-tla',
    roles: { manager: transactionManager, resource: resourceManager },
    // Crashes may interrupt a handler, but disks survive.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: {
      resourceManagers: 3,
      prepareUs: 50_000,
      abortUs: 3_000_000,
      abortCount: 0,
      decideUs: 1_000,
      timeoutUs: 1_000_000,
      mutant: 'none',
    },
  }),
  labels: commitLabels,
  specs: { transaction: transactionSpec },
  invariants: {
    // The name and the predicate are those of the TLA+ specification.
    TCConsistent: {
      description: 'No resource manager commits while another aborts.',
      property: 'consistent',
      holds(view) {
        const states = getResourceStates(view);
        return !(states.includes('committed') && states.includes('aborted'));
      },
    },
  },
  limitations: [
    'There is one transaction: its work, its locks and its start are not modelled.',
    'Nothing is retransmitted: after a lost message, a prepared resource manager keeps waiting.',
    'The manager is never replaced, and there are no read-only participants.',
    'A crash leaves the disk as it was: with a lost disk it breaks.',
  ],
  choices: { mutant: ['none', ...Object.keys(MUTANTS)] },
  mutants: MUTANTS,
};
