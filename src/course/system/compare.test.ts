import { expect, it } from 'vitest';
import { createSystem, runCase } from './cases.fixture';
import { compareTables, type Table } from './compare';
import { changeCall, changeKind, changePart } from './edit';
import type { Fault } from './fault';
import { createCall, createPart, type System } from './system';
import { computeHealthy, computeRow } from './table';

const system = createSystem(
  4,
  [createPart('app', 'App', { type: 'loop' }), createPart('api', 'API', { replicas: 4, failoverMs: 20_000 })],
  [createCall('app', 'api')],
);
const replica = { type: 'replica', part: 'api' } as const;

const createTable = (edited: System, fault: Fault): Table => ({
  system: edited,
  rows: [runCase(edited, fault)],
});

it('says that more requests fail before a failover, although it takes as long', () => {
  const edited = changePart(system, 'api', { replicas: 2 });
  const { better, worse } = compareTables(createTable(system, replica), createTable(edited, replica));
  expect(better).toEqual([]);
  expect(worse[0]?.details).toEqual([
    expect.stringMatching(/^Check out fails in the first 20 s: 2\d % → \d\d %$/),
  ]);
});

it('doesn’t call it worse if failures that never ended now end with the failover', () => {
  const broken = changeCall(changePart(system, 'api', { workMs: 50 }), 'app-api', { timeoutMs: 10 });
  const { better, worse } = compareTables(createTable(broken, replica), createTable(system, replica));
  expect(better).toHaveLength(1);
  expect(worse).toEqual([]);
});

it('never calls a row better because it is no longer simulated', () => {
  const large = changeKind(system, 'buy', { perSecond: 1000 });
  const after = { system: large, rows: [computeRow(large, replica, computeHealthy(large).baseline)] };
  const { better, worse } = compareTables(createTable(system, replica), after);
  expect(better).toEqual([]);
  expect(worse).toHaveLength(1);
});
