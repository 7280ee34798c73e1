import { expect, it } from 'vitest';
import { computeFailureTable } from '#/engine/analysis/failure-table';
import { loadProtocol } from '#/protocols/load-protocol';
import { getLessonScenario } from './lesson-results.fixture';

const scenario = getLessonScenario('failover');
const module = await loadProtocol(scenario.protocol);
const getCells = (wait: number) => computeFailureTable(scenario, module, { knobs: { wait } }).cells;

it('marks the red cells that only repeat the run without a fault as unchanged', () => {
  const red = getCells(0).filter(({ result }) => result.status === 'violated');
  expect(red).toHaveLength(13);
  expect(red.filter(({ isUnchanged }) => !isUnchanged).map(({ node, fault }) => `${node} ${fault}`)).toEqual([
    'shop delay',
    'A delay',
    'B crash',
    'B restart',
    'B partition',
    'B delay',
  ]);
});

it('is only degraded while orders wait for a replica that is down', () => {
  const withoutA = getCells(2).filter(({ node, fault }) => node !== 'A' || fault !== 'restart');
  expect(new Set(withoutA.map(({ result }) => result.status))).toEqual(new Set(['degraded']));
});
