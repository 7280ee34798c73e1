import { describe, expect, it } from 'vitest';
import { IncrementalRun, simulateFullRun } from '#/engine/scenario/full-run';
import { getResult } from '#/engine/scenario/result';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import type { Entry, Step } from '#/engine/sim';
import { loadScenario } from '#/protocols/scenarios.fixture';
import type { Player } from '#/web/player';
import { playFreely } from './free-play.fixture';

describe('free play in the lab', () => {
  it.each([
    { name: 'raft-5', minutes: 10, seed: 1, losesDisks: false },
    { name: 'raft-3', minutes: 10, seed: 2, losesDisks: true },
    { name: 'paxos-7', minutes: 20, seed: 3, losesDisks: false },
    { name: 'paxos-3', minutes: 5, seed: 4, losesDisks: true },
    { name: 'quorum-7', minutes: 20, seed: 5, losesDisks: false },
  ])(
    '$name keeps its past, its verdict and a bounded memory for $minutes minutes',
    async ({ name, ...options }) => {
      const scenario = await loadScenario(name);
      const steps = new Map<number, Step>();
      const statuses = new Map<number, string>();
      const onAction = (player: Player) => {
        const [branch, ...forks] = player.branches;
        if (!branch) throw new Error('There is no branch.');
        expect(forks).toEqual([]);
        for (const step of branch.steps) steps.set(step.index, step);
        statuses.set(player.view().index, player.result().status);
        expect(branch.trace.length).toBeLessThan(6_000);
        expect(branch.checkpoints.length).toBeLessThan(10);
        expect(branch.history.length).toBeLessThan(2_000);
        expect(branch.pinnedEntries.length).toBeLessThan(500);
      };
      const { player, watched } = await playFreely(scenario, { ...options, onAction });
      if (!options.losesDisks) expect(player.store.getState().earliestIndex).toBeGreaterThan(0);

      // A run that forgets nothing must have the same trace, and find a violation from the same moment on.
      const unlimited = { ...scenario, stop: { atUs: Math.ceil(player.now()) } };
      const reference = new IncrementalRun(unlimited, player.module, {}, [...steps.values()], 1_000_000);
      let wasViolated = false;
      for (const [index, status] of statuses) {
        reference.advance(index - reference.events);
        wasViolated ||= getResult(scenario, player.module, reference.result(), false).status === 'violated';
        expect(status, `at event ${index}`).toBe(wasViolated ? 'violated' : 'running');
      }
      if (!options.losesDisks) expect(wasViolated).toBe(false);
      reference.advance(player.view().index - reference.events);
      expect(reference.result().trace).toEqual(watched);
    },
  );
});

const lessons = import.meta.glob('/lessons/*/scenario.ts', { import: 'default' });

describe('free play in a lesson', () => {
  it.each(['neither', 'cap', 'raft', 'outbox', 'sagas'])('%s keeps its past', async (slug) => {
    const scenario = schema.parse(await lessons[`/lessons/${slug}/scenario.ts`]?.());
    const { player, watched } = await playFreely(scenario, { seed: 7, minutes: 2, losesDisks: true });
    expect(player.userCommands().length).toBeGreaterThan(10);
    const { trace } = simulateFullRun(scenario, player.module, {}, player.userCommands(), 1_000_000);
    expect((trace as Entry[]).slice(0, watched.length)).toEqual(watched);
  });
});
