import { choose, START, twoPlans } from '#/catalogue/register/systems/two-plans';
import { adapt, cut, ms, type World, ways } from '#/course/author';

export default adapt(twoPlans, {
  name: 'vector-clocks',
  title: 'One dinner, three phones',
  summary:
    'Ann, Bob and Cem plan a dinner on their phones A, B and C. Ann chooses pizza. 50 ms later Bob chooses sushi. A message from phone to phone takes 100 ms.',
  front: ['gap', 'version'],
  press: ['cem'],
  opening: { atUs: 5 * ms },
});

type Calls = NonNullable<World['workload']>;

const counters = { version: 'siblings' };

/** Who chooses what, so many milliseconds after Ann could. */
const calls = (...of: readonly (readonly [ms: number, who: string, what: string])[]): Calls =>
  of.map(([ms, node, what]) => ({ id: `${node}-chooses`, at: START + ms * 1000, node, op: choose(what) }));

export const oneNumber: World = {};
export const perPhone: World = { knobs: counters };
export const perPhoneLater: World = { knobs: { ...counters, gap: 300 } };
export const bobFirst: World = {
  knobs: counters,
  workload: calls([0, 'bob', 'sushi'], [300, 'ann', 'pizza']),
};
export const bobCutOff: World = {
  knobs: counters,
  script: [{ at: 10_000, command: cut([...ways('A', 'B'), ...ways('B', 'C')]) }],
};

const cemChooses = (ms: number): World => ({
  script: [{ at: START + ms * 1000, command: { verb: 'invoke', node: 'cem', op: choose('tacos') } }],
});
export const threeAtOnce: World = { knobs: counters, ...cemChooses(60) };
export const threeWithOneNumber: World = cemChooses(60);
/** Cem has Ann’s plan on his phone, and not yet Bob’s. */
export const cemBetween: World = { knobs: counters, ...cemChooses(120) };
/** Cem has both plans on his phone. */
export const cemDecides: World = {
  knobs: counters,
  workload: calls([0, 'ann', 'pizza'], [50, 'bob', 'sushi'], [250, 'cem', 'tacos']),
};

export const slowMessages: World = { knobs: { version: 'siblings', latency: 200 } };
