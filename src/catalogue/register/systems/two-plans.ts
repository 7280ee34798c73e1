/** Three friends plan a dinner on three phones, which send each other every change. */

import {
  choice,
  cut,
  latency,
  link,
  mend,
  ms,
  param,
  range,
  second,
  slider,
  steady,
  ways,
} from '#/course/author';
import { dinnerPlan } from '../defaults';

export const choose = (value: string) => ({ f: 'choose', value });
/** When Ann chooses. */
export const START = 20_000;

const near = steady(10 * ms);
const apart = steady(100 * ms);
const between = [...ways('A', 'B'), ...ways('A', 'C'), ...ways('B', 'C')];

export const twoPlans = {
  ...dinnerPlan,
  seed: 1,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann', x: 10, y: 20 },
    { id: 'A', role: 'replica', x: 32, y: 20 },
    { id: 'B', role: 'replica', x: 68, y: 20 },
    { id: 'bob', role: 'client', label: 'Bob', x: 90, y: 20 },
    { id: 'C', role: 'replica', x: 50, y: 88 },
    { id: 'cem', role: 'client', label: 'Cem', x: 72, y: 88 },
  ],
  links: [
    link('ann', 'A', near),
    link('bob', 'B', near),
    link('cem', 'C', near),
    link('A', 'B', apart),
    link('A', 'C', apart),
    link('B', 'C', apart),
  ],
  params: { policy: 'available', versions: 'one per replica', resendUs: 0, timeoutUs: 0 },
  durable: { ann: { home: 'A' }, bob: { home: 'B' }, cem: { home: 'C' } },
  workload: [
    { id: 'ann-chooses', at: START, node: 'ann', op: choose('pizza') },
    { id: 'bob-chooses', at: START + 50_000, node: 'bob', op: choose('sushi') },
  ],
  stop: { atUs: 2 * second },
  knobs: [
    slider(
      'gap',
      'Bob waits',
      { scripted: 'bob-chooses', moves: 'start', fromUs: START },
      range(10, 300, 10, 'ms'),
      { help: 'How long after Ann Bob chooses.', default: 50 },
    ),
    slider('latency', 'Message delay', latency(between), range(10, 300, 10, 'ms'), {
      help: 'How long a message from phone to phone takes.',
      default: 100,
      more: true,
    }),
    choice('version', 'Version of a plan', param('merge'), {
      of: { 'last writer wins': 'One number', siblings: 'One per phone' },
      help: 'What a phone compares to find out which plan is newer.',
      default: 'last writer wins',
    }),
  ],
  actions: [
    {
      id: 'cem',
      label: 'Cem chooses tacos',
      command: { verb: 'invoke', node: 'cem', op: choose('tacos') },
      at: { type: 'delivered', kind: 'replicate', nth: 4 },
    },
    { id: 'cut', label: 'Disconnect Cem', command: cut(between.slice(2)), undo: 'mend' },
    { id: 'mend', label: 'Connect Cem', command: mend(between.slice(2)) },
  ],
  moments: {
    chosen: { label: 'Ann has chosen', when: { type: 'completed', op: 'ann-chooses' } },
    changed: { label: 'Bob has chosen', when: { type: 'completed', op: 'bob-chooses' } },
  },
} as const;
