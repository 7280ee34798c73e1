import { expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { TaskGoal } from '#/course/schema/lesson';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';
import { watchTasks } from './use-done-tasks';

async function watch(slug: string, goals: readonly TaskGoal[], variant = {}) {
  const scenario = getLessonScenario(slug);
  const player = new Player({
    scenario,
    module: await loadProtocol(scenario.protocol),
    variant,
    ticker: nullTicker,
  });
  const done: number[] = [];
  watchTasks(player, goals, (task) => done.push(task));
  return { player, done, finish: () => player.seek(player.timeScale().end) };
}

it('ticks a task only when a try that meets its goal has ended', async () => {
  const { player, done, finish } = await watch('neither', [
    {},
    { knobs: { retries: [2, 3] } },
    { commands: [{ verb: 'crash', nodes: ['payment'] }] },
  ]);
  player.setKnobs({ retries: 1 });
  player.dispatch({ verb: 'crash', node: 'browser', disk: 'kept' } as never);
  finish();
  player.setKnobs({ retries: 2 });
  expect(done).toEqual([]);
  finish();
  expect(done).toEqual([1]);
});

it('ticks the tasks of a steady run in order, each with its own commands', async () => {
  const crash = { commands: [{ verb: 'crash' }] };
  const { player, done } = await watch('cascading', [crash, crash], { isSteady: true });
  player.dispatch({ verb: 'crash', node: 'web', disk: 'kept' } as never);
  player.seek(player.now() + 100_000);
  expect(done).toEqual([0]);
  player.dispatch({ verb: 'crash', node: 'stock', disk: 'kept' } as never);
  expect(done).toEqual([0, 1]);
});
