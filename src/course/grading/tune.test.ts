import { describe, expect, it } from 'vitest';
import { loadProtocol } from '#/scenario/protocol';
import { formatIssues } from '#/scenario/schema/format-issues';
import { scenario } from '#/scenario/schema/scenario';
import { clonePlain } from '#/sim';
import type { Authored } from '../schema/lesson';
import { type Question, question } from '../schema/quiz';
import { smallLesson } from '../small-lesson.fixture';
import { verifyQuestion } from '../verify/questions';
import { ScenarioRunner } from '../verify/scenario-runner';
import type { QuestionOf } from './answer-key';
import { createTuneVariant, getTunableKnobs, gradeTune } from './tune';

/** The round trip takes 100 ms. A shorter timeout fails the call, or causes retries. */
const timeoutKnob = {
  id: 'timeout',
  label: 'It waits',
  bind: { param: 'timeoutUs', scale: 1000 },
  kind: { unit: 'ms', min: 10, max: 500, step: 10 },
  default: 200,
} as const;
const tunable = scenario.parse({
  ...smallLesson.scenario,
  knobs: [...smallLesson.scenario.knobs, timeoutKnob],
});
const rpc = await loadProtocol('rpc');
const runner = new ScenarioRunner(tunable, rpc);

const tune = {
  id: 'tune',
  name: 'Choosing settings',
  kind: 'tune',
  question: 'Hear of the charge, and ask once.',
  hints: ['Look at the timer.', 'The way there and back takes 100 ms.', 'Wait for longer than that.'],
  reason: 'The timeout must exceed the round trip.',
  variant: { knobs: { timeout: 60 } },
  knobs: ['timeout', 'retries'],
  goal: [
    { operation: 'charge', outcome: 'ok' },
    { count: { type: 'sent', kind: 'charge' }, atMost: 1 },
  ],
  labels: ['the browser hears of it', 'it asks once'],
  solution: { timeout: 150 },
  decoys: [
    { knobs: { retries: 3 }, because: 'It hears of it, and has asked twice.' },
    { knobs: { timeout: 90 }, because: 'Not for long enough.' },
  ],
} satisfies Authored<Question>;

// biome-ignore lint/suspicious/noExplicitAny: The tests deliberately build invalid questions.
type Untyped = any;

function verify(change: (q: Untyped) => void = () => {}) {
  const copy = clonePlain(tune) as Untyped;
  change(copy);
  const result = question.safeParse(copy);
  if (!result.success) throw new Error(formatIssues(result.error).join('; '));
  return verifyQuestion(runner, result.data as Question);
}

describe('tune question', () => {
  const parsed = question.parse(tune) as QuestionOf<'tune'>;

  it('applies the settings on top of the question’s variant', () => {
    expect(getTunableKnobs(parsed, tunable).map(({ knob, initial }) => [knob.id, initial])).toEqual([
      ['timeout', 60],
      ['retries', 0],
    ]);
    expect(createTuneVariant(parsed, { retries: 2 })).toEqual({ knobs: { timeout: 60, retries: 2 } });
  });

  it('grades each check by running the settings', () => {
    const grade = (knobs: Record<string, number>) =>
      gradeTune(parsed, knobs, tunable, rpc, (v) => runner.run(v));
    expect(grade({ timeout: 110 }).isMet).toBe(true);
    expect(grade({ retries: 3 }).outcomes.map((c) => c.holds)).toEqual([true, false]);
    expect(() => grade({ timeout: 9_000 })).toThrow(/timeout is a number/);
  });

  it('passes verification of the start, the solution and the decoys', () => {
    expect(verify()).toEqual({
      verdict: 'held',
      detail:
        'The start (timeout 60, retries 0) misses the target, timeout 150 meets it, and 2 decoys do not.',
    });
  });

  it.each<[string, (q: Untyped) => void, RegExp]>([
    ['a wrong key', (q) => (q.solution = { timeout: 80 }), /solution does not meet it.*outcome unknown/],
    ['a start that is there already', (q) => (q.variant = {}), /start meets the target/],
    ['a decoy that works', (q) => (q.decoys[1].knobs = { timeout: 120 }), /Decoy 2 meets it/],
    ['a knob that is not there', (q) => (q.knobs = ['volume']), /volume is not a knob/],
    ['a knob that is not offered', (q) => (q.knobs = ['timeout']), /retries is not adjustable/],
    ['too few labels', (q) => (q.labels = ['it asks once']), /2 checks, and 1 labels/],
    [
      'a condition that never fails',
      (q) => q.decoys.shift(),
      /"it asks once" holds at the start and for every decoy/,
    ],
  ])('fails verification with %s', (_, change, expected) => {
    const { verdict, detail } = verify(change);
    expect([verdict, detail]).toEqual(['failed', expect.stringMatching(expected)]);
  });
});
