import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getNodeLinks } from '#/engine/scenario/faults';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

it('says, while the run goes on, why a read lacks a write that is done', async () => {
  const [scenario, module] = [await loadScenario('raft-7'), await loadProtocol('raft')];
  const servers = scenario.nodes.filter(({ role }) => role === 'server').map(({ id }) => id);
  const [minority, majority] = [servers.slice(0, 3), servers.slice(3)];
  const links = [...minority, nodeId('alice')].flatMap((a) =>
    majority.flatMap((b) => getNodeLinks(scenario, a, b)),
  );
  const run = simulateFullRun(scenario, module, {}, [
    { at: 405_000, command: { verb: 'cut', links } },
    { at: 1_300_000, command: { verb: 'heal', links } },
  ]);
  const { text, why } = getResult(scenario, module, run, false);
  expect(text).toContain('Bob reads 0');
  expect(why).toBe('Alice’s first entry was discarded, and the retry finished after Bob’s read.');
});
