/** Result sentences for the live update scenarios. */

import type { View } from '#/sim';
import { getRoleStates, getRunParams, sumOverRole } from '../selectors';
import type { Summarizer } from '../summarizer';
import type { ScreenState, SourceState, TrackerState } from './roles';
import type { UpdateParams } from './types';

/**
 * Returns false if a push-only screen has no message in flight, and so will never get a missing update. The
 * run may end at that point, so the elapsed time alone would understate the delay.
 */
const canStillReceive = (view: View): boolean => view.params.delivery !== 'push' || view.messages.length > 0;

/**
 * Returns the source's latest update if the screen has not received it. `delayUs` is its age, or infinity if
 * it will never arrive.
 */
function findPendingUpdate(view: View): { readonly text: string; readonly delayUs: number } | null {
  const source = getRoleStates<SourceState>(view, 'source')[0];
  const displayedSequenceNumber = getRoleStates<ScreenState>(view, 'screen')[0]?.current?.sequenceNumber ?? 0;
  if (source === undefined || source.sent <= displayedSequenceNumber) return null;
  const delayUs = canStillReceive(view) ? view.at - source.lastSentAtUs : Number.POSITIVE_INFINITY;
  return { text: source.lastText ?? 'news', delayUs };
}

/** Returns the longest display delay, including that of a pending update. */
export function getMaxDelayUs(view: View): number {
  const maxDelayUs = getRoleStates<ScreenState>(view, 'screen')[0]?.maxDelayUs ?? 0;
  return Math.max(maxDelayUs, findPendingUpdate(view)?.delayUs ?? 0);
}

const toSeconds = (us: number): number => Math.round(us / 1_000_000);
const getScreen = (view: View) => getRoleStates<ScreenState>(view, 'screen')[0];

/** Reports how late the finished pizza was seen, and whether it had burnt by then. */
export const ovenSummarizer: Summarizer = {
  outcomes: {
    'no picture': { text: 'No picture has arrived yet.', tone: 'plain' },
    baking: { text: 'The tablet shows the oven {behind} s ago.', tone: 'waiting' },
    'done, not seen': { text: 'The pizza is done. Sam still sees second {shown}.', tone: 'apart' },
    'burnt, not seen': { text: 'The pizza is burnt. Sam still sees second {shown}.', tone: 'bad' },
    saved: { text: 'Sam saw the finished pizza {late} s late. It’s good.', tone: 'good' },
    burnt: { text: 'Sam saw the finished pizza {late} s late. It’s burnt.', tone: 'bad' },
  },
  summarize({ view }) {
    const screen = getScreen(view);
    const { doneAtUs, burntAtUs, pictureBytes } = getRunParams<UpdateParams>(view);
    const displayedAtUs = screen?.current?.at ?? 0;
    const doneSeenDelayUs = screen?.doneSeenDelayUs ?? null;
    const values = {
      shown: Math.floor(displayedAtUs / 1_000_000),
      behind: toSeconds(view.at - displayedAtUs),
      pictures: screen?.messages ?? 0,
      late: toSeconds(doneSeenDelayUs ?? 0),
      missing: view.ledger.dropped,
      picture: pictureBytes / 1000,
      bandwidth: (view.links[0]?.rules.bandwidth?.bytesPerSecond ?? 0) / 1000,
    };
    if (doneSeenDelayUs !== null) {
      return { outcome: doneAtUs + doneSeenDelayUs < burntAtUs ? 'saved' : 'burnt', values };
    }
    if (view.at >= burntAtUs) return { outcome: 'burnt, not seen', values };
    if (view.at >= doneAtUs) return { outcome: 'done, not seen', values };
    return { outcome: displayedAtUs === 0 ? 'no picture' : 'baking', values };
  },
};

/** The bill is scaled to a million customers, at an assumed price per GB sent by the tracker. */
const CUSTOMERS = 1_000_000;
const DOLLARS_PER_GB = 0.09;

export const billSummarizer: Summarizer = {
  outcomes: {
    'no messages': { text: 'Nora’s phone knows nothing yet.', tone: 'plain' },
    billed: {
      text: '{messages|message|messages}, {news} with news: ${bill} per million customers.',
      tone: 'plain',
    },
    'not known': { text: 'The courier says “{text}”. Nora doesn’t know.', tone: 'apart' },
  },
  summarize({ view }) {
    const screen = getScreen(view);
    const pending = findPendingUpdate(view);
    const bytes = sumOverRole<TrackerState>(view, 'tracker', ({ sentBytes }) => sentBytes);
    const dollars = Math.round((bytes / 1e9) * CUSTOMERS * DOLLARS_PER_GB * 100) / 100;
    const values = {
      messages: sumOverRole<TrackerState>(view, 'tracker', ({ sentMessages }) => sentMessages),
      news: screen?.updateCount ?? 0,
      dollars,
      bill: Number.isInteger(dollars) ? String(dollars) : dollars.toFixed(2),
      late: Math.round(getMaxDelayUs(view) / 100_000) / 10,
      text: pending?.text ?? '',
    };
    if (pending !== null) return { outcome: 'not known', values };
    return { outcome: screen?.messages ? 'billed' : 'no messages', values };
  },
};
