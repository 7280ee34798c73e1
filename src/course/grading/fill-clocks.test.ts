import { describe, expect, it } from 'vitest';
import type { Authored } from '#/engine/scenario/builders/authored';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { clonePlain } from '#/engine/sim';
import type { QuestionOf } from '../schema/quiz';
import { type Question, question } from '../schema/quiz';
import { verifyFillClocks } from '../verify/questions';
import { type Cells, computeFillClocksKey, gradeFillClocks } from './fill-clocks';

type FillClocks = QuestionOf<'fill-clocks'>;

/** A's clock is ahead of B's, and A sends B a message. */
const hybridQuestionInput = {
  id: 'fill',
  name: 'Filling in timestamps',
  kind: 'fill-clocks',
  question: 'Which timestamps?',
  section: 'Questions',
  hints: ['Look at l.', 'Then at c.', 'b1 has received 11.'],
  reason: 'These are the clock rules.',
  clock: 'hlc',
  nodes: ['A', 'B'],
  events: [
    { id: 'a1', node: 'A', kind: 'local', wallMs: 11 },
    { id: 'a2', node: 'A', kind: 'send', message: 'm', wallMs: 11 },
    { id: 'b1', node: 'B', kind: 'receive', message: 'm', wallMs: 4 },
    { id: 'b2', node: 'B', kind: 'local', wallMs: 5 },
    { id: 'b3', node: 'B', kind: 'local', wallMs: 15 },
  ],
  prefilled: ['a1'],
  expected: [
    [11, 0],
    [11, 1],
    [11, 2],
    [11, 3],
    [15, 0],
  ],
} satisfies Authored<Question>;

// biome-ignore lint/suspicious/noExplicitAny: The tests deliberately build invalid questions.
type Untyped = any;

function parseQuestion(change: (q: Untyped) => void = () => {}): FillClocks {
  const copy = clonePlain(hybridQuestionInput) as Untyped;
  change(copy);
  const parsed = question.safeParse(copy);
  if (!parsed.success) throw new Error(formatIssues(parsed.error).join('; '));
  return parsed.data as FillClocks;
}

describe('fill-clocks question', () => {
  const hybridQuestion = parseQuestion();
  const key = computeFillClocksKey(hybridQuestion);
  const correctAnswers: Cells = { a2: [11, 1], b1: [11, 2], b2: [11, 3], b3: [15, 0] };
  const getWrongRows = (changes: Cells) =>
    gradeFillClocks(hybridQuestion, key, { ...correctAnswers, ...changes }).filter((row) => !row.isCorrect);

  it('asks for the blank rows and accepts only correct ones', () => {
    expect([key.columns, key.blankIds]).toEqual([
      ['time', 'counter'],
      ['a2', 'b1', 'b2', 'b3'],
    ]);
    expect(getWrongRows({})).toEqual([]);
    expect(gradeFillClocks(hybridQuestion, key, {}).every((row) => !row.isCorrect)).toBe(true);
  });

  it.each([
    ['b1', [4, 0], 'copies-wall-clock'],
    ['b1', [11, 0], 'always-resets'],
    ['b1', [11, 1], 'no-increment'],
    ['b2', [11, 2], 'no-increment'],
    ['b3', [15, 4], 'no-reset'],
    ['b1', [12, 0], 'increments-physical-time'],
    ['b1', [13, 0], null],
  ] as const)('attributes %s = %j to the mistake %s', (id, row, error) => {
    expect(
      getWrongRows({ [id]: row, ...(id === 'b1' ? { b2: [99, 9], b3: [99, 8] } : {}) })[0],
    ).toMatchObject({
      id,
      error,
      isFollowOnError: false,
    });
  });

  it('separates a mistake from its follow-on errors', () => {
    const rows = getWrongRows({ b1: [4, 0], b2: [5, 0] });
    expect(rows.map(({ id, error, isFollowOnError }) => [id, error, isFollowOnError])).toEqual([
      ['b1', 'copies-wall-clock', false],
      ['b2', null, true],
    ]);
  });

  it('supports Lamport and vector clocks', () => {
    const withClock = (clock: string, expected: number[][]) =>
      parseQuestion((q) => {
        Object.assign(q, { clock, expected });
        for (const event of q.events) delete event.wallMs;
      });
    const lamport = withClock('lamport', [[1], [2], [3], [4], [5]]);
    expect(verifyFillClocks(lamport).verdict).toBe('passed');
    expect(gradeFillClocks(lamport, computeFillClocksKey(lamport), { b1: [1] })[1]).toMatchObject({
      error: 'ignores-message',
      row: [3],
    });
    const vector = withClock('vector', [
      [1, 0],
      [2, 0],
      [2, 1],
      [2, 2],
      [2, 3],
    ]);
    expect(verifyFillClocks(vector).verdict).toBe('passed');
    expect(gradeFillClocks(vector, computeFillClocksKey(vector), { b1: [2, 0] })[1]).toMatchObject({
      error: 'no-own-increment',
    });
  });

  it('passes verification against the clock rules', () => {
    const { verdict, detail } = verifyFillClocks(hybridQuestion);
    expect(verdict).toBe('passed');
    expect(detail).toMatch(
      /^The hlc clock gives all 5 rows as expected\. Detectable mistakes: .*wall-clock at a2? ?b1/,
    );
  });

  it.each<[string, (q: Untyped) => void, RegExp]>([
    [
      'a wrong expected row',
      (q) => (q.expected[2] = [11, 1]),
      /b1 is expected to be 11, 1, but the clock gives 11, 2/,
    ],
    ['a missing row', (q) => q.expected.pop(), /5 events, but 4 expected rows/],
    ['a receive without a send', (q) => q.events.splice(1, 1), /4 events, and 5|receives m, which was never/],
    ['an unknown node', (q) => (q.events[0].node = 'Z'), /a1 happens at Z/],
    ['a missing wall clock', (q) => delete q.events[3].wallMs, /b2 has no wallMs/],
    [
      'a message sent twice',
      (q) => Object.assign(q.events[0], { kind: 'send', message: 'm' }),
      /m is sent twice/,
    ],
    ['nothing to fill in', (q) => (q.prefilled = ['a1', 'a2', 'b1', 'b2']), /fewer than two events/],
  ])('fails verification with %s', (_, change, expected) => {
    const { verdict, detail } = verifyFillClocks(parseQuestion(change));
    expect([verdict, detail]).toEqual(['failed', expect.stringMatching(expected)]);
  });
});
