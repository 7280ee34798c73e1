import { describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import { getFaultCommands } from '#/engine/scenario/faults';
import { simulateFullRun } from '#/engine/scenario/full-run';
import { openLink } from '#/engine/scenario/link/open';
import { collapseRepairs, continueAfterRepair, getRepairCommands } from '#/engine/scenario/repair';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { nullTicker } from './frame-loop';
import { Player } from './player';
import { createShareLink } from './share-link';

function seekToEnd(player: Player): void {
  do player.seek(player.timeScale().end);
  while (!player.store.getState().hasEnded);
}

/** Plays a run to its end, with its first node crashed and its last one cut off. */
async function playWithFaults(scenario: Scenario) {
  const module = await loadProtocol(scenario.protocol);
  const player = new Player({ scenario, module, ticker: nullTicker });
  const ids = scenario.nodes.map(({ id }) => id);
  const faults = [
    ...ids.slice(0, 1).flatMap((id) => getFaultCommands(scenario, id, 'crash')),
    ...ids.slice(-1).flatMap((id) => getFaultCommands(scenario, id, 'partition')),
  ];
  player.playFaults(faults);
  expect(player.canRepair()).toBe(false);
  seekToEnd(player);
  return { module, player, faults };
}

describe('Repair everything', () => {
  it.each(['outbox', 'pacelc', 'split-brain', 'paxos', 'sagas', 'timeouts'])(
    'plays the continuation that was judged in %s',
    async (slug) => {
      const scenario = getLessonScenario(slug);
      const { module, player, faults } = await playWithFaults(scenario);
      const { view, history, checkpoint } = simulateFullRun(scenario, module, {}, faults);
      if (!checkpoint) expect.fail('A full run has a checkpoint.');
      const commands = getRepairCommands(scenario, view, history);
      const judged = continueAfterRepair(scenario, module, checkpoint, history, commands);

      player.repair();
      expect(player.repairedAt()).toBe(view.at);
      seekToEnd(player);
      expect(player.history()).toEqual(judged.history);
      expect(player.canRepair()).toBe(false);
      expect(collapseRepairs(player.userCommands(), scenario).map(({ command }) => command.verb)).toEqual([
        ...faults.map(({ command }) => command.verb),
        'repair',
      ]);
    },
  );

  it('is one step for undo and redo, and replays from a link', async () => {
    const scenario = getLessonScenario('outbox');
    const { player } = await playWithFaults(scenario);
    const getState = () => [player.now(), player.userCommands(), player.result(), player.canRepair()];
    const before = structuredClone(getState());
    player.repair();
    seekToEnd(player);
    const after = structuredClone(getState());
    const opened = await openLink(
      createShareLink(player) ?? '',
      { scenarios: { [scenario.name]: scenario } },
      loadProtocol,
    );
    expect(opened).toMatchObject({
      ok: true,
      isFullyReplayed: true,
      payload: { steps: player.userCommands() },
    });
    player.undo();
    expect(getState()).toEqual(before);
    player.redo();
    expect(getState()).toEqual(after);
  });

  it('leaves a fault that is added at the same instant as an undo step of its own', async () => {
    const { player, faults } = await playWithFaults(getLessonScenario('outbox'));
    player.repair();
    for (const { command } of faults.slice(0, 1)) expect(player.dispatch(command)).toBeNull();
    player.undo();
    expect(player.repairedAt()).not.toBeNull();
  });

  it('takes a failure slider out of force until the next change of a setting', async () => {
    const scenario = getLessonScenario('network-is-reliable');
    const knob = scenario.knobs.find(({ bind }) => 'rule' in bind && bind.rule === 'loss');
    if (!knob) expect.fail('The lesson has a slider for loss.');
    const player = new Player({
      scenario,
      module: await loadProtocol(scenario.protocol),
      ticker: nullTicker,
    });
    player.setKnobs({ [knob.id]: 50 });
    seekToEnd(player);
    player.repair();
    expect([player.getKnob(knob.id), player.isResetByRepair(knob)]).toEqual([50, true]);
    player.setKnobs({ [knob.id]: 60 });
    seekToEnd(player);
    expect([player.isResetByRepair(knob), player.userCommands(), player.canRepair()]).toEqual([
      false,
      [],
      true,
    ]);
  });

  it('counts as an effect of a switch that matters only after the repair', async () => {
    const scenario = getLessonScenario('outbox');
    const player = new Player({
      scenario,
      module: await loadProtocol(scenario.protocol),
      ticker: nullTicker,
    });
    player.setKnobs({ notification: 'outbox' });
    player.playFaults(getFaultCommands(scenario, nodeId('shop'), 'crash'));
    seekToEnd(player);
    expect(player.result().isAfterRepair).toBe(true);
    player.setKnobs({ deduplicates: true });
    expect([player.result().status, player.store.getState().noEffect]).toEqual(['degraded', false]);
  });

  it('is not offered in a run of fixed length', async () => {
    const { player } = await playWithFaults({ ...getLessonScenario('outbox'), runLength: 'fixed' });
    expect(player.canRepair()).toBe(false);
  });

  it('applies at the cursor of an endless run', async () => {
    const scenario = await loadScenario('raft-3');
    const player = new Player({
      scenario,
      module: await loadProtocol(scenario.protocol),
      ticker: nullTicker,
    });
    player.seek(1_000_000);
    expect(player.canRepair()).toBe(false);
    for (const { id } of scenario.nodes.slice(0, 2))
      player.dispatch({ verb: 'crash', node: id, disk: 'kept' });
    player.seek(1_500_000);
    player.repair();
    expect([player.repairedAt(), player.result().nodesDown, player.store.getState().mode]).toEqual([
      1_500_000,
      [],
      'playing',
    ]);
  });
});
