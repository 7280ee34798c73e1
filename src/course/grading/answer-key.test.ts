import { expect, it } from 'vitest';
import { runToEnd } from '#/engine/scenario/finished-run';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { findMatch } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { receiptLost, requestLost, smallLesson } from '../small-lesson.fixture';
import {
  type AnswerKey,
  computeAnswerKey,
  findOrderedPairs,
  getObservations,
  gradeRun,
  type KeyedQuestion,
} from './answer-key';

const rpc = await loadProtocol('rpc');
const scenario = schema.parse(smallLesson.scenario);
const computeKey = <K extends AnswerKey['kind']>(question: unknown, kind: K) => {
  const key = computeAnswerKey(question as KeyedQuestion, scenario, rpc);
  expect(key.kind).toBe(kind);
  return key as Extract<AnswerKey, { kind: K }>;
};

it('finds the correct option and the divergence of a counterfactual', () => {
  const key = computeKey(smallLesson.prediction, 'predict');
  expect(key.options.filter(({ isCorrect }) => isCorrect).map(({ id }) => id)).toEqual(['once']);
  const noChargeGrade = key.options.find(({ id }) => id === 'none');
  expect(noChargeGrade).toMatchObject({ isCorrect: false, counterfactual: { isCorrect: true } });
  expect(noChargeGrade?.outcomes[0]).toMatchObject({ holds: false, actual: '1 in ledger of payment' });
  // The request arrives at 60 ms in the question's run. In the counterfactual it is dropped 10 ms after
  // sending.
  expect(noChargeGrade?.counterfactual?.divergence?.right).toMatchObject({ type: 'dropped', at: 20_000 });
});

it('orders events by happens-before, and leaves concurrent ones unordered', () => {
  const { before } = computeKey(smallLesson.quiz[0], 'order');
  expect(before.map((pair) => pair.join(' < '))).toEqual([
    'ask < answer',
    'ask < loss',
    'answer < loss',
    'ask < give-up',
  ]);
});

it('orders an injected drop after the send of its message', () => {
  const { trace } = runToEnd(scenario, rpc, receiptLost as Variant);
  const [sent, dropped] = [
    findMatch({ type: 'sent', kind: 'receipt' }, trace),
    findMatch({ type: 'dropped' }, trace),
  ] as never[];
  expect(findOrderedPairs(trace, [dropped as never, sent as never])).toEqual([[1, 0]]);
});

it('identifies the candidates that a node cannot distinguish', () => {
  const key = computeKey(smallLesson.quiz[1], 'diagnose');
  const consistentIds = key.candidates.filter(({ isConsistent }) => isConsistent).map(({ id }) => id);
  expect(consistentIds).toEqual(['receipt-lost', 'request-lost']);
  expect(key.candidates.find((candidate) => candidate.id === 'calm')?.divergence?.right).toMatchObject({
    type: 'delivered',
  });
});

it('reports which checks of a goal fail', () => {
  const key = computeKey(smallLesson.quiz[2], 'adversary');
  expect(key.outcomes[0]).toMatchObject({ holds: false, actual: 'charges 1, response “receipt”' });
  const goal = [{ facts: { response: 'timeout', charges: 1 } }];
  const isGoalMet = (variant: unknown) =>
    gradeRun(goal, runToEnd(scenario, rpc, variant as Variant), scenario, rpc).isMet;
  expect(isGoalMet(receiptLost)).toBe(true);
  expect(isGoalMet(requestLost)).toBe(false);
});

it('hides causes, global time and network counters from a node', () => {
  const { trace } = runToEnd(scenario, rpc, receiptLost as Variant);
  const observations = getObservations(trace, 'browser');
  expect(observations.map(({ entry }) => entry.type)).toEqual([
    'started',
    'invoked',
    'sent',
    'timer set',
    'timer fired',
    'completed',
  ]);
  expect(observations.map(({ text }) => text).join()).not.toMatch(/"(id|cause|at|event|nth|copy)"/);
});

it('distinguishes a skewed clock by local time', () => {
  const skewed = { ...scenario, nodes: scenario.nodes.map((n) => ({ ...n, offsetUs: 500 })) };
  const [accurateObservations, skewedObservations] = [scenario, skewed].map((s) =>
    getObservations(runToEnd(s, rpc).trace, 'browser'),
  );
  expect(accurateObservations?.map((observation) => observation.text)).not.toEqual(
    skewedObservations?.map((observation) => observation.text),
  );
});
