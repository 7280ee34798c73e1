import { bothWays, cut, delay, inFlight, message, ms, type Variant } from '#/course/author';
import { choose, FIRST_CHOICE_US } from '#/protocols/register/scenarios/vector-clocks';

export { default } from '#/protocols/register/scenarios/vector-clocks';

type Workload = NonNullable<Variant['workload']>;

const versionVectors = { version: 'siblings' };

/** Builds a workload from choices, each timed relative to `FIRST_CHOICE_US`. */
export const createWorkload = (
  ...choices: readonly (readonly [offsetMs: number, node: string, dish: string])[]
): Workload =>
  choices.map(([offsetMs, node, dish]) => ({
    id: `${node}-chooses`,
    at: FIRST_CHOICE_US + offsetMs * 1000,
    node,
    op: choose(dish),
  }));

export const vectorClocks: Variant = { knobs: versionVectors };
export const bobCutOff: Variant = {
  script: [{ at: 10_000, command: cut([...bothWays('A', 'B'), ...bothWays('B', 'C')]) }],
};

export const slowMessages: Variant = { knobs: { version: 'siblings', latency: 200 } };

/** Bob chooses long after Ann, whose update to one phone takes 600 ms. */
export const withPizzaDelayedTo = (phone: string): Variant => ({
  knobs: { ...versionVectors, gap: 300 },
  script: [inFlight(delay(message('A', phone, 'replicate'), 500 * ms), 50 * ms)],
});

/** Cem chooses just before Bob's sushi reaches him. */
export const cemSeesOnlyPizza: Variant = {
  ...withPizzaDelayedTo('B'),
  workload: createWorkload([0, 'ann', 'pizza'], [300, 'bob', 'sushi'], [350, 'cem', 'tacos']),
};

export const withThreeChoices = (latency: number): Variant => ({
  knobs: { ...versionVectors, gap: 60, latency },
  workload: createWorkload([0, 'ann', 'pizza'], [60, 'bob', 'sushi'], [235, 'cem', 'tacos']),
});
