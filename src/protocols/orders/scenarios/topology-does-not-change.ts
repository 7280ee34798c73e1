/**
 * Stale address caches. Three phones cache the kitchen's address, and keep sending orders there after it has
 * moved.
 */

import {
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  ms,
  range,
  second,
  slider,
  timedFault,
} from '#/engine/scenario/builders';
import { addressTtlKnob, gracePeriodKnob, repeatLookupKnob } from '../knobs';
import { SERVER_ROLE } from '../types';

const phones = ['nora', 'ben', 'ivy'] as const;

const MOVE_AT_US = 8 * second;

export default defineScenario({
  protocol: 'orders',
  name: 'topology-does-not-change',
  title: 'The kitchen moves',
  summary:
    'Three phones order a pizza every 2 s. Each looks up the kitchen’s address in an address book and keeps it for 10 s. At 8 s, Sam moves from Elm St to Oak St, and a hairdresser takes over. Messages take 800 ms.',
  seed: 1,
  scene: 'move',
  playbackUsPerSecond: 1300 * ms,
  tryStartUs: 6 * second,
  nodes: [
    { id: 'nora', role: 'app', label: 'Nora' },
    { id: 'ben', role: 'app', label: 'Ben' },
    { id: 'ivy', role: 'app', label: 'Ivy' },
    { id: 'book', role: 'address book', label: 'Address book' },
    { id: 'old', role: SERVER_ROLE, label: 'Elm St' },
    { id: 'new', role: SERVER_ROLE, label: 'Oak St' },
  ],
  links: phones.flatMap((phone) =>
    ['book', 'old', 'new'].map((server) => link(phone, server, constantLatency(800 * ms))),
  ),
  params: { orders: 1000, staggerUs: 3 * second, intervalUs: 2 * second, timeoutUs: 3 * second },
  // With the longest TTL, the last phone gets the new address at 29.6 s.
  stop: { atUs: 30 * second },
  gracePeriodUs: 11 * second,
  compressIdleTime: false,
  knobs: [
    addressTtlKnob,
    gracePeriodKnob,
    slider('book-down', 'Address book outage', durationOf('book-down'), range(0, 10, 1, 's'), {
      help: 'The address book crashes at 11 s, and restarts after this time.',
      default: 0,
    }),
    repeatLookupKnob,
  ],
  primaryKnobs: ['address-ttl', 'grace-period', 'book-down'],
  actions: [],
  faultDefaults: { atUs: 9 * second, downtimeUs: 4 * second, delayUs: 600 * ms },
  spec: 'moved',
  checks: ['a confirmation means a pizza'],
  workload: [
    { id: 'kitchen-moves', at: MOVE_AT_US, node: 'old', op: { f: 'move out' } },
    { id: 'book-changes', at: MOVE_AT_US, node: 'book', op: { f: 'move' } },
  ],
  script: [timedFault('book-down', 11 * second, second, crash('book'))],
});
