/** The shop of the puzzles and the sandbox, and what they ask about its runs. */

import { adapt, run, second, withoutNodes } from '#/course/author';
import { lossSlider } from '#/protocols/checkout/scenarios/starting-small';
import scenario from './scenario';

export const shop = adapt(withoutNodes(scenario, 'train'), {
  params: { ...scenario.params, purchases: 30 },
  knobs: [...scenario.knobs, lossSlider],
  playbackUsPerSecond: 1.75 * second,
});

export const liveShop = {
  scenario: { ...shop, scene: 'low-incident', stop: { atUs: 18 * second } },
  /** Shows whether the answers come back when the fault ends, or only the number of waiting customers grows. */
  chart: {
    title: 'Answers',
    stepUs: 2 * second,
    max: 12,
    series: [
      { label: 'thanks', tone: 'ok', outcomes: ['ok'] },
      { label: 'errors', tone: 'waiting', outcomes: ['failed'] },
    ],
    line: { label: 'waiting' },
  },
  slider: 'lost',
  moments: [{ id: 'early', label: 'after 2 s', atUs: 2 * second }],
  faultDurationUs: 2 * second,
  settleUs: 12 * second,
} as const;

export const isStopped = run.hasFacts({ isShopStuck: true });
export const hasBusyWorker = run.counts('busyWorkers', { atLeast: 1 });
export const hasPaidTwice = run.counts('chargedTwice', { atLeast: 1 });
export const hasExtraParcel = run.counts('doubleParcels', { atLeast: 1 });
export const isParcelMissing = run.counts('missing', { atLeast: 1 });

export const overcharged = { person: 'Ann', mood: 'upset', says: 'My money!' } as const;
export const stopped = {
  when: [isStopped],
  text: 'The shop has stopped',
  status: 'violated',
  reaction: { person: 'Ben', mood: 'annoyed', says: 'Hello?' },
} as const;
