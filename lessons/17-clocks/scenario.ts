/**
 * The world of lesson 17: a lamp whose state two replicas keep, each with a clock of its own. Latencies are constant and
 * calls few, so that every moment can be foreseen. Ann's calls go to A and to B in turn, as through a load balancer.
 */

import { clockOf, latency, link, ms, range, second, slider, steady, ways } from '#/author';
import { clockStore } from '#/protocols/time/usual';
import type { Authored, Scenario } from '#/scenarios';

const after = (us: number) => steady(us);

const write = (value: string) => ({ f: 'write', value });
const read = { f: 'read' };
const ON = 400_000;
const wrong = { unit: 'ms', min: -300, max: 300, step: 10 } as const;

export default {
  ...clockStore,
  name: 'clocks',
  title: 'One lamp, two clocks',
  summary:
    'Two replicas, A and B, store whether a lamp is on. Each gives a write the time of its own clock, and of two writes keeps the one with the later timestamp. Ann turns the lamp on at A, and 60 ms later off at B. Then Bob looks at B.',
  seed: 17,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann', x: 10, y: 50 },
    { id: 'A', role: 'replica', x: 48, y: 20 },
    { id: 'B', role: 'replica', x: 48, y: 80 },
    { id: 'bob', role: 'client', label: 'Bob', x: 88, y: 80 },
  ],
  links: [
    link('ann', 'A', after(20_000)),
    link('ann', 'B', after(20_000)),
    link('A', 'B', after(40_000)),
    link('B', 'bob', after(20_000)),
  ],
  params: { roam: true, gossipUs: 0, timeoutUs: 2_000_000 },
  durable: { ann: { home: 'A' }, bob: { home: 'B', stays: true } },
  workload: [
    { id: 'ann-turns-it-on', at: ON, node: 'ann', op: write('on') },
    { id: 'ann-turns-it-off', at: ON + 60_000, node: 'ann', op: write('off') },
    { id: 'bob-looks', at: 800 * ms, node: 'bob', op: read },
  ],
  stop: { atUs: 3 * second },
  front: ['b-clock', 'a-clock', 'gap'],
  press: [],
  until: { type: 'completed', op: 'bob-looks' },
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
} satisfies Authored<Scenario>;
