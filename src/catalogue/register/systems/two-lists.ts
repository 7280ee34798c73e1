/** Kim and Sam run a pizza shop, and share a shopping list on two phones. One of the phones is in the cellar. */

import {
  choice,
  cut,
  lasting,
  lengthOf,
  link,
  mend,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  steady,
  ways,
} from '#/course/author';
import { shoppingList } from '../defaults';

export const add = (value: string) => ({ f: 'add', value });
/** What Kim’s phone is cut off from. */
export const between = ways('K', 'S');

const near = steady(20 * ms);
const apart = steady(50 * ms);

export const twoLists = {
  ...shoppingList,
  seed: 1,
  nodes: [
    { id: 'kim', role: 'client', label: 'Kim', x: 10, y: 50 },
    { id: 'K', role: 'replica', x: 34, y: 50 },
    { id: 'S', role: 'replica', x: 66, y: 50 },
    { id: 'sam', role: 'client', label: 'Sam', x: 90, y: 50 },
  ],
  links: [link('kim', 'K', near), link('K', 'S', apart), link('sam', 'S', near)],
  params: { versions: 'wall clock', resendUs: 1_000_000, timeoutUs: 0 },
  durable: { kim: { home: 'K' }, sam: { home: 'S' } },
  workload: [
    { id: 'kim-adds', at: second, node: 'kim', op: add('cheese') },
    { id: 'sam-adds', at: 3 * second, node: 'sam', op: add('ham') },
  ],
  script: [lasting('offline', 500 * ms, 4 * second, cut(between))],
  stop: { atUs: 12 * second },
  knobs: [
    slider('offline', 'Kim offline', lengthOf('offline'), range(0, 8, 0.5, 's'), {
      help: 'How long Kim’s phone has no connection, from 0.5 s on.',
      default: 4,
    }),
    slider('sam', 'Sam adds at', startOf('sam-adds'), range(0.5, 8, 0.5, 's'), {
      help: 'When Sam adds ham. Kim adds cheese at 1 s.',
      default: 3,
    }),
    choice('merge', 'If two lists differ', param('merge'), {
      of: { 'last writer wins': 'Latest list wins', siblings: 'Join them' },
      default: 'last writer wins',
    }),
    slider('retry', 'Retry every', param('resendUs'), range(0.2, 2, 0.2, 's'), {
      help: 'How long a phone waits before it sends its list again.',
      default: 1,
      more: true,
    }),
  ],
  actions: [
    { id: 'cut', label: 'Disconnect Kim', command: cut(between), undo: 'mend' },
    { id: 'mend', label: 'Connect Kim', command: mend(between) },
    { id: 'basil', label: 'Sam adds basil', command: { verb: 'invoke', node: 'sam', op: add('basil') } },
    { id: 'oil', label: 'Kim adds oil', command: { verb: 'invoke', node: 'kim', op: add('oil') } },
  ],
  moments: {
    cheese: { label: 'Kim has added cheese', when: { type: 'completed', op: 'kim-adds' } },
    ham: { label: 'Sam has added ham', when: { type: 'completed', op: 'sam-adds' } },
    online: { label: 'Kim’s phone is online again', when: { type: 'command', verb: 'mend' } },
  },
  results: {
    'nothing added': 'Both lists say {list}.',
    apart: 'The two lists differ.',
    missing: 'Both lists say {list}. Missing: {missing}.',
    complete: 'Both lists say {list}. Nothing is missing.',
  },
} as const;
