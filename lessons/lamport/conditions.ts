/** What the puzzles and the timeline share. */

import { adapt, anyOf, keyMoment, ms, not, now, range, run, withoutNodes } from '#/course/author';
import scenario from './scenario';

export const withoutDoor = withoutNodes(scenario, 'door');

/** A pizza is ordered at 600 ms, and a taco soon enough for both to play in a few seconds. */
export const withTacoAfter = (gapUs: number, playbackUsPerSecond: number) =>
  adapt(withoutDoor, {
    workload: (withoutDoor.workload ?? []).map((order, i) => ({ ...order, at: 600 * ms + i * gapUs })),
    knobs: { 'payment-clock': { kind: range(-200, 200, 20, 'ms') } },
    tryStartUs: 600 * ms - playbackUsPerSecond / 2,
    playbackUsPerSecond,
    faultDefaults: { atUs: 500 * ms, downtimeUs: 300 * ms, delayUs: gapUs },
  });

export const isCookedFirst = run.counts('misplaced of kitchen', { atLeast: 1 });
export const isPaymentEarly = run.counts('misplaced of payment', { atLeast: 1 });
export const isInOrder = run.counts('misplaced', 0);
export const isByClock = now.params({ sort: 'clock' });
export const ignoresMessages = now.params({ counterRule: 'own' });

export const hasAllLines = run.counts('lines', 6);
export const losesMessage = run.has({ type: 'dropped' });
export const missesOrder = run.counts('number of shop', { atMost: 1 });
export const isClockRight = now.node('payment', { offsetUs: 0 });

export const JOBS = ['pizza', 'taco'];
export const logs = (node: string, job: string) =>
  ({ type: 'persisted', key: 'log', node, contains: job }) as const;
/** Holds if this is the log's first line that stands above its cause. */
const isFirstMisplaced = (node: string, job: string) =>
  run.hasFacts({ firstMisplaced: { line: { node, job } } });
export const isMisplaced = (node: string, job: string) =>
  anyOf(isFirstMisplaced(node, job), run.counts(`misplaced of ${node}`, 2));

export const cooksTooEarly = (job: string) =>
  keyMoment(
    { after: logs('kitchen', job) },
    `The ${job} is cooked now, but its “paid” has a later time.`,
    isByClock,
    isMisplaced('kitchen', job),
  );
export const countsBackAt = (node: string, name: string) =>
  keyMoment(
    { after: logs(node, 'pizza') },
    `The late pizza gets a smaller number from ${name} than the taco.`,
    run.inOrder(logs(node, 'taco'), logs(node, 'pizza')),
    run.counts(`misplaced of ${node}`, 1),
  );
export const ignoresShop = keyMoment(
  { after: { type: 'persisted', key: 'log', node: 'payment' } },
  'Payment ignores Shop’s number, so “paid” gets only a 1.',
  ignoresMessages,
  run.counts('number of payment', 1),
);
export const countsOn = keyMoment(
  { after: logs('kitchen', 'pizza') },
  'The pizza’s number grows at each step, whatever the clocks say.',
  not(isByClock),
  run.satisfies('Lamport timestamps follow causes'),
);

export const cookedFirst = {
  when: [isByClock, isCookedFirst],
  text: 'The log says: cooked, then paid',
  status: 'violated',
  reaction: { person: 'Cook', mood: 'annoyed', says: 'But it was paid!' },
} as const;
export const paidFirst = {
  when: [isByClock, isPaymentEarly],
  text: 'The log says: paid, then ordered',
  status: 'violated',
} as const;
