import { ms, now, numbers, restart, run, second, type Variant } from '#/course/author';
import { control, type PictureRun, picture, type Span, still } from '#/course/author/pictures';
import type { PeerVerdict } from '#/protocols/failure-detector/types';
import * as variants from './scenario';

const FAULT_US = second;
const DECLARED = { type: 'persisted', key: 'verdicts', contains: 'B' } as const;
const BACK = { ...DECLARED, nth: 2 } as const;
/** The number of the last question before the faults. */
const LAST_ANSWERED = 2;
const [CRASHED, PAUSED, CUT_OFF] = ['B has crashed', 'B is only paused', 'B is only cut off'];

const withLimit3 = (variant: Variant): Variant => ({ ...variant, knobs: { ...variant.knobs, limit: 3 } });

export const silence = picture.twoWorlds({
  viewer: 'the monitor',
  visible: ['monitor'],
  hidden: ['B'],
  controls: { cause: control.choice('Compare with', { pause: 'A pause', cable: 'A broken cable' }, 'cable') },
  runs: ({ cause }): Record<string, Variant> => ({
    [CRASHED]: withLimit3(variants.crashed),
    ...(cause === 'pause'
      ? { [PAUSED]: withLimit3(variants.frozen) }
      : { [CUT_OFF]: withLimit3(variants.unplugged) }),
  }),
  from: 500 * ms,
  until: 3_050 * ms,
  messages: { question: '?', answer: 'yes' },
  bands: (facts) => [
    { text: '“dead”', from: DECLARED, tone: 'plain', isSolid: true },
    ...(facts.label === CUT_OFF ? [{ text: 'running', from: FAULT_US, row: 'B', tone: 'ok' } as const] : []),
  ],
  outcome: (facts) =>
    facts.number('falseAlarms') > 0 ? 'B is alive: a false alarm.' : 'B is dead: a correct alarm.',
  properties: ['only crashed servers are declared dead'],
  verdict: () => ['The same silence, and the same verdict.', 'It is right in only one of the two worlds.'],
  caption: 'Each “?” asks: are you there? Switch to what the monitor sees, and try to tell the worlds apart.',
  checks: [
    { of: CRASHED, expect: numbers({ dead: 1, falseAlarms: 0 }) },
    { at: { cause: 'pause' }, of: PAUSED, expect: numbers({ dead: 0, falseAlarms: 1 }) },
    { at: { cause: 'cable' }, of: CUT_OFF, expect: numbers({ dead: 0, falseAlarms: 1 }) },
  ],
});

const END_US = 7 * second;

const parts = {
  silent: { label: 'silent, and the monitor still waits', tone: 'waiting', look: 'tint' },
  right: { label: 'declared dead, correctly', tone: 'plain', look: 'solid' },
  wrong: { label: 'declared dead: false alarm', tone: 'failed', look: 'tint' },
} as const;

/** Returns a server's silence, up to the monitor's verdict and from then on. */
function getSilence(facts: PictureRun, server: string): readonly Span<keyof typeof parts>[] {
  const heard = facts.effects<string>('heard').find(({ at, value }) => value === server && at > FAULT_US);
  const untilUs = heard?.at ?? END_US;
  const declared = facts.effects<PeerVerdict>('verdicts').find(({ value }) => value.peer === server);
  const waiting = {
    fromUs: FAULT_US,
    parts: [['silent', declared?.at ?? untilUs]],
    text: 'silent',
  } as const;
  if (!declared) return [waiting];
  const part = facts.find({ type: 'crashed', node: server }) ? 'right' : 'wrong';
  return [waiting, { fromUs: declared.at, parts: [[part, untilUs]], text: '“dead”' }];
}

export const patience = picture.callTree({
  controls: {
    limit: control.slider('Missed answers', [3, 6, 8, 10], { start: 6 }),
    pause: control.choice('B pauses for', { short: '2 s', long: '4 s' }, 'short'),
  },
  variant: ({ limit, pause }) => ({ knobs: { limit, frozen: pause === 'short' ? 2 : 4, unplugged: 0 } }),
  timeline: {
    parts,
    fromUs: 0,
    untilUs: END_US,
    rows: (facts) =>
      Object.entries({ A: 'crashed', B: 'paused' }).map(([label, detail]) => ({
        label,
        detail,
        spans: getSilence(facts, label),
      })),
  },
  verdict: (facts) => [
    `Server A’s crash is noticed after ${facts.number('secondsSinceCrash')} s.`,
    facts.number('falseAlarms') > 0
      ? 'B is declared dead in the same moment, although it is alive.'
      : 'B is back before the limit, so there is no false alarm.',
  ],
  caption:
    'The monitor asks every 0.5 s, so B’s silence is a little longer than its pause. With a pause of 4 s, you can’t both avoid the false alarm and find A’s crash within 3 s.',
  checks: [
    { at: { limit: 6, pause: 'short' }, expect: numbers({ falseAlarms: 0, secondsSinceCrash: 3 }) },
    { at: { limit: [3, 6, 8], pause: 'long' }, expect: numbers({ falseAlarms: 1 }) },
    { at: { limit: 10 }, expect: numbers({ falseAlarms: 0, secondsSinceCrash: 5 }) },
  ],
});

const responses = {
  stuck: { label: 'silent, but still gets orders', tone: 'waiting', look: 'tint' },
  withheld: { label: 'gets no orders', tone: 'plain', look: 'tint' },
  restart: { label: 'is restarted', tone: 'stored', look: 'solid' },
  working: { label: 'works', tone: 'ok', look: 'tint' },
} as const;
const RESPONSES_END_US = 8 * second;

/** Returns what the monitor does about a server's silence. */
function getResponses(facts: PictureRun, server: string): readonly Span<keyof typeof responses>[] {
  const getTimes = (effect: string) =>
    facts.effects<string>(effect).flatMap(({ at, value }) => (value === server && at > FAULT_US ? at : []));
  const [, withheldUs = END_US] = getTimes('timed out');
  const [backUs = END_US] = getTimes('heard');
  const restartUs = facts.effects<PeerVerdict>('verdicts').find(({ value }) => value.peer === server)?.at;
  return [
    {
      fromUs: 0,
      parts: [
        ['working', FAULT_US],
        ['stuck', withheldUs],
      ],
    },
    { fromUs: withheldUs, parts: [['withheld', restartUs ?? backUs]], text: 'no orders' },
    ...(restartUs ? [{ fromUs: restartUs, parts: [['restart', backUs]] } as const] : []),
    { fromUs: backUs, parts: [['working', RESPONSES_END_US]] },
  ];
}

export const twoLimits = picture.callTree({
  variant: {
    ...variants.withOrders,
    knobs: { limit: 10, unplugged: 0 },
    script: [{ when: { ...DECLARED, contains: 'A' }, afterUs: 600 * ms, command: restart('A') }],
  },
  timeline: {
    parts: responses,
    fromUs: 0,
    untilUs: RESPONSES_END_US,
    rows: (facts) =>
      Object.entries({ A: 'crashed', B: 'paused' }).map(([label, detail]) => ({
        label,
        detail,
        spans: getResponses(facts, label),
      })),
  },
  verdict: () => ['Orders stop for both, but only A is restarted.', 'B answers in time, and keeps its work.'],
  caption:
    'Both servers go silent at 1 s. Their orders stop 1 s later, and a restart follows after 5 s of silence.',
  checks: [{ expect: [...numbers({ falseAlarms: 0, stuckOrders: 6 }), run.has({ type: 'restarted' }, 1)] }],
});

const QUESTIONS_PER_HOUR = 7_200;
const LOSS = 0.1;

export const falseAlarms = picture.curve({
  x: {
    label: 'Missed answers until “dead”',
    values: [1, 2, 3, 4, 5],
    start: 3,
    isEven: true,
    format: (n) => `${n} missed`,
  },
  // A false alarm is an answer followed by x losses. The monitor asks every 0.5 s.
  formula({ x }) {
    const perHour = Number((QUESTIONS_PER_HOUR * (1 - LOSS) * LOSS ** x).toPrecision(2));
    return { perHour, seconds: x / 2, status: perHour < 1 ? 'ok' : 'degraded' };
  },
  plots: [
    { title: 'False alarms per hour, for each server', value: ({ perHour }) => perHour, references: [2] },
    { title: 'A real crash is noticed after', unit: 's', value: ({ seconds }) => seconds },
  ],
  verdict: ({ perHour, seconds }) => [
    `${perHour} false alarms per hour.`,
    `A real crash is noticed after about ${seconds} s.`,
  ],
  caption:
    'Each further missed answer costs half a second, and makes false alarms ten times rarer. This is a formula for answers that get lost independently.',
  checks: [
    { at: { x: 2 }, expect: numbers({ perHour: 65, seconds: 1 }) },
    { at: { x: 3 }, expect: numbers({ perHour: 6.5, seconds: 1.5 }) },
  ],
});

/** The first question after B's pause. */
const NEXT_ANSWERED = 11;
const showAround =
  (text: string) =>
  ({ nth }: { nth: number }) =>
    nth === LAST_ANSWERED || nth === NEXT_ANSWERED ? text : null;

export const comesBack = picture.timeline({
  variant: { knobs: { down: 0, unplugged: 0, limit: 5 } },
  lanes: ['monitor', 'B'],
  from: 500 * ms,
  until: 5_600 * ms,
  messages: { question: showAround('are you there?'), answer: showAround('yes') },
  bands: [{ text: 'B counts as dead', from: DECLARED, until: BACK, tone: 'plain', isSolid: true }],
  notes: [
    {
      at: DECLARED,
      title: 'The monitor gives up on B.',
      text: 'Another server could take over now.',
      edge: 'above',
    },
    {
      at: { type: 'resumed' },
      title: 'B continues where it stopped.',
      text: 'It hasn’t heard of the verdict.',
      tone: 'waiting',
      edge: 'below',
    },
  ],
  verdict: () => ['B answers as if nothing had happened.', 'Declaring a server dead doesn’t stop it.'],
  caption: 'The questions during B’s pause of 4 s aren’t drawn.',
  checks: [{ expect: [...numbers({ falseAlarms: 1 }), run.has(BACK)] }],
});

export const wrongVerdicts = still({
  checks: [
    { quote: 'Server A has crashed,', expect: [now.node('A', { status: 'crashed' })] },
    {
      quote: 'and is called alive.',
      expect: [now.node('monitor', { state: { peers: { A: { isDead: false } } } })],
    },
    { quote: 'B is running,', expect: [now.node('B', { status: 'running' })] },
    {
      quote: 'and is called dead.',
      expect: [now.node('monitor', { state: { peers: { B: { isDead: true } } } })],
    },
  ],
});
