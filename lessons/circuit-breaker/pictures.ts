import { ms, numbers, run, second, type Variant } from '#/course/author';
import { control, formatDuration, type PictureRun, picture, type Span } from '#/course/author/pictures';
import { getRoleStates } from '#/engine/contracts/selectors';
import type { ClientState } from '#/protocols/service/client';
import * as variants from './scenario';

const CRASHED = { type: 'crashed' } as const;
const RESTARTED = { type: 'restarted' } as const;
/** An instant, drawn wide enough to see. */
const TICK_US = 50 * ms;

type Mode = ClientState['breaker']['mode'];

/** Returns the breaker's states in order, up to its first closing. The last one lasts to the end of the run. */
function getBreakerPeriods(facts: PictureRun) {
  const crashUs = Number(facts.find(CRASHED)?.at);
  // A breaker changes its state only when a call is sent, or when such a call ends.
  const moments = facts.history.requests
    .filter(({ startedAt, endedAt }) => endedAt !== null && endedAt > startedAt && endedAt > crashUs)
    .flatMap(({ startedAt, endedAt }) => [startedAt, Number(endedAt)])
    .sort((a, b) => a - b);
  const changes: { mode: Mode; fromUs: number }[] = [{ mode: 'closed', fromUs: 0 }];
  for (const fromUs of moments) {
    const mode = getRoleStates<ClientState>(facts.viewAt(fromUs), 'client')[0]?.breaker.mode;
    if (!mode || mode === changes.at(-1)?.mode) continue;
    changes.push({ mode, fromUs });
    if (mode === 'closed') break;
  }
  return changes.map((change, i) => ({
    ...change,
    untilUs: changes[i + 1]?.fromUs ?? facts.runner.scenario.stop.atUs,
  }));
}

const breakerPeriods = new WeakMap<PictureRun, ReturnType<typeof getBreakerPeriods>>();

/** Each look at the breaker replays the run, so the periods are cached. */
function getPeriods(facts: PictureRun) {
  const periods = breakerPeriods.get(facts) ?? getBreakerPeriods(facts);
  breakerPeriods.set(facts, periods);
  return periods;
}

const parts = {
  up: { tone: 'ok', look: 'tint' },
  down: { tone: 'fault', look: 'tint' },
  closed: { tone: 'ok', look: 'tint' },
  open: { tone: 'failed', look: 'tint' },
  paid: { tone: 'ok' },
  waits: { tone: 'waiting' },
  stopped: { tone: 'failed' },
  'half-open': { tone: 'waiting', look: 'hole' },
} as const;

type Part = keyof typeof parts;

const toPeriod = (part: Part, fromUs: number, untilUs: number): Span<Part> => ({
  fromUs,
  parts: [[part, untilUs]],
  text: part,
});

const getCalls = (facts: PictureRun, outcome: string) =>
  facts.history.requests.filter((call) => call.outcome === outcome);

/** Draws calls as ticks in one lane. Calls that are too close to tell apart share a tick. */
function getTicks(facts: PictureRun, outcome: string, part: Part): readonly Span<Part>[] {
  const slots = new Set(getCalls(facts, outcome).map(({ startedAt }) => startedAt - (startedAt % TICK_US)));
  return [...slots].map((fromUs) => ({ fromUs, parts: [[part, fromUs + TICK_US]] }));
}

function getPaymentsRow(facts: PictureRun) {
  const [downUs, upUs] = [Number(facts.find(CRASHED)?.at), Number(facts.find(RESTARTED)?.at)];
  const endUs = facts.runner.scenario.stop.atUs;
  return {
    label: 'Payments',
    spans: [toPeriod('up', 0, downUs), toPeriod('down', downUs, upUs), toPeriod('up', upUs, endUs)],
  };
}

const getBreakerRow = (facts: PictureRun) => ({
  label: 'Breaker',
  spans: getPeriods(facts).map(({ mode, fromUs, untilUs }) => toPeriod(mode, fromUs, untilUs)),
});

const getWaitingRow = (facts: PictureRun) => ({
  label: 'Timed out',
  detail: `${facts.number('failed after a wait')} customers`,
  isThin: true,
  spans: getCalls(facts, 'unknown').map(({ startedAt, endedAt }) =>
    toPeriod('waits', startedAt, Number(endedAt)),
  ),
});

const getStoppedRow = (facts: PictureRun) => ({
  label: 'Failed fast',
  detail: `${facts.number('failed at once')} customers`,
  spans: getTicks(facts, 'failed', 'stopped'),
});

const getPayingRow = (facts: PictureRun) => ({ label: 'Paid', spans: getTicks(facts, 'ok', 'paid') });

const wholeOutage = { fromUs: 0, untilUs: 9 * second };
const partsWithProbe = {
  ...parts,
  open: { ...parts.open, label: 'open: no call is sent' },
  'half-open': { ...parts['half-open'], label: 'half-open: one call may try' },
};

export const allWait = picture.callTree({
  variant: variants.earlyOutage,
  timeline: {
    ...wholeOutage,
    parts,
    rows: (facts) => [getPaymentsRow, getWaitingRow, getPayingRow].map((getRow) => getRow(facts)),
  },
  verdict: (facts) => [
    `${facts.number('failed after a wait')} customers wait for an error.`,
    'The last waits just as long as the first.',
  ],
  caption: 'Payments is down for 5 s. In the row “Timed out”, each short bar is one customer.',
  checks: [{ expect: numbers({ 'failed after a wait': 101 }) }],
});

export const fewWait = picture.callTree({
  variant: variants.earlyOutageWithBreaker,
  timeline: {
    ...wholeOutage,
    parts: partsWithProbe,
    rows: (facts) =>
      [getPaymentsRow, getBreakerRow, getWaitingRow, getStoppedRow, getPayingRow].map((getRow) =>
        getRow(facts),
      ),
  },
  verdict(facts) {
    const delayUs = Number(getPeriods(facts).at(-1)?.fromUs) - Number(facts.find(RESTARTED)?.at);
    return [
      `Only ${facts.number('failed after a wait')} customers wait for an error.`,
      `The others get it at once. But the breaker closes ${formatDuration(delayUs)} after Payments is back.`,
    ];
  },
  caption: 'Sam’s busy shop again, with a breaker, in an outage of 5 s.',
  checks: [
    { expect: [...numbers({ 'failed after a wait': 23 }), run.measures('goodput', [6, 7], { atMost: 0 })] },
  ],
});

const CALL_TIMES_MS = [3100, 3650, 4600, 5300, 6900];

/** Five customers, while Payments is down from 3 s to 6 s. */
const quietShop: Variant = {
  knobs: { breaker: true, failures: 2, down: 3 },
  params: { callsPerSecond: 0, workDistribution: 'constant' },
  workload: CALL_TIMES_MS.map((atMs, i) => ({
    id: `c${i + 1}`,
    at: atMs * ms,
    node: 'shop',
    op: { f: 'call' },
  })),
};

const ended = (n: number) => ({ type: 'completed', op: `c${n}` }) as const;

export const threeStates = picture.timeline({
  variant: quietShop,
  lanes: [{ node: 'shop', label: 'Breaker' }, 'payments'],
  from: 3 * second,
  until: 7.4 * second,
  messages: { request: ({ nth }) => (nth > 2 ? 'probe' : 'call'), answer: 'reply' },
  bands: (facts) =>
    getPeriods(facts).map(({ mode, fromUs, untilUs }) => ({
      text: mode,
      tone: parts[mode].tone,
      row: 'shop',
      from: fromUs,
      until: Math.min(untilUs, 7.4 * second),
    })),
  notes: [
    {
      at: ended(3),
      title: 'A customer wants to pay.',
      text: 'Error at once. Nothing is sent.',
      edge: 'above',
    },
  ],
  steps: [
    { at: ended(2), title: 'Two calls time out.', text: 'That is the threshold here, so the breaker opens.' },
    { at: ended(3), title: 'The breaker is open.', text: 'The next call fails without leaving the shop.' },
    { at: ended(4), title: 'The first probe times out.', text: 'The breaker opens for another second.' },
  ],
  verdict: () => [
    'The second probe gets a reply, and the breaker closes.',
    'From now on, all calls go through again.',
  ],
  caption: 'Step through the run, and follow the breaker’s state.',
  checks: [
    {
      expect: [
        run.has({ type: 'sent', kind: 'request' }, 4),
        run.has({ ...ended(3), outcome: 'failed' }),
        run.has({ ...ended(4), outcome: 'unknown' }),
        run.has({ ...ended(5), outcome: 'ok' }),
      ],
    },
  ],
});

export const flaky = picture.curve({
  x: {
    label: 'Requests lost',
    values: [0, 10, 20, 30, 40, 50, 60],
    start: 30,
    format: (percent) => `${percent} % lost`,
  },
  controls: {
    opensAt: control.choice(
      'Opens at',
      { half: '5 failures', most: '9 failures', retry: '9, with a retry' },
      'half',
    ),
  },
  variant: ({ x, opensAt }) => ({
    knobs: { down: 0, lost: x, breaker: true, failures: opensAt === 'half' ? 5 : 9 },
    params: { retries: opensAt === 'retry' ? 1 : 0 },
  }),
  plots: [{ title: 'Customers who can pay', unit: '%', value: (facts) => facts.number('share') }],
  verdict: (facts) => [
    `${facts.number('share')} % of the customers can pay.`,
    facts.number('failed at once') > 0
      ? `The breaker stops ${facts.number('failed at once')} calls, although Payments is running.`
      : 'Every call is sent.',
  ],
  caption:
    'This breaker pauses for 1 s. With 30 % lost, a threshold of 5 failures stops good calls, and a threshold of 9 doesn’t. One retry then saves most of the lost calls.',
  checks: [
    { at: { x: 30, opensAt: 'most' }, expect: numbers({ share: { atLeast: 65 }, 'failed at once': 0 }) },
    { at: { x: 30, opensAt: 'retry' }, expect: numbers({ share: { atLeast: 86 } }) },
    { at: { x: 30, opensAt: 'half' }, expect: numbers({ share: { atMost: 55 } }) },
  ],
});
