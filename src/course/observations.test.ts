import { expect, it } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { getObservations } from './observations';
import { receiptLost, smallLesson } from './small-lesson.fixture';

const rpc = await loadProtocol('rpc');
const scenario = schema.parse(smallLesson.scenario);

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
