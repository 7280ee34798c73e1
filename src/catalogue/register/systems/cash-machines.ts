/** One account, kept by three replicas, and a person at either end who wants 60 of its 100. */

import {
  choice,
  cut,
  lasting,
  latency,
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
import { bank } from '../defaults';

/** What parts B, and Bob with it, from the rest. */
export const border = [...ways('A', 'B'), ...ways('B', 'C')];
/** Takes 60 out, if there are 100. */
export const take = { f: 'cas', value: [100, 40] };

const near = steady(10 * ms);
const apart = steady(50 * ms);

export const cashMachines = {
  ...bank,
  seed: 1,
  nodes: [
    { id: 'alice', role: 'client', label: 'Alice', x: 11, y: 30 },
    { id: 'A', role: 'replica', x: 36, y: 30 },
    { id: 'C', role: 'replica', x: 36, y: 78 },
    { id: 'B', role: 'replica', x: 62, y: 50 },
    { id: 'bob', role: 'client', label: 'Bob', x: 90, y: 50 },
  ],
  links: [
    link('alice', 'A', near),
    link('A', 'C', apart),
    link('A', 'B', apart),
    link('C', 'B', apart),
    link('B', 'bob', near),
  ],
  params: { giveUpUs: 220_000, timeoutUs: 800_000, resendUs: 400_000 },
  durable: { alice: { home: 'A' }, bob: { home: 'B' } },
  workload: [
    { id: 'alice-withdraws', at: 10 * ms, node: 'alice', op: take },
    { id: 'bob-withdraws', at: 90 * ms, node: 'bob', op: take },
  ],
  script: [lasting('cut', 15 * ms, 0, cut(border))],
  stop: { atUs: 4 * second },
  knobs: [
    slider('cut', 'Network cut', lengthOf('cut'), range(0, 2, 0.1, 's'), {
      help: 'How long B can’t reach A and C.',
      default: 0,
    }),
    slider('latency', 'Replica delay', latency([...border, ...ways('A', 'C')]), range(5, 200, 5, 'ms'), {
      help: 'How long a message between two replicas takes.',
      default: 50,
    }),
    choice('policy', 'Who approves a withdrawal?', param('policy'), {
      of: { leader: 'Only A', majority: 'A majority', available: 'Any replica' },
      default: 'available',
    }),
    slider('cut-start', 'Cut starts at', startOf('cut'), range(0, 300, 5, 'ms'), { default: 15, more: true }),
    slider('patience', 'Replica timeout', param('giveUpUs'), range(20, 1000, 20, 'ms'), {
      help: 'How long a replica waits for a majority. It waits twice as long for A.',
      default: 220,
      more: true,
    }),
  ],
  actions: [
    { id: 'cut', label: 'Cut B off', command: cut(border), undo: 'mend' },
    { id: 'mend', label: 'Repair the network', command: mend(border) },
    { id: 'take-a', label: 'Alice takes out 60', command: { verb: 'invoke', node: 'alice', op: take } },
    { id: 'take-b', label: 'Bob takes out 60', command: { verb: 'invoke', node: 'bob', op: take } },
  ],
  moments: {
    taken: { label: 'Alice has her answer', when: { type: 'completed', op: 'alice-withdraws' } },
    asked: { label: 'Bob asks for 60', when: { type: 'invoked', op: 'bob-withdraws' } },
  },
} as const;
