import { describe, expect, it } from 'vitest';
import { verifyFillClocks } from '../verify/skill-questions';
import { describeKey, getQuestionState } from './question-state';
import { getSkillState } from './skill-grader';
import { clocksQuestion as question } from './skills.fixture';

describe('grading timestamps', () => {
  it.each([
    ['hlc', ['r: 11 + 2', 's: 11 + 3', 't: 15 + 0']],
    ['vector', ['r: A2 B1', 's: A2 B2', 't: A2 B3']],
    ['lamport', ['r: 3', 's: 4', 't: 5']],
  ] as const)('computes the key of a %s clock', (clock, key) => {
    expect(describeKey({ ...question, clock })).toEqual(key);
  });

  it.each([
    ['hlc', ['r:4,0'], 'wall clock alone'],
    ['hlc', ['r:11,1'], 'count this event'],
    ['hlc', ['r:11,2', 's:12,0'], 'add 1 to the time'],
    ['hlc', ['r:11,2', 's:11,3', 't:15,4'], 'reset the counter'],
    ['vector', ['r:2,0'], 'count this event'],
    ['vector', ['r:2,1', 's:3,2'], 'every counter'],
    ['lamport', ['r:1'], 'ignore the message'],
  ] as const)('names the mistake in %s %j, and strikes only that option', (clock, responses, reason) => {
    const { answers, struck } = getSkillState({ ...question, clock }, responses);
    expect(answers.at(-1)).toMatchObject({ isCorrect: false, mistake: expect.stringContaining(reason) });
    expect(struck).toEqual(responses.slice(-1));
  });

  it('counts any other timestamp as a miss, and guesses no mistake', () => {
    expect(getSkillState(question, ['r:15,4']).answers).toMatchObject([
      { isCorrect: false, mistake: undefined },
    ]);
    expect(getQuestionState(question, ['r:15,4']).isFirstAttemptCorrect).toBe(false);
  });

  it('shows the arithmetic of a Lamport timestamp', () => {
    const { attempts } = getQuestionState({ ...question, clock: 'lamport' }, ['r:3']);
    expect(attempts[0]?.feedback).toContain(
      'B had 0, and the message carries 2. Take the larger, and add 1: r gets 3.',
    );
  });

  it('counts a miss at any step against the first attempt', () => {
    expect(getQuestionState(question, ['r:11,2', 's:11,3', 't:15,0']).isFirstAttemptCorrect).toBe(true);
    expect(getQuestionState(question, ['r:11,2', 's:5,0', 's:11,3', 't:15,0'])).toMatchObject({
      isFinished: true,
      isFirstAttemptCorrect: false,
    });
  });

  it('ignores responses that are struck or not on offer', () => {
    expect(
      getQuestionState(question, ['t:15,0', 'r:4,0', 'r:4,0', '', 'r:11', 'r:011,2', 'r:-1,0']).attempts,
    ).toHaveLength(1);
  });
});

describe('verifyFillClocks', () => {
  it('passes a valid question', () => {
    expect(verifyFillClocks(question).verdict).toBe('passed');
  });

  it.each<[string, Partial<typeof question>]>([
    ['never sent', { events: question.events.toSpliced(1, 1) }],
    ['not a node', { nodes: ['A', 'C'] }],
    ['u has no wallMs', { events: [...question.events, { id: 'u', node: 'A', kind: 'local' }] }],
    ['sent twice', { events: [...question.events, { id: 'u', node: 'A', kind: 'send', message: 'm' }] }],
    ['fewer than two events', { prefilled: ['p', 'q', 'r', 's'] }],
    ['different initials', { clock: 'vector', nodes: ['A', 'B', 'Bob'] }],
    [
      'w is too large for the keypad',
      {
        clock: 'lamport',
        events: [
          ...question.events,
          ...['u', 'v', 'w'].map((id) => ({ id, node: 'B', kind: 'local' as const })),
        ],
      },
    ],
    [
      'from q to r runs through u',
      {
        nodes: ['A', 'C', 'B'],
        events: question.events.toSpliced(2, 0, { id: 'u', node: 'C', kind: 'local', wallMs: 1 }),
      },
    ],
  ])('reports "%s"', (error, change) => {
    expect(verifyFillClocks({ ...question, ...change })).toEqual({
      verdict: 'failed',
      detail: expect.stringContaining(error),
    });
  });
});
