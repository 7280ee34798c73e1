import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario } from '#/scenario/schema/scenario';
import type { Entry } from '#/sim';
import { filmOf, linear } from './film';
import { Player, stillness } from './index';

/** Messages as pairs of the moments at which they leave and arrive, in microseconds. */
const traceOf = (flights: readonly (readonly [number, number])[]): Entry[] =>
  flights.flatMap(([from, to], i) => {
    const name = { from: 'a', to: 'b', kind: 'm', nth: i + 1, copy: 0, body: null };
    return [
      { ...name, type: 'sent', at: from },
      { ...name, type: 'delivered', at: to },
    ];
  }) as unknown as Entry[];
const film = (flights: readonly (readonly [number, number])[], end: number, folds = true) =>
  filmOf({ traces: [traceOf(flights)], end, folds, isRoutine: () => false });

describe('the film of a run', () => {
  it('shows a short run whole, in some seconds, each message long enough', () => {
    const made = film([[10_000, 60_000]], 210_000);
    expect(made.pieces).toHaveLength(1);
    expect(made.lengthMs).toBe(5_000);
    expect(made.msAt(60_000) - made.msAt(10_000)).toBeGreaterThan(600);
  });

  it('folds time in which nothing happens, and never a message', () => {
    const flights = [
      [10_000, 20_000],
      [800_000, 810_000],
    ] as const;
    const made = film(flights, 900_000);
    expect(made.pieces.some(({ folded }) => folded)).toBe(true);
    expect(made.lengthMs).toBeLessThanOrEqual(15_000);
    for (const [from, to] of flights) {
      expect(made.msAt(to) - made.msAt(from)).toBeGreaterThanOrEqual(600);
      expect(made.pieces.find((piece) => piece.from < to && piece.to > from)?.folded).toBe(false);
    }
    expect(film(flights, 900_000, false).pieces).toHaveLength(1);
  });

  it('is long enough also where most of it is folded', () => {
    const made = film(
      [
        [0, 10_000],
        [400_000, 410_000],
        [800_000, 810_000],
      ],
      810_000,
    );
    expect(made.pieces.filter(({ folded }) => folded)).toHaveLength(2);
    expect(made.lengthMs).toBeCloseTo(5_000, 6);
  });

  it('finds a moment again from the time it is shown at', () => {
    const made = film(
      [
        [10_000, 20_000],
        [800_000, 810_000],
      ],
      900_000,
    );
    for (const at of [0, 15_000, 400_000, 805_000, 900_000]) {
      expect(made.timeAt(made.msAt(at))).toBeCloseTo(at, 3);
    }
    expect(linear(1_000, 500).timeAt(250)).toBe(500);
  });
});

const shop = Object.entries(scenarioLoaders).filter(([name]) => name.startsWith('pizza-'));
it.each(shop)('%s is watched in 5 to 15 seconds', async (_, load) => {
  const read = scenario.parse(await load()) as Scenario;
  const player = new Player({
    scenario: read,
    module: await loadProtocol(read.protocol),
    ticker: stillness,
  });
  expect(Math.round(player.film().lengthMs)).toBeGreaterThanOrEqual(5_000);
  expect(player.film().lengthMs).toBeLessThanOrEqual(15_000);
});
