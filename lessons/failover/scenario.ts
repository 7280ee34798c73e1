/** A shop saves orders on a primary database with two replicas. The primary crashes, and a replica takes over. */

import {
  adapt,
  bothWays,
  choice,
  constantLatency,
  crash,
  cut,
  durationOf,
  link,
  ms,
  param,
  range,
  rule,
  second,
  slider,
  timedFault,
  toggle,
  type Variant,
} from '#/course/author';

const linkRules = constantLatency(80 * ms);

const base = adapt(
  {},
  {
    name: 'failover',
    title: 'A primary and two replicas',
    summary:
      'A shop saves 10 orders per second on database A, which confirms them at once. It sends each order to replica B after 300 ms, and to replica C after 600 ms. Database A crashes after 700 ms, and the shop promotes B. Messages take 80 ms.',
    protocol: 'failover',
    scene: 'failover',
    nodes: [
      { id: 'shop', role: 'shop', label: 'Shop' },
      { id: 'A', role: 'database' },
      { id: 'B', role: 'database' },
      { id: 'C', role: 'database' },
    ],
    links: [
      ...['A', 'B', 'C'].map((database) => link('shop', database, linkRules)),
      link('A', 'B', linkRules),
      link('A', 'C', linkRules),
      link('B', 'C', linkRules),
    ],
    durable: { A: { membership: { epoch: 1, isPrimary: true } } },
    script: [timedFault('outage', 700 * ms, 4 * second, crash('A'))],
    stop: { atUs: 4 * second },
    playbackUsPerSecond: 133 * ms,
    faultDefaults: { atUs: 400 * ms, downtimeUs: 600 * ms, delayUs: 200 * ms },
    primaryKnobs: ['lag', 'wait', 'promote'],
    knobs: [
      slider('lag', 'Replication lag', param('lagUs'), range(0, 600, 100, 'ms'), {
        help: 'How long an order stays on the primary before it is sent to B. For C, it is twice as long.',
        default: 300,
        healthy: 0,
      }),
      slider('rate', 'Orders per second', param('ordersPerSecond'), range(10, 50, 10), { default: 10 }),
      slider('wait', 'Wait for replicas', param('replicasToWaitFor'), range(0, 2, 1), {
        help: 'How many replicas must store an order before the primary confirms it.',
        default: 0,
      }),
      choice('promote', 'Replica to promote', param('promotion'), {
        options: { 'most up to date': 'most up to date', 'last listed': 'C' },
        help: 'The shop chooses only among the replicas that answer.',
        default: 'most up to date',
      }),
      slider('downtime', 'A is down for', durationOf('outage'), range(0, 4, 0.1, 's'), {
        help: 'Database A crashes after 700 ms, and keeps its disk. The run ends after 4 s at the latest.',
        default: 4,
      }),
      toggle('needs-both', 'Promote only if both replicas answer', param('needsAllReplicas'), {
        default: false,
      }),
    ],
    checks: [
      { property: 'a new primary has every confirmed order', only: { param: 'replicasToWaitFor', is: 2 } },
    ],
  },
);

export default base;

/** Without the Lab's scripted crash, and with five orders. */
export const fiveOrders = {
  ...base,
  script: [],
  params: { ordersPerSecond: 5 },
  knobs: adapt(base, {
    name: base.name,
    knobs: { lag: { label: 'Copy delay (C: 2×)' } },
  }).knobs.filter(({ id }) => id !== 'rate' && id !== 'downtime'),
};

/** Raj's copies are still on these links when the learner's faults begin, so a cut can stop them. */
export const linksWithSlowCopies = base.links.map((old) =>
  old.between[0] === 'A' ? link('A', old.between[1], constantLatency(120 * ms)) : old,
);

/** In the puzzles and their pictures, five customers order. By this time, Ada and Raj have heard "saved". */
export const AFTER_RAJ_US = 370 * ms;
export const afterRaj = { id: 'saved', label: 'After Raj’s “saved”', atUs: AFTER_RAJ_US };
export const crashAfterRaj = { at: AFTER_RAJ_US, command: crash('A') };
export const cutBeforeRaj = { at: 270 * ms, command: cut(bothWays('A', 'B', 'C')) };

export const returnsAfterFailover: Variant = { knobs: { downtime: 1 } };
export const returnsBeforeFailover: Variant = { knobs: { downtime: 0.2 } };

export const waitsForOne: Variant = { knobs: { wait: 1 } };
export const waitsForBoth: Variant = { knobs: { wait: 2, lag: 100 } };
export const waitsForBothUntilRestart: Variant = { knobs: { ...waitsForBoth.knobs, downtime: 2 } };

const withSecondCrash = (node: string, atMs: number): Variant => ({
  ...waitsForOne,
  script: [{ at: atMs * ms, command: crash(node) }],
});
const bCrashesDuringFailover = withSecondCrash('B', 800);
export const failoverBlocked: Variant = { ...bCrashesDuringFailover, knobs: { wait: 1, 'needs-both': true } };

/** Every copy that A sends in this time before its crash is lost. */
export const withCopiesLostFor = (durationMs: number): Variant => ({
  knobs: { rate: 50, lag: 100 },
  script: [{ at: (700 - durationMs) * ms, command: rule(bothWays('A', 'B', 'C'), { loss: 1 }) }],
});
