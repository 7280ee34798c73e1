import { describe, expect, it } from 'vitest';
import { loadCoursePuzzle, loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { parseTry } from '#/course/puzzles/live';
import type { LivePuzzle } from '#/course/schema/puzzle';
import type { Player } from '#/web/player';
import { createTimedPlayer } from './create-timed-player';
import { LastFrameCache, type SliderStop } from './last-frame-cache';
import { listLiveStops } from './slider-stops';

const heavyPuzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module }) =>
  module && puzzle.kind === 'live' && listLiveStops(puzzle, module, []).length > 0
    ? { id: puzzle.id, puzzle, module }
    : [],
);
const flood = await loadCoursePuzzle<LivePuzzle>('retries', 'flood-the-service');

const readFrame = (player: Player) => ({
  atUs: player.now(),
  hasEnded: player.store.getState().hasEnded,
  view: player.view(),
  result: player.result(false),
  metrics: player.finalMetrics(),
});

it.each(heavyPuzzles)(
  '$id: gives the frame of a new player, wherever preparation stopped',
  ({ puzzle, module }) => {
    const [a, b] = puzzle.scenario.links[0]?.between ?? [];
    const cut = parseTry(puzzle, [`cut ${a} ${b}`]) ?? expect.fail('The cut is invalid.');
    for (const moves of [[], cut]) {
      const stop = listLiveStops(puzzle, module, moves).at(-1) as SliderStop;
      const expected = readFrame(createTimedPlayer(stop.getSetup(), module, Number.POSITIVE_INFINITY));
      for (const maxSteps of [0, 3, Number.POSITIVE_INFINITY]) {
        const cache = new LastFrameCache(module);
        cache.retain([stop]);
        const steps = cache.prepare(false);
        for (let count = 0; count < maxSteps && !steps.next().done; ) count++;
        expect(readFrame(cache.getPlayer(stop))).toEqual(expected);
      }
    }
  },
);

describe('a prepared cache', () => {
  const stops = listLiveStops(flood.puzzle, flood.module, []);
  const [nearest, furthest] = [stops[0], stops.at(-1)] as [SliderStop, SliderStop];
  function prepare(maxEvents?: number) {
    const cache = new LastFrameCache(flood.module, maxEvents);
    const simulatedIds: string[] = [];
    cache.retain(
      stops.map((stop) => ({
        ...stop,
        getSetup() {
          simulatedIds.push(stop.id);
          return stop.getSetup();
        },
      })),
    );
    Array.from(cache.prepare(false));
    return { cache, simulatedIds };
  }

  it('has simulated each stop once, until it was full', () => {
    expect(prepare().simulatedIds).toEqual(stops.map(({ id }) => id));
    expect(prepare(1).simulatedIds).toEqual([nearest.id]);
  });

  it('frees the least likely runs when it is full, and those of unlisted stops', () => {
    const { cache } = prepare(1);
    const [near, far] = [cache.getPlayer(nearest), cache.getPlayer(furthest)];
    cache.retain([furthest, nearest]);
    expect(cache.getPlayer(furthest)).toBe(far);
    expect(cache.getPlayer(nearest) === near).toBe(false);
    cache.retain([]);
    expect(cache.getPlayer(furthest) === far).toBe(false);
  });

  it('replaces a player that was rewound, without moving it', () => {
    const { cache } = prepare();
    const rewound = cache.getPlayer(furthest);
    const lastFrame = readFrame(rewound);
    rewound.seek(1_000);
    Array.from(cache.prepare(false));
    expect(readFrame(cache.getPlayer(furthest))).toEqual(lastFrame);
    expect(rewound.now()).toBe(1_000);
  });

  it('doesn’t show a stop’s healthy run after a fault', () => {
    const { cache } = prepare();
    const node = flood.puzzle.scenario.nodes[0]?.id ?? expect.fail('There is no node.');
    const [crashed] = listLiveStops(flood.puzzle, flood.module, [{ type: 'crash', node }]);
    expect(cache.getPlayer(nearest).userCommands()).toEqual([]);
    expect(cache.getPlayer(crashed as SliderStop).userCommands()[0]?.command).toMatchObject({
      verb: 'crash',
      node,
    });
  });
});
