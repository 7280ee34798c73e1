/** Kim and Sam edit a shared shopping list while both phones are offline. */

import {
  bothWays,
  choice,
  constantLatency,
  cut,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  timedFault,
} from '#/course/author';
import { createPayload } from '#/protocols/or-set/payload';
import { sharedList } from '../defaults';

const phoneLinks = bothWays('kim', 'sam');
const list = createPayload('cheese');

const edit = (f: string, value: string) => ({ f, value }) as const;
const createAction = (id: string, label: string, node: string, op: ReturnType<typeof edit>) =>
  ({ id, label, command: { verb: 'invoke', node, op } }) as const;

export default {
  ...sharedList,
  name: 'two-phones',
  title: 'Two offline edits, one list',
  summary:
    'Kim and Sam share a shopping list, and each phone has a copy. The list says cheese. The phones have no connection from 0.5 s to 2.5 s. Kim deletes the cheese after 1 s, and Sam adds ham after 2 s.',
  seed: 1,
  nodes: [
    { id: 'kim', role: 'replica', label: 'Kim', x: 20, y: 50 },
    { id: 'sam', role: 'replica', label: 'Sam', x: 80, y: 50 },
  ],
  links: [link('kim', 'sam', constantLatency(50 * ms))],
  params: { versions: 'wall clock', againUs: 1_000_000 },
  durable: { kim: { list }, sam: { list } },
  workload: [
    { id: 'kim-deletes', at: second, node: 'kim', op: edit('remove', 'cheese') },
    { id: 'sam-adds', at: 2 * second, node: 'sam', op: edit('add', 'ham') },
  ],
  script: [timedFault('offline', 500 * ms, 2 * second, cut(phoneLinks))],
  stop: { atUs: 12 * second },
  primaryKnobs: ['offline', 'sam', 'merge'],
  primaryActions: [],
  knobs: [
    slider('offline', 'Offline for', durationOf('offline'), range(0, 6, 0.5, 's'), {
      help: 'How long the phones have no connection, from 0.5 s on.',
      default: 2,
    }),
    slider('sam', 'Sam adds at', startOf('sam-adds'), range(0.6, 5, 0.2, 's'), {
      help: 'When Sam adds ham. Kim deletes the cheese at 1 s.',
      default: 2,
    }),
    choice('merge', 'Phones keep', param('merge'), {
      options: {
        'last writer wins': 'latest list',
        'grow-only set': 'both lists',
        'observed-remove set': 'all changes',
      },
      help: 'If the lists differ: the latest list, every item of both lists, or all changes.',
      default: 'observed-remove set',
    }),
  ],
  actions: [
    createAction('sam-cheese', 'Sam adds cheese', 'sam', edit('add', 'cheese')),
    createAction('kim-cheese', 'Kim adds cheese', 'kim', edit('add', 'cheese')),
    createAction('sam-deletes', 'Sam deletes cheese', 'sam', edit('remove', 'cheese')),
  ],
  moments: {
    deleted: { label: 'Kim deletes the cheese', when: { type: 'completed', op: 'kim-deletes' } },
    added: { label: 'Sam adds ham', when: { type: 'completed', op: 'sam-adds' } },
    online: { label: 'the phones are online again', when: { type: 'command', verb: 'mend' } },
  },
  opening: { atUs: 100 * ms },
  results: {
    'nothing changed': 'Both lists {say}.',
    apart: 'The two lists differ.',
    lost: 'Both lists {say}. Missing: {lost}.',
    back: 'Both lists {say}. But Kim deleted the {back}.',
    'lost and back': 'Both lists {say}. Missing: {lost}. Back: {back}.',
    right: 'Both lists {say}. That is right.',
  },
  checks: ['the lists agree', 'nothing added gets lost', 'nothing deleted comes back'],
  explore: {
    maxDuplicated: 1,
    maxCrashes: 1,
    depth: 60,
    states: 100_000,
    // No resends, which keeps the state space finite.
    params: { versions: 'counter', againUs: 0 },
  },
} as const;
