import { ms, now, numbers, run, second } from '#/course/author';
import { findCalls, type PictureRun, picture, type Span, still } from '#/course/author/pictures';
import { formatDollars } from '#/protocols/live-updates/spec';
import type { Update } from '#/protocols/live-updates/types';
import * as variants from './scenario';

/** A message is drawn this long, so that it can be seen. */
const BLOCK_US = 750 * ms;

const parts = {
  repeat: { label: 'nothing new', tone: 'plain', look: 'tint' },
  news: { label: 'news', tone: 'ok' },
} as const;

const formatBill = (facts: PictureRun) => formatDollars(facts.number('dollars'));

/** Returns a row with a block for each message that reaches the phone. */
function getMessages(facts: PictureRun) {
  let newest = 0;
  const spans = findCalls(facts, { type: 'sent', to: 'phone' }).flatMap(
    ({ body, arrivedUs }): Span<keyof typeof parts>[] => {
      if (arrivedUs === null) return [];
      const { sequenceNumber } = body as Pick<Update, 'sequenceNumber'>;
      const part = sequenceNumber > newest ? 'news' : 'repeat';
      newest = Math.max(newest, sequenceNumber);
      return [{ fromUs: arrivedUs, parts: [[part, arrivedUs + BLOCK_US]] }];
    },
  );
  return [{ label: facts.label, detail: `bill: ${formatBill(facts)}`, spans }];
}

const oneMinute = { parts, fromUs: 0, untilUs: 61 * second, rows: getMessages };

export const blocks = picture.callTree({
  runs: { 'No report': variants.silentCourier, 'Three reports': variants.pollEverySecond },
  timeline: oneMinute,
  verdict: (facts) => [
    'Every poll gets an answer.',
    `But each has 20 kB, so with or without news, the shop pays ${formatBill(facts)}.`,
    'neutral',
  ],
  caption:
    'One minute, billed for a million customers. Even with three reports, 57 of the 60 answers bring nothing new.',
  checks: [
    { of: 'Three reports', expect: numbers({ messages: 60, news: 3, dollars: 108 }) },
    { of: 'No report', expect: numbers({ messages: 60, news: 0, dollars: 108 }) },
  ],
});

const [PUSH, BOTH] = ['Push only', 'Push and poll'];

export const repair = picture.callTree({
  runs: { [PUSH]: variants.changeLost, [BOTH]: variants.pushAndPollLastLost },
  timeline: {
    ...oneMinute,
    moments: (facts) => [
      { atUs: Number(facts.find({ type: 'dropped' })?.at), text: 'push lost', tone: 'fault' },
    ],
  },
  verdict: (facts) => [
    `With both, Nora knows after ${facts.number('late')} s.`,
    'The next poll brings the update that the push lost.',
  ],
  caption: 'In the second run, the phone also polls every 10 s.',
  checks: [
    { of: PUSH, expect: numbers({ news: 2, dollars: 5.4 }) },
    { of: BOTH, expect: [...numbers({ news: 3, dollars: 16.2 }), run.hasStatus('ok')] },
  ],
});

export const oldAnswerLast = still({
  checks: [
    {
      quote: 'The tracker knows “at the door”,',
      expect: [now.node('tracker', { durable: { latest: { text: 'at the door' } } })],
    },
    {
      quote: 'but the old answer reached Nora last.',
      expect: [
        run.inOrder(
          { type: 'delivered', to: 'phone', contains: 'at the door' },
          { type: 'delivered', kind: 'answer', to: 'phone', contains: 'on its way' },
        ),
        now.node('phone', { state: { current: { text: 'on its way' } } }),
      ],
    },
  ],
});
