/** A quiz show in two cities: two players press their buzzers, and each city has its own screen. */

import { adapt, bothWays, cut, ms, run, type Variant } from '#/course/author';
import scenario from '#/protocols/ordered-broadcast/scenarios/sequential';

export default scenario;

/** The shorter run of the puzzles. */
export const show = {
  ...adapt(scenario, { name: scenario.name, knobs: { latency: { label: 'Link delay' } } }),
  playbackUsPerSecond: 22 * ms,
  stop: { atUs: 400 * ms },
  gracePeriodUs: 1000 * ms,
};

/** The article’s timing: Ben presses 30 ms after Ann, and a message takes 40 ms. */
export const slowLink = { gap: 30, latency: 40 };

export const lisbonSequencer: Variant = { knobs: { order: 'last is sequencer' } };
const osloSequencer: Variant = { knobs: { order: 'first is sequencer' } };
export const lisbonSequencerCutOff: Variant = {
  ...lisbonSequencer,
  script: [{ at: 0, command: cut(bothWays('Oslo', 'Lisbon')) }],
};

const screenUpdate = (node: string, name: string) =>
  ({ type: 'persisted', node, key: 'screen', contains: name }) as const;

/** Asserts that the screen at `node` shows `name` first. */
export const expectShownFirst = (node: string, name: 'Ann' | 'Ben') =>
  run.inOrder(screenUpdate(node, name), screenUpdate(node, name === 'Ann' ? 'Ben' : 'Ann'));

export const osloSequencerCutOff: Variant = { ...lisbonSequencerCutOff, ...osloSequencer };

/** Number 1 reaches Lisbon at 40 ms, and Oslo sends number 2 at 50 ms. */
export const secondNumberLost: Variant = {
  ...osloSequencer,
  script: [{ at: 45 * ms, command: cut([{ from: 'Oslo', to: 'Lisbon' }]) }],
};

export const withLisbonDelay = (latency: number): Variant => ({
  knobs: { ...lisbonSequencer.knobs, gap: 98, latency },
});
