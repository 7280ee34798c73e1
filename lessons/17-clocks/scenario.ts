import { lamp } from '#/protocols/time/systems/lamp';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...lamp,
  name: 'clocks',
  title: 'One lamp, two clocks',
  summary:
    'Two replicas, A and B, store whether a lamp is on. Each gives a write the time of its own clock, and of two writes keeps the one with the later timestamp. Ann turns the lamp on at A, and 60 ms later off at B. Then Bob looks at B.',
  front: ['b-clock', 'a-clock', 'gap'],
  press: [],
  until: { type: 'completed', op: 'bob-looks' },
} satisfies Authored<Scenario>;
