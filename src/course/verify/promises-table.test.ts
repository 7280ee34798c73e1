import { expect, it } from 'vitest';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import type { Challenge } from '../schema/challenge';
import { cellsFilled, proveChallenge } from './challenge';
import { Lab } from './lab';

const module = await loadProtocol('chat');
const calls = [
  { at: 10_000, node: 'Ann', op: { f: 'append', value: 'Hello.' } },
  { at: 20_000, node: 'Bob', op: { f: 'get' } },
];
const scenario = schema.parse({
  ...{ name: 'hello', title: 'Hello', summary: 'Two people.', protocol: 'chat', seed: 1 },
  nodes: ['Ann', 'Bob'].map((id) => ({ id, role: 'screen', x: 50, y: 50 })),
  links: [{ between: ['Ann', 'Bob'], rules: { latency: { profile: 'constant', us: 30_000 } } }],
  params: { order: 'one copy' },
  ...{ workload: calls, stop: { atUs: 200_000 }, faults: [], knobs: [], actions: [], kinds: {}, moments: {} },
  explore: { maxLost: 0, maxDuplicated: 0, maxCrashes: 0, depth: 20, states: 1000 },
}) as Scenario;

const table = {
  outcomes: 'all reachable' as const,
  rows: ['One copy', 'Many'],
  columns: ['old'],
  by: { param: 'order', values: ['one copy', 'as it arrives'], breaks: ['nobody sees an old chat'] },
  impossible: { 'One copy, old': 'There is one copy.' },
};
const many = { params: { order: 'as it arrives' } };
const proved = (target: object) =>
  proveChallenge(new Lab(scenario, module), {
    ...{ id: 'x', title: 'X', goal: 'X.', hints: ['a', 'b', 'c'], target, solution: [many] },
    decoys: [{ variant: {}, why: 'One copy.' }],
  } as Challenge);

it('fills the cell of each promise that a run breaks, in the row of its setting', () => {
  const lab = new Lab(scenario, module);
  expect(cellsFilled(table, lab.run(many), scenario, module)).toEqual(['Many, old']);
  expect(cellsFilled(table, lab.run(), scenario, module)).toEqual([]);
});

it('explores every row by itself', () => {
  expect(proved(table)).toMatchObject({ verdict: 'held', detail: expect.stringMatching(/1 of 2 cells/) });
  expect(proved({ ...table, impossible: {} }).detail).toMatch(/No schedule reaches "One copy, old"/);
  expect(proved({ ...table, impossible: { ...table.impossible, 'Many, old': 'x' } }).detail).toMatch(
    /impossible, and reached: "Many, old"/,
  );
});
