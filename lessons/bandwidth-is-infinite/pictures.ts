import { ms, numbers, run, second } from '#/course/author';
import {
  control,
  findCalls,
  formatDuration,
  type PictureRun,
  picture,
  type Span,
} from '#/course/author/pictures';
import * as variants from './scenario';

const LATENCY_US = 20 * ms;
const BANDWIDTH_KB = 125;

const parts = {
  waiting: { label: 'waiting in the buffer', tone: 'waiting', look: 'tint' },
  sending: { label: 'being sent', tone: 'stored' },
  dropped: { tone: 'failed', look: 'hole' },
} as const;

/** Returns when each picture was taken, got its turn on the link, and reached Sam. */
function getPictures(facts: PictureRun) {
  let linkFreeUs = 0;
  return findCalls(facts, { type: 'sent', kind: 'picture' }).map(({ sentUs, arrivedUs }) => {
    const turnUs = Math.max(sentUs, linkFreeUs);
    if (arrivedUs !== null) linkFreeUs = arrivedUs - LATENCY_US;
    return { takenUs: sentUs, turnUs, arrivedUs };
  });
}

type Picture = ReturnType<typeof getPictures>[number];

function toSpan({ takenUs, turnUs, arrivedUs }: Picture): Span<keyof typeof parts> {
  if (arrivedUs === null) return { fromUs: takenUs, parts: [['dropped', takenUs + second]], text: 'dropped' };
  return {
    fromUs: takenUs,
    parts: [
      ['waiting', turnUs],
      ['sending', arrivedUs],
    ],
    text: `${formatDuration(arrivedUs - takenUs)} old`,
  };
}

export const backlog = picture.callTree({
  controls: { size: control.slider('Picture size', [100, 125, 150, 175], { start: 150, unit: 'kB' }) },
  variant: ({ size }) => variants.withPictures(size),
  timeline: {
    parts,
    fromUs: 0,
    untilUs: 16 * second,
    rows: (facts) => [
      {
        label: 'The first ten pictures, on their way to Sam',
        lanes: 'waterfall',
        spans: getPictures(facts).slice(0, 10).map(toSpan),
      },
    ],
  },
  verdict(facts, { size }) {
    const [first, next] = getPictures(facts).map(({ takenUs, turnUs }) => turnUs - takenUs);
    const growth = (Number(next) - Number(first)) / second;
    const sending = `The link needs ${size / BANDWIDTH_KB} s for each`;
    return growth > 0
      ? [
          `Each picture waits ${growth} s longer than the one before.`,
          `${sending}, and a new one comes every second.`,
        ]
      : ['No picture waits.', `${sending}, so it is free when the next one comes.`];
  },
  caption: 'Change the picture size. Up to 125 kB, no picture waits. Above that, the waits add up.',
  checks: [
    { at: { size: [100, 125] }, expect: numbers({ late: { atMost: 1 } }) },
    { at: { size: [150, 175] }, expect: numbers({ late: { atLeast: 17 }, missing: 0 }) },
  ],
});

export const delay = picture.curve({
  x: {
    label: 'Picture size',
    values: Array.from({ length: 21 }, (_, i) => 75 + 5 * i),
    start: 150,
    unit: 'kB',
    mark: { value: BANDWIDTH_KB, text: 'the link is full' },
  },
  variant: ({ x }) => variants.withPictures(x),
  plots: [
    {
      title: 'How late Sam sees the finished pizza',
      unit: 's',
      value: (facts) => facts.number('late'),
      limit: { value: 10, text: 'the pizza burns' },
    },
  ],
  verdict: (facts, { x }) => [
    `Sam is ${facts.number('late')} s late, and the pizza is ${facts.status === 'ok' ? 'saved' : 'burnt'}.`,
    x > BANDWIDTH_KB
      ? `The camera sends ${Math.round((100 * x) / BANDWIDTH_KB - 100)} % more than the link carries, and the excess has piled up for 80 s.`
      : 'The link carries everything that the camera sends.',
  ],
  caption:
    'Drag along the curve. Each dot is a run. Up to 125 kB, Sam is at most 1 s late. At 140 kB, only 12 % more, he is 11 s late and the pizza burns.',
  checks: [
    { expect: numbers({ picture: { atMost: 125 }, late: { atMost: 1 } }), count: 11 },
    { at: { x: 140 }, expect: [...numbers({ late: 11 }), run.hasStatus('violated')] },
    { at: { x: 150 }, expect: numbers({ late: 17, missing: 0 }) },
  ],
});

export const nearlyFull = picture.curve({
  x: {
    label: 'How full the link is, on average',
    values: Array.from({ length: 97 }, (_, i) => i),
    start: 95,
    unit: '%',
  },
  // The mean wait in an M/M/1 queue, in service times. It equals the mean number of messages ahead.
  formula: ({ x }) => ({ wait: x / (100 - x), status: x > 80 ? 'degraded' : 'ok' }),
  plots: [
    {
      title: 'Average wait, if sending one message takes 10 ms',
      value: ({ wait }) => 10 * wait,
      format: (value) => `${Math.round(value)} ms`,
      references: [50, 80, 90],
    },
  ],
  tally: ({ wait }) => ({
    text: `A new message finds about ${Math.round(wait)} ahead of it`,
    groups: [
      { count: 1, tone: 'stored' },
      { count: Math.round(wait), tone: 'waiting' },
    ],
  }),
  verdict: ({ wait }, { x }) => [
    `At ${x} % full, a message waits ${Math.round(10 * wait)} ms.`,
    x >= 67
      ? `That is ${Math.round(wait)} times as long as on a half-full link, for ${Math.round(x / 5) / 10} times the traffic.`
      : 'The link has enough spare time to clear each burst quickly.',
  ],
  caption:
    'Drag along the curve. From 50 % to 95 % full, the wait grows 19 times. This is a formula for messages of random size that arrive at random times.',
  checks: [
    { at: { x: 50 }, expect: numbers({ wait: 1 }) },
    { at: { x: 95 }, expect: numbers({ wait: 19 }) },
  ],
});

export const buffer = picture.callTree({
  runs: { 'Room for 100': variants.largePictures, 'Room for 6': variants.shortBuffer },
  timeline: {
    parts,
    fromUs: 75 * second,
    untilUs: 100 * second,
    rows: (facts) => [
      {
        label: facts.label,
        detail: `drops ${facts.number('missing') || 'no'} pictures`,
        lanes: 'waterfall',
        spans: getPictures(facts).slice(75, 81).map(toSpan),
      },
    ],
    moments: [
      { atUs: 80 * second, text: 'pizza done', tone: 'ok' },
      { atUs: 90 * second, text: 'pizza burnt', tone: 'harm' },
    ],
  },
  verdict: (facts) => [
    'The short buffer saves the pizza.',
    `Sam misses some pictures, but he sees the finished pizza only ${facts.number('late')} s late.`,
  ],
  caption: 'The same six pictures in both runs. The drops are counted over two minutes.',
  checks: [
    { of: 'Room for 100', expect: numbers({ late: 17, missing: 0 }) },
    { of: 'Room for 6', expect: [...numbers({ late: 7, missing: 15 }), run.hasStatus('ok')] },
  ],
});

/** Returns how long the latest picture has to wait, in seconds. */
function getWait(facts: PictureRun, atUs: number): number {
  const latest = getPictures(facts).findLast(({ takenUs }) => takenUs <= atUs);
  return latest ? (latest.turnUs - latest.takenUs) / second : 0;
}

export const burst = picture.timeline({
  controls: { size: control.slider('Normal size', [50, 75, 100, 125], { start: 100, unit: 'kB' }) },
  variant: ({ size }) => variants.withBurst(size),
  until: 80 * second,
  stepUs: second,
  charts: [{ title: 'Wait in the buffer', unit: 's', series: [{ tone: 'waiting', getValue: getWait }] }],
  bands: [{ ...variants.BURST, text: 'burst', tone: 'stored' }],
  verdict: (facts, { size }) =>
    getWait(facts, 80 * second) === 0
      ? [
          'The buffer empties again.',
          `After the burst, the link has ${BANDWIDTH_KB - size} kB per second to spare.`,
        ]
      : ['No picture is lost.', 'But the link has nothing to spare, so the buffer never empties.', 'neutral'],
  caption:
    'Spare capacity makes the delay go away. Drag to 125 kB, which fills the link exactly: long after the burst, each picture still has to wait.',
  checks: [
    { at: { size: [50, 75, 100] }, expect: numbers({ late: { atMost: 1 }, missing: 0 }) },
    { at: { size: 125 }, expect: numbers({ late: 5, missing: 0 }) },
  ],
});
