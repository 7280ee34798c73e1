/**
 * A list that several devices share, each with a copy that can be changed offline. With the right rule for merging copies it is an
 * observed-remove set, a CRDT (M. Shapiro and others, "Conflict-free replicated data types", 2011). Leaves out the order of items and
 * forgetting what was deleted long ago.
 */

import type { Json, View } from '#/sim';
import { of } from '../by-role';
import type { ProtocolModule } from '../module';
import { callsOfEditors } from '../register/lanes';
import { listsAgree, nothingBack, nothingLost } from './judge';
import { MUTANTS, RIGHT } from './mistakes';
import { itemsOf, MERGES, type Payload } from './payload';
import { payloadIn, replica } from './replica';
import { merging } from './tell';

const textOf = (list: Json): string => itemsOf(list as unknown as Payload).join(', ') || 'empty';

export const sharedList: ProtocolModule = {
  protocol: {
    name: 'shared-list',
    roles: { replica },
    // A crash may cut a handler short; the disk is kept.
    assumes: [
      ...(['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule'] as const),
      ...(['crash', 'restart', 'pause', 'resume', 'slow'] as const),
    ],
    params: { ...RIGHT, versions: 'counter', againUs: 200_000, mutant: 'none' },
  },
  observers: {
    /** "kim cheese, ham; sam cheese, ham". */
    lists: (view: View) =>
      of(view, 'replica')
        .map(({ id, durable }) => `${id} ${textOf(payloadIn(durable) as unknown as Json)}`)
        .join('; '),
  },
  tellers: { merging },
  token: ({ body }) => textOf(body),
  laneWords: { call: callsOfEditors, change: ({ value }) => textOf(value) },
  properties: {
    'the lists agree': listsAgree,
    'nothing added gets lost': nothingLost,
    'nothing deleted comes back': nothingBack,
  },
  leavesOut: [
    'The items have no order, and texts can’t be edited.',
    'What was deleted is remembered for ever, so the memory that it takes grows.',
    'No disk is lost.',
  ],
  choices: { merge: MERGES, versions: ['counter', 'wall clock'], mutant: ['none', ...Object.keys(MUTANTS)] },
  mutants: MUTANTS,
};
