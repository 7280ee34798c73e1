/**
 * A CRDT shopping list: Kim and Sam edit it while their phones are disconnected, and the copies are merged
 * afterwards.
 */

import {
  bothWays,
  choice,
  constantLatency,
  cut,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  timedFault,
} from '#/engine/scenario/builders';
import { createPayload } from '../payload';

const phoneLinks = bothWays('kim', 'sam');
const initialList = createPayload('cheese');

const createEdit = (f: string, value: string) => ({ f, value }) as const;
const createAction = (id: string, label: string, node: string, op: ReturnType<typeof createEdit>) =>
  ({ id, label, command: { verb: 'invoke', node, op } }) as const;

export default defineScenario({
  protocol: 'or-set',
  name: 'crdts',
  title: 'Two offline edits, one list',
  summary:
    'Kim and Sam share a shopping list, and each phone has a copy. The list says cheese. The phones have no connection from 0.5 s to 2.5 s. Kim deletes the cheese after 1 s, and Sam adds ham after 2 s.',
  seed: 1,
  scene: 'phones',
  playbackUsPerSecond: 400 * ms,
  nodes: [
    { id: 'kim', role: 'replica', label: 'Kim' },
    { id: 'sam', role: 'replica', label: 'Sam' },
  ],
  links: [link('kim', 'sam', constantLatency(300 * ms))],
  params: { versions: 'wall clock', resendUs: 1_000_000 },
  durable: { kim: { list: initialList }, sam: { list: initialList } },
  workload: [
    { id: 'kim-deletes', at: second, node: 'kim', op: createEdit('remove', 'cheese') },
    { id: 'sam-adds', at: 2 * second, node: 'sam', op: createEdit('add', 'ham') },
  ],
  script: [timedFault('offline', 500 * ms, 2 * second, cut(phoneLinks))],
  stop: { atUs: 12 * second },
  primaryKnobs: ['offline', 'merge'],
  knobs: [
    slider('offline', 'Offline for', durationOf('offline'), range(0, 6, 0.5, 's'), {
      help: 'How long the phones have no connection, from 0.5 s on.',
      default: 2,
    }),
    slider('sam', 'Sam adds at', startOf('sam-adds'), range(0.6, 5, 0.2, 's'), {
      help: 'When Sam adds ham. Kim deletes the cheese at 1 s.',
      default: 2,
    }),
    choice('merge', 'Merge rule', param('merge'), {
      options: {
        'last writer wins': 'Last writer wins',
        'grow-only set': 'Union',
        'observed-remove set': 'OR-set',
      },
      help: 'Keep the later list, every item of both lists, or every addition and deletion.',
      default: 'grow-only set',
    }),
  ],
  actions: [
    createAction('sam-cheese', 'Sam adds cheese', 'sam', createEdit('add', 'cheese')),
    createAction('kim-cheese', 'Kim adds cheese', 'kim', createEdit('add', 'cheese')),
    createAction('sam-deletes', 'Sam deletes cheese', 'sam', createEdit('remove', 'cheese')),
  ],
  faultDefaults: { atUs: 1500 * ms, downtimeUs: 2 * second, delayUs: second },
  // Checks only convergence, because the initial run shows the anomaly.
  checks: [{ property: 'the lists agree', only: { param: 'merge', is: 'observed-remove set' } }],
  explore: {
    maxDuplicated: 1,
    maxCrashes: 1,
    depth: 60,
    states: 100_000,
    // No resends, which keeps the state space finite.
    params: { versions: 'counter', resendUs: 0 },
  },
});
