/** Generates random orders of calls, and long runs of them on a network whose links keep changing. */

import { pickOne, type Rng } from '#/engine/search/fuzz/rng';
import type { FaultEvent, FuzzCase } from '#/engine/search/trial';
import type { Command, Invocation, LinkRef, LinkRules, Micros, NodeId, Verb } from '#/engine/sim';
import { HEALTHY_LATENCY } from './exercise-run';

/** What the random schedules of an exercise can use. */
export interface FaultModel {
  readonly verbs: readonly Verb[];
  readonly mayCrash: readonly NodeId[];
  /** Both directions of every link. */
  readonly links: readonly LinkRef[];
  /** The calls that a run may contain, each at most once. Their times are ignored. */
  readonly callPool: readonly Invocation[];
}

const FIRST_CALL_US = 100_000;
const MAX_CALLS = 24;

export const byTime = (a: { at: Micros }, b: { at: Micros }) => a.at - b.at;

/** Returns some of the calls at a random pace, in the pool's order or a random one. Some start together. */
export function generateWorkload(rng: Rng, callPool: readonly Invocation[], count: number): Invocation[] {
  const remaining = [...callPool];
  const shuffled = callPool.slice(0, count).flatMap(() => remaining.splice(rng(remaining.length), 1));
  const calls = rng(3) === 0 ? callPool.filter((call) => shuffled.includes(call)) : shuffled;
  const maxGapMs = pickOne(rng, [40, 150, 500]);
  let at = FIRST_CALL_US;
  return calls.map((call, i) => {
    if (i > 0 && rng(5) > 0) at += 1_000 * rng(maxGapMs);
    return { ...call, at };
  });
}

/** The commands that break a link direction and repair it. */
type LinkFault = (links: readonly LinkRef[]) => readonly [Command, Command];

const changeRules =
  (broken: Partial<LinkRules>, repaired: Partial<LinkRules>): LinkFault =>
  (links) => [
    { verb: 'rule', links, rules: broken },
    { verb: 'rule', links, rules: repaired },
  ];

const addJitter = (maxUs: Micros) =>
  changeRules({ latency: { ...HEALTHY_LATENCY, maxUs } }, { latency: HEALTHY_LATENCY });

const LINK_FAULTS: readonly (readonly [Verb, LinkFault])[] = [
  ['delay', addJitter(400_000)],
  ['delay', addJitter(1_500_000)],
  ['drop', changeRules({ loss: 0.5 }, { loss: 0 })],
  ['duplicate', changeRules({ duplicate: 1 }, { duplicate: 0 })],
  [
    'cut',
    (links) => [
      { verb: 'cut', links },
      { verb: 'heal', links },
    ],
  ],
];

/**
 * Returns many calls on a network in which each link direction fails in its own way, and differently in each
 * period. One such run has many chances to hit a bug that needs three or four faults.
 */
export function generateUnstableRun(rng: Rng, { verbs, mayCrash, links, callPool }: FaultModel): FuzzCase {
  const calls = generateWorkload(rng, callPool, MAX_CALLS);
  const allowed = LINK_FAULTS.filter(([verb]) => verbs.includes(verb));
  const selected = rng(2) === 0 ? allowed : [pickOne(rng, allowed), pickOne(rng, allowed)];
  const periodCount = 1 + rng(4);
  // Some runs have periods of several seconds, which outlast a solution's own deadlines.
  const extraMs = rng(5) === 0 ? 12_000 : 300;
  const periodUs = Math.floor((calls.at(-1)?.at ?? 0) / periodCount);
  const faults: FaultEvent[] = [];
  let start = FIRST_CALL_US + 1_000 * rng(2) * rng(100);
  for (let period = 0; period < periodCount; period++) {
    const end = start + periodUs + 1_000 * rng(extraMs);
    for (const link of links.filter(() => allowed.length > 0 && rng(3) > 0)) {
      const [broken, repaired] = pickOne(rng, selected)[1]([link]);
      faults.push({ at: start, command: broken }, { at: end, command: repaired });
    }
    if (verbs.includes('crash') && rng(2) === 0) {
      const node = pickOne(rng, mayCrash);
      const at = start + 1_000 * rng(Math.ceil((end - start) / 1_000));
      faults.push({ at, command: { verb: 'crash', node, disk: 'kept' } });
      faults.push({ at: at + 1_000, command: { verb: 'restart', node } });
    }
    start = end;
  }
  return { seed: rng(1 << 20), calls, faults: faults.sort(byTime) };
}
