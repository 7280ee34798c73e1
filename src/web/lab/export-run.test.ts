import { expect, test } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { nullTicker, Player } from '#/web/player';
import { exportRun } from './export-run';

async function createPlayer(name: 'register' | 'call', at: number): Promise<Player> {
  const scenario = await loadScenario(name);
  const player = new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: nullTicker });
  player.seek(at);
  return player;
}

test('exports the whole history as JSON, wherever the playhead is', async () => {
  const player = await createPlayer('register', 1_000_000);
  const file = exportRun(player, 'history');
  expect(file?.name).toBe('register-history.json');
  expect(JSON.parse(file?.text ?? '').ops).toHaveLength(player.finishedRun().operations.length);
  player.seek(0);
  expect(exportRun(player, 'history')).toEqual(file);
});

test('exports a Mermaid diagram with a participant for each node', async () => {
  const player = await createPlayer('call', 2_000_000);
  const text = exportRun(player, 'mermaid')?.text ?? '';
  expect(text).toMatch(/^sequenceDiagram\n/);
  expect(text.match(/participant/g)).toHaveLength(player.scenario.nodes.length);
});

test('returns null for the history of a protocol without a shared object', async () => {
  expect(exportRun(await createPlayer('call', 2_000_000), 'history')).toBeNull();
});
