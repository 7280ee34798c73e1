/** How late a finished pizza was seen, and what it cost to ask whether there is any news. */

import type { View } from '#/sim';
import { statesOf, totalOf } from '../by-role';
import type { Teller } from '../telling';
import type { ScreenState } from './screen';
import type { TrackerState } from './tracker';
import { latestIn, unseenIn } from './unseen';

const seconds = (us: number): number => Math.round(us / 1_000_000);
const screenOf = (view: View) => statesOf<ScreenState>(view, 'screen')[0];

/** A camera over an oven: the pizza is done at one moment, and burnt at a later one. */
export const oven: Teller = {
  outcomes: {
    'no picture': { says: 'No picture has arrived yet.', tone: 'plain' },
    baking: { says: 'The tablet shows the oven {behind} s ago.', tone: 'waiting' },
    'done, not seen': { says: 'The pizza is done. Sam still sees second {shown}.', tone: 'apart' },
    'burnt, not seen': { says: 'The pizza is burnt. Sam still sees second {shown}.', tone: 'bad' },
    saved: { says: 'Sam saw the finished pizza {late} s late. It’s good.', tone: 'good' },
    burnt: { says: 'Sam saw the finished pizza {late} s late. It’s burnt.', tone: 'bad' },
  },
  read({ view }) {
    const screen = screenOf(view);
    const [doneAt, burntAt] = [view.params.doneAtUs as number, view.params.burntAtUs as number];
    const shownUs = screen?.shows?.at ?? 0;
    const seenLateUs = screen?.seenLateUs ?? null;
    const numbers = {
      shown: Math.floor(shownUs / 1_000_000),
      behind: seconds(view.at - shownUs),
      pictures: screen?.messages ?? 0,
      late: seconds(seenLateUs ?? 0),
      missing: view.ledger.dropped,
      picture: (view.params.pictureBytes as number) / 1000,
      bandwidth: (view.links[0]?.rules.bandwidth?.bytesPerSecond ?? 0) / 1000,
    };
    if (seenLateUs !== null) {
      return { outcome: doneAt + seenLateUs < burntAt ? 'saved' : 'burnt', numbers };
    }
    if (view.at >= burntAt) return { outcome: 'burnt, not seen', numbers };
    if (view.at >= doneAt) return { outcome: 'done, not seen', numbers };
    return { outcome: shownUs === 0 ? 'no picture' : 'baking', numbers };
  },
};

/** For a million customers like this one, at this price for each GB that leaves the tracker. */
const CUSTOMERS = 1_000_000;
const DOLLARS_PER_GB = 0.09;

export const bill: Teller = {
  outcomes: {
    'no messages': { says: 'Nora’s phone knows nothing yet.', tone: 'plain' },
    billed: {
      says: '{messages|message|messages}, {news} with news: ${bill} per million customers.',
      tone: 'plain',
    },
    'not known': { says: 'The courier says “{what}”. Nora doesn’t know.', tone: 'apart' },
  },
  read({ view }) {
    const screen = screenOf(view);
    const unseen = unseenIn(view);
    const bytes = totalOf<TrackerState>(view, 'tracker', ({ sentBytes }) => sentBytes);
    const dollars = Math.round((bytes / 1e9) * CUSTOMERS * DOLLARS_PER_GB * 100) / 100;
    const numbers = {
      messages: totalOf<TrackerState>(view, 'tracker', ({ sentMessages }) => sentMessages),
      news: screen?.news ?? 0,
      dollars,
      bill: Number.isInteger(dollars) ? String(dollars) : dollars.toFixed(2),
      late: Math.round(latestIn(view) / 100_000) / 10,
      what: unseen?.what ?? '',
    };
    if (unseen !== null) return { outcome: 'not known', numbers };
    return { outcome: screen?.messages ? 'billed' : 'no messages', numbers };
  },
};
