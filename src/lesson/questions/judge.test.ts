import { describe, expect, it } from 'vitest';
import { gradeOrderAnswer, type QuestionOf } from '#/course/verify/answer-key';
import { lesson01 } from '../lesson-01.fixture';
import { createLab } from '../page/lab';
import { prepareLesson } from '../page/prepare';
import type { Answer } from './answer';
import { isRight, shuffled } from './judge';

const { module } = await prepareLesson(lesson01);
const lab = createLab(lesson01.scenario, module);
const question = <K extends 'diagnose' | 'adversary'>(kind: K) =>
  lesson01.quiz.find((q) => q.kind === kind) as QuestionOf<K>;
const order: QuestionOf<'order'> = {
  id: 'order',
  name: 'Events in order',
  kind: 'order',
  question: 'Put the events of the story into an order.',
  hints: ['Begin.', 'Go on.', 'End.'],
  variant: lesson01.story.variant,
  reason: 'A message arrives after it was sent.',
  events: [
    { id: 'ask', text: 'The browser asks.', when: { type: 'sent', kind: 'charge' } },
    { id: 'write', text: 'The charge is written.', when: { type: 'persisted', key: 'ledger' } },
    { id: 'answer', text: 'The receipt leaves.', when: { type: 'sent', kind: 'receipt' } },
    { id: 'loss', text: 'The receipt is lost.', when: { type: 'dropped', kind: 'receipt' } },
    { id: 'give-up', text: 'The browser gives up.', when: { type: 'completed', seen: 'timeout' } },
  ],
};

describe('judging by the run', () => {
  it('finds the one right option of the bet', () => {
    const right = ['none', 'once', 'twice'].filter((option) =>
      isRight(lab, lesson01.bet, { kind: 'predict', option }),
    );
    expect(right).toEqual(['once']);
  });

  it('accepts every order that could have happened, and no other', () => {
    const judge = (text: string) => isRight(lab, order, { kind: 'order', events: text.split(' ') });
    expect(judge('ask write answer loss give-up')).toBe(true);
    expect(judge('ask give-up write answer loss')).toBe(true);
    expect(judge('ask answer write loss give-up')).toBe(false);
    expect(judge('ask write loss answer give-up')).toBe(false);
    expect(judge('ask')).toBe(false);
  });

  it('starts an order question wrong, with every event in it', () => {
    const start = shuffled(lab, order);
    expect([...start].sort()).toEqual(order.events.map((e) => e.id).sort());
    expect(gradeOrderAnswer(lab.key(order), start).right).toBe(false);
  });

  it('wants all the worlds one node cannot tell apart, and the admission that it cannot', () => {
    const diagnose = question('diagnose');
    const fits = ['request-lost', 'receipt-lost', 'crash-before', 'crash-after'];
    const judge = (worlds: string[], unknowable: boolean) =>
      isRight(lab, diagnose, { kind: 'diagnose', worlds, unknowable });
    expect(judge(fits, true)).toBe(true);
    expect(judge(fits, false)).toBe(false);
    expect(judge([...fits, 'slow'], true)).toBe(false);
    expect(judge(['receipt-lost'], true)).toBe(false);
  });

  it('counts being shown a run as not having made one', () => {
    expect(isRight(lab, question('adversary'), { kind: 'adversary', run: null })).toBe(false);
    expect(isRight(lab, question('adversary'), { kind: 'adversary', run: { steps: [] } })).toBe(true);
  });

  it('does not take the answer to one kind for another', () => {
    for (const each of lesson01.quiz) {
      const answer: Answer =
        each.kind === 'predict'
          ? { kind: 'adversary', run: { steps: [] } }
          : { kind: 'predict', option: 'once' };
      expect(isRight(lab, each, answer)).toBe(false);
    }
  });
});
