/** The shop of the opening, and what that puzzle asks about its runs. */

import { adapt, keyMoment, ms, run, second, withoutNodes } from '#/course/author';
import { lossSlider } from '#/protocols/checkout/scenarios/starting-small';
import scenario from './scenario';

export const liveShop = {
  scenario: adapt(withoutNodes(scenario, 'train'), {
    params: { ...scenario.params, purchases: 30 },
    knobs: [...scenario.knobs, lossSlider],
    stop: { atUs: 18 * second },
    playbackUsPerSecond: 1500 * ms,
  }),
  /** Shows a gap in the lamps, while no error appears. */
  chart: {
    title: 'Orders',
    stepUs: 800 * ms,
    max: 3,
    series: [
      { label: 'shipped', tone: 'ok', effect: 'parcels' },
      { label: 'errors', tone: 'failed', outcomes: ['failed'] },
    ],
  },
  slider: 'lost',
  moments: [{ id: 'early', label: 'after 2 s', atUs: 2 * second }],
  faultDurationUs: 2 * second,
  settleUs: 10 * second,
} as const;

export const isGreen = [run.counts('errors', 0), run.counts('timeouts', 0)];
export const complaint = { person: 'Ben', mood: 'upset', says: 'My lamp?' } as const;

export const isParcelMissing = run.counts('missing', { atLeast: 1 });
export const isParcelLost = run.hasFacts({ mayShip: false });
export const hasAbsentCustomers = run.counts('absent', { atLeast: 1 });
export const lostShip = { type: 'dropped', kind: 'ship' } as const;
/** A node writes a note when it first needs a safeguard: a service at a repeat, and the shop usually at a timeout. */
export const firstNote = (node: string) => ({ type: 'note', node }) as const;
export const losesOrder = keyMoment(
  { after: lostShip },
  'A customer has paid, but the order misses the warehouse.',
  isParcelMissing,
);
