/**
 * Generates seeded random fault schedules within the registers' fault model: loss, duplication, reordering,
 * partitions, mid-handler crashes and pauses.
 */

import { type Latency, type LinkRef, type NodeId, nodeId, type SimulationConfig } from '#/sim';
import { bothWays, type Call, createConfig, ms, type TimedCommand } from './cluster.fixture';

const replicas = ['A', 'B', 'C'];
const links = [
  ...bothWays('A', 'B'),
  ...bothWays('A', 'C'),
  ...bothWays('B', 'C'),
  ...bothWays('alice', 'A'),
  ...bothWays('bob', 'B'),
  ...bothWays('carol', 'C'),
];

/** Creates a xorshift generator of integers from 0 to n − 1. */
function createRng(seed: number): (n: number) => number {
  let word = (seed * 2_654_435_761 + 1) >>> 0;
  return (n) => {
    word ^= word << 13;
    word >>>= 0;
    word ^= word >>> 17;
    word ^= word << 5;
    word >>>= 0;
    return word % n;
  };
}

function randomCalls(rng: (n: number) => number, supportsCas: boolean): Call[] {
  let lastValue = 0;
  return Array.from({ length: 24 }, (): Call => {
    const [at, client] = [rng(1000), ['alice', 'bob', 'carol'][rng(3)] as string];
    const roll = rng(supportsCas ? 6 : 4);
    if (roll < 2) return [at, client, 'read'];
    if (roll < 4) return [at, client, 'write', ++lastValue];
    // Expects a plausible value, so that some comparisons succeed.
    return [at, client, 'cas', [rng(lastValue + 1) || 100, ++lastValue]];
  });
}

function randomFault(rng: (n: number) => number): TimedCommand[] {
  const at = rng(1500);
  const until = at + 50 + rng(400);
  const node = nodeId(replicas[rng(3)] as string) as NodeId;
  const on = ['write', 'forward', 'query', 'store', 'value', 'stored', 'replicate'][rng(7)] as string;
  switch (rng(5)) {
    case 0:
      return [
        [at, { verb: 'crash', node, disk: 'kept' }],
        [until, { verb: 'restart', node }],
      ];
    case 1:
      return [
        [at, { verb: 'crash', node, disk: 'kept', afterEffect: rng(4), on }],
        [at + 500, { verb: 'restart', node }],
      ];
    case 2: {
      const cut = links.filter(({ from, to }) => (from === node || to === node) && rng(4) > 0);
      const cutLinks = cut.length > 0 ? cut : [links[0] as LinkRef];
      return [
        [at, { verb: 'cut', links: cutLinks }],
        [until, { verb: 'mend', links: cutLinks }],
      ];
    }
    case 3:
      return [
        [at, { verb: 'pause', node }],
        [until, { verb: 'resume', node }],
      ];
    default:
      return [
        [at, { verb: 'slow', node, factor: 2 + rng(5) }],
        [until, { verb: 'slow', node, factor: 1 }],
      ];
  }
}

export function createFaultyConfig(
  seed: number,
  params: Record<string, string | number | boolean>,
  supportsCas: boolean,
): SimulationConfig {
  const rng = createRng(seed);
  const calls = randomCalls(rng, supportsCas);
  const faults = Array.from({ length: rng(4) }, () => randomFault(rng)).flat();
  const config = createConfig(
    { giveUpUs: ms(400), timeoutUs: ms(900), resendUs: ms(60), ...params },
    calls,
    faults,
  );
  const randomProbability = (maxPercent: number) => rng(maxPercent) / 100;
  const maxLossPercent = 1 + rng(3) * 10;
  return {
    ...config,
    seed,
    stop: { atUs: ms(3000) },
    links: config.links.map(({ between }) => ({
      between,
      rules: {
        latency: latencies[rng(latencies.length)] as Latency,
        loss: randomProbability(maxLossPercent),
        duplicate: randomProbability(30),
        reorder: randomProbability(30),
      },
    })),
  };
}

/** Mixed latencies make duplicates arrive late and majorities vary. */
const latencies: readonly Latency[] = [
  { profile: 'uniform', minUs: ms(1), maxUs: ms(5) },
  { profile: 'uniform', minUs: ms(1), maxUs: ms(40) },
  { profile: 'uniform', minUs: ms(1), maxUs: ms(150) },
  { profile: 'long-tailed', minUs: ms(3) },
];
