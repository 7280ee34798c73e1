/**
 * A lamp whose state two replicas keep, each with a clock of its own. Latencies are constant and
 * calls few, so that every moment can be foreseen. Ann's calls go to A and to B in turn, as through a load balancer.
 */

import { clockOf, latency, link, ms, range, second, slider, steady, ways } from '#/course/author';
import { clockStore } from '../defaults';

const write = (value: string) => ({ f: 'write', value });
const read = { f: 'read' };
const ON = 400_000;
const wrong = { unit: 'ms', min: -300, max: 300, step: 10 } as const;

export const lamp = {
  ...clockStore,
  seed: 17,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann', x: 10, y: 50 },
    { id: 'A', role: 'replica', x: 48, y: 20 },
    { id: 'B', role: 'replica', x: 48, y: 80 },
    { id: 'bob', role: 'client', label: 'Bob', x: 88, y: 80 },
  ],
  links: [
    link('ann', 'A', steady(20_000)),
    link('ann', 'B', steady(20_000)),
    link('A', 'B', steady(40_000)),
    link('B', 'bob', steady(20_000)),
  ],
  params: { roam: true, gossipUs: 0, timeoutUs: 2_000_000 },
  durable: { ann: { home: 'A' }, bob: { home: 'B', stays: true } },
  workload: [
    { id: 'ann-turns-it-on', at: ON, node: 'ann', op: write('on') },
    { id: 'ann-turns-it-off', at: ON + 60_000, node: 'ann', op: write('off') },
    { id: 'bob-looks', at: 800 * ms, node: 'bob', op: read },
  ],
  stop: { atUs: 3 * second },
  knobs: [
    slider('b-clock', 'B’s clock', clockOf('B'), wrong, {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: 0,
    }),
    slider('a-clock', 'A’s clock', clockOf('A'), wrong, {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: 0,
    }),
    slider(
      'gap',
      'Time between',
      { scripted: 'ann-turns-it-off', moves: 'start', fromUs: ON },
      range(50, 300, 10, 'ms'),
      { help: 'How long after “on” Ann turns the lamp off.', default: 60 },
    ),
    slider('news', 'Replication delay', latency(ways('A', 'B')), range(5, 400, 5, 'ms'), {
      help: 'How long an update takes from one replica to the other.',
      default: 40,
      more: true,
    }),
  ],
  actions: [
    { id: 'on', label: 'Ann turns it on', command: { verb: 'invoke', node: 'ann', op: write('on') } },
    { id: 'off', label: 'Ann turns it off', command: { verb: 'invoke', node: 'ann', op: write('off') } },
    { id: 'look', label: 'Bob looks', command: { verb: 'invoke', node: 'bob', op: read } },
  ],
  moments: {
    on: { label: 'Ann hears that “on” is done', when: { type: 'completed', op: 'ann-turns-it-on' } },
    off: { label: 'Ann hears that “off” is done', when: { type: 'completed', op: 'ann-turns-it-off' } },
    looked: { label: 'Bob has looked', when: { type: 'completed', op: 'bob-looks' } },
  },
  results: {
    'nothing written': 'Ann hasn’t touched the lamp yet.',
    writing: 'Ann turns the lamp {value}.',
    spreading: 'The lamp is {value}. One replica doesn’t know yet.',
    kept: 'The lamp is {value}, as Ann wanted.',
    apart: 'The replicas disagree. One says on, one says off.',
    unknown: 'Ann turned the lamp {value}, and got no answer.',
    lost: 'The lamp is still {held}. Ann was told it’s {lost}.',
  },
} as const;
