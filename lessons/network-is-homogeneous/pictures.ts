import { bothWays, ms, now, numbers, rule, run } from '#/course/author';
import {
  control,
  findCalls,
  formatCount,
  formatDuration,
  type PictureRun,
  picture,
  type Span,
  still,
} from '#/course/author/pictures';
import { getNodeState } from '#/engine/contracts/selectors';
import { formatList } from '#/engine/text';
import type { AppState } from '#/protocols/orders/app';
import * as variants from './scenario';

const PLACES = { office: 'Office', train: 'Train', ferry: 'Ferry' };
/** The last order before the kitchen crashes. */
const LAST_ORDER = 3;
/** Only false alarms count, because the crash degrades every run. */
const properties = ['no false alarm'];

const parts = {
  answer: { label: 'waiting for the answer', tone: 'stored' },
  margin: { label: 'margin: time to spare', tone: 'stored', look: 'hole' },
  late: { label: 'too late: false alarm', tone: 'failed' },
} as const;

/** Returns how long an order's confirmation took, and how long its app was willing to wait. */
function getOrder(facts: PictureRun, app: string, nth: number) {
  const call = findCalls(facts, { type: 'sent', kind: 'order', from: app })[nth - 1];
  const node = facts.finished.view.nodes.find(({ id }) => id === app);
  const order = node && getNodeState<AppState>(node)?.orders[nth];
  if (!call?.reply?.arrivedUs || !order) throw new Error(`Order ${nth} of ${app} is not confirmed.`);
  return { tookUs: call.reply.arrivedUs - call.sentUs, timeoutUs: order.timeoutUs };
}

type Order = ReturnType<typeof getOrder>;

const toSpan = ({ tookUs, timeoutUs }: Order): Span<keyof typeof parts> => ({
  fromUs: 0,
  parts: [
    ['answer', Math.min(tookUs, timeoutUs)],
    ['margin', timeoutUs],
    ['late', tookUs],
  ],
});

const formatMs = (us: number): string => `${Math.round(us / ms)} ms`;

const getRows = (facts: PictureRun, describe: (order: Order) => string, nth = LAST_ORDER) =>
  Object.entries(PLACES).map(([app, label]) => {
    const order = getOrder(facts, app, nth);
    return { label, detail: describe(order), spans: [toSpan(order)] };
  });

const axis = { parts, fromUs: 0, untilUs: 800 * ms };

export const threeLinks = picture.callTree({
  properties,
  controls: { timeout: control.slider('Timeout', [50, 200, 500, 700], { start: 500, unit: 'ms' }) },
  variant: ({ timeout }) => ({ knobs: { timeout } }),
  timeline: {
    ...axis,
    moments: (_, { timeout }) => [{ atUs: timeout * ms, text: 'timeout' }],
    rows: (facts) => getRows(facts, ({ tookUs }) => `takes ${formatMs(tookUs)}`),
  },
  verdict(facts) {
    const late = Object.keys(PLACES).filter((app) => {
      const { tookUs, timeoutUs } = getOrder(facts, app, LAST_ORDER);
      return tookUs > timeoutUs;
    });
    return late.length === 0
      ? [
          'No app reports a failure.',
          'But the office now waits as long as the ferry when something is wrong.',
          'neutral',
        ]
      : [
          `False alarm ${formatList(late.map((app) => `on the ${app}`))}.`,
          'The answer is on its way, and the pizza is in the oven.',
        ];
  },
  caption: 'One order from each place. The ferry’s messages take 300 ms each way.',
  checks: [{ at: { timeout: 500 }, expect: numbers({ alarms: 3 }) }],
});

export const noFit = still({
  checks: [
    {
      quote: 'With 50 ms, the train and the ferry give up too soon.',
      of: 'Sam answers',
      expect: [now.params({ timeoutUs: 50 * ms }), run.counts('alarms', 2)],
    },
    {
      quote: 'With 200 ms, the office already waits too long.',
      of: 'Sam is down',
      expect: numbers({ detectionMs: 200 }),
    },
  ],
});

export const measured = picture.callTree({
  properties,
  controls: { isAdaptive: control.toggle('Adaptive timeout', true) },
  variant: ({ isAdaptive }) => (isAdaptive ? variants.adaptiveTimeout : variants.fixedTimeout),
  timeline: {
    ...axis,
    untilUs: 1600 * ms,
    rows: (facts) => getRows(facts, ({ timeoutUs }) => `timeout ${formatMs(timeoutUs)}`),
  },
  verdict: (facts, { isAdaptive }) => [
    isAdaptive ? 'Each app has found its own timeout.' : 'All apps use the same timeout.',
    `There are ${facts.number('alarms') || 'no'} false alarms, and the office would notice a crash after ${formatMs(getOrder(facts, 'office', LAST_ORDER).timeoutUs)}.`,
  ],
  caption: 'Each app has measured only two answers so far, so the adaptive margins are still wide.',
  checks: [
    { at: { isAdaptive: true }, expect: numbers({ alarms: 0, detectionMs: 23 }) },
    { at: { isAdaptive: false }, expect: numbers({ alarms: 3, detectionMs: 500 }) },
  ],
});

export const margins = picture.callTree({
  properties,
  controls: {
    change: control.choice('Timeout', { margin: '+ 400 ms', minimum: '≥ 450 ms', triple: '× 3' }, 'margin'),
  },
  variant: ({ change }) => ({
    ...variants.adaptiveTimeout,
    ...variants.kitchenPauses,
    params: { orders: variants.SETTLED_ORDERS, ...variants.TIMEOUT_CHANGES[change] },
  }),
  timeline: {
    ...axis,
    untilUs: 2000 * ms,
    rows: (facts) =>
      getRows(facts, ({ timeoutUs }) => `timeout ${formatMs(timeoutUs)}`, variants.SETTLED_ORDERS),
  },
  verdict: (facts) =>
    facts.number('alarms') > 0
      ? [`${formatCount(facts.number('alarms'), 'false alarm')}.`, 'Not every app has 300 ms to spare.']
      : ['No false alarm.', 'Every app has room for the pause.'],
  caption: 'Sam pauses for 300 ms. Only the added 400 ms protects all three apps.',
  checks: [
    { at: { change: 'margin' }, expect: numbers({ alarms: 0 }) },
    { at: { change: ['minimum', 'triple'] }, expect: numbers({ alarms: { atLeast: 1 } }) },
  ],
});

const FIRST_SLOW_ORDER = 7;

export const linkChanges = picture.callTree({
  properties,
  variant: {
    ...variants.adaptiveTimeout,
    params: { orders: 9 },
    script: [{ at: 4400 * ms, command: rule(bothWays('office', 'kitchen'), { delayUs: 5 * ms }) }],
  },
  timeline: {
    parts,
    fromUs: 0,
    rows: (facts) =>
      [4, 5, 6, 7, 8, 9].map((nth) => ({
        label: `Order ${nth}`,
        detail: nth < FIRST_SLOW_ORDER ? '' : 'slower link',
        spans: [toSpan(getOrder(facts, 'office', nth))],
      })),
  },
  verdict(facts) {
    const { tookUs, timeoutUs } = getOrder(facts, 'office', FIRST_SLOW_ORDER);
    return [
      `Order ${FIRST_SLOW_ORDER} is a false alarm.`,
      `The app had learned to wait ${formatDuration(timeoutUs)}, and the answer took ${formatDuration(tookUs)}.`,
    ];
  },
  caption: 'Six orders from the office. The timeout shrinks until the link changes.',
  checks: [
    {
      expect: [
        ...numbers({ alarms: 1 }),
        run.has({ type: 'timer fired', node: 'office', name: `wait for order ${FIRST_SLOW_ORDER}` }),
      ],
    },
  ],
});
