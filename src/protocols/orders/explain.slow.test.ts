/** Checks the fault that a reason blames against the messages of the raw trace, under pairs of faults. */

import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getResult } from '#/engine/results/result';
import { type FinishedRun, runToEnd } from '#/engine/runs/finished-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, getEndCommand } from '#/engine/sim';
import { draw, Purpose, scaleToRange } from '#/engine/sim/rng';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

const RUNS = 100;
const BLAME =
  /^No answer came in time: (?:the link )?(?<names>.+) (?:is|was) (?<fault>cut off|cut|down|slow)\.$/;

/** Returns two faults that begin while orders are on their way, of which some are repaired. */
function drawFaults(scenario: Scenario, activeUs: number, seed: number): TimedCommand[] {
  const faults = [
    ...scenario.nodes.map(({ id }): Command => ({ verb: 'crash', node: id, disk: 'kept' })),
    ...scenario.links.flatMap(({ between: [a, b] }): Command[] => {
      const links = [
        { from: a, to: b },
        { from: b, to: a },
      ];
      return [
        { verb: 'cut', links },
        { verb: 'rule', links, rules: { delayUs: Math.round(activeUs / 2) } },
      ];
    }),
  ];
  return range(2)
    .flatMap((i) => {
      const pick = (turn: number, count: number) => scaleToRange(draw(seed, Purpose.choose, i, turn), count);
      const command = faults[pick(0, faults.length)] as Command;
      const at = pick(1, activeUs);
      const repair = { at: at + 1 + pick(2, activeUs), command: getEndCommand(command) as Command };
      return pick(3, 2) === 0 ? [{ at, command }] : [{ at, command }, repair];
    })
    .sort((a, b) => a.at - b.at);
}

/** Whether the fault has stopped a message, or a crash has made the kitchen throw an order away. */
function hasHitMessage({ trace }: FinishedRun, nodes: readonly string[], fault: string): boolean {
  const drops = trace.filter((entry) => entry.type === 'dropped');
  if (fault === 'down')
    return (
      drops.some(({ reason, to }) => reason === 'receiver down' && nodes.includes(to)) ||
      trace.some(
        (entry) =>
          entry.type === 'note' && nodes.includes(entry.node ?? '') && entry.text.includes('no session key'),
      )
    );
  return drops.some(
    ({ reason, from, to }) => reason === 'cut' && nodes.every((node) => node === from || node === to),
  );
}

test.each([
  ['network-is-reliable', { lost: 0 }],
  ['network-is-secure', { attack: 'none' }],
  ['topology-does-not-change', { 'grace-period': 15 }],
  ['one-administrator', { 'dual-read': 8 }],
  ['network-is-homogeneous', {}],
] as const)('%s blames a cut or a crash only if it has stopped a message', async (name, knobs) => {
  const scenario = await loadScenario(name);
  const module = await loadProtocol(scenario.protocol);
  const activeUs = runToEnd(scenario, module, { knobs }).history.at(-1)?.at ?? 0;
  const blames = range(RUNS).flatMap((seed) => {
    const commands = drawFaults(scenario, activeUs, seed);
    const run = runToEnd(scenario, module, { knobs }, commands);
    const { why } = getResult(scenario, module, run);
    const { names, fault } = BLAME.exec(why ?? '')?.groups ?? {};
    if (!names || !fault || fault === 'slow') return [];
    const nodes = scenario.nodes.filter(({ id, label }) => names.split('–').includes(label ?? id));
    const ids = nodes.map(({ id }) => id);
    return { seed, why, isTrue: ids.length > 0 && hasHitMessage(run, ids, fault) };
  });
  expect(blames.length).toBeGreaterThan(RUNS / 20);
  expect(blames.filter(({ isTrue }) => !isTrue)).toEqual([]);
});
