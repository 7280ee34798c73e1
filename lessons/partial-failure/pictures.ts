import { ms, numbers, run, second, type Variant } from '#/course/author';
import { control, type PictureRun, picture, type Span } from '#/course/author/pictures';
import type { Verdict } from '#/protocols/failure-detector/types';
import * as variants from './scenario';

const FAULT_US = second;
const DECLARED = { type: 'persisted', key: 'verdicts', contains: 'B' } as const;
const BACK = { ...DECLARED, nth: 2 } as const;
/** The number of the last question before the faults. */
const LAST_ANSWERED = 2;
const [CRASHED, PAUSED, CUT_OFF] = ['B has crashed', 'B is only paused', 'B is only cut off'];

export const silence = picture.twoWorlds({
  viewer: 'the monitor',
  visible: ['monitor'],
  hidden: ['B'],
  controls: { cause: control.choice('Compare with', { pause: 'A pause', cable: 'A broken cable' }, 'pause') },
  runs: ({ cause }): Record<string, Variant> => ({
    [CRASHED]: variants.crashed,
    ...(cause === 'pause' ? { [PAUSED]: variants.frozen } : { [CUT_OFF]: variants.unplugged }),
  }),
  from: 500 * ms,
  until: 3_500 * ms,
  messages: { question: '?', answer: 'yes' },
  bands: (facts) => [
    { text: '“dead”', from: DECLARED, tone: 'plain', isSolid: true },
    ...(facts.label === CUT_OFF ? [{ text: 'running', from: FAULT_US, row: 'B', tone: 'ok' } as const] : []),
  ],
  outcome: (facts) => (facts.number('falseAlarms') > 0 ? 'B is alive: a false alarm.' : 'B is really dead.'),
  properties: ['only crashed servers are declared dead'],
  verdict: () => ['The same silence, and the same verdict.', 'It is right in only one of the two runs.'],
  caption: 'Each “?” asks: are you there? Switch to what the monitor sees, and try to tell the runs apart.',
  checks: [
    { of: CRASHED, expect: numbers({ dead: 1, falseAlarms: 0 }) },
    { at: { cause: 'pause' }, of: PAUSED, expect: numbers({ dead: 0, falseAlarms: 1 }) },
    { at: { cause: 'cable' }, of: CUT_OFF, expect: numbers({ dead: 0, falseAlarms: 1 }) },
  ],
});

const END_US = 7 * second;

const parts = {
  silent: { label: 'silent, and the monitor still waits', tone: 'plain', look: 'tint' },
  right: { label: 'declared dead, rightly', tone: 'ok', look: 'tint' },
  wrong: { label: 'declared dead: false alarm', tone: 'waiting', look: 'tint' },
} as const;

/** Returns a server's silence, up to the monitor's verdict and from then on. */
function getSilence(facts: PictureRun, server: string): readonly Span<keyof typeof parts>[] {
  const heard = facts.effects<string>('heard').find(({ at, value }) => value === server && at > FAULT_US);
  const untilUs = heard?.at ?? END_US;
  const declared = facts.effects<Verdict>('verdicts').find(({ value }) => value.peer === server);
  const waiting = {
    fromUs: Number(facts.effects('asked').find(({ at }) => at > FAULT_US)?.at),
    parts: [['silent', declared?.at ?? untilUs]],
    text: 'silent',
  } as const;
  if (!declared) return [waiting];
  const part = facts.find({ type: 'crashed', node: server }) ? 'right' : 'wrong';
  return [waiting, { fromUs: declared.at, parts: [[part, untilUs]], text: '“dead”' }];
}

export const patience = picture.callTree({
  controls: { limit: control.slider('Missed answers', [1, 4, 7, 10], { start: 4 }) },
  variant: ({ limit }) => ({ knobs: { limit } }),
  timeline: {
    parts,
    fromUs: 0,
    untilUs: END_US,
    rows: (facts) =>
      Object.entries({ A: 'crashed', B: 'paused', C: 'cut off' }).map(([label, detail]) => ({
        label,
        detail,
        spans: getSilence(facts, label),
      })),
  },
  verdict: (facts) => [
    `A’s crash is noticed after ${facts.number('detectionSeconds')} s.`,
    facts.number('falseAlarms') > 0
      ? 'B and C are declared dead in the same moment, although they are alive.'
      : 'B and C are back before the limit, so there is no false alarm.',
  ],
  caption: 'B and C recover after 4 s. Drag the limit: all three verdicts move together.',
  checks: [
    { at: { limit: [1, 4, 7] }, expect: numbers({ falseAlarms: 2 }) },
    { at: { limit: 10 }, expect: numbers({ falseAlarms: 0, detectionSeconds: 4.9 }) },
  ],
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
  // A false alarm is an answer followed by x losses. The monitor asks every 0.5 s, and waits 0.4 s.
  formula({ x }) {
    const perHour = Number((QUESTIONS_PER_HOUR * (1 - LOSS) * LOSS ** x).toPrecision(2));
    return { perHour, seconds: (5 * x - 1) / 10, status: perHour < 1 ? 'ok' : 'degraded' };
  },
  plots: [
    { title: 'False alarms per hour, for each server', value: ({ perHour }) => perHour, references: [2] },
    { title: 'A real crash is noticed after', unit: 's', value: ({ seconds }) => seconds },
  ],
  verdict: ({ perHour, seconds }) => [
    `${perHour} false alarms per hour.`,
    `A real crash is noticed after ${seconds} s of silence.`,
  ],
  caption:
    'Each further missed answer costs half a second, and makes false alarms ten times rarer. This is a formula for answers that get lost independently.',
  checks: [
    { at: { x: 2 }, expect: numbers({ perHour: 65, seconds: 0.9 }) },
    { at: { x: 3 }, expect: numbers({ perHour: 6.5, seconds: 1.4 }) },
  ],
});

/** The first question after B's pause. */
const NEXT_ANSWERED = 11;
const showAround =
  (text: string) =>
  ({ nth }: { nth: number }) =>
    nth === LAST_ANSWERED || nth === NEXT_ANSWERED ? text : null;

export const comesBack = picture.timeline({
  variant: { knobs: { down: 0, unplugged: 0 } },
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
