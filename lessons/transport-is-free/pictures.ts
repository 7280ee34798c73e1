import { ms, numbers, run, second } from '#/course/author';
import { control, findCalls, type PictureRun, picture, type Span } from '#/course/author/pictures';
import { formatDollars } from '#/protocols/live-updates/spec';
import type { Update } from '#/protocols/live-updates/types';
import * as variants from './scenario';

/** A message is drawn this long, so that it can be seen. */
const BLOCK_US = 750 * ms;

const parts = {
  repeat: { label: '“not yet”', tone: 'waiting', look: 'tint' },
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
  runs: { Poll: variants.pollEverySecond, Push: variants.push },
  timeline: oneMinute,
  verdict: (facts) => [
    `The same three updates for ${formatBill(facts)}.`,
    'Push leaves out every “not yet”.',
  ],
  caption: 'One minute, billed for a million customers. Of the 60 answers, 57 bring nothing new.',
  checks: [
    { of: 'Poll', expect: numbers({ messages: 60, news: 3, dollars: 108 }) },
    { of: 'Push', expect: numbers({ messages: 3, news: 3, dollars: 5.4 }) },
  ],
});

export const interval = picture.curve({
  x: { label: 'Poll interval', values: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], start: 6, unit: 's' },
  controls: { delivery: control.choice('Updates', { poll: 'Poll', push: 'Push' }, 'poll') },
  variant: ({ delivery, x }) => (delivery === 'push' ? variants.push : variants.withPollInterval(x)),
  plots: [
    { title: 'Bill', format: formatDollars, value: (facts) => facts.number('dollars') },
    { title: 'Nora’s longest wait for news', unit: 's', value: (facts) => facts.number('late') },
  ],
  verdict: (facts, { delivery }) => [
    `The shop pays ${formatBill(facts)}, and Nora waits up to ${facts.number('late')} s.`,
    delivery === 'push' ? 'Push needs no interval.' : 'News waits for the next question.',
  ],
  caption:
    'From 1 s to 10 s, the bill falls from $108 to $10.80, and the wait grows to 9.6 s. Push costs $5.40 and takes 0.8 s.',
  checks: [
    { at: { delivery: 'poll', x: 1 }, expect: numbers({ dollars: 108 }) },
    { at: { delivery: 'poll', x: 10 }, expect: numbers({ dollars: 10.8, late: 9.6 }) },
    { at: { delivery: 'push' }, expect: numbers({ dollars: 5.4, late: 0.8 }) },
  ],
});

const [SLOW, LOST] = ['The courier is slow', 'The last push is lost'];
const nearbyArrives = { type: 'delivered', kind: 'change', nth: 2 } as const;

export const silence = picture.twoWorlds({
  viewer: 'the phone',
  runs: { [SLOW]: variants.stillUnderWay, [LOST]: variants.changeLost },
  visible: [{ node: 'phone', label: 'Nora’s phone' }],
  hidden: ['tracker'],
  from: { type: 'sent', kind: 'change', nth: 2 },
  messages: { change: true },
  bands: [
    { text: 'shows “nearby”', row: 'phone', from: nearbyArrives },
    { text: 'sends no more', row: 'tracker', tone: 'plain', from: { type: 'dropped' } },
  ],
  outcome: (facts) =>
    facts.status === 'ok' ? 'The pizza is still nearby.' : 'The pizza gets cold at the door.',
  verdict: () => ['The phone shows “nearby” in both runs.', 'It expects no message, so it doesn’t miss one.'],
  caption: 'Only the tracker knows whether it has sent “at the door”.',
  checks: [
    { of: SLOW, expect: [run.counts('news', 2), run.hasStatus('ok')] },
    { of: LOST, expect: [run.counts('news', 2), run.hasStatus('violated')] },
  ],
});

const [PUSH, BOTH] = ['Push only', 'Push and poll'];

export const repair = picture.callTree({
  runs: { [PUSH]: variants.changeLost, [BOTH]: variants.pushAndPollLastLost },
  timeline: {
    ...oneMinute,
    moments: (facts) => [
      { atUs: Number(facts.find({ type: 'dropped' })?.at), text: 'push lost', tone: 'harm' },
    ],
  },
  verdict: (facts) => [
    `With both, Nora knows after ${facts.number('late')} s.`,
    'The next poll brings the update that the push lost.',
  ],
  caption: 'In the second run, the phone also polls every 5 s, and each answer has only 2 kB.',
  checks: [
    { of: PUSH, expect: numbers({ news: 2, dollars: 5.4 }) },
    { of: BOTH, expect: [...numbers({ news: 3, dollars: 7.56 }), run.hasStatus('ok')] },
  ],
});
