import { expect, it } from 'vitest';
import data from '#/catalogue/time/scenarios/ntp';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const module = await loadProtocol('ntp');
const scenario = schema.parse(data) as Scenario;

it('names the clock with the largest error, if any', () => {
  const getSummary = (discipline: string, offsetUs: number) => {
    const nodes = scenario.nodes.map((node) => ({
      ...node,
      offsetUs: node.id === 'B' ? offsetUs : 0,
      driftPpm: 0,
    }));
    const run = { ...scenario, nodes, knobs: [], params: { discipline }, stop: { atUs: 10_000 } };
    return getResult(run, module, runToEnd(run, module))?.text;
  };
  expect(getSummary('off', -120_000)).toBe('B’s clock is the furthest off: 120 ms slow.');
  expect(getSummary('off', 80_000)).toBe('B’s clock is the furthest off: 80 ms fast.');
  expect(getSummary('off', 0)).toBe('Every clock is right to within 1 ms.');
});
