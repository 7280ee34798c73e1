/** What a figure says about sameness agrees with its result sentences, in every lesson. */

import { expect, it } from 'vitest';
import type { LessonData } from '#/course/schema/lesson';
import { Player, stillness, Twin } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { scenario as schema, type Variant } from '#/scenario/schema/scenario';
import type { NodeId } from '#/sim';

const scenarios = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });
const stories = import.meta.glob<Pick<LessonData, 'twins'>>('/lessons/*/lesson.ts', { eager: true });

async function playerOf(folder: string, variant: Variant): Promise<Player> {
  const scenario = schema.parse(scenarios[`/lessons/${folder}/scenario.ts`]?.default);
  return new Player({ scenario, module: await loadProtocol(scenario.protocol), variant, ticker: stillness });
}

const pairs = Object.entries(stories).flatMap(([path, { twins = {} }]) =>
  Object.values(twins).map((pair) => [path.split('/')[2] as string, pair] as const),
);

it.each(pairs)(
  'in %s, two runs that are “the same until” have the same result until then',
  async (folder, pair) => {
    const twin = new Twin(await playerOf(folder, pair.left), await playerOf(folder, pair.right));
    twin.seek(twin.shared.film().end);
    const until = twin.sameUntil() ?? 0;
    for (let at = until - 1; at > 0; at -= Math.ceil(until / 10)) {
      twin.seek(at);
      expect(twin.left.result(false)?.says, `at ${at} µs`).toBe(twin.right.result(false)?.says);
    }
  },
);

it('a setting that changes only the bill has changed something', async () => {
  const player = await playerOf('08-transport-is-free', {});
  const { id } = player.scenario.knobs.find(({ label }) => label === 'Answer') ?? { id: '' };
  expect(player.set({ [id]: 2 })).toBeNull();
  expect(player.store.getState().unchanged).toBe(false);
  player.set({ [id]: 2 });
  expect(player.store.getState().unchanged).toBe(true);
  expect(player.act({ verb: 'crash', node: player.view().nodes[0]?.id as NodeId, disk: 'kept' })).toBeNull();
  expect(player.store.getState().unchanged, 'after a fault, it may matter').toBe(false);
});
