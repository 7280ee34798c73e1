import { describe, expect, it } from 'vitest';
import { expectTrueResults } from '#/course/results/lesson-results.fixture';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { CLUSTER_SIZES } from '#/engine/scenario/builders/cluster';
import { openLink } from '#/engine/share-links/open';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario, scenarioNames } from '#/protocols/scenarios.fixture';
import { applyNow, inject } from '#/web/figure/stage/edit-faults';
import { createShareLink, nullTicker, Player } from '#/web/player';
import { findClusterScenario, MAX_VALUE_LENGTH, sendRequest } from './cluster-scenario';

const [alice, bob] = [nodeId('alice'), nodeId('bob')];
const cases = ['raft', 'paxos', 'quorum'].flatMap((system) =>
  CLUSTER_SIZES.map((size) => ({ name: `${system}-${size}`, size, isPaxos: system === 'paxos' })),
);

async function createPlayer(name: string): Promise<Player> {
  const scenario = await loadScenario(name);
  return new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: nullTicker });
}

/** Lets two seconds of virtual time pass. */
const wait = (player: Player) => player.seek(player.now() + 2_000_000);

/** Judges the user's commands in a run that has an end, as the CLI does. */
function getFinalResult({ options: { scenario }, module, userCommands }: Player) {
  return getResult(scenario, module, simulateFullRun(scenario, module, {}, userCommands()));
}

it('treats only the sized scenarios as clusters', () => {
  expect(scenarioNames.filter(findClusterScenario).sort()).toEqual(cases.map(({ name }) => name).sort());
});

it('stays paused after Step, through a drop and a request', async () => {
  const player = await createPlayer('paxos-3');
  for (let i = 0; i < 4; i++) player.step();
  const { at } = player.store.getState();
  for (const { from, to, kind, nth, copy } of player.view().messages.slice(0, 1))
    applyNow(player, { verb: 'drop', message: { from, to, kind, nth, copy } });
  sendRequest(player, bob, { f: 'propose', value: 'blue' });
  expect(player.userCommands()).toHaveLength(2);
  expect(player.store.getState()).toMatchObject({ mode: 'paused', at });
});

describe.each(cases)('$name', ({ name, size, isPaxos }) => {
  const update = isPaxos ? 'propose' : 'write';

  it('is valid, and opens with a message in flight', async () => {
    const player = await createPlayer(name);
    expect(validateScenario(player.options.scenario, player.module)).toEqual([]);
    expect(player.view().nodes).toHaveLength(size + 2);
    expect(player.view().messages).not.toEqual([]);
  });

  it('answers later requests, and keeps them in a share link', async () => {
    const player = await createPlayer(name);
    wait(player);
    const endUs = player.now();
    expect(sendRequest(player, bob, { f: update, value: 'blue' })).toBeNull();
    expect(player.store.getState().mode).toBe('playing');
    wait(player);
    sendRequest(player, alice, isPaxos ? { f: update, value: 'green' } : { f: 'read' });
    expect(player.now()).toBeGreaterThan(endUs);
    wait(player);
    expect(player.result().status).toBe('running');
    // Paxos never changes a chosen value.
    expect(player.operations().at(-1)?.observation?.value).toBe(isPaxos ? 'pizza' : 'blue');

    const opened = await openLink(
      createShareLink(player) ?? '',
      { scenarios: { [name]: await loadScenario(name) } },
      loadProtocol,
    );
    if (!opened.ok) throw new Error(opened.reason);
    const { scenario, module, payload } = opened;
    const copy = new Player({
      scenario,
      module,
      steps: payload.steps,
      opening: payload.cursor,
      ticker: nullTicker,
    });
    expect(scenario.name).toBe(name);
    expect(copy.operations()).toEqual(player.operations());
  });

  it('needs exactly a majority of its servers', async () => {
    const getStatus = async (crashCount: number) => {
      const player = await createPlayer(name);
      player.seek(0);
      // The register's clients use S2 and the last server, so these crash last.
      for (const server of [1, 3, 4, 5].slice(0, crashCount))
        player.dispatch({ verb: 'crash', node: nodeId(`S${server}`), disk: 'kept' });
      return getFinalResult(player).status;
    };
    expect(await getStatus((size - 1) / 2)).toBe('ok');
    expect(await getStatus((size + 1) / 2)).toBe('degraded');
  });

  it('gives true results for random requests under random faults', async () => {
    const scenario = await loadScenario(name);
    const createRequest = (seed: number, i: number) => ({
      at: (seed * 37_000 + i * i * 90_000) % 900_000,
      command: {
        verb: 'invoke' as const,
        node: (seed + i) % 2 === 0 ? alice : bob,
        op:
          isPaxos || (seed + i) % 3 > 0
            ? { f: update, value: String(i).padStart(MAX_VALUE_LENGTH, 'v') }
            : { f: 'read' },
      },
    });
    // The shorter limit saves simulating heartbeats, and also covers runs that don't settle.
    return expectTrueResults({ ...scenario, stop: { atUs: 2_500_000 } }, (generator) =>
      Array.from({ length: 20 }, (_, seed) => {
        const { variant, commands } = generator.randomTrial(seed);
        const requests = Array.from({ length: seed % 4 }, (_item, i) => createRequest(seed, i));
        const all = [...commands, ...requests].sort((a, b) => a.at - b.at);
        return { variant, commands: all };
      }),
    );
  });
});

it.each<[string, string[], string]>([
  ['without a fault', [], '“pizza” was chosen. Alice knows it.'],
  ['if the proposer crashes', ['alice'], '“pizza” was chosen. No proposer knows it yet.'],
])('names the chosen Paxos value %s', async (_, crashed, text) => {
  const player = await createPlayer('paxos-3');
  player.seek(260_000);
  for (const node of crashed) player.dispatch({ verb: 'crash', node: nodeId(node), disk: 'kept' });
  expect(getFinalResult(player).text).toBe(text);
});

it('starts a new ballot for each Paxos proposal, which adopts the chosen value', async () => {
  const player = await createPlayer('paxos-3');
  wait(player);
  sendRequest(player, alice, { f: 'propose', value: 'blue' });
  expect(player.view().messages.map(({ kind }) => kind)).toEqual(['prepare', 'prepare', 'prepare']);
  wait(player);
  expect(player.operations().at(-1)?.observation?.value).toBe('pizza');
});

it('crashes the second Raft leader now, and keeps what it wrote', async () => {
  const player = await createPlayer('raft-5');
  const crash = (node: string) => {
    inject(player, { verb: 'crash', node: nodeId(node), disk: 'kept' });
    wait(player);
  };
  player.seek(8_000_000);
  crash('S1');
  expect(player.result().text).toMatch(/^S4 leads term 2\./);
  sendRequest(player, bob, { f: 'write', value: 'blue' });
  wait(player);
  const crashAt = player.now();
  crash('S4');
  expect(player.userCommands().at(-1)?.at).toBe(crashAt);
  sendRequest(player, alice, { f: 'read' });
  wait(player);
  expect(player.result().text).toMatch(/^S\d leads term 3\. Alice reads “blue”\.$/);
});
