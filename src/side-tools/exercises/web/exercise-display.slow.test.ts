import { describe, expect, it } from 'vitest';
import { nullTicker, Player } from '#/web/player';
import { createScenario } from '../model/exercise-run';
import { getExercise, host, runTest } from '../model/exercises.fixture';
import { loadProgram } from '../model/program';

/** Returns a player of the run in which an exercise's starter fails. */
async function playFailure(slug: string): Promise<Player> {
  const { exercise, starter } = getExercise(slug);
  const program = await loadProgram(host, exercise, starter.source);
  const result = runTest(program);
  if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
  const scenario = createScenario(exercise, result.run);
  return new Player({ scenario, module: program.module, steps: result.run.steps, ticker: nullTicker });
}

function listWrongRows(player: Player, atUs: number): string[] {
  player.recording.advance(atUs);
  player.seek(atUs);
  return player.scene
    .draw(player.sceneRun('wide'))
    .flatMap((mark) =>
      mark.type === 'text' && (mark.tone as string) === 'wrong' ? `${mark.node}: ${mark.alt}` : [],
    );
}

describe('the lines of a node', () => {
  it.each([
    ['idempotency-keys', ['bank: charged $10']],
    ['linearizability', [expect.stringMatching(/: read → /)]],
    ['outbox', [expect.stringMatching(/^shop: /)]],
    ['sagas', [expect.stringMatching(/^(airline|hotel): \w+ booked$/)]],
  ])('mark what breaks the property in %s, once it is broken', async (slug, expected) => {
    const player = await playFailure(slug);
    expect(listWrongRows(player, 110_000)).toEqual([]);
    expect(listWrongRows(player, player.scenario.stop.atUs)).toEqual(expected);
  });
});
