import { bothWays, cut, ms, range, slider, startOf, type Variant } from '#/course/author';
import scenario from '#/protocols/ordered-broadcast/scenarios/spectrum';

export default scenario;

export const question = { id: 'bob-writes', at: 0, node: 'Bob', op: { f: 'append', value: 'Sushi?' } };

/** Cem reads at other times here, so the knob for the time of his read has to go. */
export const chat = {
  ...scenario,
  workload: [question],
  script: [],
  // Enough for a resend, however early a puzzle stops.
  gracePeriodUs: 2500 * ms,
  params: { resendUs: 0 },
  knobs: scenario.knobs.filter(({ id }) => id !== 'cem-looks'),
};

/** The chat of the opening, in which all three agree on a normal day. */
export const dinner = {
  ...chat,
  params: scenario.params,
  script: scenario.script,
  workload: [
    { at: 10 * ms, node: 'Ann', op: { f: 'append', value: 'Pizza?' } },
    { ...question, at: 45 * ms },
    { id: 'ann-looks', at: 140 * ms, node: 'Ann', op: { f: 'get' } },
    { at: 185 * ms, node: 'Cem', op: { f: 'get' } },
    { at: 250 * ms, node: 'Bob', op: { f: 'get' } },
  ],
  stop: { atUs: 280 * ms },
  faultDefaults: { atUs: 0, downtimeUs: 50 * ms, delayUs: 50 * ms },
  playbackUsPerSecond: 36 * ms,
};

/** The same chat, with a slider for Bob's suggestion. None of its stops ties with “Pizza?” leaving or arriving. */
export const timedDinner = {
  ...dinner,
  workload: [
    { at: 17 * ms, node: 'Ann', op: { f: 'append', value: 'Pizza?' } },
    question,
    { id: 'ann-looks', at: 135 * ms, node: 'Ann', op: { f: 'get' } },
    ...['Cem', 'Bob'].map((node) => ({ at: 180 * ms, node, op: { f: 'get' } })),
  ],
  stop: { atUs: 200 * ms },
  knobs: [
    ...dinner.knobs,
    slider('bob-writes', 'Bob writes at', startOf('bob-writes'), range(0, 100, 5, 'ms'), { default: 80 }),
  ],
};

export const withModel = (consistency: string): Variant => ({ knobs: { consistency } });

export const causal = withModel('causal');

/** Speeds up the slow link, so that all messages are fast. */
export const fastLink = { 'bob-to-cem': 30 };

const isolateCem = [{ at: 0, command: cut(bothWays('Cem', 'Ann', 'Bob')) }];
export const sequentialFast: Variant = { knobs: { ...fastLink, consistency: 'first is sequencer' } };
export const sequentialCutOff: Variant = { ...sequentialFast, script: isolateCem };
export const linearizableCutOff: Variant = {
  knobs: { ...fastLink, consistency: 'one copy' },
  script: isolateCem,
};
/** Ann writes and Cem reads while the server that numbers the messages is cut off. */
export const sequencerCutOff: Variant = {
  ...sequentialFast,
  script: [{ at: 0, command: cut(bothWays('Bob', 'Ann', 'Cem')) }],
};

/** Ann's write ends at 75 ms, before Cem reads. */
export const withSequencerDelay = (delayMs: number): Variant => ({
  knobs: { consistency: 'first is sequencer', 'bob-to-cem': delayMs, 'cem-looks': 80 },
  workload: [
    { id: 'ann-writes', at: 15 * ms, node: 'Ann', op: { f: 'append', value: 'Pizza?' } },
    { id: 'cem-looks', at: 80 * ms, node: 'Cem', op: { f: 'get' } },
  ],
});
