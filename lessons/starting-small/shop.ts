/** The shop of the puzzles, and what they ask about its runs. */

import { adapt, keyMoment, now, run, second, withoutNodes } from '#/course/author';
import { lossSlider } from '#/protocols/checkout/scenarios/starting-small';
import scenario from './scenario';

export const shop = adapt(withoutNodes(scenario, 'train'), {
  params: { ...scenario.params, purchases: 30 },
  knobs: [...scenario.knobs, lossSlider],
  playbackUsPerSecond: 1.75 * second,
});

export const liveShop = {
  scenario: { ...shop, stop: { atUs: 18 * second } },
  /** Shows whether the answers come back when the fault ends. */
  chart: {
    title: 'Answers',
    stepUs: 2 * second,
    max: 6,
    series: [
      { label: 'thanks', tone: 'ok', outcomes: ['ok'] },
      { label: 'errors', tone: 'failed', outcomes: ['failed'] },
    ],
  },
  slider: 'lost',
  moments: [{ id: 'early', label: 'after 2 s', atUs: 2 * second }],
  faultDurationUs: 2 * second,
  settleUs: 12 * second,
} as const;

export const isStopped = run.hasFacts({ isShopStuck: true });
export const hasBusyWorker = run.counts('busyWorkers', { atLeast: 1 });
export const areAllBusy = run.counts('busyWorkers', 4);

export const losesFourthCall = keyMoment(
  { after: { type: 'dropped', nth: 4 } },
  'A fourth message is lost, and it blocks the last free worker.',
  areAllBusy,
  now.params({ timeouts: false }),
);

export const overcharged = { person: 'Ann', mood: 'upset', says: 'My money!' } as const;
export const stopped = { when: [isStopped], text: 'The shop has stopped', status: 'violated' } as const;

export const hasPaidTwice = run.counts('chargedTwice', { atLeast: 1 });
export const hasExtraParcel = run.counts('doubleParcels', { atLeast: 1 });
export const isParcelMissing = run.counts('missing', { atLeast: 1 });
export const hasKeys = now.params({ deduplicates: true });
const hasOutbox = now.params({ outbox: true });
const lostShip = { type: 'dropped', kind: 'ship' } as const;
/** A node writes a note when it first needs a safeguard: a service at a repeat, and the shop usually at a timeout. */
export const firstNote = (node: string) => ({ type: 'note', node }) as const;
export const chargesAgain = keyMoment(
  { after: firstNote('payments') },
  'A repeat has no key, so Payments charges that card again.',
  hasPaidTwice,
);
export const shipsAgain = keyMoment(
  { after: firstNote('warehouse') },
  'A repeat has no key, so the warehouse ships that order again.',
  hasExtraParcel,
);
export const losesOrder = keyMoment(
  { after: lostShip },
  'A customer has paid, but the order misses the warehouse.',
  isParcelMissing,
);
export const keepsOrder = keyMoment(
  { after: lostShip },
  'The warehouse misses an order, but the outbox still has it.',
  hasOutbox,
);
