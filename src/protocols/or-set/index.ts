/**
 * A shared list that devices edit offline. With the right merge rule it is an observed-remove set (Shapiro et
 * al., "Conflict-free replicated data types", 2011).
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { listLabels } from './labels';
import { CORRECT_PARAMS, MUTANTS } from './mutants';
import { MERGE_RULES } from './payload';
import { type ListDisk, type ListMessages, type ListParams, replica } from './replica';
import { listScene } from './scene';
import { mergeSpec } from './spec';

export const orSet: ProtocolModule = {
  protocol: defineProtocol<ListMessages, ListParams, ListDisk>({
    name: 'or-set',
    roles: { replica },
    // Crashes may interrupt a handler, but disks survive.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: { ...CORRECT_PARAMS, versions: 'counter', resendUs: 200_000, mutant: 'none' },
  }),
  specs: { merge: mergeSpec },
  labels: listLabels,
  scenes: { phones: listScene },
  limitations: [
    'The items have no order, and texts can’t be edited.',
    'What was deleted is remembered for ever, so the memory that it takes grows.',
    'No disk is lost.',
  ],
  choices: {
    merge: MERGE_RULES,
    versions: ['counter', 'wall clock'],
    mutant: ['none', ...Object.keys(MUTANTS)],
  },
  mutants: MUTANTS,
};
