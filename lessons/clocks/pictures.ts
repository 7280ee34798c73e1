import { delay, inFlight, message, ms, now, numbers, run, used, type Variant } from '#/course/author';
import { control, type PictureRun, picture, still, type Token } from '#/course/author/pictures';
import { type Entry, type EntryOf, getClockReadings, nodeId } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { Measurement } from '#/protocols/time/stopwatch';
import * as variants from './scenario';

const A = { node: 'A', label: 'Replica A' };
const B = { node: 'B', label: 'Replica B' };

const receivesWrite = (to: string) => ({ type: 'delivered', kind: 'write', to }) as const;
const isOffLost = (facts: PictureRun) => facts.number('discarded') > 0;
const getStamp = ({ local }: Entry) => `${Number(local) / ms} ms`;

function formatOffset(offsetMs: number): string {
  if (offsetMs === 0) return 'right';
  return `${Math.abs(offsetMs)} ms ${offsetMs < 0 ? 'slow' : 'fast'}`;
}

const expectLost = [
  run.violates('no write loses to an older one'),
  run.hasFacts({ storedValues: ['on', 'on'] }),
];
const expectKept = [run.hasStatus('ok'), run.hasFacts({ storedValues: ['off', 'off'] })];

const OFFSETS = [-120, -60, 0, 60, 120];
const GAP_MS = 200;

/** The writes arrive at 400 and 600 ms, as in the puzzle. */
const workload = ['on', 'off'].map((value, i) => ({
  id: value,
  at: (380 + i * GAP_MS) * ms,
  node: 'ann',
  op: { f: 'write', value },
}));

export const skew = picture.causality({
  lanes: [A, B],
  events: {
    on: { at: receivesWrite('A'), label: '“on”, stamped', stamp: getStamp, tone: 'stored' },
    off: {
      at: receivesWrite('B'),
      label: 'then “off”, stamped',
      stamp: getStamp,
      tone: (_: Entry, facts: PictureRun) => (isOffLost(facts) ? 'harm' : 'stored'),
    },
  },
  // Later messages only repeat the first.
  messages: { gossip: ({ nth }: EntryOf<'sent'>) => (nth === 1 ? 'update' : null) },
  isToScale: true,
  outcomes: {
    label: 'The lamp',
    get: (_: string, facts: PictureRun): Token =>
      isOffLost(facts) ? { text: 'still on', tone: 'harm' } : { text: 'off', tone: 'ok' },
  },
  controls: {
    a: control.slider('A’s clock', OFFSETS, { start: 120, format: formatOffset }),
    b: control.slider('B’s clock', OFFSETS, { start: -120, format: formatOffset }),
  },
  variant: ({ a, b }) => ({ ...variants.withClocks(a, b), workload }),
  verdict: ({ run: facts }, { a, b }) => [
    isOffLost(facts) ? 'The lamp stays on.' : 'The lamp goes off.',
    a === b
      ? 'The two clocks agree, so the timestamps are in the right order.'
      : `Compared with A’s clock, B’s is ${formatOffset(b - a)}, and the writes are ${GAP_MS} ms apart.`,
  ],
  caption: 'Make both clocks 120 ms fast. Each is just as wrong as before, but “off” wins.',
  checks: [
    { where: ({ a, b }) => a - b > GAP_MS, expect: expectLost },
    { where: ({ a, b }) => a - b < GAP_MS, expect: expectKept },
  ],
});

const formatShare = (percent: number) => `${Number(percent.toPrecision(2))} %`;

export const betterClocks = picture.curve({
  controls: {
    skewMs: control.choice(
      'Clock skew',
      { 1: '1 ms', 10: '10 ms', 100: '100 ms' } as Record<string, string>,
      '10',
    ),
  },
  x: {
    label: 'Writes per second to the same value',
    values: [1, 2, 5, 10, 20, 50, 100],
    start: 20,
    format: (count) => `${count}/s`,
    isEven: true,
  },
  // Half of the writes go to the slow replica. Each loses if the other replica took a write within the skew before it.
  formula: ({ x, skewMs }) => ({
    percent: -50 * Math.expm1((-x / 2) * (Number(skewMs) / 1000)),
    status: 'violated',
  }),
  plots: [
    { title: 'Writes that lose to an older write', value: ({ percent }) => percent, format: formatShare },
  ],
  verdict: ({ percent }, { skewMs }) => [
    `About 1 write in ${formatNumber(Math.round(100 / percent))} is lost.`,
    `The slow clock stamps it less than ${skewMs} ms after a write at the other replica.`,
  ],
  caption:
    'Drag along a line. The numbers come from a formula for two replicas, with writes at random times.',
  checks: [
    { at: { skewMs: '1', x: 100 }, expect: numbers({ percent: { atLeast: 2.43, atMost: 2.44 } }) },
    { at: { skewMs: '10', x: 10 }, expect: numbers({ percent: { atLeast: 2.43, atMost: 2.44 } }) },
  ],
});

const isOnRejected = (facts: PictureRun) => facts.effects('reject').length > 0;

export const lateWrite = picture.causality({
  lanes: [{ node: 'ann', label: 'Ann' }, A],
  events: {
    on: { at: { type: 'sent', kind: 'write', contains: 'on' }, label: 'sends “on”' },
    off: { at: { type: 'sent', kind: 'write', contains: 'off' }, label: 'sends “off”' },
    saved: { at: { ...receivesWrite('A'), contains: 'off' }, label: '“off” is v1' },
    late: { at: { ...receivesWrite('A'), contains: 'on' }, label: '“on” arrives' },
  },
  messages: { write: () => 'saw v0' },
  outcomes: {
    label: 'In the end',
    get(node: string, facts: PictureRun): Token {
      if (node === 'ann') return { text: 'wants it off', tone: 'plain' };
      return isOnRejected(facts) ? { text: 'lamp off', tone: 'ok' } : { text: 'lamp on', tone: 'waiting' };
    },
  },
  controls: { checksVersions: control.toggle('Reject old versions') },
  variant: ({ checksVersions }) => ({
    ...variants.oneReplica,
    params: { timestamps: 'counter', checksVersions, timeoutUs: 90 * ms },
    script: [inFlight(delay(message('ann', 'A', 'write'), 160 * ms), ms)],
  }),
  verdict: ({ run: facts }) =>
    isOnRejected(facts)
      ? ['The late “on” is rejected.', 'It is based on v0, but the lamp is at v1, and stays off.']
      : ['The lamp goes on.', 'The late “on” becomes v2, and replaces Ann’s newer “off”.'],
  caption: 'Ann’s “on” is delayed, so she stops waiting, and sends “off”. Only the check keeps the lamp off.',
  checks: [
    { at: { checksVersions: false }, expect: [run.hasFacts({ storedValues: ['on', 'on'] })] },
    { at: { checksVersions: true }, expect: [run.hasFacts({ storedValues: ['off', 'off'] })] },
  ],
});

const QUERY = { from: 400 * ms, until: 500 * ms };

/** A times a query with both of its clocks, and its wall clock is corrected halfway. */
const withCorrection = (backMs: number): Variant => ({
  ...variants.accurateClocks,
  workload: [{ id: 'query', at: QUERY.from, node: 'A', op: { f: 'measure', value: 100 } }],
  script: [{ at: 450 * ms, command: { verb: 'clock', node: 'A', stepUs: -backMs * ms } }],
});

const readClock = (name: 'wall' | 'monotonic') => (facts: PictureRun, at: number) => {
  const view = facts.viewAt(at);
  const node = view.nodes.find(({ id }) => id === nodeId('A'));
  return node ? getClockReadings(node, { from: view.at, at })[name] / ms : null;
};

const CORRECTIONS = [50, 150, 250];

export const stopwatch = picture.timeline({
  controls: { back: control.slider('Set back by', CORRECTIONS, { start: 250, unit: 'ms' }) },
  variant: ({ back }) => withCorrection(back),
  from: 200 * ms,
  until: 600 * ms,
  stepUs: 5 * ms,
  charts: [
    {
      title: 'What each clock reads',
      unit: 'ms',
      series: [
        { label: 'monotonic clock', tone: 'ok', getValue: readClock('monotonic') },
        { label: 'wall clock', tone: 'stored', getValue: readClock('wall') },
      ],
    },
  ],
  bands: [{ ...QUERY, text: 'the query', tone: 'plain' }],
  verdict(facts) {
    const measured = facts.history.operations[0]?.observation?.value;
    const { wallUs, monotonicUs } = measured as Measurement;
    return [
      `The monotonic clock measures ${monotonicUs / ms} ms.`,
      `By the wall clock, the query took ${String(wallUs / ms).replace('-', '−')} ms.`,
    ];
  },
  caption: 'The wall clock is corrected halfway through a query of 100 ms.',
  checks: CORRECTIONS.map((back) => ({
    at: { back },
    expect: [run.returns('query', { wallUs: (100 - back) * ms, monotonicUs: 100 * ms })],
  })),
});

export const ignoredOff = still({
  checks: [
    {
      quote: 'B’s clock is 100 ms slow.',
      expect: [
        used('slider -100'),
        run.hasFacts({ clockErrorMs: 100 }),
        run.has({ type: 'sent', from: 'B', contains: '380 ms by B' }),
      ],
    },
    {
      quote: '“Off” came 60 ms after “on”,',
      expect: [
        run.inOrder(
          { type: 'delivered', kind: 'write', contains: 'on' },
          { type: 'delivered', kind: 'write', contains: 'off' },
        ),
        run.hasFacts({ gapMs: 60 }),
      ],
    },
    {
      quote: 'but its 380 loses to 420.',
      expect: [
        run.hasFacts({ newest: { value: 'off' }, stampLeadMs: -40, storedValues: ['on', 'on'] }),
        ...['A', 'B'].map((node) => now.stores(node, 'store', '420 ms by A')),
      ],
    },
  ],
});
