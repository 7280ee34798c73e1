import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { applyEdits } from './attempts.fixture';
import { createScenario, getFaultFreeRun, getWorkload } from './exercise-run';
import { host } from './exercises.fixture';
import { judgeTrial } from './judge-trial';
import { loadProgram } from './program';
import { getReference, getStage, RAFT_BUGS } from './raft-bugs.fixture';

async function judgeWithoutFaults(stage: number, source: string) {
  const { exercise } = getStage(stage);
  const calls = getWorkload(exercise, getFaultFreeRun(exercise).calls);
  return judgeTrial(await loadProgram(host, exercise, source), { seed: null, faults: [], calls }).violation;
}

it('can plant every bug in each of its stages', () => {
  for (const { stages, edits, getBase } of RAFT_BUGS)
    for (const stage of stages) expect(applyEdits(getBase(stage), edits)).not.toBe(getBase(stage));
  expect(() => applyEdits('a a', [['a', 'b']])).toThrow('occurs 2 times');
  expect(() => applyEdits('a', [['b', 'c']])).toThrow('occurs 0 times');
});

it.each([1, 2, 3, 4, 5])('accepts the last reference in stage %i without faults', async (stage) => {
  expect(await judgeWithoutFaults(stage, getReference(5))).toBeNull();
});

it('shows a run of stage 1 as correct, although it has no calls', async () => {
  const { exercise } = getStage(1);
  const { module } = await loadProgram(host, exercise, getReference(1));
  const scenario = createScenario(exercise, getFaultFreeRun(exercise));
  expect(getResult(scenario, module, simulateFullRun(scenario, module)).status).toBe('ok');
});

it.each([2, 3, 4, 5])(
  'shows lost entries first in stage %i, if a follower always truncates its log',
  async (stage) => {
    const { exercise } = getStage(stage);
    const calls = getWorkload(exercise, getFaultFreeRun(exercise).calls);
    const { edits = [], getBase } =
      RAFT_BUGS.find(({ name }) => name === 'truncates the log on a stale append') ?? {};
    const program = await loadProgram(host, exercise, applyEdits(getBase?.(stage) ?? '', edits));
    const [violation] = exercise.schedules
      .slice(0, 3)
      .flatMap(({ faults }) => judgeTrial(program, { seed: null, faults, calls }).violation ?? []);
    // Stage 5 reads without the log, so a read misses the entry before another one replaces it.
    expect(violation?.sentence).toMatch(stage < 5 ? /^At index/ : /had finished before it began/);
  },
);

describe('a client', () => {
  it.each([
    ['an answer of the wrong shape', "() => 'done'", 'handler returned "done". Return { ok: true, value }'],
    ['an answer sent as a message', "(_, from) => node.send(from, 'done')", "A client can’t handle 'done'"],
    ['a write that was never applied', '() => ({ ok: true })', 'before any server had reported it'],
  ])('reports %s', async (_, handler, sentence) => {
    const violation = await judgeWithoutFaults(2, `node.on('request', ${handler});`);
    expect(violation?.sentence).toContain(sentence);
  });

  it('finds the leader although every refusal names the server itself', async () => {
    const source = applyEdits(getReference(2), [['{ ok: false, leader }', '{ ok: false, leader: node.id }']]);
    expect(await judgeWithoutFaults(2, source)).toBeNull();
  });
});
