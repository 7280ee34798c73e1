import { expect } from 'vitest';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { Command, NodeId } from '#/engine/sim';
import type { Exercise } from '../exercise';
import { createScenario, getFaultFreeRun } from '../exercise-run';
import { getExercise, host } from '../exercises.fixture';
import { loadProgram } from '../program';
import { debugRun } from './debug-run';
import type { DebugStep } from './debug-trace';

export const [a, b] = ['a', 'b'] as [NodeId, NodeId];

const EXERCISE: Exercise = {
  ...getExercise('idempotency-keys').exercise,
  nodes: [
    { id: a, label: 'A', icon: 'server' },
    { id: b, label: 'B', icon: 'server' },
    {
      id: 'lab',
      label: 'Lab',
      icon: 'server',
      service: { echo: { description: '', handle: (body) => body } },
    },
  ],
  links: [
    [a, b],
    [a, 'lab'],
  ],
  calls: [[100, a, 'go']],
  outputs: {
    book: { nodes: [a, b], label: 'Book', writer: { method: 'add', shape: 'string', description: '' } },
  },
  hasTransactions: true,
  safety: {
    Once: {
      description: '',
      findViolation: (run) => (run.getOutputs('book').length > 1 ? 'It was added twice.' : null),
    },
  },
  liveness: {},
};

/** Also checks that the steps describe the run that the page plays. */
export async function debug(
  source: string,
  faults: readonly [atMs: number, Command][] = [],
  endUs = 3_000_000,
) {
  const program = await loadProgram(host, EXERCISE, source);
  const run = { ...getFaultFreeRun(EXERCISE), endUs };
  const timed = faults.map(([atMs, command]) => ({ at: atMs * 1000, command }));
  const played = simulateFullRun(createScenario(EXERCISE, run), program.module, {}, timed, 100_000);
  const scheduled = (played.commands ?? []).map(({ event, at, command }) => ({
    index: event - 1,
    at,
    command,
  }));
  const trace = await debugRun(program, run, scheduled);
  const { steps, messages, isTruncated } = trace;
  const remote = steps.filter(
    ({ type, message = -1 }) => type === 'receive' && messages[message]?.from !== messages[message]?.to,
  );
  const delivered = played.trace?.filter(({ type }) => type === 'delivered') ?? [];
  if (!isTruncated)
    expect(remote.map(({ event, at }) => [event, at])).toEqual(delivered.map(({ event, at }) => [event, at]));
  const texts = steps.filter(({ at }) => at > 0).map(({ text, lines }) => `${text} @${lines}`);
  return { ...trace, texts, played, module: program.module };
}

export const getValues = ({ variables = {} }: DebugStep) =>
  Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, value?.summary ?? null]));
