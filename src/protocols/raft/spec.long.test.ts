import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { findPlaybackEnd } from '#/engine/runs/run-end';
import { adapt } from '#/engine/scenario/builders';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { crashAt, describeRun, getCounterexampleResult, restartAt, wipeAt } from '../spec-results.fixture';
import { mutants } from './mutants';
import fiveServers from './scenarios/raft-log';

const module = await loadProtocol('raft');
const scenario = schema.parse(
  adapt(fiveServers, { name: 'five', knobs: { cut: { default: 0 }, down: { default: 0 } } }),
);
const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];

it.each<[string, TimedCommand[], string]>([
  ['no fault', [], 'ok: Alice’s “pizza” is committed, and Bob read it.'],
  ['a crashed follower', crashAt(0, 'S2'), 'ok: Alice’s “pizza” is committed, and Bob read it.'],
  [
    'a restart of every server',
    [...crashAt(500, ...servers), ...restartAt(500, ...servers)],
    'ok: Alice’s “pizza”',
  ],
  [
    'a crash of the server that Bob asks',
    crashAt(0, 'S3'),
    'ok: Alice’s “pizza” is committed, and Bob read it.',
  ],
  ['a crashed writer', crashAt(415, 'alice'), 'Alice crashed'],
  ['a crashed reader', crashAt(0, 'bob'), 'ok: '],
  [
    'a crash of every server',
    crashAt(0, ...servers),
    'degraded: No leader was elected in time to answer a request.',
  ],
  [
    'lost disks after the write',
    wipeAt(792, ...servers),
    'violated: Acknowledged “pizza” is lost. Term 1 had two leaders.',
  ],
  [
    'lost disks after the read',
    wipeAt(2490, ...servers).filter(({ command }) => command.verb === 'crash'),
    'violated: “pizza” was acknowledged, and is now lost.',
  ],
  ['lost disks before the write', wipeAt(250, ...servers), 'violated: Term 1 had two leaders: S1 and S'],
])('describes a run with %s', (_name, commands, expected) => {
  expect(describeRun(scenario, module, {}, commands)).toContain(expected);
});

it.each([
  [servers, 'No server is up.'],
  [servers.slice(1), 'Only one of five servers is up. That is no majority.'],
])('describes progress with %s down', (nodes, expected) => {
  const run = simulateFullRun(scenario, module, {}, crashAt(0, ...nodes));
  expect(getResult(scenario, module, run, false).text).toBe(expected);
});

it('settles as soon as Bob has read, although heartbeats go on', () => {
  const run = simulateFullRun(scenario, module, {}, [], 10_000);
  expect(getResult(scenario, module, run).isSettled).toBe(true);
  expect(findPlaybackEnd({ ...run, trace: run.trace ?? [] }, module, true)).toBe(1_160_000);
});

it.each(Object.entries(mutants).filter(([, { breaks }]) => breaks !== 'a leader serves'))(
  'says what the mutant %s broke',
  async (mutant, { breaks }) => {
    const { status, text, properties } = await getCounterexampleResult(module, mutant, scenario);
    expect(status).toBe('violated');
    expect(properties).toContainEqual({
      property: breaks,
      kind: 'safety',
      verdict: 'violated',
      harm: 'wrong',
    });
    expect(text).toMatch(
      /two leaders|without .*committed|Two different entries|not linearizable|acknowledged/,
    );
  },
);
