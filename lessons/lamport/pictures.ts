import { ms, numbers, run } from '#/course/author';
import { control, type LogEntry, type PictureRun, picture } from '#/course/author/pictures';
import type { Entry } from '#/engine/sim';
import { mergeLines } from '#/protocols/logical-clocks/merged-log';
import type { Job, LogLine, ServerState } from '#/protocols/logical-clocks/types';
import * as variants from './scenario';

const LANES = ['shop', 'payment', 'kitchen'];

const logs = (node: string, nth = 1) => ({ type: 'persisted', node, key: 'log', nth }) as const;
const getLine = (entry: Entry) => ('value' in entry ? entry.value : null) as unknown as LogLine;
const getBody = (entry: Entry) => ('body' in entry ? entry.body : null) as unknown as Job & ServerState;

const getWallTime = (entry: Entry) => `${getLine(entry).clock / ms} ms`;
const getTimestamp = (entry: Entry) => String(getLine(entry).number);

const formatOffset = (offsetMs: number) =>
  offsetMs === 0 ? 'right' : `${Math.abs(offsetMs)} ms ${offsetMs < 0 ? 'slow' : 'fast'}`;

const OFFSETS = [-200, -100, -50, -20, 0, 20, 50, 100, 200];
const paymentClock = control.slider('Payment’s clock', OFFSETS, { start: 200, format: formatOffset });

function getTone(entry: Entry, facts: PictureRun) {
  const { call, step } = getLine(entry);
  const line = mergeLines(facts.finished.view).find((other) => other.call === call && other.step === step);
  return line?.misplacedCause ? 'harm' : 'stored';
}

const withWallTime = (node: string) => ({ at: logs(node), stamp: getWallTime, tone: getTone });

const readLog = (facts: PictureRun) =>
  mergeLines(facts.finished.view)
    .filter(({ job }) => job === 'pizza')
    .map(({ text }) => text)
    .join(', then ');

export const byWallClock = picture.causality({
  controls: {
    offset: paymentClock,
    latency: control.slider('A message takes', [10, 40, 150], { start: 40, unit: 'ms' }),
  },
  variant: ({ offset, latency }) => ({ knobs: { 'payment-clock': offset, latency } }),
  lanes: LANES,
  events: { ordered: withWallTime('shop'), paid: withWallTime('payment'), cooked: withWallTime('kitchen') },
  messages: { job: (sent) => (getBody(sent).job === 'pizza' ? '' : null) },
  verdict: ({ run: facts }) => [
    `The log says: ${readLog(facts)}.`,
    facts.status === 'ok'
      ? 'The clock’s error is smaller than the time that a message takes.'
      : 'The clock’s error is larger than the time that a message takes.',
  ],
  caption:
    'Each dot is a log line, with its server’s clock reading. Make messages faster: at 10 ms, an error of 20 ms is already too much.',
  checks: [
    { where: ({ offset, latency }) => Math.abs(offset) > latency, expect: numbers({ misplaced: 2 }) },
    { where: ({ offset, latency }) => Math.abs(offset) < latency, expect: [run.hasStatus('ok')] },
  ],
});

const line = (node: string, nth: number, label: string) => ({
  at: logs(node, nth),
  label,
  stamp: getTimestamp,
});

const overtaken = {
  'pizza ordered': line('shop', 1, 'pizza'),
  'taco ordered': line('shop', 2, 'taco'),
  'taco paid': line('payment', 1, 'taco'),
  'pizza paid': line('payment', 2, 'pizza'),
};

export const byCounter = picture.causality({
  variant: variants.pizzaLate,
  lanes: ['shop', 'payment'],
  events: overtaken,
  messages: { job: (sent) => (sent.to === 'payment' ? '' : null) },
  verdict: () => ['Payment never counts back.', 'The taco gets max(0, 2) + 1, and the pizza max(3, 1) + 1.'],
  caption: 'The taco overtakes the pizza. Each message carries the number of the dot that it starts from.',
  checks: [{ expect: numbers({ misplaced: 0, 'number of payment': 4 }) }],
});

export const onePath = picture.causality({
  variant: variants.twoOvertakes,
  lanes: LANES,
  events: {
    ...overtaken,
    'pizza cooked': line('kitchen', 1, 'pizza'),
    'taco cooked': line('kitchen', 2, 'taco'),
  },
  messages: { job: '' },
  verdict: () => [
    'One path leads through all six events: 1, 2, 3, 4, 5, 6.',
    'Every cause still has a smaller number than its effect.',
  ],
  caption: 'Follow the numbers from 1 to 6. Each step stays on a server, or follows a message.',
  checks: [{ expect: numbers({ 'number of kitchen': 6, misplaced: 0 }) }],
});

export const causes = picture.causality({
  variant: variants.byLamportTimestamp,
  lanes: [...LANES, 'door'],
  events: {
    'The pizza’s order': line('shop', 1, 'ordered'),
    'The pizza’s payment': line('payment', 1, 'paid'),
    'The pizza’s cooking': line('kitchen', 1, 'cooked'),
    'The taco’s order': line('shop', 2, 'ordered'),
    'The taco’s payment': line('payment', 2, 'paid'),
    'The taco’s cooking': line('kitchen', 2, 'cooked'),
    'The door’s line': line('door', 1, 'opened'),
  },
  messages: { job: '' },
  pick: 'The taco’s payment',
  verdict({ get, past, future, concurrent }, { event }) {
    const list = (name: string, lines: typeof past) =>
      `${name}: ${
        lines
          .map(({ stamp }) => stamp)
          .sort()
          .join(', ') || 'none'
      }.`;
    return [
      `${event} has timestamp ${get(event).stamp}.`,
      [
        list('Timestamps in its past', past),
        list('In its future', future),
        list('Concurrent', concurrent),
      ].join(' '),
    ];
  },
  numbers({ get, past, future }, { event }) {
    const own = Number(get(event).stamp);
    const exceptions = [
      ...past.filter(({ stamp }) => Number(stamp) >= own),
      ...future.filter(({ stamp }) => Number(stamp) <= own),
    ];
    return { exceptions: exceptions.length };
  },
  caption:
    'Pick any dot. Paths lead to it from its past, where all timestamps are smaller, and from it to its future, where all are larger.',
  checks: [{ expect: numbers({ exceptions: 0, 'number of door': 1 }) }],
});

const STEPS = ['order', 'pay', 'cook'];

const toEntry = ({ job, step, number }: LogLine): LogEntry =>
  job === 'door'
    ? { text: String(number), detail: 'door', tone: 'plain', look: 'solid' }
    : { text: String(number), detail: STEPS[step] as string, tone: job === 'pizza' ? 'stored' : 'ok' };

export const notAHistory = picture.logs({
  variant: variants.byLamportTimestamp,
  rows: (view, facts) => [
    {
      label: 'What happened',
      icon: 'clock',
      note: 'in real time',
      entries: facts.effects<LogLine>('log').map(({ value }) => toEntry(value)),
    },
    {
      label: 'The log',
      icon: 'receipt',
      note: 'by Lamport timestamp',
      entries: mergeLines(view).map(toEntry),
    },
  ],
  legend: [
    { text: 'pizza', tone: 'stored' },
    { text: 'taco', tone: 'ok' },
    { text: 'the door', tone: 'plain', look: 'solid' },
  ],
  verdict: () => ['Every cause comes before its effects.', 'That is all that the timestamps promise.'],
  caption: 'The door opened last, but the log puts it before 5 other lines.',
  checks: [
    {
      expect: [
        run.inOrder(logs('kitchen', 2), logs('door')),
        ...numbers({ 'number of door': 1, 'below door': 5, misplaced: 0 }),
      ],
    },
  ],
});
