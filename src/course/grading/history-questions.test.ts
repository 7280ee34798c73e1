import { describe, expect, it } from 'vitest';
import { type Scenario, scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import registerData from '#/protocols/register/scenarios/register';
import type { QuestionOf } from '../schema/quiz';
import { question } from '../schema/quiz';
import { ScenarioRunner } from '../verify/scenario-runner';
import { computeLinearizationPointsKey, findConflict, gradePoints } from './linearization-points';
import { getQuestionHistory } from './question-history';
import * as fixtures from './questions.fixture';
import { rpc, runner, type Untyped, verify } from './questions.fixture';

describe('linearization-points question', () => {
  it('passes verification with and without a valid placement', () => {
    expect(verify(fixtures.pointsQuestion)).toMatchObject({
      verdict: 'passed',
      detail: 'A placement works, as the checker confirms; 1 near misses do not.',
    });
    expect(verify(fixtures.noPlacementQuestion)).toMatchObject({
      verdict: 'passed',
      detail: expect.stringMatching(/^No placement works/),
    });
  });

  it.each<[string, (q: Untyped) => void, RegExp]>([
    ['a wrong expected answer', (q) => (q.expects = 'none'), /question expects none; the checker says/],
    ['a near miss that works', (q) => (q.nearMisses[0].order = [2, 3, 1, 4]), /Near miss 1 works/],
    [
      'a near miss outside the intervals',
      (q) => (q.nearMisses[0].order = [4, 2, 3, 1]),
      /Near miss 1 cannot be placed/,
    ],
    [
      'a near miss that omits completed operations',
      (q) => (q.nearMisses[0].order = [2, 3]),
      /Near miss 1 cannot be placed/,
    ],
    ['an object of the wrong type', (q) => (q.subject.object = 'queue'), /A queue begins with a list/],
    [
      'an interval too short for a point',
      (q) => {
        Object.assign(q.subject.operations[3], { start: 71, end: 71 });
        q.subject.operations.push({ process: 'C', type: 'read', value: 1, start: 80, end: 100 });
      },
      /Operation 4 is too short/,
    ],
    [
      'a history that any placement satisfies',
      (q) => {
        q.subject.operations = q.subject.operations.slice(0, 2);
        q.nearMisses[0].order = [1, 2];
      },
      /question is trivial\. Near miss 1 works/,
    ],
  ])('fails verification with %s', (_, change, expected) => {
    expect(verify(fixtures.pointsQuestion, change)).toMatchObject({
      verdict: 'failed',
      detail: expect.stringMatching(expected),
    });
  });

  it('fails verification if it expects points and there are none', () => {
    expect(verify(fixtures.noPlacementQuestion, (q) => (q.expects = 'points'))).toMatchObject({
      verdict: 'failed',
    });
  });

  describe('grading', () => {
    const pointsQuestion = question.parse(fixtures.pointsQuestion) as QuestionOf<'linearization-points'>;
    const key = computeLinearizationPointsKey(pointsQuestion, rpc, (v) => runner.run(v));
    const grade = (points: Record<number, number>) => gradePoints(key, { points, none: false });
    it('requires a distinct point inside each interval', () => {
      const [, second] = key.slots;
      expect(grade({ 1: 5, 2: 0, 3: 60, 4: 180 })).toMatchObject({
        reason: 'outside',
        operation: second?.number,
      });
      expect(grade({ 1: 5, 2: 100, 3: 110 })).toMatchObject({ reason: 'outside', operation: 4 });
      expect(grade({ 1: 100, 2: 100, 3: 110, 4: 200 })).toMatchObject({ reason: 'tie', operations: [1, 2] });
    });
    it('names the first conflicting operation and its expected result', () => {
      expect(grade({ 1: 50, 2: 60, 3: 110, 4: 200 })).toMatchObject({
        reason: 'conflict',
        conflict: { operation: 4, expected: 2, before: [1, 2, 3] },
      });
    });
    it('starts from an invalid placement', () => {
      expect(grade({ ...key.start })).toMatchObject({ isCorrect: false, reason: 'conflict' });
    });
  });

  it('finds conflicts for every kind of object', () => {
    const getConflict = (object: string, initial: unknown, ops: [string, unknown, unknown?][]) => {
      const operations = ops.map(([type, value, result], i) => ({
        process: 'A',
        type,
        value,
        ...(result === undefined ? {} : { result }),
        start: i,
        end: i + 0.5,
        outcome: 'ok',
      }));
      const subject = { object, history: { name: 't', initial, operations } } as Untyped;
      return findConflict(
        subject,
        ops.map((_, i) => i + 1),
      );
    };
    expect(
      getConflict('queue', null, [
        ['enqueue', 1],
        ['enqueue', 2],
        ['dequeue', 2],
      ]),
    ).toMatchObject({ operation: 3, expected: 1 });
    expect(
      getConflict('counter', 0, [
        ['add', 2],
        ['add', 3],
        ['read', 4],
      ]),
    ).toMatchObject({ operation: 3, expected: 5 });
    expect(getConflict('cas-register', 0, [['cas', [1, 2], true]])).toMatchObject({
      operation: 1,
      expected: false,
    });
    expect(
      getConflict('mutex', null, [
        ['acquire', null],
        ['acquire', null],
      ])?.expected,
    ).toBeUndefined();
    expect(
      getConflict('register', 0, [
        ['write', null],
        ['read', null],
      ]),
    ).toBeNull();
  });
});

const module = await loadProtocol('register');
const register = registerData;

describe('getQuestionHistory', () => {
  const registerRunner = new ScenarioRunner(scenario.parse(register) as Scenario, module);
  const calls = [
    { at: 100_000, node: 'alice', op: { f: 'write', value: 1 } },
    { at: 1_000_000, node: 'bob', op: { f: 'read' } },
    { at: 5_000_000, node: 'bob', op: { f: 'read' } },
  ];
  const getHistory = (workload: unknown) =>
    getQuestionHistory({ run: { workload: workload as never } }, module, (variant) =>
      registerRunner.run(variant),
    );

  it('uses milliseconds, and spaces short operations evenly for display', () => {
    const { object, history, displayed, isToScale } = getHistory(calls);
    expect(object).toBe('register');
    expect(history.operations.map((op) => op.start)).toEqual([100, 1000, 5000]);
    expect(isToScale).toBe(false);
    expect(displayed.map((op) => [op.start, op.end])).toEqual([
      [0, 10],
      [20, 30],
      [40, 50],
    ]);
  });

  it('rejects more than twelve operations', () => {
    const tooManyCalls = Array.from({ length: 13 }, (_, i) => ({
      at: i * 1_000_000,
      node: 'bob',
      op: { f: 'read' },
    }));
    expect(() => getHistory(tooManyCalls)).toThrow('13 operations, but a question may have at most 12');
  });
});
