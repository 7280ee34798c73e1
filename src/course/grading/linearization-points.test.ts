import { describe, expect, it } from 'vitest';
import { checkHistory } from '#/engine/checkers';
import { verifyLinearizationPoints } from '../verify/skill-questions';
import { placePoints } from './linearization-points';
import { getQuestionState } from './question-state';
import { noOrderQuestion, pointsQuestion } from './skills.fixture';

type Question = typeof pointsQuestion;
type Operation = Question['subject']['operations'][number];

const { subject } = pointsQuestion;
const withChanges = (changes: Record<number, Partial<Operation>>): Question => ({
  ...pointsQuestion,
  subject: { ...subject, operations: subject.operations.map((op, i) => ({ ...op, ...changes[i] })) },
});

/** Lists every way to finish without a miss. */
function listSolutions(question: Question, responses: string[] = []): string[][] {
  const { prompt, isFirstAttemptCorrect } = getQuestionState(question, responses);
  if (isFirstAttemptCorrect === false) return [];
  return prompt
    ? prompt.options.flatMap(({ id }) => listSolutions(question, [...responses, id]))
    : [responses];
}

describe('grading linearization points', () => {
  it('accepts every valid order, and no other', () => {
    expect(listSolutions(pointsQuestion).map(String)).toEqual(['1,2,0,3']);
    expect(listSolutions(withChanges({ 3: { value: 2 } })).map(String)).toEqual(['0,1,2,3', '1,2,3,0']);
  });

  it('accepts "no order" before and after legal tries', () => {
    expect(listSolutions(noOrderQuestion).map(String)).toEqual(['0,1,none', '0,none', 'none']);
  });

  it.each([
    [['3'], 'B’s write of 2 ends before C’s read of 1 starts'],
    [['2'], 'C read 2, but at this point the copy holds 0'],
    [['0'], 'replace the 1 before the last read'],
    [['1', '0'], 'C’s read of 2 is still to come'],
    [['none'], 'There is an order'],
  ])('explains the miss %j and asks again', (responses, reason) => {
    const { attempts, prompt } = getQuestionState(pointsQuestion, responses);
    expect(attempts.at(-1)).toMatchObject({
      isCorrect: false,
      feedback: expect.stringContaining(reason),
      prompt: { id: prompt?.id },
    });
  });

  it('offers a struck operation again at the next step', () => {
    expect(getQuestionState(pointsQuestion, ['2', '1', '2', '0', '3']).isFinished).toBe(true);
  });

  it('agrees with the checker, and puts the points in order inside their bars', () => {
    const values = [0, 1, 2];
    const questions = [5, 15, 65, 100].flatMap((end) =>
      values.flatMap((first) =>
        values.map((second) => withChanges({ 0: { end }, 2: { value: first }, 3: { value: second } })),
      ),
    );
    for (const question of questions) {
      const operations = question.subject.operations.map((op) => ({ ...op, outcome: 'ok' as const }));
      const { verdict } = checkHistory({ name: 'test', initial: 0, operations }, 'register', 'linearizable');
      const solutions = listSolutions(question);
      expect(solutions).not.toEqual([]);
      for (const solution of solutions) {
        expect(solution.includes('none')).toBe(verdict === 'violated');
        const order = solution.includes('none') ? solution.slice(0, solution.indexOf('none')) : solution;
        const points = placePoints(question.subject, order);
        let previous = 0;
        for (const index of order.map(Number)) {
          const { start, end } = operations[index] as Operation;
          expect(points[index]).toBeGreaterThan(Math.max(start, previous));
          expect(points[index]).toBeLessThan(end);
          previous = points[index] as number;
        }
      }
    }
  });
});

describe('verifyLinearizationPoints', () => {
  it.each([pointsQuestion, noOrderQuestion])('passes $id', (question) => {
    expect(verifyLinearizationPoints(question).verdict).toBe('passed');
  });

  it.each<[string, Question]>([
    ['expects none', { ...pointsQuestion, expects: 'none' }],
    ['expects points', { ...noOrderQuestion, expects: 'points' }],
    ['trivial', withChanges({ 3: { value: 2 } })],
    ['too short', withChanges({ 3: { end: 72 } })],
    ['just as another', withChanges({ 3: { start: 60 } })],
    ['a new value', withChanges({ 0: { value: 2 } })],
    ['at most 3 clients', withChanges({ 3: { process: 'D' } })],
  ])('reports "%s"', (error, question) => {
    expect(verifyLinearizationPoints(question)).toEqual({
      verdict: 'failed',
      detail: expect.stringContaining(error),
    });
  });
});
